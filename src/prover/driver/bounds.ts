/**
 * Finds the bounds that limit what a proof says. `bound x < Max` limits no safety claim if `Max` is arbitrary, because
 * every finite run is within some value of it. `bound x < 2` and `bound x < min(Max, 2)` do. For a claim of progress, so
 * does any bound: an endless run may exceed them all. A network's capacity is no such bound, since a proof never relies
 * on it.
 */
import { type Diagnostic, namesAt, qualifiedText } from "../../base/source/index.ts";
import { distinct } from "../../base/support/index.ts";
import { oneLine } from "../../checker/counterexample/index.ts";
import {
  type Action,
  allCodeIn,
  conjunctsOf,
  type Expr,
  type Model,
  type Sizes,
  sizeSpansIn,
} from "../../language/ir/index.ts";
import { actionName } from "../induction/index.ts";
import { type Levels, staysTrue } from "./growth.ts";
import { becomesTrueInRuns, keepsRuns } from "./growth-in-runs.ts";

/** Whether fixed parameters alone give a condition this value, as `Once = False` makes `¬Once ∨ asked = {}` true. */
function isAlways(value: boolean, condition: Expr, sizes: Sizes): boolean {
  if (condition.kind === "literal") return condition.value === value && sizes.ofLiteral(condition) === undefined;
  if (condition.kind === "not") return isAlways(!value, condition.operand, sizes);
  if (condition.kind === "apply") return isAlways(value, condition.define.body, sizes);
  if (condition.kind !== "logic" || condition.operator === "iff") return false;
  const { operator, operands } = condition;
  const parts = operands.map((one, at) => isAlways(operator === "implies" && at === 0 ? !value : value, one, sizes));
  return value === (operator === "and") ? parts.every(Boolean) : parts.some(Boolean);
}

/** The conditions that cut an action's steps: its `bound`, and that a `fresh` value is left. */
const cutsOf = (action: Action, sizes: Sizes): readonly Expr[] => [
  ...conjunctsOf(action.bound).filter((one) => !isAlways(true, one, sizes)),
  ...allCodeIn(action).flatMap((code) => (code.kind === "require" && code.cuts ? code.condition : [])),
];

/** One conjunct of a bound: `len(n.log) ≤ 2` in `∀ n ∈ Node: n.term ≤ Max ∧ len(n.log) ≤ 2`. */
interface Part {
  readonly shown: Expr;
  /** The bound without its other conjuncts. */
  readonly condition: Expr;
}

function partsOfBound(bound: Expr): readonly Part[] {
  const inside = (inner: Expr, around: (condition: Expr) => Expr) =>
    partsOfBound(inner).map((part) => ({ ...part, condition: around(part.condition) }));
  if (bound.kind === "logic" && bound.operator === "and") return bound.operands.flatMap(partsOfBound);
  if (bound.kind === "logic" && bound.operator === "implies")
    return inside(bound.operands[1]!, (then) => ({ ...bound, operands: [bound.operands[0]!, then] }));
  if (bound.kind === "quantifier" && bound.quantifier === "forall")
    return inside(bound.body, (body) => ({ ...bound, body }));
  if (bound.kind !== "apply") return [{ shown: bound, condition: bound }];
  const { define } = bound;
  return partsOfBound(define.body).map(({ shown, condition }) => ({
    shown,
    condition: { ...bound, define: { ...define, body: condition } },
  }));
}

/** Limits the search for an order that lifts one more bound. */
const maxOrders = 200;

/**
 * An order in which to raise parameters (see `growth.ts`) that lifts all these bounds, and keeps the model's assumptions
 * and runs. From `start` on, it moves a parameter of the first condition that fails to the end.
 */
function liftingOrder(bounds: readonly Expr[], start: readonly string[], model: Model): readonly string[] | undefined {
  const { assumptions, parameters } = model.sizes!;
  const tests = [
    ...assumptions.map((one) => (levelOf: Levels) => staysTrue(one.condition, levelOf)),
    ...bounds.map((bound) => (levelOf: Levels) => becomesTrueInRuns(bound, model, levelOf)),
    (levelOf: Levels) => keepsRuns(model, levelOf),
  ];
  const orders = new Map([[String(start), start]]);
  for (const order of orders.values()) {
    const read = new Set<string>();
    const levelOf: Levels = (name) => {
      read.add(name);
      return order.indexOf(name) + 1;
    };
    const passes = tests.every((test) => {
      read.clear();
      return test(levelOf);
    });
    if (passes) return order;
    for (const { name, kind } of parameters) {
      const next = [...order.filter((other) => other !== name), name];
      if (kind === "arbitrary" && read.has(name) && orders.size < maxOrders) orders.set(String(next), next);
    }
  }
  return undefined;
}

/** The parameters that a condition reads, and that have one value in the proof. */
function fixedParametersIn(condition: Expr, { parameters }: Sizes) {
  const domains = condition.kind === "quantifier" ? condition.binders.map(({ domain }) => domain) : [];
  const words = [condition, ...domains].flatMap(sizeSpansIn).flatMap((span) => namesAt(span));
  return parameters.flatMap((one) => (one.kind === "fixed" && words.includes(one.name) ? one : []));
}

/** The bounds that large values of the arbitrary parameters are not shown to lift, together with the others. */
function unliftedBoundsOf(model: Model): readonly Expr[] {
  const bounds = [...model.actions.flatMap((action) => cutsOf(action, model.sizes!)), ...model.constraints];
  const lifted: Expr[] = [];
  const fixed: Expr[] = [];
  let order: readonly string[] = [];
  for (const { shown, condition } of bounds.flatMap(partsOfBound)) {
    const next = liftingOrder([condition, ...lifted], order, model);
    if (next) lifted.push(condition);
    else fixed.push(shown);
    order = next ?? order;
  }
  return distinct(fixed, ({ span }) => `${span.source.path} ${span.start} ${span.component?.name}`);
}

/**
 * The bounds that remain even if the integer parameters that the user has `set` are raised too: with `Max = 50`,
 * `x < Max` is the user's choice, but `x < min(Max, 2)` is not. `withArbitrary` lowers the model with those left open.
 */
export function fixedBoundsOf(
  model: Model,
  set: readonly string[],
  withArbitrary: (names: readonly string[]) => Model | undefined,
): readonly Expr[] {
  const fixed = unliftedBoundsOf(model);
  const chosen = model.sizes!.parameters.flatMap((one) =>
    one.kind === "fixed" && set.includes(one.name) && /^-?\d+$/.test(one.shown) ? one.name : [],
  );
  const open = fixed.length > 0 && chosen.length > 0 && withArbitrary(chosen);
  return open ? unliftedBoundsOf(open) : fixed;
}

/** If a temporal property is claimed: the actions that a bound may stop, and the constraints, which may stop any. */
export function boundsOnProgress({ actions, constraints, progress, sizes }: Model) {
  if (!progress?.properties.length) return { actions: [], constraints: [] };
  return {
    actions: actions.flatMap((action) =>
      cutsOf(action, sizes!)
        .slice(0, 1)
        .map((bound) => ({ name: actionName(action), bound })),
    ),
    constraints: constraints.filter((one) => !isAlways(true, one, sizes!)),
  };
}

export const boundWarnings = (model: Model, fixedBounds: readonly Expr[]): readonly Diagnostic[] => [
  ...fixedBounds.map((bound) => fixedBoundWarning(bound, model.sizes!)),
  ...progressWarnings(model),
];

function fixedBoundWarning(bound: Expr, sizes: Sizes): Diagnostic {
  const forced = fixedParametersIn(bound, sizes).find(({ reason }) => reason);
  return {
    rule: "fixed-bound",
    span: bound.span,
    message: `no size is known to go beyond the bound \`${oneLine(qualifiedText(bound.span))}\``,
    gist: `it stops at the fixed bound \`${oneLine(qualifiedText(bound.span))}\``,
    hint: forced
      ? `\`${forced.name}\` is not arbitrary, because ${forced.reason}; give the bound a parameter of its own, or set \`${forced.name}\` in the \`proof\``
      : "make its limit a `param` of its own that has no upper limit, so that the proof covers every value; if the real system has this limit, write it as a guard",
  };
}

function progressWarnings(model: Model): readonly Diagnostic[] {
  const { properties = [], fairness = [] } = model.progress ?? {};
  const fair = new Set(fairness.flatMap(({ steps }) => steps.map(({ action }) => actionName(action))));
  if (fair.size === 0) return [];
  const { actions, constraints } = boundsOnProgress(model);
  const names = properties.map(({ name }) => name).join(", ");
  const warning = ({ span }: Expr, cause: string): Diagnostic => ({
    rule: "bounded-progress",
    span,
    message: `${names} may hold only because ${cause}`,
    gist: `${names} may rest on a bound`,
    hint: "a run that goes on forever may exceed every bound; remove this one, or write it as a guard if the real system has this limit",
  });
  return [
    ...actions
      .filter(({ name }) => fair.has(name))
      .map(({ name, bound }) => warning(bound, `a bound stops the fair action ${name}`)),
    ...constraints.map((constraint) => warning(constraint, "a constraint stops the fair actions")),
  ];
}
