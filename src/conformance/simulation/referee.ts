/**
 * Checks every step of a run against the protocol's contract, timing rules and properties, and records the first
 * violation.
 */
import type { Call, Me, Protocol } from "../protocol/definition/index.ts";
import { Complaint, type Self, type StepCall } from "../protocol/runtime/index.ts";

export interface BrokenRule {
  readonly kind: "contract" | "timing" | "property" | "goal" | "history" | "model" | "code";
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

export class Referee {
  violation: BrokenRule | undefined;
  /** The states of the nodes that are up. */
  readonly states = new Map<string, unknown>();
  readonly #contract: Rules<Call>;
  readonly #timing: Rules<Call>;
  readonly #properties: Rules<Referee["states"]>;
  readonly #now: () => number;

  constructor({ contract, timing, properties }: Protocol, parameters: Me["parameters"], now: () => number) {
    this.#contract = listed(contract);
    this.#timing = listed(timing && judged("timing", timing, now));
    this.#properties = listed(properties && judged("properties", properties, parameters));
    this.#now = now;
  }

  broken(kind: BrokenRule["kind"], rule: string, why: string, about: readonly number[], at = this.#now()): void {
    this.violation ??= { kind, rule, why, at, about };
  }

  /**
   * Checks the state that a node recovered from disk. The node counts as up only after its first step, `start` or
   * `restart`.
   */
  recovered(me: Self, memory: unknown, occurrence: number): void {
    this.#judge({ me, steps: [], after: memory }, occurrence);
  }

  stepped(call: StepCall, occurrence: number): void {
    this.#judge(call as Call, occurrence);
    const { me, after } = call;
    if (this.states.get(me.name) === after && this.states.has(me.name)) return;
    this.states.set(me.name, after);
    this.#check("property", this.#properties, this.states, occurrence);
  }

  down(node: string): void {
    this.states.delete(node);
  }

  #judge(call: Call, occurrence: number): void {
    this.#check("contract", this.#contract, call, occurrence);
    this.#check("timing", this.#timing, call, occurrence);
  }

  #check<About>(kind: BrokenRule["kind"], rules: Rules<About>, about: About, occurrence: number): void {
    for (const { rule, check } of rules) {
      const why = judged(rule, check, about);
      if (why !== undefined) this.broken(kind, rule, why, [occurrence]);
    }
  }
}

export function judged<About, Answer>(rule: string, check: (about: About) => Answer, about: About): Answer {
  try {
    return check(about);
  } catch (problem) {
    if (problem instanceof Complaint) throw problem;
    throw new Complaint(`the protocol's rule \`${rule}\` threw ${String(problem)}`);
  }
}
