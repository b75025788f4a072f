/**
 * Tests the two assumptions under which a search uses a stateful program: that a history always gives the same answers,
 * and that merged states behave alike.
 */

import { sfc32 } from "../../../base/random/index.ts";
import type { StateGraph } from "./state-graph.ts";
import type { Transition } from "./transitions.ts";

/** A difference may stay hidden for some steps, so the second history continues for this many. */
const continuationLength = 12;
/** The tests may send this many requests, plus a share of those that the search has sent. */
const [freeRequests, shareOfRequests] = [4000, 0.25];
/** The share of the budget for repeating transitions. Most are repeated by replays anyway. */
const shareOfRepeats = 0.1;

export class MergeTests {
  readonly #graph: StateGraph;
  readonly #random = sfc32([1, 2, 3], 12);
  readonly #untested: Transition[] = [];
  #seen = 0;
  #spent = 0;

  constructor(graph: StateGraph) {
    this.#graph = graph;
  }

  /** Tests a random sample, as far as the budget allows. Throws `ImpureCodeError` at the first difference. */
  run(): void {
    const graph = this.#graph;
    const before = graph.requests;
    const budget = freeRequests + shareOfRequests * (before - this.#spent) - this.#spent;
    const hasSpent = (share: number) => graph.requests - before >= share * budget;
    const { transitions, merges } = graph;
    for (let left = transitions.length; left > 0 && !hasSpent(shareOfRepeats); left--)
      graph.verify([transitions[this.#random() % transitions.length]!]);

    const untested = this.#untested;
    while (this.#seen < merges.length) untested.push(merges[this.#seen++]!);
    const postponed: Transition[] = [];
    while (untested.length > 0 && !hasSpent(1)) {
      const at = this.#random() % untested.length;
      const merge = untested[at]!;
      untested[at] = untested.at(-1)!;
      untested.pop();
      const next = [...merge.to!.transitions.values()];
      for (const first of next) graph.verify(this.#continued([merge, first]));
      if (next.length === 0) postponed.push(merge);
    }
    for (const merge of postponed) untested.push(merge);
    this.#spent += graph.requests - before;
  }

  /** Extends a path by a random walk along the recorded transitions. */
  #continued(path: Transition[]): readonly Transition[] {
    while (path.length <= continuationLength) {
      const next = [...(path.at(-1)!.to?.transitions.values() ?? [])];
      if (next.length === 0) break;
      path.push(next[this.#random() % next.length]!);
    }
    return path;
  }
}
