/** Explanations of the terms in the verdicts of `conform`, and of the limits that leave them inconclusive. */
import type { Term } from "./term.ts";

export const logTerms: Readonly<Record<string, Term>> = {
  "fitted model": {
    aliases: ["fitted", "bounds raised", "the run exceeds", "too many values"],
    title: "A model that was enlarged to hold the values of a real run",
    explanation: [
      "`grow` lists the parameters that only keep the model small. They grow to fit a run, and every other number is then a rule. To let a literal range such as `0..3` grow, write it with a parameter.",
      "Without `grow`, nothing grows, and a run that exceeds a size is undecided: `Size` in `1..Size` may be a rule, as in a pool of connections. The verdict lists every parameter that sizes a variable, a choice or a search limit, so leave out those that are rules. The 0 of `0..Max` is always a rule.",
      "In the following cases no model can be fitted, and the verdict is inconclusive.",
      "A choice has more than 65,536 values, and cannot be computed from the observed values. Log or show the chosen value. Lockstep can compute it through `+`, `-`, `min`, `max`, `abs`, products with one known factor, and `div` and `mod` by a known number.",
      "A quantifier ranges over more than 1,048,576 values. So does a map, unless all its keys start with the same value. Quantify over a set of the values in use, or give ids a symmetric type.",
      "A recursion exhausts the stack, or a calculation exceeds 2⁵³. Use a shorter run or a coarser unit.",
    ].join("\n\n"),
  },
  "search nodes": {
    aliases: ["choices"],
    title: "The size of the search of `conform`",
    explanation: [
      "A search node is a position in each node's events, with a model state that explains the events so far. A choice is a node with several ways to go on. `--max-states` limits the number of nodes. Log more arguments, clocks and messages to need fewer; `--advise` names the variable that would help most.",
      "If the mapping has `read`, the limit applies to the steps of each key. Many simultaneous events on one key can have too many orders to try. Return a `version`, or lower `lag`.",
      "A log is also undecided if it may need more steps without a line than `--gap`, `--fault` or the mapping's `silentAtMost` allows, or if an invariant is too expensive to evaluate. A very large `--work` allows a more expensive evaluation.",
    ].join("\n\n"),
  },
};
