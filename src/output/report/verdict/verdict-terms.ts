/** Explanations of the statistics in a verdict line, as printed by `explain orbits`, for example. */
import type { Rule } from "../../../base/source/index.ts";

const collision: Rule = {
  title: "An upper bound on the probability that a state was missed",
  explanation:
    "Visited states are stored as fingerprints. If two states have the same fingerprint, the second is mistaken for the first, and states reachable only through it are never explored. Below 1e-9, this is less likely than a hardware fault. A different seed gives independent fingerprints. Storing whole states removes the risk, but takes more memory.\n\n    check FILE --seed 7\n    check FILE --exact",
};

export const verdictTerms: Readonly<Record<string, Rule>> = {
  states: {
    title: "The number of distinct states reached",
    explanation:
      "Two states are the same if all variables, all in-flight messages and the position of every task are the same. With symmetry reduction, representative states are counted instead.",
  },
  orbits: {
    title: "The number of states, counting states that differ only by a renaming of members as one",
    explanation:
      "A state in which s1 leads and s2 follows behaves like the state in which s2 leads and s1 follows, so only one of them needs to be explored. Checkers without this reduction report more states for the same model. See docs/models/symmetry.md.\n\n    check FILE --symmetry off      // count every state",
  },
  representative: {
    title: "A state that was explored on behalf of equivalent states",
    explanation:
      "States are equivalent if they differ only by a renaming of members, or only in dead data. The verdict covers all of them. See `orbits` and `reduced`.\n\n    check FILE --symmetry off --reduce off      // count every state",
  },
  reduced: {
    title: "The counts are of states from which dead data was removed",
    explanation:
      "A variable that is overwritten before it is read again, or a message that can never have an effect again, cannot change the verdict. States that differ only in such data are explored once. See docs/models/dead-data.md.\n\n    check FILE --reduce off      // keep dead data",
  },
  "partial-order": {
    title: "The search left out equivalent orders of independent steps",
    explanation:
      "If two steps of different processes cannot affect each other or a property, one of their two orders is enough. The verdict covers all orders, but the counts are of the states that were visited, and a counterexample need not be a shortest one. See docs/models/partial-order-reduction.md.\n\n    check FILE --reduce off      // explore every order",
  },
  transitions: {
    title: "The number of steps computed, including initial states",
    explanation:
      "This includes steps that lead to a state that was already reached. TLC calls these generated states, and counts one more for each additional disjunct or witness that makes a guard true.",
  },
  depth: {
    title: "The number of states on the shortest path to the most distant state",
    explanation: "An initial state has depth 1, as in TLC.",
  },
  collision,
  "P(missed)": collision,
  cut: {
    title: "The number of steps not followed because of a `bound`, a `constraint` or a full network",
    explanation:
      "The verdict applies only within these bounds, and says nothing about states beyond them. `cut by` names the bounds that cut a step. Raise the bounds until larger ones reveal no new kinds of behaviour.",
  },
};
