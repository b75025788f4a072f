/**
 * The rules of comparison that a correct definition for an earlier release may break. Breaking one is a violation in a
 * strict check, and a warning otherwise.
 */

/** Each `condition` completes "the code fails if …". */
export const strictRuleTexts = {
  "own-action": {
    condition: "each request must match its own action",
    hint: "fix the code, or declare the sequence of actions that the request may take",
  },
  "excluded-request": {
    condition: "it gets requests outside the current domain of an action's parameter",
    hint: "make the code decline such a request; if no caller can make it, list the action in the process's `assumeValid`",
  },
  "sent-message": {
    condition: "messages are delivered as they were sent",
    hint: "make the sender and the receiver agree on the form of the message",
  },
  "timer-restart": {
    condition: "every restart of a timer is compared with the model",
    hint: "restart a timer only when the model does, and cancel an earlier one that has other fields",
  },
  "timer-duration": {
    condition: "every possible duration of a timer must fit the model",
    hint: "give each timer a duration whose whole range fits the model's, and take urgent actions without a delay",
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
