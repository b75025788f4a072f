/**
 * Shows without a search that a model has no deadlock: in every state, reachable or not, it is terminal or has an
 * action whose body cannot block. For example, `action prepare bound round < Rounds { round += 1 }` is always taken or
 * cut, and `action abort when phase ≠ Idle` together with `action begin when phase = Idle` leaves no state out.
 */
import type { Span } from "../../../base/source/index.ts";
import {
  type Action,
  allCodeIn,
  bool,
  canFail,
  cardinality,
  type Expr,
  type Model,
  neverBlocks,
} from "../../../language/ir/index.ts";
import { trueInEveryState, valuesInAnyState } from "../../interpreter/index.ts";

/** False also if there are too many cases to try. */
export function isDeadlockFree(model: Model): boolean {
  const actions = model.actions.filter(
    (action) => (action.kind === "action" || action.kind === "step") && !action.unaided && neverBlocks(model, action),
  );
  // A search evaluates the `terminal` conditions in order, and reports a failure before it gets to the later ones.
  const failing = model.terminal.findIndex((one) => !neverFails(model, one));
  const operands = [
    ...actions.flatMap(enablingConditions),
    ...model.terminal.slice(0, failing < 0 ? undefined : failing),
  ];
  if (operands.length === 0) return false;
  // Variables are chosen when they are read, so a few simple operands that cover all states spare the others.
  const sizes = new Map(operands.map((one) => [one, sizeOfInputs(one)]));
  operands.sort((one, other) => sizes.get(one)! - sizes.get(other)!);
  const formula: Expr = { kind: "logic", operator: "or", operands, type: bool, span: operands[0]!.span };
  // A state in which the formula fails is not covered. With `action a(i in 1..x.value) when x is Some`, a search finds
  // the action disabled and never evaluates the domain.
  const { found, complete, hasFailed } = valuesInAnyState(model, formula, (values) => values.has(false));
  return complete && !hasFailed && !found.has(false);
}

const trueAt = (span: Span): Expr => ({ kind: "literal", value: true, type: bool, span });

/** In evaluated expressions. */
const maxWork = 1_000_000;

function neverFails(model: Model, formula: Expr): boolean {
  const { span } = formula;
  const operands: readonly Expr[] = [formula, trueAt(span)];
  const isDefined: Expr = { kind: "logic", operator: "or", operands, type: bool, span };
  return !canFail(formula) || trueInEveryState(model, [isDefined], maxWork).length > 0;
}

/** For each member that has the action: whether some instance passes its guard. */
function enablingConditions({ id, name, process, parameters, conditions, guard, span }: Action): readonly Expr[] {
  const operands = [...conditions.map(({ condition }) => condition), guard ?? trueAt(span)];
  const passes: Expr = { kind: "logic", operator: "and", operands, type: bool, span };
  const body: Expr =
    parameters.length === 0
      ? passes
      : { kind: "quantifier", quantifier: "exists", binders: parameters, body: passes, type: bool, span };
  if (!process) return [body];
  return process.members.map((member) => ({
    kind: "apply",
    define: { id: -1 - id, name, process, parameters: [], body, span },
    self: { kind: "member", name: member, type: { kind: "process", kinds: [process] }, span },
    arguments: [],
    type: bool,
    span,
  }));
}

/** An estimate of the number of states that a formula can tell apart. */
function sizeOfInputs(formula: Expr): number {
  const code = allCodeIn(formula);
  if (code.some(({ kind }) => kind === "sent" || kind === "enabled")) return Number.MAX_VALUE;
  const variables = new Set(code.flatMap((one) => (one.kind === "read" ? one.variable : [])));
  return Math.min(
    Number.MAX_VALUE,
    [...variables].reduce((size, { type }) => size * cardinality(type), 1),
  );
}
