/** A client that runs the protocol's workload in real time, one operation at a time. */
import type { Json, OperationLine } from "../../../base/log/index.ts";
import {
  type ClientMove,
  type ClientSettings,
  Complaint,
  type ObjectOperation,
  OperationDraw,
  type Outgoing,
  WorkloadClient,
} from "../../protocol/runtime/index.ts";
import type { Correspondence } from "./correspondence.ts";

/**
 * The milliseconds between attempts to reach a node, and the number of attempts after which the answer timeout starts
 * anyway.
 */
const [betweenTries, mostTries] = [20, 50];

export class Worker {
  readonly name: string;
  /** The outcome of its last operation is unknown, so it performs no more. */
  isSpent = false;
  readonly #client: WorkloadClient;
  readonly #draw: OperationDraw | undefined;
  #wanted: ObjectOperation | undefined;
  readonly #correspondence: Correspondence;
  readonly #log: (line: OperationLine) => void;
  #patience: NodeJS.Timeout | undefined;
  #again: NodeJS.Timeout | undefined;
  #finish: (result: Json | undefined) => void = () => {};
  #fail: (problem: unknown) => void = () => {};

  constructor(
    settings: Omit<ClientSettings, "wishes" | "operations">,
    correspondence: Correspondence,
    log: (line: OperationLine) => void,
  ) {
    const { name, object, random, fresh } = settings;
    this.name = name;
    const draw = object && new OperationDraw(object, random, fresh);
    this.#draw = draw;
    const wishes = draw && {
      next: () => this.#wanted ?? draw.next(),
      ended: (...end: Parameters<OperationDraw["ended"]>) => draw.ended(...end),
    };
    this.#client = new WorkloadClient({ ...settings, wishes, operations: Number.POSITIVE_INFINITY });
    this.#correspondence = correspondence;
    this.#log = log;
  }

  /** Whether it holds the lock, if the object is a lock. */
  get holds(): boolean {
    return this.#draw?.holds ?? false;
  }

  /**
   * Performs the given operation, or a random one. Resolves with the result, or with undefined if there is none because
   * the outcome is unknown or the operation was skipped.
   */
  perform(wanted?: ObjectOperation): Promise<Json | undefined> {
    this.#wanted = wanted;
    return new Promise((resolve, reject) => {
      this.#finish = resolve;
      this.#fail = reject;
      this.#act(() => this.#client.begin());
    });
  }

  hear(outgoing: Outgoing): void {
    this.#act(() => this.#client.hear(outgoing));
  }

  #act(move: () => ClientMove | undefined): void {
    try {
      const next = move();
      if (next) this.#carryOut(next);
    } catch (problem) {
      clearTimeout(this.#patience);
      clearTimeout(this.#again);
      this.isSpent = true;
      this.#fail(problem);
    }
  }

  /**
   * Sends a request, retrying until there is a connection. The answer timeout does not start while a node that has just
   * started is still being connected.
   */
  #deliver(ask: Outgoing, within: number | undefined, tries = 0): void {
    const isSent = this.#correspondence.send(ask);
    const isComing = !isSent && tries < mostTries && this.#correspondence.seek(ask.to);
    if (!isComing) this.#wait(within);
    if (!isSent) this.#again = setTimeout(() => this.#deliver(ask, within, tries + 1), betweenTries);
  }

  #wait(within: number | undefined): void {
    if (this.#patience !== undefined || within === undefined) return;
    // If no node is running, give up immediately.
    const isVain = this.#correspondence.links.living.length === 0;
    this.#patience = setTimeout(() => this.#act(() => this.#client.giveUp()), isVain ? 0 : within);
  }

  #carryOut({ told, ask, within }: ClientMove): void {
    clearTimeout(this.#patience);
    clearTimeout(this.#again);
    this.#patience = undefined;
    const problem = ask && this.#correspondence.problemWith(ask);
    if (problem !== undefined) throw new Complaint(`the workload sent ${ask?.to} an invalid request: ${problem}`);
    for (const line of told) this.#log(line);
    this.isSpent ||= told.some(({ operation }) => operation === "info");
    if (ask) this.#deliver(ask, within);
    else this.#wait(within);
    if (within === undefined) this.#finish(told.find(({ operation }) => operation === "ok")?.result);
  }
}
