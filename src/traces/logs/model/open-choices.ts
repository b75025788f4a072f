/**
 * Extends the choices that run out at the end of a type, such as a ballot above the current one or an unused id. A choice
 * without a condition, such as the throw of a die, is behaviour and keeps its values.
 */

import { namesAt } from "../../../base/source/index.ts";
import {
  allCodeIn,
  type Binder,
  type Code,
  type CodeHolder,
  declaredSizeOf,
  type End,
  type Expr,
  eachStatement,
  integer,
  type Local,
  type Model,
  type Stmt,
  type Type,
} from "../../../language/ir/index.ts";
import { type ChoiceHints, integerTypesIn, type OpenModel, variablesOf } from "../../matching/index.ts";
import { constantOf, isSizedBy, sizedTypesIn, storedTypesOf } from "../sizes/sized-types.ts";
import { extendedMembers, extensionOf } from "./further-members.ts";

/** Whether one of `names` sets the end of a range. */
const isSetBy = (end: Expr, names: ReadonlySet<string>): boolean => namesAt(end.span).some((name) => names.has(name));

/** Marks the choices that `withWidenedChoices` would extend as open, so that a value beyond one raises a bound. */
export function withOpenChoices(model: OpenModel, bounding: ReadonlySet<string>, hints: ChoiceHints): OpenModel {
  const { open } = withWidenedChoices({ ...model, bounding }, model).choices!;
  const isBounded = (domain: Expr): boolean =>
    domain.kind === "range"
      ? isSetBy(domain.high, bounding)
      : domain.kind === "domain" && isSizedBy(domain.of, bounding);
  return { ...model, bounding, choices: { open, isBounded, hints } };
}

/**
 * Lets each such choice take any observed value, and some further values in case it is not observed. `original` is the
 * model before its parameters were raised. `isWanted` receives the domain of each such choice, and says whether to extend
 * it. A choice of an integer needs no condition if a raised or `bounding` parameter sets its limit.
 */
export function withWidenedChoices(
  model: OpenModel,
  original: Model,
  isWanted: (domain: Expr) => boolean = () => true,
  beforeResizing: Model = model,
): OpenModel {
  const raised = new Set(
    model.parameters.flatMap(({ name, shown }, at) => (shown === original.parameters[at]?.shown ? [] : name)),
  );
  const stored = storedTypesOf(beforeResizing).flatMap(sizedTypesIn);
  const limits = new Set([...raised, ...(model.bounding ?? [])]);
  const open = new Map<Local, (type: Type, end: End) => boolean>();
  const widen = (binders: readonly Binder[], guard: Expr | undefined, body: readonly Stmt[]) =>
    binders.map((binder) => {
      const { local, domain } = binder;
      const isBounded = (type: Type, end: End): boolean =>
        domain.kind === "range" ? isSetBy(domain[end], limits) : isSizedBy(type, limits, end);
      const types = domain.kind === "domain" ? integerTypesIn(domain.of) : domain.kind === "range" ? [local.type] : [];
      const hasBound = types.some((type) => isBounded(type, "high") || isBounded(type, "low"));
      const mayGrow = (end: End): boolean =>
        !model.isRule || isBounded(domain.kind === "domain" ? domain.of : local.type, end);
      const wider = widerDomain(binder, [guard, requirements(body)], body, stored, raised, hasBound, mayGrow);
      if (!(wider || hasBound) || !isWanted(domain)) return binder;
      const [own, more] = [local.type, wider?.type.kind === "set" ? wider.type.item : local.type];
      const isExtended = (end: End): boolean => own.kind === "int" && more.kind === "int" && own[end] !== more[end];
      open.set(local, (type, end) => isExtended(end) || isBounded(own.kind === "int" ? types[0]! : type, end));
      return { ...binder, domain: wider ?? domain };
    });
  const inBlock = (statements: readonly Stmt[]): readonly Stmt[] =>
    statements
      .filter((one) => !isFreshValueLeft(one))
      .map((one): Stmt => {
        switch (one.kind) {
          case "pick":
            return { ...one, binders: widen(one.binders, one.where, one.body), body: inBlock(one.body) };
          case "if":
            return { ...one, then: inBlock(one.then), otherwise: inBlock(one.otherwise) };
          case "match":
            return { ...one, arms: one.arms.map((arm) => ({ ...arm, body: inBlock(arm.body) })) };
          case "for":
            return { ...one, body: inBlock(one.body) };
          case "call":
            return { ...one, procedure: { ...one.procedure, body: inBlock(one.procedure.body) } };
          default:
            return one;
        }
      });
  const actions = model.actions.map((action) => ({
    ...action,
    parameters: widen(action.parameters, action.guard, action.body),
    body: inBlock(action.body),
    ...(action.rounds && { rounds: action.rounds.map((handler) => ({ ...handler, body: inBlock(handler.body) })) }),
  }));
  return { ...model, actions, choices: { ...model.choices, open, isWidened: true } };
}

const requirements = (body: readonly Stmt[]) => body.filter(({ kind }) => kind === "require");

/** The test that cuts `pick n in fresh(T)` when every declared value has been drawn. */
const isFreshValueLeft = (one: Stmt): boolean => one.kind === "require" && one.cuts === true;

/**
 * Undefined unless the choice can run out. It does if it is from a named type and is bounded or has a condition, or is from a
 * range that ends where a stored type does and must lie beyond some value. A lower end such as 0 or 1 is usually meant, so it counts
 * only if it is negative, or if the choice replaces the variable that it must stay below.
 */
function widerDomain(
  { local, domain }: Binder,
  condition: CodeHolder,
  body: readonly Stmt[],
  stored: readonly Type[],
  raised: ReadonlySet<string>,
  isBounded: boolean,
  mayGrow: (end: End) => boolean,
): Expr | undefined {
  if ((domain.kind !== "domain" && domain.kind !== "range") || domain.type.kind !== "set") return undefined;
  const parts = allCodeIn(condition);
  const isChosen = (part: Code): boolean =>
    part.kind === "checked" ? isChosen(part.operand) : part.kind === "local" && part.local === local;
  if (domain.kind === "domain" && !isBounded && !parts.some(isChosen)) return undefined;
  const {
    span,
    type: { item: values },
  } = domain;
  const domainOf = (item: Type): Expr => ({ kind: "domain", of: item, type: { kind: "set", item }, span });
  // A raised type has unused values, and more would only multiply the steps to match. Only an ordered choice may skip some.
  const isRaised = domain.kind === "domain" && isSizedBy(domain.of, raised);
  if (domain.kind === "domain" && domain.of.kind === "symmetric" && !isRaised && mayGrow("high"))
    return declaredSizeOf(values) && domainOf({ ...domain.of, members: extendedMembers(domain.of) });
  if (values.kind !== "int") return undefined;

  /** The expressions that limit the choice at one end. */
  const limitsAt = (end: "low" | "high"): readonly Expr[] => [
    ...(domain.kind === "range" && constantOf(domain[end]) === undefined ? [domain[end]] : []),
    ...parts.flatMap((part) => {
      if (part.kind !== "compare" || !/^[<>]/.test(part.operator)) return [];
      const isOnLeft = part.operator.startsWith(end === "low" ? ">" : "<");
      return isChosen(isOnLeft ? part.left : part.right) ? [isOnLeft ? part.right : part.left] : [];
    }),
  ];
  const runsOutAt = (end: "low" | "high") => {
    if (!mayGrow(end)) return false;
    const isOrdered = limitsAt(end === "low" ? "high" : "low").length > 0;
    if (domain.kind === "domain") return isOrdered || !isRaised;
    return (
      (isOrdered || (isBounded && end === "high")) &&
      stored.some((type) => type.kind === "int" && type[end] === constantOf(domain[end]))
    );
  };
  let descends = values.low < 0;
  eachStatement(body, (one) => {
    if (one.kind === "assign" && isChosen(one.value))
      descends ||= limitsAt("high").some((limit) => variablesOf(limit).has(one.place.root.variable));
  });
  const extension = extensionOf(values.high - values.low);
  const [below, above] = [descends && runsOutAt("low") ? extension : 0, runsOutAt("high") ? extension : 0];
  if (below + above === 0) return undefined;
  const [low, high] = [values.low - below, values.high + above];
  if (domain.kind === "domain") return domainOf(integer(low, high));
  const literal = (value: number): Expr => ({ kind: "literal", value, type: integer(value, value), span });
  const type: Type = { kind: "set", item: integer(low, high) };
  return { ...domain, low: below ? literal(low) : domain.low, high: above ? literal(high) : domain.high, type };
}
