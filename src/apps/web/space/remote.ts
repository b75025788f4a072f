/** The window's end of a `LiveSpace`. One step of a stranger's model may never end, so no answer is awaited for ever. */
import { signal } from "@preact/signals";
import type { LiveSpace } from "../../../output/view/space/index.ts";

export interface SpaceConnection {
  ask<Method extends keyof LiveSpace>(
    method: Method,
    ...args: Parameters<LiveSpace[Method]>
  ): Promise<ReturnType<LiveSpace[Method]>>;
  /** Ends the worker, which rejects what it was asked. */
  abandon(): void;
}

/** Milliseconds after which an answer is overdue, and after which it is given up. */
const overdueAfter = 1000;
const abandonAfter = 30_000;

/** The answer is about a model that is no longer shown. */
class Outdated extends Error {}

export class RemoteSpace {
  readonly connection = signal<SpaceConnection>();
  /** The number of answers that are overdue. */
  readonly overdue = signal(0);
  readonly failure = signal<string>();
  readonly #pending = new Set<object>();

  readonly ask: SpaceConnection["ask"] = async (method, ...args) => {
    const connection = this.connection.peek();
    if (!connection) throw new Outdated();
    const call = { isOverdue: false };
    const late = setTimeout(() => {
      call.isOverdue = true;
      this.overdue.value += 1;
    }, overdueAfter);
    const lost = setTimeout(() => connection === this.connection.peek() && connection.abandon(), abandonAfter);
    this.#pending.add(call);
    return connection.ask(method, ...args).finally(() => {
      clearTimeout(late);
      clearTimeout(lost);
      this.#pending.delete(call);
      if (call.isOverdue) this.overdue.value -= 1;
      if (connection !== this.connection.peek()) throw new Outdated();
    });
  };

  /** Abandons the worker unless it soon answers what it has been asked. */
  hurry(): void {
    const [connection, calls] = [this.connection.peek(), [...this.#pending]];
    setTimeout(() => calls.some((call) => this.#pending.has(call)) && connection?.abandon(), 2 * overdueAfter);
  }

  /** For `catch`. */
  readonly report = (error: Error): void => {
    if (!(error instanceof Outdated)) this.failure.value = error.message;
  };
}
