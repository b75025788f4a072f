/**
 * Evaluates a temporal formula and the fairness conditions on a lasso, directly from their semantics. It is independent
 * of the search that found the lasso, so it can validate that search.
 */

import type { Behaviours, Fairness, Formula } from "../../../language/ir/index.ts";
import type { Label, Machine, State, Step } from "../../interpreter/index.ts";
import { stateAt, type Trace } from "./trace.ts";

/**
 * A position in the lasso: a state and the step that leaves it. There is no step if the behaviour stutters there
 * forever.
 */
interface Position {
  readonly state: State;
  readonly step?: Step;
}

/** How a fairness condition is met in the loop, if it is. */
export interface FairnessOnLoop {
  readonly name: string;
  /** The name in the declaration, which all of its instances share. */
  readonly declared: string;
  /** Identifies the declaration, which may list several names. */
  readonly declaration: string;
  readonly strength: Fairness["strength"];
  /**
   * `taken`: by step `at` (1-based). `disabled`: in the state after step `at`. `never`: it is never enabled. `unmet`:
   * the loop is unfair.
   */
  readonly how: "taken" | "disabled" | "never" | "unmet";
  readonly at?: number;
  /** For `disabled` and `never`: its guard is true there, but a step that changes nothing does not count as enabled. */
  readonly changesNothing?: true;
  /** For `disabled` and `never`: it is possible there, but only if a Byzantine process sends something. */
  readonly needsForgery?: true;
}

/** The 0-based index of the first step of the loop, which is the length of the prefix. */
export const loopStart = (trace: Trace): number => trace.loop ?? trace.steps.length;

/** Whether the trace ends by stuttering in its last state forever. */
export const endsInStuttering = (trace: Trace): boolean => loopStart(trace) >= trace.steps.length;

function positionsOf(trace: Trace): readonly Position[] {
  const positions = trace.steps.map((step, at): Position => ({ state: stateAt(trace, at), step }));
  return endsInStuttering(trace) ? [...positions, { state: stateAt(trace, trace.steps.length) }] : positions;
}

/** Whether a state that satisfies the goal is reachable from `state`. Undefined if unknown. */
export type Reaching = (goal: number, state: State) => boolean | undefined;

/**
 * Evaluates a formula on a lasso. Undefined if one of its predicates cannot be evaluated. Unknown reachability is
 * resolved in favour of the formula if `doubt` is set, and against it otherwise.
 */
export function holdsOn(
  trace: Trace,
  formula: Formula,
  behaviours: Behaviours,
  machine: Machine,
  reaching: Reaching,
  doubt: boolean,
): boolean | undefined {
  const positions = positionsOf(trace);
  const start = loopStart(trace);
  const next = (at: number) => (at + 1 < positions.length ? at + 1 : start);
  let failed = false;
  const everywhere = (value: (position: Position) => boolean) => positions.map(value);
  const atom = (position: number): boolean[] =>
    everywhere(({ state }) => {
      const expr = behaviours.atoms[position];
      const result = expr && machine.evaluate(expr, state);
      if (!result || "failure" in result) failed = true;
      return result !== undefined && "value" in result && result.value;
    });
  /**
   * Computes the least or greatest fixed point of x = now ∨ (stays ∧ next x), or of its dual. One pass per position is
   * enough.
   */
  const solve = (from: boolean, rule: (at: number, later: boolean) => boolean): boolean[] => {
    const values = positions.map(() => from);
    for (let round = 0; round <= positions.length; round++) {
      for (let at = positions.length - 1; at >= 0; at--) values[at] = rule(at, values[next(at)] ?? from);
    }
    return values;
  };
  const value = (part: Formula, optimistic = doubt): boolean[] => {
    switch (part.kind) {
      case "constant":
        return everywhere(() => part.value);
      case "state":
        return atom(part.atom);
      case "taken":
        return everywhere(
          ({ step }) =>
            step !== undefined &&
            (behaviours.events[part.event] ?? []).some((pattern) => machine.fits(pattern, step.label)),
        );
      case "canReach":
        return everywhere(({ state }) => reaching(part.goal, state) ?? optimistic);
      case "not":
        return value(part.operand, !optimistic).map((item) => !item);
      case "and": {
        const lists = part.operands.map((operand) => value(operand, optimistic));
        return positions.map((_position, at) => lists.every((list) => list[at]));
      }
      case "or": {
        const lists = part.operands.map((operand) => value(operand, optimistic));
        return positions.map((_position, at) => lists.some((list) => list[at]));
      }
      case "always": {
        const now = value(part.operand, optimistic);
        return solve(true, (at, later) => now[at] === true && later);
      }
      case "eventually": {
        const now = value(part.operand, optimistic);
        return solve(false, (at, later) => now[at] === true || later);
      }
      case "until": {
        const [left, right] = [value(part.left, optimistic), value(part.right, optimistic)];
        return solve(false, (at, later) => right[at] === true || (left[at] === true && later));
      }
    }
  };
  const [first] = value(formula);
  return failed ? undefined : first;
}

/** The steps that one state of a loop offers. Fairness counts only those that change the state. */
interface LoopChoice {
  readonly taken?: Label;
  /** Includes the steps that a bound cuts off, but not those that need a Byzantine process to send. */
  readonly enabled: readonly Label[];
  readonly stuttering: readonly Label[];
  readonly aided: readonly Label[];
}

export function loopChoices(trace: Trace, machine: Machine): readonly LoopChoice[] {
  const positions = positionsOf(trace).slice(loopStart(trace));
  return positions.map(({ state, step }) => {
    const moves = ({ target }: Step) => !machine.isStuttering(state, target);
    const { steps, cuts } = machine.expand(state);
    const [enabled, stuttering]: [Label[], Label[]] = [[...cuts], []];
    for (const one of steps) (moves(one) ? enabled : stuttering).push(one.label);
    const taken = step && moves(step) ? step.label : undefined;
    const aided = enabled.filter(({ isAided, action }) => isAided && !action.isForgery);
    return { taken, enabled: enabled.filter(({ isAided }) => !isAided), stuttering, aided };
  });
}

/** Checks each fairness condition in the loop, using the steps that the interpreter finds in its states. */
export function fairnessOn(trace: Trace, behaviours: Behaviours, machine: Machine): readonly FairnessOnLoop[] {
  const start = loopStart(trace);
  const choices = loopChoices(trace, machine);
  return behaviours.fairness.map(({ name, strength, patterns, family, span }): FairnessOnLoop => {
    const subject = { name, declared: family.name, declaration: `${span.source.path}:${span.start}`, strength };
    const isOf = (label: Label) => patterns.some((pattern) => machine.fits(pattern, label));
    const taken = choices.findIndex((one) => one.taken !== undefined && isOf(one.taken));
    if (taken >= 0) return { ...subject, how: "taken", at: start + taken + 1 };
    const enabled = choices.map((one) => one.enabled.some(isOf));
    const reasonIn = (some: readonly LoopChoice[]) =>
      some.some(({ aided }) => aided.some(isOf))
        ? { needsForgery: true as const }
        : some.some(({ stuttering }) => stuttering.some(isOf)) && { changesNothing: true as const };
    if (!enabled.includes(true)) return { ...subject, how: "never", ...reasonIn(choices) };
    const off = enabled.indexOf(false);
    if (strength === "weak" && off >= 0)
      return { ...subject, how: "disabled", at: start + off, ...reasonIn([choices[off]!]) };
    return { ...subject, how: "unmet" };
  });
}
