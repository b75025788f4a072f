/** Holds every step of a run to the rules of its protocol, and remembers the first one that is broken. */
import type { Call, Me, Protocol } from "../lockstep/index.ts";
import { Complaint, type Self, type StepCall } from "../runtime/index.ts";

export interface BrokenRule {
  readonly kind: "contract" | "timing" | "property" | "goal" | "history" | "model" | "code";
  /** Its name in the protocol. */
  readonly rule: string;
  readonly why: string;
  readonly at: number;
  /** Happenings that it is about: the report tells what led to them. */
  readonly about: readonly number[];
}

type Rules = { readonly [rule: string]: (call: Call) => string | undefined };

export class Referee {
  violation: BrokenRule | undefined;
  /** Of the nodes that are up. */
  readonly states = new Map<string, unknown>();
  private readonly contract: Rules;
  private readonly timing: Rules;
  private readonly properties: ReturnType<NonNullable<Protocol["properties"]>>;
  private readonly now: () => number;

  constructor({ contract, timing, properties }: Protocol, parameters: Me["parameters"], now: () => number) {
    this.contract = contract ?? {};
    this.timing = timing?.(now) ?? {};
    this.properties = properties?.(parameters) ?? {};
    this.now = now;
  }

  broken(kind: BrokenRule["kind"], rule: string, why: string, about: readonly number[], at = this.now()): void {
    this.violation ??= { kind, rule, why, at, about };
  }

  /** What a node knows from its disk. It is back when it has taken its first step, `start` or `restart`. */
  recovered(me: Self, memory: unknown, occurrence: number): void {
    this.judge({ me, steps: [], after: memory }, occurrence);
  }

  stepped(call: StepCall, occurrence: number): void {
    this.judge(call as Call, occurrence);
    const { me, after } = call;
    if (this.states.get(me.name) === after && this.states.has(me.name)) return;
    this.states.set(me.name, after);
    for (const [rule, holds] of Object.entries(this.properties)) {
      const why = judged(rule, () => holds(this.states));
      if (why !== undefined) this.broken("property", rule, why, [occurrence]);
    }
  }

  down(node: string): void {
    this.states.delete(node);
  }

  private judge(call: Call, occurrence: number): void {
    this.check("contract", this.contract, call, occurrence);
    this.check("timing", this.timing, call, occurrence);
  }

  private check(kind: "contract" | "timing", rules: Rules, call: Call, occurrence: number): void {
    for (const rule in rules) {
      const why = judged(rule, () => rules[rule]?.(call));
      if (why !== undefined) this.broken(kind, rule, why, [occurrence]);
    }
  }
}

export function judged(rule: string, ask: () => string | undefined): string | undefined {
  try {
    return ask();
  } catch (problem) {
    throw new Complaint(`the rule \`${rule}\` of the protocol throws ${String(problem)}`);
  }
}
