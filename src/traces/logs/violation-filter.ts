/** Restricts a log search to the paths on which some claims hold in the full model. */

import { IncrementalEvaluator, isEvaluatorLimit, type State } from "../../checker/interpreter/index.ts";
import { FullReplay } from "./full-replay.ts";
import type { FittedModel } from "./model/fitted-model.ts";
import { checkBoundsOfProperty } from "./model/out-of-bounds.ts";
import type { Claim } from "./path-check.ts";
import type { ConformanceRequest } from "./prepare-search.ts";
import type { PathFilter } from "./search.ts";
import type { SearchNode } from "./search-node.ts";

/** The full state at the end of a path. It is `unknown` if the replay has ended early, which `PathCheck` reports. */
type PathEnd = State | "violated" | "unknown";

export class ViolationFilter implements PathFilter {
  readonly #claims: Set<Claim>;
  readonly #replay: FullReplay;
  readonly #evaluator: IncrementalEvaluator;
  readonly #maxWork: number;
  readonly #genuineErrors: ReadonlySet<string>;
  readonly #ends = new WeakMap<SearchNode, PathEnd>();
  /** The state in which the evaluator is. */
  #current: State | undefined;

  constructor(
    claims: readonly Claim[],
    fitted: FittedModel,
    { limits, checkpoint }: Pick<ConformanceRequest, "limits" | "checkpoint">,
    genuineErrors: ReadonlySet<string>,
  ) {
    this.#claims = new Set(claims);
    this.#replay = new FullReplay(fitted, checkpoint, genuineErrors);
    this.#evaluator = new IncrementalEvaluator(fitted.whole, { checkpoint, memory: limits.memory });
    this.#maxWork = limits.workPerState;
    this.#genuineErrors = genuineErrors;
  }

  allows(searchNode: SearchNode): boolean {
    return this.#endOf(searchNode) !== "violated";
  }

  keyOf(searchNode: SearchNode): string {
    const end = this.#endOf(searchNode);
    if (typeof end === "string") return end;
    const { slots, machine } = this.#replay;
    // With the counters of faults, a cycle of faults would never close.
    const omitted = slots.filter(({ isSearched, variable }) => !isSearched && variable.role !== "budget");
    return omitted.map(({ variable, owner }) => machine.show(end.get(variable, owner))).join();
  }

  #endOf(searchNode: SearchNode): PathEnd {
    const end = this.#ends.get(searchNode) ?? this.#follow(searchNode);
    this.#ends.set(searchNode, end);
    return end;
  }

  #follow({ before, via, state }: SearchNode): PathEnd {
    if (!before) return this.#replay.start(state) ?? "unknown";
    let end = this.#endOf(before);
    for (const step of via!.steps) {
      if (typeof end === "string") break;
      const taken = this.#replay.take(end, step);
      if ("failure" in taken)
        return this.#claims.has("assertions") && !isEvaluatorLimit(taken.failure) ? "violated" : "unknown";
      if (this.#violates(end, taken.target)) return "violated";
      end = taken.target;
    }
    return end;
  }

  #violates(source: State, target: State): boolean {
    if (this.#current !== source) this.#evaluator.advance(source);
    this.#evaluator.advance(target);
    this.#current = target;
    for (const claim of this.#claims) {
      if (claim === "assertions") continue;
      const result = this.#evaluator.evaluate(claim, this.#maxWork);
      if (!result) this.#claims.delete(claim);
      else if ("failure" in result) {
        checkBoundsOfProperty(result.failure, this.#genuineErrors);
        if (!isEvaluatorLimit(result.failure)) return true;
      } else if (!result.value) return true;
    }
    return false;
  }
}
