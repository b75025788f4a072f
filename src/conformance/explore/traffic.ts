/** Records what the requests of a search have reached, to notice a scenario that tests nothing. */
import type { Move } from "./moves.ts";
import { abandoned, decode, httpMethod, type NodeEffect, type NodeState } from "./runtime/index.ts";
import { isConnect } from "./servers/index.ts";
import type { Answer } from "./stores/index.ts";

export class Traffic {
  /** The names of the stores to which a node has sent a call. */
  readonly usedStores = new Set<string>();
  /** Whether a node has called a store while it was serving a request. Its queries at start-up do not count. */
  hasRequestReachedStore = false;
  /** Whether an HTTP request to a node has ended with an error instead of a response. */
  hasFailedRequest = false;
  readonly #responses = new Set<Answer>();
  readonly #stores: ReadonlySet<string>;

  constructor(stores: Iterable<string>) {
    this.#stores = new Set(stores);
  }

  /** The statuses of the HTTP responses that nodes have received from nodes that listen. */
  get statuses(): readonly number[] {
    return [...this.#responses].flatMap(({ value }) => (decode(value) as { status?: number }).status ?? []);
  }

  /** Call it for each distinct step of a node, with the node's state before that step. */
  add(state: NodeState, { kind, call }: Move<unknown>, effects: readonly NodeEffect[]): void {
    if (kind === "answer" && call!.request.method === httpMethod) {
      if (call!.answer?.ok) this.#responses.add(call!.answer);
      else this.hasFailedRequest = true;
    }
    for (const effect of effects) {
      if (effect.kind !== "call" || effect.call === abandoned || !this.#stores.has(effect.target)) continue;
      if (isConnect(effect)) continue;
      this.usedStores.add(effect.target);
      this.hasRequestReachedStore ||= kind === "arrive" || state.requests.length > 0;
    }
  }
}
