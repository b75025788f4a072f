/**
 * Finds the bounds that limit what a proof says. `bound x < Max` limits no safety claim if `Max` is arbitrary, because
 * every finite run is within some value of it. `bound x < 2` does. For a claim of progress, so does any bound: an endless
 * run may exceed them all. A network's capacity is no such bound, since a proof never relies on it.
 */
import { type Diagnostic, spanText, wordsOfText } from "../../base/source/index.ts";
import { distinct } from "../../base/support/index.ts";
import { oneLine } from "../../checker/counterexample/index.ts";
import {
  type Action,
  allCodeIn,
  type Code,
  calledBodyOf,
  childrenOf,
  conjunctsOf,
  type Expr,
  type Model,
  parametersIn,
  type Sizes,
  sizeSpansIn,
} from "../../language/ir/index.ts";
import { actionName } from "../induction/index.ts";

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

/** Whether `code` reads an arbitrary parameter. The `Node` of `count(n in Node where n.busy) < 2` is not its limit. */
function varies(code: Code, sizes: Sizes): boolean {
  if (code.kind === "literal") return sizes.ofLiteral(code) !== undefined;
  if (code.kind === "domain") return parametersIn(sizes.boundsOf(code.of)?.high ?? 0).length > 0;
  const isChoice = code.kind === "quantifier" && code.quantifier === "exists";
  const domains: readonly Code[] = "binders" in code && !isChoice ? code.binders.map(({ domain }) => domain) : [];
  return [...childrenOf(code), ...calledBodyOf(code)].some((part) => !domains.includes(part) && varies(part, sizes));
}

/** The parts of a bound that no arbitrary parameter moves: `len(n.log) ≤ 2` in `∀ n ∈ Node: n.term ≤ Max ∧ len(n.log) ≤ 2`. */
function fixedPartsOf(bound: Expr, sizes: Sizes): readonly Expr[] {
  const inside = (...parts: readonly Expr[]) => parts.flatMap((part) => fixedPartsOf(part, sizes));
  if (isAlways(true, bound, sizes)) return [];
  if (bound.kind === "logic" && bound.operator === "and") return inside(...bound.operands);
  if (bound.kind === "logic" && bound.operator === "implies" && !varies(bound.operands[0]!, sizes))
    return inside(bound.operands[1]!);
  if (bound.kind === "quantifier" && bound.quantifier === "forall") return inside(bound.body);
  if (bound.kind === "apply" && !bound.arguments.some((one) => varies(one, sizes))) return inside(bound.define.body);
  return varies(bound, sizes) ? [] : [bound];
}

/** The parameters that a condition reads, and that have one value in the proof. */
function fixedParametersIn(condition: Expr, { parameters }: Sizes) {
  const domains = condition.kind === "quantifier" ? condition.binders.map(({ domain }) => domain) : [];
  const words = [condition, ...domains].flatMap(sizeSpansIn).flatMap((span) => wordsOfText(spanText(span)));
  return parameters.flatMap((one) => (one.kind === "fixed" && words.includes(one.name) ? one : []));
}

/** The bounds that are the same at every size. One whose integer parameter the user has fixed is not among them. */
export function fixedBoundsOf({ actions, constraints, sizes }: Model): readonly Expr[] {
  const isChosen = (bound: Expr) =>
    fixedParametersIn(bound, sizes!).some(({ shown, reason }) => !reason && /^-?\d+$/.test(shown));
  const parts = [...actions.flatMap((action) => cutsOf(action, sizes!)), ...constraints].flatMap((bound) =>
    fixedPartsOf(bound, sizes!),
  );
  return distinct(parts, ({ span }) => `${span.source.path} ${span.start}`).filter((bound) => !isChosen(bound));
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

export const boundWarnings = (model: Model): readonly Diagnostic[] => [
  ...fixedBoundsOf(model).map((bound) => fixedBoundWarning(bound, model.sizes!)),
  ...progressWarnings(model),
];

function fixedBoundWarning(bound: Expr, sizes: Sizes): Diagnostic {
  const forced = fixedParametersIn(bound, sizes).find(({ reason }) => reason);
  return {
    rule: "fixed-bound",
    span: bound.span,
    message: `no size goes beyond the bound \`${oneLine(spanText(bound.span))}\``,
    gist: `it stops at the fixed bound \`${oneLine(spanText(bound.span))}\``,
    hint: forced
      ? `\`${forced.name}\` is not arbitrary, because ${forced.reason}; give the bound a parameter of its own, or set \`${forced.name}\` in the \`proof\``
      : "make its limit a `param`, so that the proof covers every value; if the real system has this limit, write it as a guard",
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
