/** A client that runs the protocol's workload or its commands in real time, one at a time. */
import { randomBytes } from "node:crypto";
import type { Json, OperationLine } from "../../../base/log/index.ts";
import {
  type ClientAction,
  type ClientSettings,
  type DataShape,
  ImplementationError,
  type ObjectOperation,
  OperationGenerator,
  type Outgoing,
  WorkloadClient,
} from "../../protocol/runtime/index.ts";
import { maxDelay } from "../node/timers.ts";
import { Attempts, type NoEffectNotice } from "./attempts.ts";
import type { ClientTransport } from "./client-transport.ts";

/**
 * The milliseconds between attempts to reach a node, and the number of attempts after which the answer timeout starts
 * anyway.
 */
const [retryInterval, maxTries] = [20, 50];

export class Worker {
  readonly name: string;
  /** The outcome of its last operation is unknown, so it performs no more. */
  isRetired = false;
  /** Why its last operation has no result, if the workload has said so with `client.fail`. */
  failure: string | undefined;
  /** A `load` is using it, also between its operations. */
  isReserved = false;
  /** Identifies this client among all clients of all runs. */
  readonly session: string;
  readonly #client: WorkloadClient;
  readonly #draw: OperationGenerator | undefined;
  #wanted: ObjectOperation | undefined;
  #shape: DataShape | undefined;
  readonly #transport: ClientTransport;
  readonly #attempts = new Attempts();
  readonly #log: (line: OperationLine) => void;
  #timeoutTimer: NodeJS.Timeout | undefined;
  #retryTimer: NodeJS.Timeout | undefined;
  #finish: (result: unknown) => void = () => {};
  #fail: (problem: unknown) => void = () => {};

  constructor(
    settings: Omit<ClientSettings, "operationSource" | "operations">,
    transport: ClientTransport,
    log: (line: OperationLine) => void,
  ) {
    const { name, object, random, fresh } = settings;
    this.name = name;
    this.session = `${name}-${randomBytes(4).toString("hex")}`;
    const draw = object && new OperationGenerator(object, random, fresh);
    this.#draw = draw;
    const wishes = draw && {
      next: () => this.#wanted ?? draw.next(this.#shape),
      ended: (...end: Parameters<OperationGenerator["ended"]>) => draw.ended(...end),
    };
    this.#client = new WorkloadClient({ ...settings, operationSource: wishes, operations: Number.POSITIVE_INFINITY });
    this.#transport = transport;
    this.#log = log;
  }

  /** Whether it holds the lock, if the object is a lock. */
  get holds(): boolean {
    return this.#draw?.holds ?? false;
  }

  /**
   * Performs the given operation, or a random one. Resolves with the result, or with undefined if there is none because
   * the outcome is unknown or the operation was skipped. Rejects with a `RefusedError` if a node refuses it.
   */
  perform(wanted?: ObjectOperation, shape?: DataShape): Promise<Json | undefined> {
    this.#wanted = wanted;
    this.#shape = shape;
    return this.#run(() => this.#client.begin()) as Promise<Json | undefined>;
  }

  /** Runs a command's generator, and resolves with its return value. */
  runCommand(start: Parameters<WorkloadClient["beginCommand"]>[0]): Promise<unknown> {
    return this.#run(() => this.#client.beginCommand(start));
  }

  get isFree(): boolean {
    return !this.isRetired && !this.isReserved && !this.#client.isBusy;
  }

  /** Abandons what it is doing, and retires. */
  cancel(): void {
    this.#stopTimers();
    this.isRetired = true;
  }

  #run(begin: () => ClientAction): Promise<unknown> {
    return new Promise((resolve, reject) => {
      this.#finish = resolve;
      this.#fail = reject;
      this.#attempts.beginOperation();
      this.#act(begin);
    });
  }

  hear(outgoing: Outgoing): void {
    this.#act(() => this.#client.receive(outgoing));
  }

  hearNoEffect(node: string, notice: NoEffectNotice): void {
    const error = this.#client.isBusy && this.#attempts.noteNoEffect(node, notice);
    if (!error) return;
    this.#stopTimers();
    for (const line of this.#client.abandon(error.isDefinite)) this.#log(line);
    this.isRetired ||= !error.isDefinite;
    this.#fail(error);
  }

  #stopTimers(): void {
    clearTimeout(this.#timeoutTimer);
    clearTimeout(this.#retryTimer);
    this.#timeoutTimer = undefined;
  }

  #act(move: () => ClientAction | undefined): void {
    try {
      const next = move();
      if (next) this.#execute(next);
    } catch (problem) {
      this.cancel();
      this.#fail(problem);
    }
  }

  /**
   * Sends a request, retrying until there is a connection. The answer timeout does not start while a node that has just
   * started is still being connected.
   */
  #deliver(ask: Outgoing, within: number | undefined, tries = 0): void {
    const attempt = this.#transport.nextAttempt();
    const isSent = this.#transport.send(ask, { attempt });
    if (isSent) this.#attempts.noteSent(attempt, ask.message);
    const isComing = !isSent && tries < maxTries && this.#transport.seek(ask.to);
    if (!isComing) this.#wait(within);
    if (!isSent) this.#retryTimer = setTimeout(() => this.#deliver(ask, within, tries + 1), retryInterval);
  }

  #wait(within: number | undefined): void {
    if (this.#timeoutTimer !== undefined || within === undefined) return;
    // If no node is running, an operation gives up immediately. A command may loop until a node is back.
    const isHopeless = !this.#client.isInCommand && this.#transport.links.living.length === 0;
    const delay = isHopeless ? 0 : Math.min(within, maxDelay);
    this.#timeoutTimer = setTimeout(() => this.#act(() => this.#client.timeOut()), delay);
  }

  #execute({ historyLines, ask, within, returned, failure }: ClientAction): void {
    this.failure = failure;
    this.#stopTimers();
    const problem = ask && this.#transport.validate(ask);
    if (problem !== undefined)
      throw new ImplementationError(`${this.#client.subject} sent ${ask?.to} an invalid request: ${problem}`);
    this.isRetired ||= historyLines.some(({ operation }) => operation === "info");
    // The client has given up, perhaps because a node kept refusing its request.
    const error = within === undefined && this.isRetired ? this.#attempts.error : undefined;
    for (const line of historyLines) this.#log(error?.isDefinite ? { ...line, operation: "fail" } : line);
    if (error) this.#fail(error);
    if (ask) this.#deliver(ask, within);
    else this.#wait(within);
    if (within === undefined && !error)
      this.#finish(returned ?? historyLines.find(({ operation }) => operation === "ok")?.result);
  }
}
