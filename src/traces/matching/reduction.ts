/**
 * Partial-order reduction for the matching search. Independent actions, such as a request to each of n peers, can be
 * taken in n! orders through 2^n states. If every match must include one of a few steps, and that step could be taken
 * first without changing the result, only those steps are explored.
 */
import {
  equal,
  type ImmutableSet,
  type MapValue,
  type State,
  type Step,
  type Value,
} from "../../checker/interpreter/index.ts";
import type { Message } from "../../language/ir/index.ts";
import { affects, type NodeAction } from "./node-actions.ts";
import { isComplete, isNextInChannel, type Outbox, type OutboxRules } from "./outbox.ts";
import type { TargetValue } from "./target-value.ts";

export interface Branch {
  readonly by: NodeAction;
  readonly step: Step;
  readonly outbox: Outbox;
}

export interface ReductionContext {
  readonly rules: OutboxRules;
  readonly state: State;
  readonly outbox: Outbox;
  readonly differing: readonly TargetValue[];
  /** Every action that may be taken now or later. */
  readonly actions: readonly NodeAction[];
  /** If the order of actions is prescribed, those that follow the repetitions of the current one. */
  readonly later: readonly NodeAction[] | undefined;
  /** Whether a message with other contents counts as sent. The result need not be complete then. */
  readonly isTolerant: boolean;
}

/** Returns a subset of the branches through which every matching state is still reached, by an equally short path. */
export function reduced<One extends Branch>(branches: readonly One[], context: ReductionContext): readonly One[] {
  const { actions, later, outbox } = context;
  if (branches.length < 2 || outbox.pending.length > 0) return branches;
  const enabled = [...new Set(branches.map(({ by }) => by))];
  for (const action of enabled) {
    const own = branches.filter(({ by }) => by === action);
    if (action.action.receives || own.some((one) => one.outbox.pending.length > 0)) continue;
    const others = later ?? actions.filter((other) => other !== action);
    const found =
      loneSend(action, own, others, context) ??
      (later ? necessarySteps(action, own, later, context) : independentSteps(action, own, enabled, context));
    if (found) return found;
  }
  const isAnyOrderFine = context.isTolerant && enabled.length === 1 && enabled[0]!.onlySendsOne;
  return isAnyOrderFine ? branches.slice(0, 1) : branches;
}

const isQueried = (message: Message, actions: readonly NodeAction[]): boolean =>
  actions.some(({ queries }) => queries.has(message));

/**
 * Finds a step that does nothing but send a required message, which no other action sends and no action looks for.
 * Whenever a match sends that message, it could as well send it now.
 */
function loneSend<One extends Branch>(
  action: NodeAction,
  own: readonly One[],
  others: readonly NodeAction[],
  { rules, outbox }: ReductionContext,
): readonly One[] | undefined {
  const message = action.sends[0]?.message;
  if (!action.onlySendsOne || !message || isQueried(message, [action, ...others])) return undefined;
  if (others.some(({ messages }) => messages.has(message))) return undefined;
  for (const [at, wanted] of rules.messages.entries()) {
    if (outbox.done[at] || !wanted.isRequired || !isComplete(wanted)) continue;
    const sends = ({ outbox: { done }, step }: One) =>
      done[at] && wanted.fields.every((field, index) => equal(field!, step.sent[0]!.envelope.fields.get(index)!));
    const found = isNextInChannel(rules, outbox.done, at) && own.find(sends);
    if (found) return [found];
  }
  return undefined;
}

/** Applies `necessarySteps` if the action commutes with every other action that can ever be taken from this state. */
function independentSteps<One extends Branch>(
  action: NodeAction,
  own: readonly One[],
  enabled: readonly NodeAction[],
  context: ReductionContext,
): readonly One[] | undefined {
  const { actions, rules } = context;
  const isInQueue = ({ network }: Message) => rules.machine.model.networks[network]?.discipline === "fifo";
  // An action that is blocked by the order of a queue may be unblocked by any send.
  const future = new Set([...enabled, ...actions.filter(({ messages }) => [...messages].some(isInQueue))]);
  for (const one of future)
    for (const other of actions)
      if (affects(one === action && action.key ? { ...one, internal: new Set() } : one, other)) future.add(other);
  const others = [...future].filter((other) => other !== action);
  const conflicts = (other: NodeAction) =>
    affects(other, action) ||
    [...action.writes.keys()].some((variable) => other.reads.has(variable) || other.writes.has(variable)) ||
    [...action.messages].some(
      (message) =>
        other.queries.has(message) || (!action.key && isInQueue(message) && [...other.messages].some(isInQueue)),
    );
  return others.some(conflicts) ? undefined : necessarySteps(action, own, others, context);
}

/**
 * Finds a message or a change that only this action can provide, and returns the action's steps. If a parameter
 * partitions the action, only the steps for one of its values are needed.
 */
function necessarySteps<One extends Branch>(
  action: NodeAction,
  own: readonly One[],
  others: readonly NodeAction[],
  { rules, outbox, state, differing }: ReductionContext,
): readonly One[] | undefined {
  const messages = rules.messages.filter(
    ({ message, isRequired }, at) =>
      isRequired &&
      !outbox.done[at] &&
      action.messages.has(message) &&
      !others.some((other) => other.messages.has(message)) &&
      isNextInChannel(rules, outbox.done, at),
  );
  const values = differing.filter(
    ({ variable }) => action.writes.has(variable) && !others.some(({ writes }) => writes.has(variable)),
  );
  if (messages.length + values.length === 0) return undefined;
  const { key } = action;
  if (!key) return own;
  const keyOf = ({ step }: One) => step.label.parameters.find(({ name }) => name === key.parameter.name)!.value;
  const sendsInQueue = [...action.messages].some(
    ({ network }) => rules.machine.model.networks[network]?.discipline === "fifo",
  );
  const isNeeded = (value: Value) =>
    messages.some(({ to }) => to === value) ||
    (!sendsInQueue && values.some((target) => !key.counters.has(target.variable) && differsAt(target, state, value)));
  const needed = own.map(keyOf).find(isNeeded);
  return needed === undefined ? undefined : own.filter((one) => equal(keyOf(one), needed));
}

function differsAt({ variable, owner, value }: TargetValue, state: State, key: Value): boolean {
  const both = [value, state.get(variable, owner)];
  if (variable.type.kind === "set") return new Set(both.map((set) => (set as ImmutableSet<Value>).has(key))).size > 1;
  if (variable.type.kind !== "map") return false;
  const [wanted, actual] = both.map((map) => (map as MapValue).entries.get(key));
  return wanted !== undefined && actual !== undefined && !equal(wanted, actual);
}
