/**
 * Explains a deadlock: for each action, the condition that is false and the values that make it false. Instances that
 * are blocked for the same reason share an entry.
 */

import type { Span } from "../../base/source/index.ts";
import { type Action, redelivers } from "../../language/ir/index.ts";
import {
  type Blocked,
  ImmutableMap,
  idleRedelivery,
  type Machine,
  type Question,
  type State,
  type Value,
} from "../interpreter/index.ts";
import { evidenceOf, explain, type Reason } from "./explain.ts";
import type { Frame } from "./text/expressions.ts";
import { messageText } from "./text/label.ts";
import { valueFormatter } from "./text/show.ts";

/** A disabled action, with all the processes for which it is disabled for the same reason. */
export interface BlockedAction {
  readonly processes: readonly string[];
  readonly action: string;
  readonly reason: string;
  /** The values that make the guard false: `holder[p1.left] = Some(p2)`. */
  readonly values: readonly string[];
  readonly span: Span;
  /** Whether the action begins or ends a fault. */
  readonly isFault: boolean;
  /** For a lasso: set if the action cannot affect what the violated formula reads. */
  readonly isUninvolved?: true;
}

const ordinaryKinds: readonly Action["kind"][] = ["action", "step", "handler", "round", "tick"];

const maxBlocked = 400;
/** The maximum number of values per entry. Without a limit there could be one for each process. */
const maxValues = 4;

export function blockedActions(
  state: State,
  machine: Machine,
  items: readonly Blocked[] = machine.blocked(state, maxBlocked),
): readonly BlockedAction[] {
  const show = valueFormatter(machine);
  const groups: (BlockedAction & { processes: string[]; values: string[] })[] = [];
  for (const item of items) {
    const values = item.parameters
      .map((parameter, at) => show(parameter.value, item.action.parameters[at]?.local.type))
      .join(", ");
    const message = item.envelope ? ` ${messageText(item.envelope, show)} from ${item.envelope.from}` : "";
    const action = `${item.action.name}${values === "" ? "" : `(${values})`}${message}`;
    const { reason, span, self } = item;
    let group = groups.find(
      (other) => other.action === action && other.reason === reason && other.span.start === span.start,
    );
    if (!group) {
      group = { processes: [], action, reason, values: [], span, isFault: !ordinaryKinds.includes(item.action.kind) };
      groups.push(group);
    }
    if (self !== undefined && !group.processes.includes(self)) group.processes.push(self);
    for (const fact of factsOf(item, state, machine)) if (!group.values.includes(fact)) group.values.push(fact);
  }
  return groups.map((group) => ({
    ...group,
    values: group.values.length > maxValues ? [...group.values.slice(0, maxValues), "…"] : group.values,
  }));
}

/** For a deadlock: the disabled instances, after one entry for each handler that can only receive its messages again. */
export function blockedInDeadlock(state: State, machine: Machine): readonly BlockedAction[] {
  const redeliveries = machine
    .expand(state)
    .steps.map(({ label }) => label)
    .filter(({ action, forged, isAided }) => redelivers(machine.model, action) && !forged && !isAided)
    .map(({ action, self }) => ({ action, self, parameters: [], reason: idleRedelivery, span: action.span }));
  return blockedActions(state, machine, [...redeliveries, ...machine.blocked(state, maxBlocked)]);
}

/** Returns all that the false guards are computed from, except for those of faults. */
export const blockingEvidence = (
  state: State,
  machine: Machine,
  items: readonly Blocked[] = machine.blocked(state, maxBlocked),
): readonly Question[] =>
  items.flatMap((item) =>
    item.formula && ordinaryKinds.includes(item.action.kind)
      ? evidenceOf(machine, { expression: item.formula, scope: frameOf(item) }, false, state)
      : [],
  );

/** Returns the facts that make the guard false, unless they only restate the guard, and the values that it reads. */
function factsOf(item: Blocked, state: State, machine: Machine): string[] {
  const { formula } = item;
  if (!formula) return [];
  const reason = explain(machine, formula, state, undefined, frameOf(item));
  return reason ? [...subexpressionFacts(reason, formula.span), ...reason.values] : [];
}

/** Binds the parameters and the message of an action's instance. */
export function frameOf({ action, self, parameters, envelope }: Omit<Blocked, "reason" | "span">): Frame {
  const bindings = new Map<number, Value>();
  for (const [at, { value }] of parameters.entries()) {
    const local = action.parameters[at]?.local;
    if (local) bindings.set(local.id, value);
  }
  if (envelope && action.receives) {
    bindings.set(action.receives.sender.id, envelope.from);
    const { message, fields } = envelope;
    bindings.set(
      action.receives.content.id,
      ImmutableMap(message.fields.map(({ name }, at): [string, Value] => [name, fields.get(at)!])),
    );
  }
  return { bindings, self };
}

/**
 * Returns the facts only if they are about a subexpression. Otherwise they would just repeat that the guard is false.
 */
function subexpressionFacts({ facts, span, bindings }: Reason, whole: Span): readonly string[] {
  const isWhole = span.source === whole.source && span.start === whole.start && span.end === whole.end;
  return isWhole ? [] : [...facts, ...bindings];
}

/** Why a given step is not possible, although the design allows it. */
export const cutReason = "its guard is true, but a bound cuts it";
