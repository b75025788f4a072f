/**
 * Finds the declared types from which the elements of a set come. The type of an expression cannot tell, because its
 * ranges are only bounds, which depend on how the expression is written.
 */
import { cached, unreachable } from "../../../base/support/index.ts";
import { localOf } from "../model/builders.ts";
import type { Expr, Local } from "../model/model.ts";
import { includes } from "../model/relations.ts";
import { allCodeIn } from "../model/traversal.ts";
import { indexRange, innerTypesOf } from "../model/type-facts.ts";
import { fieldNamed, integer, type Type } from "../model/types.ts";
import type { Context } from "../names/context.ts";

/** Leads to a part of a value. A step is the name of a field, or `item`. */
type Path = readonly string[];
/** The step to the elements of a collection, the values of a map or the content of an option. */
const item = "[]";

interface Origin {
  readonly type: Type;
  /**
   * The type of a single value, a constant range that is used as a set, one over which a name is bound, or part of the
   * declared type of a collection.
   */
  readonly source: "value" | "range" | "binder" | "collection";
}

interface ItemTypes {
  readonly types: readonly Type[];
  /** False if there are none, or only ranges that are used as sets: `1..2` says no more about a type than `{1, 2}`. */
  readonly areDeclared: boolean;
  /** Whether all of them are constant ranges, and none is the type of a declaration. */
  readonly areRanges: boolean;
  /** Whether the set intersects different types, or selects from a range by a collection of a wider type. */
  readonly areInConflict: boolean;
}

/** The declared types of the elements of `set`. */
export function declaredItemTypes(context: Context, set: Expr): ItemTypes {
  const known = new Map<Expr, Map<string, readonly Origin[]>>();
  let areInConflict = false;

  const find = (expr: Expr, path: Path): readonly Origin[] => {
    const type = typeAt(expr.type, path);
    const annotated = declaredAt(context.declaredTypes.get(expr), path);
    if (annotated.length > 0) return annotated;
    const byPath = cached(known, expr, () => new Map<string, readonly Origin[]>());
    return cached(byPath, path.join(), () => {
      // The new value of a `var` may lead back to itself.
      byPath.set(path.join(), []);
      const found = type ? [...new Set(ofForm(expr, path))] : [];
      return found.length === 0 && type && isNominal(type) ? [{ type, source: "value" }] : found;
    });
  };

  /** The origins of values that become elements of a collection. `path` starts at the collection. */
  const ofItems = (items: readonly Expr[], [step, ...rest]: Path): readonly Origin[] => {
    const origins = step ? findAll(items, rest) : [];
    return rest.includes(item) ? origins : origins.map(({ type }) => ({ type, source: "value" }));
  };

  const findAll = (parts: readonly Expr[], path: Path): readonly Origin[] =>
    withoutValues(parts.flatMap((part) => find(part, path)));

  /** Notes a conflict for `{ i for i in 1..2 where i ∈ alive }` or `… where acked[i] }`, if those have further ids. */
  const compareWithFilter = ({ value, where }: Extract<Expr, { kind: "setOf" }>): void => {
    const ranges = find(value, []).filter(({ source }) => source === "binder");
    if (!where || value.kind !== "local" || ranges.length === 0) return;
    const related = typesUsedWith(value.local, where);
    areInConflict ||= related.some((type) => !ranges.some((range) => includes(range.type, type)));
  };

  /** The types of what `body` indexes with a name, searches for it, or passes it to. */
  const typesUsedWith = (local: Local, body: Expr): readonly Type[] => {
    const isName = (expr: Expr): boolean =>
      expr.kind === "set" ? expr.items.some(isName) : expr.kind === "local" && expr.local.id === local.id;
    return allCodeIn(body).flatMap((code): readonly Type[] => {
      if (code.kind === "index" && isName(code.index)) return indexTypesOf(code.collection.type);
      if (code.kind === "builtin" && code.name === "memberAt" && isName(code.arguments[0]!))
        return [indexRange(code.type)];
      if (code.kind === "apply")
        return code.define.parameters
          .filter((_parameter, at) => code.arguments[at]!.kind === "local" && isName(code.arguments[at]!))
          .flatMap((one) => [
            ...widest(context, find(localOf(one, code.span), [])),
            ...typesUsedWith(one, code.define.body),
          ]);
      if (code.kind !== "setOperation" && !(code.kind === "compare" && code.operator === "=")) return [];
      const other = isName(code.left) ? code.right : isName(code.right) ? code.left : undefined;
      // Of single values, only an item of a collection or its field counts, as in `∃ j ∈ alive: j = i`.
      if (!other || (code.kind === "compare" && other.kind !== "local" && other.kind !== "field")) return [];
      return widest(context, find(other, "item" in other.type ? [item] : []).filter(isOfCollection));
    });
  };

  /** Cases may give a field of the same name different types. */
  const ofCaseField = ({ operand, name }: Extract<Expr, { kind: "caseField" }>, path: Path): readonly Origin[] => {
    const fields = operand.type.kind === "variant" ? operand.type.cases.flatMap((one) => one.fields) : [];
    const origins = fields.flatMap((field) => (field.name === name ? declaredAt(field.type, path) : []));
    areInConflict ||= areDifferent(origins.map(({ type }) => type));
    return origins;
  };

  const ofUpdate = ({ base, changes }: Extract<Expr, { kind: "with" }>, path: Path): readonly Origin[] => {
    const ofChanges = changes.flatMap((change) => {
      const steps = change.path.map((step) => (step.kind === "field" ? step.name : item));
      return steps.every((step, at) => step === path[at]) ? find(change.value, path.slice(steps.length)) : [];
    });
    const origins = withoutValues([...find(base, path), ...ofChanges]);
    areInConflict ||= areDifferent(origins.filter(isOfCollection).map(({ type }) => type));
    return origins;
  };

  /** The origin of a tuple, record or option, if each of its parts has exactly one type. */
  const composed = (parts: readonly Expr[], build: (types: readonly Type[]) => Type): readonly Origin[] => {
    const origins = parts.map((part) => find(part, []));
    const types = origins.map((some) => widest(context, some));
    if (types.some(({ length }) => length !== 1)) return [];
    return [
      {
        type: build(types.flat()),
        source: origins.flat().some(({ source }) => source === "value") ? "value" : "binder",
      },
    ];
  };

  const ofSetOperation = (
    { operator, left, right }: Extract<Expr, { kind: "setOperation" }>,
    path: Path,
  ): readonly Origin[] => {
    const both = findAll([left, right], path);
    const own = find(left, path);
    const typed = both.filter(isOfTypedSet);
    if (operator === "union") {
      // A value of a wider type may be a voter that is not counted, as in `followers ∪ {leader}`.
      const isOutside = (one: Origin): boolean => !typed.some(({ type }) => includes(type, one.type));
      areInConflict ||=
        typed.length > 0 && [...own, ...find(right, path)].some((one) => one.source === "value" && isOutside(one));
    } else if (own.every(({ source }) => source === "range")) {
      // In `Voters ∩ acks`, an untyped `Voters` may be meant as the whole.
      const written = typeAt(left.type, path);
      areInConflict ||= written !== undefined && typed.some(({ type }) => !includes(written, type));
    }
    if (operator === "minus") {
      if (own.some(isOfCollection)) return own;
      if (own.every(({ source }) => source === "value")) return both;
      // What is removed does not widen a range. But in `(1..3) minus down`, the wider type of `down` may be meant.
      const isWithin = (one: Origin): boolean => own.some(({ type }) => includes(type, one.type));
      areInConflict ||= both.some((one) => one.source !== "range" && !isWithin(one));
      return both.filter((one) => own.some(({ type }) => alwaysIncludes(context, type, one.type)));
    }
    const ranges = both.filter(({ source }) => source === "range");
    areInConflict ||= both.some(
      (one) => one.source === "value" && ranges.some(({ type }) => !includes(type, one.type)),
    );
    if (operator !== "intersect") return both;
    areInConflict ||= areDifferent(
      [left, right].flatMap((side) => widest(context, find(side, path).filter(isOfTypedSet))),
    );
    return preferring(both, isOfTypedSet);
  };

  const ofBuiltin = (call: Extract<Expr, { kind: "builtin" }>, path: Path): readonly Origin[] => {
    const first = call.arguments[0]!;
    switch (call.name) {
      case "subsets":
        return path.length > 1 ? find(first, path.slice(1)) : [];
      case "head":
      case "last":
        return find(first, [item, ...path]);
      case "min":
      case "max":
        return first.type.kind === "set" ? find(first, [item]) : findAll(call.arguments, path);
      case "tail":
      case "toSet":
      case "closure":
      case "concat":
        return path.length > 0 ? findAll(call.arguments, path) : [];
      case "insert":
      case "append":
        return withoutValues([...find(first, path), ...ofItems(call.arguments.slice(1), path)]);
      case "index":
        return [{ type: call.type, source: "value" }];
      default:
        // Without an origin, the caller warns.
        return [];
    }
  };

  const ofForm = (expr: Expr, path: Path): readonly Origin[] => {
    const [step, ...rest] = path;
    switch (expr.kind) {
      case "read":
      case "domain":
      case "inbox":
      case "recurse":
        return declaredAt(expr.type, path);
      case "caseField":
        return ofCaseField(expr, path);
      case "checked": {
        const declared = declaredAt(expr.type, path);
        return declared.length > 0 ? declared : find(expr.operand, path);
      }
      case "local": {
        const binding = context.bindings.get(expr.local.id);
        if (!binding) return declaredAt(expr.type, path);
        if ("declared" in binding) return declaredAt(binding.declared, path);
        if ("values" in binding) return findAll(binding.values, path);
        const origins = find(binding.itemOf, [item, ...path]);
        return origins.map((one) => (one.source === "range" ? { ...one, source: "binder" } : one));
      }
      case "range": {
        const isConstant = [expr.low, expr.high].every(({ type }) => type.kind === "int" && type.low === type.high);
        return step && isConstant ? [{ type: typeAt(expr.type, path)!, source: "range" }] : [];
      }
      case "apply":
        return find(expr.define.body, path);
      case "old":
        return find(expr.operand, path);
      case "letIn":
        return find(expr.body, path);
      case "fold":
        return findAll([expr.initial, expr.body], path);
      case "if":
        return findAll([expr.then, expr.otherwise], path);
      case "match":
        return findAll(
          expr.arms.map(({ body }) => body),
          path,
        );
      case "with":
        return ofUpdate(expr, path);
      case "slice":
        return find(expr.sequence, path);
      case "field":
        return find(expr.record, [expr.name, ...path]);
      case "valueOf":
        return find(expr.option, [item, ...path]);
      case "index":
        return expr.collection.type.kind === "bag" ? [] : find(expr.collection, [item, ...path]);
      case "choose":
        return find(expr.binder.domain, [item, ...path]);
      case "set":
      case "sequence":
        return ofItems(expr.items, path);
      case "setOf":
        compareWithFilter(expr);
        return step ? find(expr.value, rest) : [];
      case "sequenceOf":
      case "mapOf":
        return step ? find(expr.value, rest) : [];
      case "tuple":
        return step
          ? find(expr.items[Number(step)]!, rest)
          : composed(expr.items, (items) => ({ kind: "tuple", items }));
      case "record": {
        const { fields } = expr;
        if (step) return find(fields.find(({ name }) => name === step)!.value, rest);
        return composed(
          fields.map(({ value }) => value),
          (types) => ({
            kind: "record",
            fields: fields.map(({ name }, at) => ({ name, type: types[at]! })),
          }),
        );
      }
      case "construct":
        if (expr.type.kind !== "option" || expr.arguments.length === 0) return [];
        return step
          ? findAll(expr.arguments, rest)
          : composed(expr.arguments, ([of]) => ({ kind: "option", item: of! }));
      case "setOperation":
        return expr.type.kind === "bool" ? [] : ofSetOperation(expr, path);
      case "builtin":
        return ofBuiltin(expr, path);
      case "literal":
      case "member":
      case "self":
      case "aggregate":
      case "arithmetic":
      case "negate":
      case "not":
      case "logic":
      case "quantifier":
      case "compare":
      case "is":
      case "sent":
      case "enabled":
      case "urgent":
      case "temporal":
      case "taken":
        return [];
      default:
        return unreachable(expr);
    }
  };

  const origins = find(set, [item]);
  return {
    types: widest(context, origins),
    areDeclared: origins.some(({ source }) => source !== "range"),
    areRanges: origins.every(({ source }) => source === "range" || source === "binder"),
    areInConflict,
  };
}

const areDifferent = (types: readonly Type[]): boolean =>
  types.some((one) => types.some((other) => !includes(one, other)));

function indexTypesOf(collection: Type): readonly Type[] {
  if (collection.kind === "seq") return Number.isFinite(collection.max) ? [integer(1, collection.max)] : [];
  return collection.kind === "map" ? [collection.key] : [];
}

/** Single values do not count beside a set with a type. In `alive ∪ {leader}`, the type of `leader` may include a 0. */
const withoutValues = (origins: readonly Origin[]): readonly Origin[] =>
  origins.some(isOfTypedSet) ? origins.filter(({ source }) => source !== "value") : origins;

const isOfTypedSet = ({ source }: Origin): boolean => source === "collection" || source === "binder";
const isOfCollection = ({ source }: Origin): boolean => source === "collection";

const preferring = (origins: readonly Origin[], isPreferred: (origin: Origin) => boolean): readonly Origin[] =>
  origins.some(isPreferred) ? origins.filter(isPreferred) : origins;

/** The types of the origins, without those that another includes. */
function widest(context: Context, origins: readonly Origin[]): readonly Type[] {
  let kept: readonly Type[] = [];
  for (const { type } of origins)
    if (!kept.some((other) => alwaysIncludes(context, other, type)))
      kept = [...kept.filter((other) => !alwaysIncludes(context, type, other)), type];
  return kept;
}

/** Whether one declared type includes another. In a proof, that must be so at every size. */
export const alwaysIncludes = (context: Context, whole: Type, part: Type): boolean =>
  whole === part || (includes(whole, part) && !context.alwaysChecks(whole));

function declaredAt(declared: Type | undefined, path: Path): readonly Origin[] {
  const type = typeAt(declared, path);
  return type && isFiniteType(type) ? [{ type, source: path.includes(item) ? "collection" : "value" }] : [];
}

function typeAt(type: Type | undefined, [step, ...rest]: Path): Type | undefined {
  if (!type || step === undefined) return type;
  if (type.kind === "record") return typeAt(fieldNamed(type.fields, step, 0)?.type, rest);
  return typeAt(innerTypesOf(type).at(type.kind === "tuple" ? Number(step) : -1), rest);
}

const isFiniteType = (type: Type): boolean =>
  type.kind === "int"
    ? Number.isFinite(type.high - type.low)
    : type.kind !== "never" && innerTypesOf(type).every(isFiniteType);

/** Whether nothing in the type can have been inferred: it has no range, no maximum size and no unknown part. */
const isNominal = (type: Type): boolean =>
  type.kind !== "int" && type.kind !== "never" && !("max" in type) && innerTypesOf(type).every(isNominal);
