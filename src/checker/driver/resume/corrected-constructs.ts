/**
 * Decides whether a checkpoint of release 0.4.0 or earlier may be wrong although the code of its search is unchanged.
 *
 * A correction in the engine or the language normally changes the generated code, whose hash is in the checkpoint. But
 * those releases left two things out of the hash: the initial states, which the interpreter computes, and the code of
 * refined models. So these are searched for the constructs that they evaluated wrongly.
 */
import { spanText } from "../../../base/source/index.ts";
import {
  allCodeIn,
  allCodeOf,
  type Code,
  type CutTrial,
  canDeadlock,
  canFail,
  compatible,
  cutTrialOf,
  type Expr,
  type Fault,
  haveSameKeys,
  includes,
  innerTypesOf,
  type Model,
  partsOf,
  type Type,
} from "../../../language/ir/index.ts";
import { isDeadlockFree } from "./deadlock-freedom.ts";

export function hasUnhashedCorrection(model: Model): boolean {
  const abstractions = model.properties.flatMap(({ abstraction }) => abstraction?.model ?? []);
  if ([model, ...abstractions].some(hasIgnoredValue) || model.faults.some(hasIgnoredLimit)) return true;
  const initial = [model, ...abstractions].flatMap(({ variables, initially }) =>
    allCodeIn([variables.map((variable) => variable.initial.value), initially]),
  );
  const refined = allCodeIn(abstractions.flatMap(({ actions }) => actions));
  if (refined.some(triesActions)) return true;
  // The names in a setting of a theory's parameter were looked up in the theory.
  const settings = model.parameters
    .filter(({ isImported, shown }) => isImported && /\p{L}/u.test(shown.replace(/\b(True|False|None|Some)\b/g, "")))
    .map(({ name }) => unqualified(name));
  const isCorrected = (expr: Expr): boolean =>
    hasNewMeaning(expr) || settings.includes(unqualified(spanText(expr.span)));
  return [...initial, ...refined].filter(isExpr).some(isCorrected) || refined.filter(isExpr).some(wasMiscompiled);
}

/**
 * Whether the model has `enabled` or `urgent`, but only in states from which the search takes those steps too. Those
 * releases ignored a failure under them. For such a model that changes only the code, since the step itself fails.
 */
export function triesOnlySearchedSteps(model: Model): boolean {
  const code = allCodeOf(model);
  const inSteps = allCodeIn(model.actions.flatMap(({ body, rounds = [] }) => [body, rounds]));
  const elsewhere = model.constraints.length > 0 ? code : inSteps;
  return code.some(triesActions) && !elsewhere.some(({ kind }) => kind === "enabled");
}

/**
 * Whether a checkpoint is right even if code without `strictDeadlocks` wrote it. That code has the same states, unless a
 * step that it took for cut is asked for by `enabled` or `urgent`. Only its count of cut steps may be too high, and it
 * may have missed a deadlock. A checkpoint does not keep the states that were expanded, and computing them again is as
 * much work as a new search, so the text of the model must rule that out.
 */
export const trustsLenientDeadlocks = (model: Model, checksDeadlock: boolean): boolean =>
  !(allCodeOf(model).some(triesActions) && model.actions.some((action) => hasTrial(cutTrialOf(model, action)))) &&
  (!checksDeadlock || !canDeadlock(model) || isDeadlockFree(model));

const hasTrial = ({ afterBound, afterBranch }: CutTrial): boolean => afterBound || afterBranch;

const triesActions = ({ kind }: Code): boolean => kind === "enabled" || kind === "urgent";

/**
 * Whether it has an initializer that waits for a later variable, a timer that does not start stopped, or a structured
 * parameter that `refines` changes.
 */
const hasIgnoredValue = ({ variables, parameters, defersInitializer }: Model): boolean =>
  defersInitializer ||
  variables.some(({ role, initial }) => role === "timer" && !isNone(initial.value)) ||
  parameters.some(({ shown, replacedDefault = shown }) => replacedDefault !== shown);

/** Whether `total` differs from the default of one Byzantine process, or a limit replaces the declared one. */
function hasIgnoredLimit({ kind, total, who, span }: Fault): boolean {
  if (kind !== "byzantine" || who) return false;
  const declaration = spanText(span);
  return /\bwho\b/.test(declaration) || (total !== undefined && (total !== 1 || /\batOnce\b/.test(declaration)));
}

const isNone = (expr: Expr): boolean => expr.kind === "construct" && expr.caseIndex === 0;

const unqualified = (name: string): string => name.slice(name.lastIndexOf(".") + 1);

const isExpr = (code: Code): code is Expr => "type" in code;

/** Whether both evaluators may have given the expression another value. */
function hasNewMeaning(expr: Expr): boolean {
  const { type } = expr;
  if (type.kind === "never") return true;
  // The first index was taken to be the digits at the end of the first member's name.
  if (type.kind === "symmetric" && type.ordered && Number(/\d+$/.exec(type.members[0]!) ?? 1) !== type.firstIndex)
    return true;
  if (expr.kind === "aggregate" && expr.operator === "sum" && !/\bfor\b/.test(spanText(expr.span))) return true;
  if (expr.kind === "mapOf" && type.kind === "map" && !includes(type.key, expr.key.type)) return true;
  if (expr.kind === "enabled" && expr.process?.type.kind === "process") return expr.process.type.kinds.length > 1;
  if (expr.kind === "builtin" && expr.name === "isQuorum") {
    // Without a second argument, the whole was the inferred type of the first.
    const [set, whole] = expr.arguments as readonly [Expr, Expr];
    return !expr.isSubset || (whole.span === expr.span && !includes(itemOf(set.type), itemOf(whole.type)));
  }
  const types = [expr, ...partsOf(expr)].map((part) => itemOf(part.type));
  return types.some((one) => types.some((other) => compatible(one, other) && !haveSameKeys(one, other)));
}

/** Whether only the engine may have: for a set such as `{None}`, a map whose keys are collections, or a failing filter. */
function wasMiscompiled(expr: Expr): boolean {
  const { type } = expr;
  if (expr.kind === "setOf" && expr.where && canFail(expr.where)) return true;
  if (type.kind === "map") return contains(type.key, ["never", "set", "bag"]);
  return "item" in type && innerTypesOf(type.item).some((inner) => contains(inner, ["never"]));
}

const itemOf = (type: Type): Type => ("item" in type ? itemOf(type.item) : type);

const contains = (type: Type, kinds: readonly Type["kind"][]): boolean =>
  kinds.includes(type.kind) || innerTypesOf(type).some((inner) => contains(inner, kinds));
