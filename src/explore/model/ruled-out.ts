/**
 * Rejects a change without trying every value of the hidden variables. If `as` leaves out the refunded amount, a paid
 * order has thousands of states, but `cancel when status = Pending` is disabled in all of them.
 */
import type { State } from "../../checker/interpreter/index.ts";
import type { Action } from "../../language/ir/index.ts";
import type { FittedMachine } from "../../traces/logs/index.ts";
import { differingParts, summaryOf } from "../../traces/matching/index.ts";
import type { Change } from "./change-search.ts";
import { hasValues } from "./projections.ts";
import type { Rule } from "./rules.ts";

/** Whether no rule allows a first visible step, whatever the hidden variables are. False if that is not certain. */
export function isRuledOut(fitted: FittedMachine, state: State, { tracked }: Change, rules: readonly Rule[]): boolean {
  const { variables, actions } = fitted.machine.model;
  const hidden = variables.filter(
    (one) => tracked.filter(({ variable }) => variable === one).length < (one.process?.members.length ?? 1),
  );
  const changed = tracked.filter((one) => !hasValues(state, [one]));
  const hasSimpleChanges = changed.every(
    ({ variable, owner, value }) => differingParts(state.get(variable, owner), value).length === 1,
  );
  if (changed.length === 0 || !hasSimpleChanges || tracked.some(({ variable }) => hidden.includes(variable)))
    return false;
  // The solver can treat integers as unknown, but not other values or the network.
  const unknown = hidden.filter(({ type }) => type.kind === "int");
  const isSolvable = (action: Action) => {
    const { reads, writes, sends, queries, isOpaque } = summaryOf(action);
    const usesOthers = [...reads, ...writes.keys()].some((one) => hidden.includes(one) && !unknown.includes(one));
    return action.kind === "action" && !isOpaque && sends.length === 0 && queries.size === 0 && !usesOthers;
  };
  const mayAdvance = (action: Action) =>
    changed.some(({ variable }) => summaryOf(action).writes.has(variable)) &&
    (!isSolvable(action) || fitted.mayAdvance(state, action, tracked, unknown));
  const mayStartSequence = (action: Action) =>
    rules.some((rule) => rule.values === "any" && rule.next(0, action, true).length > 0) &&
    (!isSolvable(action) || fitted.mayBeEnabled(state, action, unknown));
  return !actions.some((action) => mayAdvance(action) || mayStartSequence(action));
}
