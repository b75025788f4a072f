/** What the figures of a verdict mean: `explain orbits` says it. */
import type { Rule } from "../../../base/source/index.ts";

export const verdictWords: Readonly<Record<string, Rule>> = {
  states: {
    title: "How many different states were reached",
    explanation:
      "Two states are the same when every variable, every message in flight and every place in a task is. Where names are interchangeable, orbits are counted instead.",
  },
  orbits: {
    title: "States, where those that differ only in the names of members count as one",
    explanation:
      "A state in which s1 leads and s2 follows behaves as the one in which s2 leads and s1 follows, so it is enough to look at one of them. Other checkers report more states for the same model. docs/symmetry.md says more.\n\n    check FILE --symmetry off      // counts them all",
  },
  transitions: {
    title: "How many steps were computed, initial states included",
    explanation:
      "Also those that lead to a state that was reached before. TLC calls them generated states, and counts one more for each further disjunct or witness that makes a guard true.",
  },
  depth: {
    title: "How many states a shortest way has to the state that is farthest away",
    explanation: "An initial state has depth 1, as in TLC.",
  },
  "P(missed)": {
    title: "How probable it is, at most, that a state was overlooked",
    explanation:
      "States are remembered by fingerprints. If two states had the same one, the second would be taken for the first, and what only it leads to would never be seen. Below 1e-9 that is less probable than a fault of the computer. Other random keys give independent fingerprints; whole states leave nothing to chance, and take more memory.\n\n    check FILE --seed 7\n    check FILE --exact",
  },
  cut: {
    title: "Steps that a `bound`, a `constraint` or a full network kept the search from following",
    explanation:
      "What holds, holds within these bounds. Beyond them nothing is known: try larger ones, until more of the same is all that comes.",
  },
};
