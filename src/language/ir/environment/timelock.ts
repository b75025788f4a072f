/**
 * Defines the state predicate for timelock detection: time needs to advance, but an urgent action prevents it. Whether
 * that lasts forever is decided later, on the state graph.
 */
import type { Expr } from "../model/code.ts";
import type { Action } from "../model/model.ts";
import { bool } from "../model/types.ts";

/**
 * The predicate that a timer is running and an urgent action is enabled, in a state that satisfies the constraints.
 * Undefined if the model has no timers or no urgent actions.
 */
export function timeIsBlocked(actions: readonly Action[], constraints: readonly Expr[]): Expr | undefined {
  const tick = actions.find(({ kind }) => kind === "tick");
  const waits = tick?.conditions.filter(({ condition }) => isWaiting(condition)) ?? [];
  if (!tick || waits.length === 0) return undefined;
  const { span } = tick;
  const others = tick.conditions.flatMap(({ condition }) => (isWaiting(condition) ? [] : [condition]));
  const urgent: Expr = { kind: "urgent", type: bool, span };
  return { kind: "logic", operator: "and", operands: [...constraints, ...others, urgent], type: bool, span };
}

const isWaiting = (condition: Expr): boolean => condition.kind === "not" && condition.operand.kind === "urgent";

const systemActionKinds = new Set<Action["kind"]>(["action", "step", "handler", "round", "resume", "tick"]);

/**
 * Whether the action is part of the system's own behaviour. Faults, and recoveries that are not fair, may never happen,
 * so they do not end a timelock.
 */
export function isSystemAction({ kind, fair, isForgery }: Pick<Action, "kind" | "fair" | "isForgery">): boolean {
  return kind === "restart" || kind === "heal" ? fair : systemActionKinds.has(kind) && !isForgery;
}
