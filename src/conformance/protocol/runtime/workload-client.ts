/**
 * A client that does what a protocol's `workload` says, one operation after the other. It has no clock and no connection: who
 * runs it carries out its moves, and tells it what it hears, and when its patience has ended.
 */
import type { OperationLine } from "../../../base/log/index.ts";
import { type ClientObject, type ObjectOperation, OperationDraw } from "./operations.ts";
import { Complaint, dataText, isRecord } from "./plain-data.ts";
import type { TypedData } from "./step-parts.ts";
import type { Outgoing } from "./trace-note.ts";
import { traceValue } from "./trace-values.ts";

/** The `workload` of a protocol. */
type ClientCode = (operation: never, client: never) => Iterator<unknown, unknown, never>;

export interface ClientSettings {
  readonly name: string;
  readonly workload: ClientCode;
  /** Without one there is one operation. */
  readonly object?: ClientObject | undefined;
  /** What it does, where that is not drawn at random. */
  readonly wishes?: Wishes | undefined;
  /** How many operations it does. */
  readonly operations: number;
  readonly nodes: { readonly [kind: string]: readonly string[] };
  /** Whom it asks when it does not say whom. */
  readonly everybody: readonly string[];
  readonly random: () => number;
  /** A value that no other client writes. */
  readonly fresh: () => number;
}

/** What it does next, in this order. */
export interface ClientMove {
  /** Operations that begin or end. */
  readonly told: readonly OperationLine[];
  readonly ask?: Outgoing;
  /** How long it listens, in milliseconds. Without it, it has nothing to do: `begin` starts its next operation. */
  readonly within?: number;
}

/** What a client wants to do next, and hears of it. */
export type Wishes = Pick<OperationDraw, "next" | "ended">;

interface Running {
  readonly code: Iterator<unknown, unknown, never>;
  readonly operation: ObjectOperation | undefined;
  /** Whether it has asked anybody anything: until then, nothing has begun. */
  hasBegun: boolean;
}

export class WorkloadClient {
  private readonly settings: ClientSettings;
  private readonly draw: Wishes | undefined;
  private running: Running | undefined;
  private left: number;
  /** An operation whose result is unknown may still happen: who goes on is somebody else. */
  private lives = 1;
  private ownName: string;
  private count = 0;

  constructor(settings: ClientSettings) {
    const { object, wishes, operations, random, fresh } = settings;
    this.settings = settings;
    this.ownName = settings.name;
    this.draw = wishes ?? (object && new OperationDraw(object, random, fresh));
    this.left = object ? operations : 1;
  }

  get name(): string {
    return this.ownName;
  }

  get isDone(): boolean {
    return this.left === 0 && !this.running;
  }

  /** Whether this is its name, or was. */
  goesBy(name: string): boolean {
    return name === this.settings.name || name.startsWith(`${this.settings.name}.`);
  }

  /** Whether it is amidst an operation. */
  get isBusy(): boolean {
    return this.running !== undefined;
  }

  /** Its next operation. */
  begin(): ClientMove {
    if (this.left === 0 || this.running) return { told: [] };
    this.left--;
    this.count++;
    const { workload, nodes, random } = this.settings;
    const operation = this.draw?.next();
    const client = { name: this.name, operation: this.count, nodes, random };
    const code = this.guarded(() => workload(operation as never, client as never));
    this.running = { code, operation, hasBegun: false };
    return this.goOn(undefined);
  }

  /** `to`: the name under which it was asked for. Who has given up that name does not hear it. */
  hear({ to, message }: Outgoing): ClientMove | undefined {
    return this.running && to === this.name ? this.goOn(message) : undefined;
  }

  /** Nothing has come in time. */
  giveUp(): ClientMove {
    return this.running ? this.goOn(undefined) : { told: [] };
  }

  private goOn(answer: TypedData | undefined): ClientMove {
    const running = this.running as Running;
    const { name: client, count: id } = this;
    const { done, value } = this.guarded(() => running.code.next(answer as never));
    if (done) return { told: this.end(running, value) };
    const { to, request, within } = this.asked(value);
    if (!request) return { told: [], within };
    const ask = { to, message: Object.assign({}, request, { from: client }) };
    if (running.hasBegun) return { told: [], ask, within };
    running.hasBegun = true;
    const { type: kind, ...fields } = request;
    const call = running.operation ?? { kind, ...fields };
    return { told: [{ operation: "invoke", client, id, call: traceValue(call) }], ask, within };
  }

  private end({ operation, hasBegun }: Running, result: unknown): readonly OperationLine[] {
    const { name: client, count: id } = this;
    this.running = undefined;
    const known = result === undefined ? undefined : traceValue(result);
    if (operation) this.draw?.ended(operation, known);
    if (!hasBegun) return [];
    if (known !== undefined) return [{ operation: "ok", client, id, result: known }];
    this.lives++;
    this.ownName = `${this.settings.name}.${this.lives}`;
    this.count = 0;
    return [{ operation: "info", client, id }];
  }

  private asked(ask: unknown) {
    const { everybody, nodes, random } = this.settings;
    const problem = (what: string) => new Complaint(`the workload yields ${dataText(ask, "what it yields")}, ${what}`);
    if (!isRecord(ask) || typeof ask.within !== "number") throw problem("which has no `within`, in milliseconds");
    const { to = everybody[Math.floor(random() * everybody.length)], request, within } = ask;
    if (request !== undefined && (!isRecord(request) || typeof request.type !== "string"))
      throw problem("whose `request` has no `type`");
    // A node that is several processes has a name for each of them.
    if (typeof to !== "string" || !(everybody.includes(to) || Object.values(nodes).flat().includes(to)))
      throw problem(`and there are ${everybody.join(", ")}`);
    return { to, request: request as TypedData | undefined, within };
  }

  private guarded<Answer>(call: () => Answer): Answer {
    try {
      return call();
    } catch (problem) {
      throw problem instanceof Complaint ? problem : new Complaint(`the workload throws ${String(problem)}`);
    }
  }
}
