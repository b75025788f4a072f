/**
 * The main thread's proxy for a `LiveSpace` in the worker. A step of an untrusted model may never terminate, so every
 * call has a timeout.
 */
import { signal } from "@preact/signals";
import type { LiveSpace } from "../../../output/view/space/index.ts";

export interface SpaceConnection {
  ask<Method extends keyof LiveSpace>(
    method: Method,
    ...args: Parameters<LiveSpace[Method]>
  ): Promise<ReturnType<LiveSpace[Method]>>;
  /** Terminates the worker, which rejects its pending calls. */
  abandon(): void;
}

/** Milliseconds after which a call counts as slow, and after which it is abandoned. */
const overdueAfter = 1000;
const abandonAfter = 30_000;

/** Thrown if an answer belongs to a model that is no longer shown. */
class Outdated extends Error {}

export class RemoteSpace {
  readonly connection = signal<SpaceConnection>();
  /** The number of pending calls that are slow. */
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

  /** Terminates the worker unless it answers its pending calls soon. */
  hurry(): void {
    const [connection, calls] = [this.connection.peek(), [...this.#pending]];
    setTimeout(() => calls.some((call) => this.#pending.has(call)) && connection?.abandon(), 2 * overdueAfter);
  }

  /** An error handler for `catch`. It displays the failure unless the call was outdated. */
  readonly report = (error: Error): void => {
    if (!(error instanceof Outdated)) this.failure.value = error.message;
  };
}
