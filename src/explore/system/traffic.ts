/** Records what the requests of a search have reached, to notice a scenario that tests nothing. */
import { abandoned, decode, httpMethod, type NodeEffect, type NodeState, replyErrorsOf } from "../runtime/index.ts";
import { isConnect } from "../servers/index.ts";
import type { Answer } from "../stores/index.ts";
import type { Move } from "./moves.ts";

const workKeyOf = (work: { readonly call: number } | { readonly timer: number }): string =>
  "call" in work ? `call ${work.call}` : `timer ${work.timer}`;

export class Traffic {
  /** The stores that have been sent a call. */
  readonly usedStores = new Set<string>();
  /** Whether an HTTP request to a node has ended with an error instead of a response. */
  hasFailedRequest = false;
  readonly #responses = new Set<Answer>();
  readonly #stores: ReadonlySet<string>;
  /** For each state, the pending calls and timers that follow from the arrival of a request. */
  readonly #requestWork = new WeakMap<NodeState, readonly string[]>();
  #hasRequestCalledStore = false;
  /** For each other call of a store, whether a request was open every time. */
  readonly #backgroundCalls = new Map<string, boolean>();

  constructor(stores: Iterable<string>) {
    this.#stores = new Set(stores);
  }

  /** The statuses of the HTTP responses that nodes have received from nodes that listen. */
  get statuses(): readonly number[] {
    return [...this.#responses].flatMap(({ value }) => (decode(value) as { status?: number }).status ?? []);
  }

  /** For each of those responses with a status below 300, the protocol whose error is in its body, if any. */
  get bodyErrors(): readonly (string | undefined)[] {
    return [...this.#responses].flatMap(({ value }) => {
      const reply = decode(value) as Parameters<typeof replyErrorsOf>[0][number];
      return reply.status < 300 || reply.status === undefined ? [replyErrorsOf([reply])[0]?.protocol] : [];
    });
  }

  /**
   * Whether a node has called a store for a request. Background work counts only for a call that it never makes without
   * an open request: a timer that writes a batch for the waiting requests counts, and a query at start-up does not.
   */
  get hasRequestReachedStore(): boolean {
    return this.#hasRequestCalledStore || [...this.#backgroundCalls.values()].includes(true);
  }

  /** Call it for each distinct step of a node, with the node's states before and after that step. */
  add(state: NodeState, move: Move<unknown>, effects: readonly NodeEffect[], next: NodeState): void {
    const { kind, call } = move;
    if (kind === "answer" && call!.request.method === httpMethod) {
      if (call!.answer?.ok) this.#responses.add(call!.answer);
      else this.hasFailedRequest = true;
    }
    const isForRequest = this.#hasRequestCalledStore || this.#followRequests(state, move, effects, next);
    for (const effect of effects) {
      if (effect.kind !== "call" || effect.call === abandoned || !this.#stores.has(effect.target)) continue;
      if (isConnect(effect)) continue;
      this.usedStores.add(effect.target);
      this.#hasRequestCalledStore ||= isForRequest;
      if (isForRequest) continue;
      const key = `${effect.target} ${effect.method} ${effect.args}`;
      this.#backgroundCalls.set(key, state.requests.length > 0 && this.#backgroundCalls.get(key) !== false);
    }
  }

  /** Returns whether a step follows from a request, in which case so do the calls and timers that it starts. */
  #followRequests(
    state: NodeState,
    { kind, call, argument }: Move<unknown>,
    effects: readonly NodeEffect[],
    next: NodeState,
  ): boolean {
    const before = this.#requestWork.get(state) ?? [];
    if (kind !== "arrive" && before.length === 0) return false;
    const cause = workKeyOf(call ?? { timer: argument });
    const isForRequest =
      kind === "arrive" || (kind !== "disconnect" && call?.phase !== "closing" && before.includes(cause));
    const started = effects.flatMap((one) => (one.kind === "call" || one.kind === "setTimer" ? workKeyOf(one) : []));
    const pending = [...next.calls, ...next.timers].map(workKeyOf);
    this.#requestWork.set(
      next,
      pending.filter((key) => (started.includes(key) ? isForRequest : before.includes(key))),
    );
    return isForRequest;
  }
}
