/** Explanations of the terms in a verdict, as printed by `explain steps cut`, for example. */
import { exploreTerms } from "./explore-terms.ts";
import { logTerms } from "./log-terms.ts";
import { protocolTerms } from "./protocol-terms.ts";
import { summaryTerms } from "./summary-terms.ts";
import type { Term } from "./term.ts";

/** Keyed by the words that a verdict prints. */
export const verdictTerms: Readonly<Record<string, Term>> = {
  ...summaryTerms,
  violated: {
    aliases: ["fails", "violation"],
    title: "The check found a counterexample",
    explanation: "A model fails if one of its properties is violated, or if it has a deadlock or a model error.",
  },
  inconclusive: {
    aliases: ["undecided"],
    title: "No violation was found, but a check is undecided",
    explanation:
      "A check is undecided if the run ended before it could tell whether the check holds. That proves nothing, so the exit code is 3. The verdict gives the reason, which is usually a `limit`. For `explore`, see the topics `unfinished search`, `vacuous search` and `unreliable search`.",
  },
  unknown: {
    title: "A claim of `prove` is neither proved nor violated",
    explanation:
      "The solver reached its limit and no small counterexample was found, or a claim of progress lacks a lemma or a rank. The run is inconclusive. See `lockstep explain models/prove`.",
  },
  "standard assumptions": {
    aliases: ["standard notes"],
    title: "What `explore` assumes for a kind of search or store, whatever the code does",
    explanation:
      "For example, a request to PostgreSQL is interrupted only at a lock and before its commit. `--verbose` lists those that apply, and so does `standardAssumptions` in JSON and in the library's result. See `lockstep explain code/explore-limits`.",
  },
  ...exploreTerms,
  ...logTerms,
  configurations: {
    aliases: ["other configurations", "family members"],
    title: "The settings with which a model is checked, or the size of the search of `history`",
    explanation:
      "Each `check NAME { … }` of a model declares a configuration: values for its parameters and faults, and the expected result. A verdict covers only the configuration that it names.\n\n    check FILE --config NAME\n    check FILE --all      // all but `deep`\n\nIn `history --verbose`, a configuration is a set of linearized operations with the state of the object after them. `--max-states` limits their number.",
  },
  obligations: {
    aliases: ["proof obligation", "proof obligations"],
    title: "The number of formulas into which `prove` splits a proof",
    explanation:
      "A typical obligation says that a claim holds in the initial states, or that one action preserves it. A claim is proved if all of its obligations are valid. Their number measures the size of the proof, not its strength. See `lockstep explain models/prove`.",
  },
  limit: {
    aliases: ["limits", "state limit", "depth limit", "time limit", "memory limit"],
    title: "A setting that ends a search early",
    explanation:
      "The state, depth, time and memory limits are set by `--max-states`, `--max-depth`, `--max-time` and `--max-memory`. A search that reaches one without finding a violation is inconclusive. A bound is different: it is part of the model, and the model can hold within it.",
  },
  states: {
    aliases: ["visited"],
    title: "The number of distinct states reached",
    explanation:
      "Two states are the same if all variables, all in-flight messages and the position of every task are the same. If the search has merged equivalent states, it counts one for each group, and `--verbose` calls them `representative states`.",
  },
  "representative states": {
    aliases: ["representative", "representatives", "orbit", "orbits", "reduced"],
    title: "The number of states that were explored on behalf of equivalent states",
    explanation:
      "States are equivalent if they differ only by a renaming of members: a state in which s1 leads and s2 follows behaves like the state in which s2 leads and s1 follows. The literature calls such a set of states an orbit. States are also equivalent if they differ only in dead data: a variable that is overwritten before it is read again, or a message that can never have an effect again.\n\nThe verdict covers all equivalent states. Checkers without these reductions report more states for the same model. See `lockstep explain models/large-models`.\n\n    check FILE --symmetry off --reduce off      // count every state",
  },
  ...protocolTerms,
  "product states": {
    aliases: ["steps of the code", "step of the code"],
    title: "The number of states of the code, each with the model states that match it",
    explanation:
      "`compare` searches these, and `--max-states` limits them. A step of the code is one call of it, whose result is compared with the model. See `lockstep explain code/compare`.",
  },
  "partial-order reduction": {
    aliases: ["partial-order"],
    title: "The search left out equivalent orders of independent steps",
    explanation:
      "If two steps of different processes cannot affect each other or a property, one of their two orders is enough. The verdict covers all orders, but the counts are of the states that were visited, and a counterexample need not be a shortest one. See `lockstep explain models/large-models`.\n\n    check FILE --reduce off      // explore every order",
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
  "hash collision risk": {
    aliases: ["collision", "collision risk", "p(missed)", "missed"],
    title: "An upper bound on the probability that a state was missed",
    explanation:
      "Visited states are stored as fingerprints. If two states have the same fingerprint, the second is mistaken for the first, and states reachable only through it are never explored. A verdict lists a risk above 1e-6 as left out, and `--verbose` prints any. A different seed gives independent fingerprints. Storing whole states removes the risk, but takes more memory.\n\n    check FILE --seed 7\n    check FILE --exact",
  },
  "steps cut": {
    aliases: ["cut", "cut by", "step cut", "within bounds", "steps beyond", "full network"],
    title: "The number of steps not followed because of a `bound`, a `constraint` or a full network",
    explanation:
      "The verdict applies only within these bounds, and says nothing about states beyond them. `steps beyond` names the bounds that cut a step, and the capacities whose `overflow drop` or `block` affected a send. `Served, if ask stops` means that a bound cut `ask` while Served was waiting, so endless steps of `ask` might violate it. Raise the bounds until larger ones reveal no new kinds of behaviour.",
  },
  "states audited": {
    aliases: ["audit", "audited"],
    title: "The number of states on which the compiled engine was compared with the interpreter",
    explanation:
      "After a pass, both evaluate a sample of the states, and their results must agree. See `lockstep explain models/check`.\n\n    check FILE --audit off      // skip the comparison",
  },
  "random walks": {
    aliases: ["walk", "walks", "guided walk", "guided walks"],
    title: "Runs of the model that follow one randomly chosen step from each state",
    explanation:
      "Walks can find a violation in a model that is too large to search, but cannot show that it holds. See `lockstep explain models/large-models`.\n\n    check FILE --simulate --guided",
  },
};
