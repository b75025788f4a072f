/**
 * A client that runs a protocol's `workload`, one operation at a time. It has no clock or connection: the caller
 * performs the actions that it returns, and reports responses and timeouts to it.
 */

import type { OperationLine } from "../../../base/log/index.ts";
import { errorText, isRecord } from "../../../base/support/index.ts";
import { type ClientObject, type ObjectOperation, OperationGenerator } from "./operations.ts";
import { canonicalText, ImplementationError, UncheckableError } from "./plain-data.ts";
import type { TypedData } from "./step-parts.ts";
import type { Outgoing } from "./trace-note.ts";
import { traceValue } from "./trace-values.ts";

/** The `workload` of a protocol. */
type ClientCode = (operation: never, client: never) => Iterator<unknown, unknown, never>;

/** The part of a command's `client` that it has in common with a workload's, and its source of sequence numbers. */
export interface WorkloadContext extends Pick<ClientSettings, "name" | "nodes" | "parameters" | "random"> {
  readonly operation: number;
  readonly memory: { [name: string]: unknown };
  nextOperation(): number;
}

export interface ClientSettings {
  readonly name: string;
  readonly workload: ClientCode;
  /** Without an object, the client runs the workload once. */
  readonly object?: ClientObject | undefined;
  /** The source of operations, if they are not generated at random. */
  readonly operationSource?: OperationSource | undefined;
  /** The number of operations to perform. */
  readonly operations: number;
  readonly nodes: { readonly [kind: string]: readonly string[] };
  readonly parameters: { readonly [name: string]: unknown };
  /** The nodes to choose from when a request names no recipient. */
  readonly recipients: readonly string[];
  readonly random: () => number;
  /** Returns a value that no other client writes. */
  readonly fresh: () => number;
  readonly isSimulated?: boolean;
}

/** What the caller must do next for the client, in the order of these fields. */
export interface ClientAction {
  /** History lines for the operations that start or finish. */
  readonly historyLines: readonly OperationLine[];
  readonly ask?: Outgoing;
  /** How long to wait for a response, in milliseconds. If absent, the client is idle until `begin` is called. */
  readonly within?: number;
  /** The return value of a command that has ended. */
  readonly returned?: unknown;
  /** The reason that the workload gave for ending its operation without a result. */
  readonly failure?: string;
}

/** Thrown through a workload's code by `client.fail`. */
class OperationFailure extends Error {}

function fail(message: string): never {
  throw new OperationFailure(message);
}

/** Supplies a client's operations and receives their results. */
export type OperationSource = Pick<OperationGenerator, "next" | "ended">;

interface Running {
  readonly code: Iterator<unknown, unknown, never>;
  readonly operation: ObjectOperation | undefined;
  /** A shell command is not part of the history. */
  readonly isCommand: boolean;
  /** Whether a request has been sent. Until then, the operation does not appear in the history. */
  hasBegun: boolean;
}

export class WorkloadClient {
  readonly #settings: ClientSettings;
  readonly #draw: OperationSource | undefined;
  #running: Running | undefined;
  #left: number;
  /** An operation with an unknown outcome may still take effect, so the client continues under a new name. */
  #incarnation = 1;
  #ownName: string;
  #count = 0;
  readonly #memory: WorkloadContext["memory"] = {};

  constructor(settings: ClientSettings) {
    const { object, operationSource, operations, random, fresh } = settings;
    this.#settings = settings;
    this.#ownName = settings.name;
    this.#draw = operationSource ?? (object && new OperationGenerator(object, random, fresh));
    this.#left = object ? operations : 1;
  }

  get name(): string {
    return this.#ownName;
  }

  get isDone(): boolean {
    return this.#left === 0 && !this.#running;
  }

  /** Whether `name` is the client's current or an earlier name. */
  hasName(name: string): boolean {
    return name === this.#settings.name || name.startsWith(`${this.#settings.name}.`);
  }

  /** Whether an operation is in progress. */
  get isBusy(): boolean {
    return this.#running !== undefined;
  }

  /** Starts the next operation. */
  begin(): ClientAction {
    if (this.#left === 0 || this.#running) return { historyLines: [] };
    this.#left--;
    this.#count++;
    const { workload, nodes, parameters, random, isSimulated = false } = this.#settings;
    const operation = this.#draw?.next();
    const client = {
      name: this.name,
      operation: this.#count,
      nodes,
      parameters,
      random,
      memory: this.#memory,
      isSimulated,
      fail,
    };
    const code = this.#guarded(() => workload(operation as never, client as never));
    this.#running = { code, operation, isCommand: false, hasBegun: false };
    return this.#resume(undefined);
  }

  /** Starts a shell command instead of an operation. It shares the client's name, sequence numbers and memory. */
  beginCommand(start: (context: WorkloadContext) => Running["code"]): ClientAction {
    const { nodes, parameters, random } = this.#settings;
    const nextOperation = () => ++this.#count;
    const context = {
      name: this.name,
      operation: nextOperation(),
      nodes,
      parameters,
      random,
      memory: this.#memory,
      nextOperation,
    };
    this.#running = { code: start(context), operation: undefined, isCommand: true, hasBegun: false };
    return this.#resume(undefined);
  }

  get isInCommand(): boolean {
    return this.#running?.isCommand === true;
  }

  /** What is running, for error messages. */
  get subject(): string {
    return this.isInCommand ? "the command" : "the workload";
  }

  /** Delivers a response. Responses addressed to an earlier name of the client are ignored. */
  receive({ to, message }: Outgoing): ClientAction | undefined {
    return this.#running && to === this.name ? this.#resume(message) : undefined;
  }

  /** Reports that no response arrived in time. */
  timeOut(): ClientAction {
    return this.#running ? this.#resume(undefined) : { historyLines: [] };
  }

  /** Ends what is running, because a node has refused it. `isDefinite` says that none of its requests had an effect. */
  abandon(isDefinite: boolean): readonly OperationLine[] {
    const running = this.#running;
    this.#running = undefined;
    if (!running || running.isCommand) return [];
    return isDefinite ? [{ operation: "fail", client: this.name, id: this.#count }] : this.#end(running, undefined);
  }

  #resume(answer: TypedData | undefined): ClientAction {
    const running = this.#running as Running;
    const { name: client } = this;
    const id = this.#count;
    const next = this.#guarded(() => {
      try {
        return running.code.next(answer as never);
      } catch (problem) {
        if (problem instanceof OperationFailure) return problem;
        throw problem;
      }
    });
    if (next instanceof OperationFailure) return { historyLines: this.#end(running, undefined), failure: next.message };
    const { done, value } = next;
    if (done && running.isCommand) {
      this.#running = undefined;
      return { historyLines: [], returned: value };
    }
    if (done) return { historyLines: this.#end(running, value) };
    const { to, request, within } = this.#validateRequest(value);
    if (!request) return { historyLines: [], within };
    const ask = { to, message: Object.assign({}, request, { from: client }) };
    if (running.hasBegun || running.isCommand) return { historyLines: [], ask, within };
    running.hasBegun = true;
    const { type: kind, ...fields } = request;
    const call = running.operation ?? { kind, ...fields };
    return { historyLines: [{ operation: "invoke", client, id, call: traceValue(call) }], ask, within };
  }

  #end({ operation, hasBegun }: Running, result: unknown): readonly OperationLine[] {
    const { name: client } = this;
    const id = this.#count;
    this.#running = undefined;
    const known = result === undefined ? undefined : traceValue(result);
    if (operation) this.#draw?.ended(operation, known);
    if (!hasBegun) return [];
    if (known !== undefined) return [{ operation: "ok", client, id, result: known }];
    this.#incarnation++;
    this.#ownName = `${this.#settings.name}.${this.#incarnation}`;
    this.#count = 0;
    return [{ operation: "info", client, id }];
  }

  #validateRequest(ask: unknown) {
    const { recipients, nodes, random } = this.#settings;
    const problem = (what: string) =>
      new UncheckableError(`${this.subject} yields ${canonicalText(ask, "the yielded value")}, ${what}`);
    if (!isRecord(ask) || typeof ask.within !== "number")
      throw problem("which has no `within` (a timeout in milliseconds)");
    const { to = recipients[Math.floor(random() * recipients.length)], request, within } = ask;
    if (request !== undefined && (!isRecord(request) || typeof request.type !== "string"))
      throw problem("whose `request` has no `type`");
    // A node with several roles has a name for each of them.
    if (typeof to !== "string" || !(recipients.includes(to) || Object.values(nodes).flat().includes(to)))
      throw problem(`whose \`to\` is not one of ${recipients.join(", ")}`);
    return { to, request: request as TypedData | undefined, within };
  }

  #guarded<Answer>(call: () => Answer): Answer {
    try {
      return call();
    } catch (problem) {
      throw problem instanceof ImplementationError
        ? problem
        : new ImplementationError(`${this.subject} throws ${errorText(problem)}`);
    }
  }
}
