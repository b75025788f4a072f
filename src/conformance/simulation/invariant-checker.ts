/**
 * Checks every step of a run against the protocol's contract, timing rules and properties, and records the first
 * violation.
 */
import { errorText, maxErrorLength, truncate } from "../../base/support/index.ts";
import type { Call, NodeContext, Protocol } from "../protocol/definition/index.ts";
import { ImplementationError, type Self, type StepCall } from "../protocol/runtime/index.ts";

export interface RuleViolation {
  readonly kind: "contract" | "timing" | "property" | "goal" | "output" | "history" | "model" | "design" | "code";
  /** Set for the kind `code` if the code cannot be checked, and may be right. */
  readonly isUncheckable?: true;
  /** The rule's name in the protocol. */
  readonly rule: string;
  readonly why: string;
  readonly at: number;
  /** The numbers of the events involved. The report shows their causal past. */
  readonly about: readonly number[];
}

type Check<About> = (about: About) => string | undefined;
type Rules<About> = readonly { readonly rule: string; readonly check: Check<About> }[];

const listed = <About>(rules: { readonly [rule: string]: Check<About> | undefined } = {}): Rules<About> =>
  Object.entries(rules).flatMap(([rule, check]) => (check ? { rule, check } : []));

export class InvariantChecker {
  violation: RuleViolation | undefined;
  /** The states of the nodes that are up. */
  readonly states = new Map<string, unknown>();
  readonly #contract: Rules<Call>;
  readonly #timing: Rules<Call>;
  readonly #properties: Rules<InvariantChecker["states"]>;
  readonly #now: () => number;

  constructor({ contract, timing, properties }: Protocol, parameters: NodeContext["parameters"], now: () => number) {
    this.#contract = listed(contract);
    this.#timing = listed(timing && evaluateRule("timing", timing, now));
    this.#properties = listed(properties && evaluateRule("properties", properties, parameters));
    this.#now = now;
  }

  recordViolation(
    kind: RuleViolation["kind"],
    rule: string,
    why: string,
    about: readonly number[],
    at = this.#now(),
  ): void {
    this.violation ??= { kind, rule, why: truncate(String(why), maxErrorLength), at, about };
  }

  recordError({ message, details, isUncheckable }: ImplementationError, about: readonly number[]): void {
    const why = details.join("\n");
    this.violation ??= {
      kind: "code",
      rule: message,
      why,
      at: this.#now(),
      about,
      ...(isUncheckable && { isUncheckable }),
    };
  }

  /**
   * Checks the state that a node recovered from disk. The node counts as up only after its first step, `start` or
   * `restart`.
   */
  recovered(me: Self, memory: unknown, eventNumber: number): void {
    this.#checkCall({ me, steps: [], after: memory }, eventNumber);
  }

  stepped(call: StepCall, eventNumber: number): void {
    this.#checkCall(call as Call, eventNumber);
    // Even the same object may have new contents, if the code has modified it in place.
    this.states.set(call.me.name, call.after);
    this.checkProperties(eventNumber);
  }

  checkProperties(eventNumber: number): void {
    this.#check("property", this.#properties, this.states, eventNumber);
  }

  down(node: string): void {
    this.states.delete(node);
  }

  #checkCall(call: Call, eventNumber: number): void {
    this.#check("contract", this.#contract, call, eventNumber);
    this.#check("timing", this.#timing, call, eventNumber);
  }

  #check<About>(kind: RuleViolation["kind"], rules: Rules<About>, about: About, eventNumber: number): void {
    for (const { rule, check } of rules) {
      const why = evaluateRule(rule, check, about);
      if (why !== undefined) this.recordViolation(kind, rule, why, [eventNumber]);
    }
  }
}

export function evaluateRule<About, Answer>(rule: string, check: (about: About) => Answer, about: About): Answer {
  try {
    return check(about);
  } catch (problem) {
    if (problem instanceof ImplementationError) throw problem;
    throw new ImplementationError(`the protocol's rule \`${rule}\` threw ${errorText(problem)}`);
  }
}
