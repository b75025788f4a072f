/**
 * Follows the first search to find the pools whose overflow it may have missed. That takes two things:
 *
 * 1. The search has delivered a message of the pool while it put off other steps.
 * 2. Some path sends more messages into the pool than fit at once. The steps of every path of the model occur on one
 *    path of the reduced search, in another order, so it is enough to count there.
 *
 * A ring whose channels have room for all messages of an election therefore needs no further search.
 */
import { cached } from "../../base/support/index.ts";
import type { Model, Network } from "../../language/ir/index.ts";
import type { Expansion, State, Step } from "../interpreter/index.ts";
import type { Budget } from "./budget.ts";
import { networkOf, type Route } from "./cells.ts";
import type { Dependencies } from "./dependencies.ts";

export class OverflowRisks {
  readonly #model: Model;
  readonly #overflows: readonly Network["overflow"][];
  readonly #dependencies: Dependencies;
  readonly #budget: Budget;
  readonly #keyOf: (state: State) => string;
  /** The id of the network of each such pool. */
  readonly #deliveredEarly = new Map<string, number>();
  readonly #mayExceed = new Set<string>();
  /** For each state that is yet to be expanded, by pool: the most messages that a path to it has sent. */
  readonly #sent = new Map<string, Map<string, number>>();
  /** Whether a step has led to an expanded state. It may close a cycle, so the counts are no bound. */
  #hasBackEdge = false;

  /** It follows only the networks that have one of the `overflows`. */
  constructor(
    model: Model,
    overflows: readonly Network["overflow"][],
    dependencies: Dependencies,
    budget: Budget,
    keyOf: (state: State) => string,
  ) {
    this.#model = model;
    this.#overflows = overflows;
    this.#dependencies = dependencies;
    this.#budget = budget;
    this.#keyOf = keyOf;
  }

  get pools(): readonly (readonly [name: string, network: number])[] {
    return [...this.#deliveredEarly].filter(([pool]) => this.#hasBackEdge || this.#mayExceed.has(pool));
  }

  /** Records that the search takes `steps` from `state`. `advances` tells whether a step's target is expanded later. */
  add(state: State, expansion: Expansion, steps: readonly Step[], advances: (step: Step) => boolean): void {
    if (steps.length < expansion.steps.length)
      for (const {
        label: { envelope },
      } of steps)
        for (const pool of this.#poolOf(envelope)) this.#deliveredEarly.set(pool, envelope!.message.network);
    // What a blocked branch sends is not counted, but can overflow. One that a full network stopped has done so.
    for (const { label } of expansion.stopped ?? [])
      for (const route of this.#dependencies.groups.of(label).sends)
        for (const pool of this.#poolOf(route)) this.#mayExceed.add(pool);
    this.#hasBackEdge ||= !steps.every(advances);
    if (this.#hasBackEdge) return;
    const before = this.#sent.get(this.#keyOf(state));
    this.#sent.delete(this.#keyOf(state));
    for (const step of steps) this.#count(step, new Map(before));
  }

  #count({ sent, target }: Step, counts: Map<string, number>): void {
    for (const { envelope } of sent)
      for (const pool of this.#poolOf(envelope)) {
        counts.set(pool, (counts.get(pool) ?? 0) + 1);
        if (counts.get(pool)! > networkOf(this.#model, envelope).capacity!) this.#mayExceed.add(pool);
      }
    const most = cached(this.#sent, this.#keyOf(target), () => new Map());
    for (const [pool, count] of counts) most.set(pool, Math.max(count, most.get(pool) ?? 0));
    this.#budget.spend(counts.size);
  }

  /** The name of the route's pool, if it is followed. */
  #poolOf(route: Route | undefined): readonly string[] {
    if (!route) return [];
    const { capacity, overflow } = networkOf(this.#model, route);
    const isFollowed = capacity !== undefined && this.#overflows.includes(overflow);
    return isFollowed ? [this.#dependencies.trafficOf(route).pool.name] : [];
  }
}
