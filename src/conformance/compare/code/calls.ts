/**
 * Memoizes what a node's implementation does with each input in each state, and checks each new call against the
 * protocol's contract. The contract catches omissions that a model cannot, such as a reply that is never sent or a
 * timer that is never started.
 */

import { cached, errorText, maxErrorLength, truncate } from "../../../base/support/index.ts";
import type { Call, Protocol } from "../../protocol/definition/index.ts";
import {
  canonicalText,
  ImplementationError,
  type ReadingValues,
  UncheckableError,
} from "../../protocol/runtime/index.ts";
import type { Bound } from "../model/bound.ts";
import { exactText } from "../purity/exact-text.ts";
import type { CodeNode, Input, StepEffects } from "./node.ts";
import type { NodeState } from "./node-state.ts";
import { deliveredText } from "./timers.ts";

/** A contract rule that a call violates. */
export interface ContractViolation {
  readonly rule: string;
  readonly why: string;
}

export interface CallResult {
  readonly whole: StepEffects;
  /** The partial steps that a crash can leave, one for each boundary between effects. */
  readonly parts: readonly StepEffects[];
  /** The step had no observable effect. */
  readonly isIdle: boolean;
  readonly breach?: ContractViolation;
  /** Set if the step uses more nonces than the search allows, or exceeds a bound of its process. It is not compared. */
  readonly exceeded?: Bound;
}

export class Calls {
  readonly #contract: readonly (readonly [rule: string, check: (call: Call) => string | undefined])[];
  readonly #known = new Map<NodeState, Map<string, CallResult>>();
  /** Caches the keys of inputs, which recur often. */
  readonly #texts = new WeakMap<object, string>();

  constructor(contract: Protocol["contract"] = {}) {
    this.#contract = Object.entries(contract);
  }

  /**
   * Applies an input; a node that is down recovers first. `shared` is the current shared memory, which is passed along
   * with the input, as are the `readings`.
   */
  take(node: CodeNode, state: NodeState, input: Input, shared?: object, readings?: ReadingValues): CallResult {
    let ownText = cached(this.#texts, input, () => node.keyOf(input));
    if (readings) ownText += cached(this.#texts, readings, () => exactText(readings));
    const text = shared ? `${ownText} ${canonicalText(shared, "shared memory")}` : ownText;
    const known = cached(this.#known, state, () => new Map<string, CallResult>());
    return cached(known, text, () => this.#call(node, state, input, shared, readings));
  }

  /** Returns the first contract rule that a call violates. */
  violationOf(call: Call): ContractViolation | undefined {
    for (const [rule, check] of this.#contract) {
      const why = checked(rule, () => check(call));
      if (why !== undefined) return { rule, why: truncate(why, maxErrorLength) };
    }
    return undefined;
  }

  /** Checks the state of a node that has just recovered against the contract. */
  recovery({ me }: CodeNode, { memory }: NodeState): ContractViolation | undefined {
    return this.violationOf({ me, steps: [], after: memory });
  }

  /**
   * Returns the first contract rule that a step violates. The result must be the same for every variant of the step's
   * arguments.
   */
  violationOfStep(node: CodeNode, call: Call): ContractViolation | undefined {
    if (this.#contract.length === 0) return undefined;
    const violationOfSteps = (before: unknown, input: object, steps: Call["steps"]) => {
      const { state: after = before } = steps.findLast(({ state }) => state !== undefined) ?? {};
      return this.violationOf({ me: call.me, before, input, steps, after });
    };
    let breach = this.violationOf(call);
    // A cached result may come from a copy of `before`, and a rule may compare their parts with `===`.
    if (call.after !== call.before && !node.isProgram)
      breach = violationOfSteps(call.before, call.input, node.uncachedSteps(call.before, call.input));
    node.requireOfVariants(
      call.before,
      call.input,
      (...variant) => violationOfSteps(...variant)?.rule === breach?.rule,
    );
    return breach;
  }

  #call(node: CodeNode, state: NodeState, plain: Input, shared?: object, readings?: ReadingValues): CallResult {
    let before = stateForInput(node, state, plain);
    const input = shared || readings ? { ...plain, ...readings, ...(shared && { shared }) } : plain;
    if (readings) node.readings.tried.add(input.type);
    if (readings) before = node.withHistory(before, node.historyAfter(before.memory, before.history, input, readings));
    const exceeded = node.readings.exceededBound(input.type, state.history, before.history);
    if (exceeded) {
      // The step is not translated for the model, which may have no value for its nonce.
      const effects = { after: before, steps: [], sent: [], answers: [], writes: new Map(), started: new Map() };
      return { whole: { ...effects, call: { node, before, input } }, parts: [], isIdle: false, exceeded };
    }
    const { whole, parts } = node.step(before, input);
    const { steps, after, sent, writes } = whole;
    const call = { me: node.me, before: before.memory, input, steps, after: after.memory };
    node.standForTimer(before.memory, input, (timer) => {
      const rule = this.violationOf({ ...call, input: timer })?.rule;
      return rule === undefined || rule === this.violationOf(call)?.rule;
    });
    const bound = node.boundOf(after);
    if (bound) return { whole, parts: [], isIdle: false, exceeded: bound };
    const breach = (state.up ? undefined : this.recovery(node, before)) ?? this.violationOfStep(node, call);
    const isIdle = node.isUnchanged(before, after) && sent.length + writes.size === 0;
    return { whole, parts, isIdle, ...(breach ? { breach } : {}) };
  }
}

function checked(rule: string, check: () => unknown): string | undefined {
  let why: unknown;
  try {
    why = check();
  } catch (problem) {
    if (problem instanceof ImplementationError) throw problem;
    throw new ImplementationError(
      `cannot check this step against the contract: \`${rule}\` threw ${errorText(problem)}`,
    );
  }
  if (why === undefined || typeof why === "string") return why;
  throw new UncheckableError(
    `the contract rule \`${rule}\` must return an error message or undefined, but returned ${String(why)}`,
  );
}

/**
 * Returns the state in which the input is applied: recovered if the node was down, or without the timer that has fired.
 */
function stateForInput(node: CodeNode, state: NodeState, input: Input): NodeState {
  if (!state.up) return node.recovered(state);
  if (input.from !== node.name) return state;
  const text = deliveredText(input);
  const alike = state.timers.filter((timer) => deliveredText(timer) === text);
  // Among timers that differ only in `from`, the input does not tell which has fired, so those may fire again.
  const fired = alike.length === 1 ? alike[0] : alike.find((timer) => canonicalText(timer, "a timer") === text);
  const timers = state.timers.filter((timer) => timer !== fired);
  return timers.length === state.timers.length ? state : node.withTimers(state, timers);
}
