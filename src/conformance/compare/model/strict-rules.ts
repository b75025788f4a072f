/**
 * The rules of comparison that a correct definition for an earlier release may break. Breaking one is a violation in a
 * strict check, and a warning otherwise.
 */

/** Each `breach` completes "the code …". */
export const strictRuleTexts = {
  "own-action": {
    breach: "does something other than what was requested",
    hint: "correct the code; if the step is intended, declare its actions in `sequences` (`--sequence` with `--run`)",
  },
  "excluded-request": {
    breach: "mishandles a request whose argument the model does not allow in that state",
    hint: "make the code decline such a request; if no caller can make it, list the action in the process's `assumeValid` in a protocol definition, which also works with `--run`",
  },
  "sent-message": {
    breach: "mishandles a message in the form in which it was sent",
    hint: "make the sender and the receiver agree on the form of the message",
  },
  "timer-restart": {
    breach: "restarts a timer differently from the model",
    hint: "restart a timer only when the model does, and cancel an earlier one that has other fields",
  },
  "timer-duration": {
    breach: "sets a timer that can fire earlier or later than the model allows",
    hint: "give each timer a duration whose whole range fits the model's, and take urgent actions without a delay",
  },
  "urgent-action": {
    breach: "leaves an urgent action waiting for a request that need not come",
    hint: "take the action in the step that enables it, or on a timer; if it may wait, remove `urgent` in the model",
  },
  "crash-stop": {
    breach: "fails if a crashed node stays down, although the model never restarts it",
    hint: "make the other nodes reach the goal without it, or let the model restart crashed nodes; the goal gets only the states of running nodes",
  },
} as const;

export type StrictRule = keyof typeof strictRuleTexts;

const allStrictRules = Object.keys(strictRuleTexts) as readonly StrictRule[];

/** The rules that one search or walk applies. */
export class StrictRules {
  /** The rules that have made a difference so far, or would have if they were applied. */
  readonly relevant = new Set<StrictRule>();
  readonly #applied: readonly StrictRule[];

  constructor(applied: readonly StrictRule[] = allStrictRules) {
    this.#applied = applied;
  }

  /** Whether to apply a rule. This marks it as relevant, so ask only where the answer makes a difference. */
  applies(rule: StrictRule): boolean {
    this.relevant.add(rule);
    return this.#applied.includes(rule);
  }
}
