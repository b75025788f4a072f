/** Diagnostic rules for vacuity: results that would prove less than they appear to. */
import type { Rule } from "./rule.ts";

export const vacuityRules = {
  "never-enabled": {
    title: "An action is never taken",
    explanation:
      'The search visited every state, and took the action in none of them. Its guard is too strong, no state that satisfies it is reachable, or a bound or a constraint cuts every step of it. The properties were therefore never tested against this action. If the action is meant to be impossible, claim that in one of these ways, and the search verifies it:\n\n    invariant NeverAborts: not enabled(Coordinator.abort)\n    invariant NeverAborts: Managers = 1 => not enabled(Coordinator.abort)\n    on Vote when msg.round > round { assert False, "impossible" }',
  },
  "never-received": {
    title: "A message is never received",
    explanation:
      "The search visited every state, and no handler ever received a message of this type. Either it is never sent, it is always lost or blocked before delivery, or no handler's guard holds while it is in flight.",
  },
  "unused-fault": {
    title: "A fault never occurs",
    explanation:
      "The verdict says that the properties hold with this fault, but the fault never occurred in the search. For example, there is no process that it can affect, or no matching message is ever in flight.\n\n    fault loss { total: 1, of: Heartbeat }      // and no Heartbeat is ever sent",
  },
  "no-choice": {
    severity: "advice",
    title: "A `pick` never has a choice",
    explanation:
      "`--coverage` reports a `pick` that had only one possible choice every time that it was executed. A `where` clause that is too strong silently excludes behaviours. If a single value is intended, use `let`.\n\n    pick leader in Node where leader.role = Leader\n\nA `pick` whose choices depend only on parameters is not reported.",
  },
  "empty-implication": {
    title: "A conclusion is never needed",
    explanation:
      "`A => B` is true whenever A is false. A was false in every state, for all values of its variables, so the property would hold for any B.\n\n    invariant Safe: forall p in Node: p.role = Leader => p.log = committed      // and no node ever becomes leader\n\nAn invariant is also reported as a whole if it would hold with `False` in place of all its conclusions: the right sides of implications, the bodies of `forall`, and branches.\n\n    invariant Kept: exists n in Node: n in active => n in stored      // true of any inactive node; write `and`\n\nIn a temporal property, some fair behaviour must satisfy A where it is evaluated. Outside all temporal operators, that is at the start. `not A or B`, `if` and the domain of `forall` are tested likewise, and so is a goal of `eventually` that is already met at the start, or before the step that `taken` selects. If A is meant to be impossible with some parameters, guard the formula. If it is never meant to be true, claim `not A` instead.\n\n    property Recovers: Crashes > 0 => (failed leadsto not failed)",
  },
  "initial-only": {
    title: "A part of a property tests only the initial state",
    explanation:
      "A temporal formula is evaluated at the start of a behaviour, so a condition outside all temporal operators says nothing about later states. Put it under `always`, or mark it with `initially(…)` if you mean the initial state.\n\n    property Served: waiting => eventually served                 // only if waiting at the start\n    property Served: always (waiting => eventually served)        // whenever waiting\n    property Served: initially(waiting) => eventually served      // the first, on purpose",
  },
  "always-scope": {
    title: "A temporal operator covers only the left side of a formula",
    explanation:
      "`always` binds as tightly as `not`, so `always A => B` says nothing about a behaviour in which A is ever false. Likewise, `always A and B` and `eventually A and B` test B only in the current state. Add parentheses for either meaning.\n\n    property Served: always (waiting => eventually served)      // whenever waiting\n    property Served: (always online) => eventually served       // if online throughout",
  },
  "implication-as-goal": {
    title: "A goal is an implication, which a false premise satisfies",
    explanation:
      "`reachable` and `eventually` need only one state, and `A => B` is true in every state in which A is false. That often includes the initial state.\n\n    reachable Served: waiting and served                     // both in one state\n    property Served: waiting leadsto served                  // whenever waiting\n    property Served: eventually (not waiting or served)      // the implication, on purpose",
  },
  "held-up": {
    title: "A bound cuts a fair step while a claim of progress is open",
    explanation:
      "A claim is open while it waits for something: `P leadsto Q` from P until Q, and `eventually always P` at all times. The system would have taken the fair step and gone on, so the bound, and not the design, may have ended a livelock. The warning shows the run to the cut. A larger bound usually just moves the cut.\n\nIf the system must make progress without that action, as with a new request, leave it out of the fairness. The check then finds a counterexample, or says that the claim holds if the action stops. For a process, list its other steps:\n\n    fair weak (Server.sync | Server.on Ask)\n\nIf progress does rely on the action, as with a new election, replace its bound with a guard, and claim progress only below that limit:\n\n    property Elects: eventually (hasLeader or term = MaxTerm)\n\nA timelock gets the same warning if only a cut step of an action that is not urgent could end it, or if an urgent action runs into its bound and no further step would disable it. No timer expires there, so properties about timers may hold vacuously.",
  },
  "weak-property": {
    title: "A property says less than it seems to",
    explanation:
      "`--mutate` reports an invariant that is true in every well-typed state, and a conclusion or alternative that no run needs. Either the formula has a mistake, or the model never reaches the case that it is for. Correct it, remove the part, or check a larger size.\n\n    state charges: 0..1 = 0\n    invariant Once: charges <= 1      // the type has no room for a second charge",
  },
  "surviving-edit": {
    severity: "advice",
    title: "The check still passes after an edit of the model",
    explanation:
      "`--mutate` removed or weakened a part of a rule, and no property objected. The path ends with a step that only the edited model can take. If that step would be a bug, add a property that forbids it. If the edit loses work, add a property of progress with `leadsto`. Many survivors are harmless, so this is advice, which fails only with `--strict`.\n\n    step invariant StaysCancelled: old(status) = Cancelled => status = Cancelled\n\nAn edit can also survive because the configuration is too small for its damage to show. If it is noticed only with other settings, check those too. If it changes no step, raise a bound or add a fault, unless the part is redundant. If it only exceeds a capacity, raise that, or use `overflow block`. If it removes fairness, state the progress that you expect. If its new step was not located in the first 100,000 states or 400,000 steps, judge the edit by itself.",
  },
  unchanged: {
    severity: "advice",
    title: "A variant's replacement is identical to the base declaration",
    explanation:
      "The replacement changes nothing, so you can remove it. It may also mean that the intended change is missing, or that the base model has since changed:\n\n    model B from A\n    replace define limit = 3      // the same as in A",
  },
} as const satisfies Record<string, Rule>;
