/** Explanations of the undecided verdicts of `compare` and `simulate`, and of the terms in those about a `system`. */
import type { Term } from "./term.ts";

export const protocolTerms: Readonly<Record<string, Term>> = {
  "undecided comparison": {
    title: "`compare` found no violation, but could not finish a check",
    explanation: [
      "If the search reached a limit on states or memory, look for state that only grows, such as a counter. Bound it with `within`, use smaller parameters, or raise `--max-states` or `--max-memory`.",
      "If the search for the actions of one step reached its limit, raise `maxMatchStates`, or name the actions in the step's `action`.",
      "If a request or a forged message has too many values, use a smaller domain. Requests can also be listed in `inputs`.",
      "If no step of the code matches an action, check that the code uses the model's names for its inputs.",
      "If steps were cut and the code reaches no `reachable` claim, raise the bound that the verdict names. If the code generates too many ids, enlarge their type.",
      "If a run towards the goal was abandoned, raise the goal's `maxSteps`.",
      "If an adapter cannot fingerprint a field, such as a file, ignore that field or give the node an id method.",
    ].join("\n\n"),
  },
  "undecided simulation": {
    title: "`simulate` found no violation, but its runs did not decide a check",
    explanation: [
      "A run is truncated after 200,000 steps. Look for a timer with a delay of 0 that keeps setting itself.",
      "Runs test nothing if the code changes and sends nothing, or if no client gets a reply. Check that the `workload` sends requests that the code handles, and waits long enough.",
      "Linearizability needs a `workload` whose operations return results, and its search is limited to 200,000 configurations. The final output needs every client's `workload` to return.",
      "If the search for the actions of a step reached its limit, raise `maxMatchStates`. With `--validate all`, a run that cannot be validated is undecided too; see `incomplete-simulation`.",
      "If a promise used a `turn` after its rule had returned, make the rule synchronous.",
    ].join("\n\n"),
  },
  positions: {
    aliases: ["hidden state", "uncompared"],
    title: "The sets of model states that explain the runs of a `system`",
    explanation: [
      "`compare` makes every call at every position. It does so again for each action that leads there, which gives the pairs.",
      "Positions that differ only in an uncompared variable look the same, so further calls must tell them apart. For example, only a wrong password shows how many misses an account has counted. In the guarantee of `complete`, the states that no calls tell apart count as one. See `lockstep explain code/system`.",
    ].join("\n\n"),
  },
  overlaps: {
    aliases: ["races"],
    title: "The number of times that calls of a `system` ran at the same time",
    explanation: [
      "Timings are sampled, so a narrow race may need thousands of overlaps. To get more of them, run `simulate` with `--max-time`, and list only the suspected actions in `overlap`.",
      "Two calls may conflict only once in a run, as when both create a file that nothing deletes. `compare` starts the system again for them. For `simulate`, add an action that makes the conflict possible again. Its handler can simply switch to a new name. See `lockstep explain code/system`.",
    ].join("\n\n"),
  },
};
