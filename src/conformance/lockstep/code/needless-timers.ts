/**
 * Timers of the code that nobody has to keep in mind, since the same input comes at any moment: as an action of the model, or
 * because the code says so. That is so as long as the code does the same whoever it comes from, itself or a client; a timer that it
 * tells apart is kept.
 */
import type { TypedData } from "../../protocol/runtime/index.ts";

type Call = readonly [memory: unknown, input: TypedData];

/** Who looks at the sender does so always: few calls show it. */
const mostCalls = 200;

export class NeedlessTimers {
  private readonly comesAnyway: (timer: TypedData) => boolean;
  private readonly isAlike: (...call: Call) => boolean;
  /** What has come from others, by type. */
  private readonly calls = new Map<string, Call[]>();
  private readonly started = new Set<string>();
  readonly toldApart = new Set<string>();

  /** `isAlike`: whether the code does the same when the input comes from itself. */
  constructor(comesAnyway: (timer: TypedData) => boolean, isAlike: (...call: Call) => boolean) {
    this.comesAnyway = comesAnyway;
    this.isAlike = isAlike;
  }

  has(timer: TypedData): boolean {
    const { type } = timer;
    if (this.toldApart.has(type) || !this.comesAnyway(timer)) return false;
    if (!this.started.has(type)) for (const call of this.calls.get(type) ?? []) this.compare(call);
    this.started.add(type);
    return !this.toldApart.has(type);
  }

  /** An input has come to the node, and not from itself. */
  see(memory: unknown, input: TypedData): void {
    const calls = this.calls.get(input.type) ?? [];
    if (calls.length >= mostCalls) return;
    this.calls.set(input.type, calls);
    calls.push([memory, input]);
    if (this.started.has(input.type)) this.compare([memory, input]);
  }

  private compare([memory, input]: Call): void {
    if (!this.isAlike(memory, input)) this.toldApart.add(input.type);
  }
}
