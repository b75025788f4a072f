/** Explanations of the labels of a verdict, and of the facts that several commands print under them. */
import type { Term } from "./term.ts";

export const summaryTerms: Readonly<Record<string, Term>> = {
  holds: {
    aliases: ["every state", "in every state", "passes", "no violation", "as expected", "every state of the model"],
    title: "No violation exists within the limits of the check",
    explanation:
      "The first line of a verdict says how strong a pass is. `in every state` means a complete search within the limits under `within`. `a sample` or `this one run` means that other runs may fail. `is proved` holds for all the sizes that it names. For a real system, each call was made in every state of the model. `as expected` means that the `expect` clause of the configuration predicts the outcome.",
  },
  checked: {
    title: "What a verdict has found to be true",
    explanation:
      "It is true within the limits under `within`. A long list of names is shortened, and `--verbose` prints all of them.",
  },
  within: {
    aliases: ["within these limits", "with", "at most", "no faults"],
    title: "The sizes, faults and assumptions to which a verdict is limited",
    explanation:
      "The verdict says nothing about larger sizes or other faults. Change them with `--set` and `--fault`. After several searches, `Clients=1|2` lists the values that any of them had. `3 more` counts parameters that set no size, and `--verbose` lists them.",
  },
  sampled: {
    aliases: [
      "beyond",
      "limits raised by one",
      "other settings",
      "in a sample",
      "simulated run",
      "simulated runs",
      "random run",
      "random runs",
    ],
    title: "What was tried only at random",
    explanation:
      "A sample can find a violation, but cannot show that there is none. After a pass, `check` takes random walks with each limit that has cut the search raised by one.",
  },
  "left out": {
    aliases: [
      "not checked",
      "not requested",
      "not run",
      "not compared",
      "skipped",
      "checked only",
      "excepted",
      "other runs",
      "partly searched",
      "other schedules",
      "excepted by the model",
      "not selected",
      "in the queue",
      "checked, but not proved",
      "other combinations of these limits",
      "states the definition excludes",
      "of components",
      "checked only with the component alone",
    ],
    title: "What a verdict says nothing about",
    explanation:
      "Each item names what was left out, and then why: you or the model excluded it, it is outside the scope of the command, or a limit was reached. A pass does not include it. `excepted` is an axiom with an `except` clause. States `in the queue` were found, but their steps were not tried. A search that a definition narrows with `within` skips the other states.",
  },
  next: {
    aliases: ["try", "repeat it"],
    title: "What to do after a verdict",
    explanation:
      "After a failure, this is the command that repeats it. After a pass, it is at most one suggestion for a stronger check, which you need not follow.",
  },
  "not fully tested": {
    aliases: ["not fully checked", "not passed", "not established"],
    title: "Nothing is violated, but a warning says that the check may mean little",
    explanation:
      "For example, an action never runs. Fix the cause, or accept the warning with the line that it prints. The exit code is 15.",
  },
  "cannot be false": {
    aliases: ["untested", "cannot be false at these sizes"],
    title: "An invariant that no state of these sizes can violate, whatever the actions do",
    explanation:
      "For example, two logs of one entry always match. The search does not test such an invariant, but random walks at larger sizes do. Check a larger configuration too.",
  },
  vacuous: {
    aliases: ["vacuous at these sizes"],
    title: "A property that holds only because it never applies",
    explanation:
      "For example, its premise needs a feature that a parameter turns off. It is not counted as checked. Check a configuration in which it applies.",
  },
  "never taken": {
    aliases: [
      "never received",
      "never occurred",
      "never fired",
      "never fired during its call",
      "never called",
      "never true",
    ],
    title: "Actions, messages, faults, timers, listeners or premises that the check has not exercised",
    explanation:
      "The verdict says nothing about them. They are no warning here, because you have accepted them or narrowed the run, the sizes rule them out, they belong to a component or a base model, or the check is a sample.",
  },
  "never reached": {
    aliases: ["not reached", "not reached so far"],
    title: "`reachable` claims of the model that no visited state was seen to satisfy",
    explanation: "The situations that they describe were not tested.",
  },
  "shown variables": {
    title: "The variables of the model whose values a definition's `shows` reads from the real system",
    explanation: "They are compared after each call. The others must be listed in `uncompared`.",
  },
  "satisfies its rules": {
    aliases: ["runs validated"],
    title: "No simulated run breaks a rule of the protocol API, or one of the definition's `properties`",
    explanation: "The runs that are `validated` are also checked against the model, as `conform` checks a log.",
  },
  "no endless wait": {
    aliases: ["no uncaught error"],
    title: "In every schedule that `explore` has run, each node finishes without throwing",
    explanation: "These two checks need no `always` or `atEnd`.",
  },
  "trace points": {
    title: "The calls with which code logs an action of its model",
    explanation: "`code` compares their names with the model's actions. `--trace-point` names the function.",
  },
  "may not be the shortest": {
    title: "A counterexample that a random walk or a reduced search has found",
    explanation: "It is a real violation, but one with fewer steps may exist.",
  },
  "no deadlock": {
    title: "Every state has a next step, or is a `terminal` state",
    explanation: "A state without one fails the check. If the model may stop there, declare `terminal when …`.",
  },
  "reachability claims": {
    aliases: ["reached"],
    title: "The `reachable` and `possible` claims that are met",
    explanation:
      "Each says that something can happen, such as that a leader is elected. They guard against a model that holds because it does nothing.",
  },
  "inferred matches": {
    aliases: ["declined or deferred", "declined", "deferred", "exact matching"],
    title: "Requests after which the code did not take just the requested action",
    explanation:
      'The model allows what the code did, so this is no violation. But a request that is wrongly refused passes too. To require the requested action, add `matching: "exact"` to the process.',
  },
  "accepted warnings": {
    title: "Warnings that a comment in the model accepts",
    explanation: "`// lockstep-ignore RULE: REASON` accepts a warning. What it has warned of is still not tested.",
  },
  why: {
    aliases: ["cause", "fails at", "differ", "needs"],
    title: "The cause of a failure",
    explanation:
      "It has the facts that make the property false after the last step, and the steps that wrote their values. `end` has the last state, and `blocked` the conditions that keep actions from running. `--trace full` prints every state.",
  },
};
