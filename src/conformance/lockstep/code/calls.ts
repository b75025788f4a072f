/**
 * What the code of a node does with an input: found out once for each of its states, and held to the contract of the protocol
 * then. A model never misses what does not happen: an answer that nobody gets, a timer that nobody starts. A contract does.
 */

import { cached } from "../../../base/source/index.ts";
import type { Call, Protocol } from "../../protocol/definition/index.ts";
import { Complaint, dataText } from "../../protocol/runtime/index.ts";
import type { CodeNode, Deed, Input, NodeState } from "./node.ts";

/** A rule of the contract that a call does not keep. */
export interface Breach {
  readonly rule: string;
  readonly why: string;
}

export interface Taken {
  readonly whole: Deed;
  /** What a crash leaves of the step, at each boundary inside it. */
  readonly parts: readonly Deed[];
  /** Nothing happened that anybody could tell. */
  readonly isIdle: boolean;
  readonly breach?: Breach;
}

export class Calls {
  private readonly contract: readonly (readonly [rule: string, check: (call: Call) => string | undefined])[];
  private readonly known = new Map<NodeState, Map<string, Taken>>();
  /** Those of inputs: they come again and again. */
  private readonly texts = new WeakMap<Input, string>();

  constructor(contract: Protocol["contract"] = {}) {
    this.contract = Object.entries(contract);
  }

  /** A node that is down recovers first. `shared`: what comes with the input, because others may have changed it. */
  take(node: CodeNode, state: NodeState, input: Input, shared?: object): Taken {
    const ownText = cached(this.texts, input, () => node.keyOf(input));
    const text = shared ? `${ownText} ${dataText(shared, "shared memory")}` : ownText;
    const known = cached(this.known, state, () => new Map<string, Taken>());
    return cached(known, text, () => this.call(node, state, input, shared));
  }

  /** The first rule that a call does not keep. */
  breachOf(call: Call): Breach | undefined {
    for (const [rule, check] of this.contract) {
      const why = checked(rule, () => check(call));
      if (why !== undefined) return { rule, why };
    }
    return undefined;
  }

  /** A node that has just recovered is held to the contract, too. */
  recovery({ me }: CodeNode, { memory }: NodeState): Breach | undefined {
    return this.breachOf({ me, steps: [], after: memory });
  }

  /** The first rule that a step does not keep. The contract must say the same of every variant of its arguments. */
  breachOfStep(node: CodeNode, call: Call): Breach | undefined {
    if (this.contract.length === 0) return undefined;
    const breachOfSteps = (before: unknown, input: object, steps: Call["steps"]) => {
      const { state: after = before } = steps.findLast(({ state }) => state !== undefined) ?? {};
      return this.breachOf({ me: call.me, before, input, steps, after });
    };
    let breach = this.breachOf(call);
    // A cached answer may stem from a copy of `before`, and a rule may compare their parts with `===`.
    if (breach && call.after !== call.before)
      breach = breachOfSteps(call.before, call.input, node.uncachedSteps(call.before, call.input));
    node.requireOfVariants(call.before, call.input, (...variant) => breachOfSteps(...variant)?.rule === breach?.rule);
    return breach;
  }

  private call(node: CodeNode, state: NodeState, plain: Input, shared: object | undefined): Taken {
    const before = ready(node, state, plain);
    const input = shared ? { ...plain, shared } : plain;
    const { whole, parts } = node.step(before, input);
    const { steps, after, sent, writes } = whole;
    const breach =
      (state.up ? undefined : this.recovery(node, before)) ??
      this.breachOfStep(node, { me: node.me, before: before.memory, input, steps, after: after.memory });
    const isIdle = node.isUnchanged(before, after) && sent.length + writes.size === 0;
    return { whole, parts, isIdle, ...(breach ? { breach } : {}) };
  }
}

function checked(rule: string, check: () => unknown): string | undefined {
  let why: unknown;
  try {
    why = check();
  } catch (problem) {
    if (problem instanceof Complaint) throw problem;
    throw new Complaint(`the contract can't be held against this step: \`${rule}\` throws ${String(problem)}`);
  }
  if (why === undefined || typeof why === "string") return why;
  throw new Complaint(
    `\`${rule}\` of the contract has to say why a step breaks it, or return undefined: ${String(why)}`,
  );
}

/** The node as the input finds it: up again, or without the timer that has fired. */
function ready(node: CodeNode, state: NodeState, input: Input): NodeState {
  if (!state.up) return node.recovered(state);
  if (input.from !== node.name) return state;
  const { from: _itself, ...timer } = input;
  const text = dataText(timer, "a timer");
  const timers = state.timers.filter((other) => dataText(other, "a timer") !== text);
  return timers.length === state.timers.length ? state : node.without(state, timers);
}
