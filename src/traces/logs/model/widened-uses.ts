/**
 * Finds where a model with a widened type may behave otherwise than it would with a larger type.
 *
 * Widening only lets variables store more. With `K = 1..2`, the loop `for k in K` still ends at 2. A map stores the key 3
 * only once that is assigned, and until then the interpreter takes its value from the initial value of the variable
 * that holds the map. That is right while the map stays in its variable and is accessed key by key. It is a guess after
 * `b := a`, for example, because `b[3]` should then be what `a[3]` was.
 */
import { positionAt, type Span, spanText } from "../../../base/source/index.ts";
import { shorten } from "../../../base/support/index.ts";
import {
  type Action,
  allCodeIn,
  type Code,
  type CodeHolder,
  calledBodyOf,
  childrenOf,
  codeOf,
  type Expr,
  innerTypesOf,
  isExpr,
  type Model,
  type Type,
  type Variable,
} from "../../../language/ir/index.ts";
import { unchecked } from "../../matching/index.ts";
import { sizedTypesIn } from "./enumerated-limits.ts";
import { exceededTypes } from "./exceeded-types.ts";
import { missedValues } from "./missed-values.ts";
import { limitText, newEntries } from "./widened-types.ts";

export interface WidenedUse {
  readonly reason: string;
  readonly advice: string;
  readonly span: Span;
}

const effects = {
  enumeration: "misses the larger values",
  "whole map": "builds or uses a whole map, which may have wrong values for the larger keys",
  "initial value": "does not say what a larger key of the map starts with",
};

/** The maximum length of a quoted expression. */
const maxQuoted = 40;

function widenedUse(kind: keyof typeof effects, type: string, span: Span): WidenedUse {
  const text = shorten(spanText(span).replace(/\s+/g, " "), maxQuoted);
  const place = `${span.source.path}:${positionAt(span.source, span.start).line}`;
  return {
    reason: `the run exceeds ${type}, and \`${text}\` at ${place} ${effects[kind]}`,
    advice: "enlarge that type, or size it with a bounding parameter",
    span,
  };
}

type MapType = Extract<Type, { kind: "map" }>;

/** Returns the first such place. `widened` names types as `limitText` does. */
export function firstWidenedUse(model: Model, widened: readonly string[]): WidenedUse | undefined {
  if (widened.length === 0) return undefined;
  const { variables, actions, initially, terminal, properties } = model;
  const widenedIn = (type: Type) => sizedTypesIn(type).filter((one) => widened.includes(limitText(one)));
  const widenedMapsIn = (type: Type) => mapsIn(type).filter(({ key }) => widenedIn(key).length > 0);
  const keyText = ({ key }: MapType) => limitText(widenedIn(key)[0]!);

  for (const variable of variables) {
    const map = widenedMapsIn(variable.type).find((one) => holdsValues(one) && !hasDefiniteEntry(variable, one));
    if (map) return widenedUse("initial value", keyText(map), variable.initial.value.span);
  }
  const initial = variables.flatMap(({ initial: { mode, value } }) =>
    mode === "value" ? entriesOf(value) : isWholeRange(value) ? [] : [value],
  );
  const behaviour = [...initial, ...initially, ...actions, ...terminal];
  const formulas = properties.map(({ formula }) => formula);
  const choices = harmlessChoices(actions, formulas);
  for (const code of usesIn([behaviour, formulas], choices)) {
    const type = code.kind === "assign" ? code.place.type : isExpr(code) ? code.type : undefined;
    const map = type && widenedMapsIn(type).find((one) => holdsValues(one) || code.kind === "mapOf");
    if (map) return widenedUse("whole map", keyText(map), code.span);
  }
  const exceeded = exceededTypes(model, widened);
  // `weakenedProperties` reports the enumerations of properties.
  for (const holder of behaviour) {
    const missed = missedValues(exceeded, holder, usesIn(holder, choices));
    if (missed) return widenedUse("enumeration", missed.type, missed.span);
  }
  return undefined;
}

/**
 * The ranges from which parameters and `pick` choose. A smaller choice cannot make the model accept more, unless
 * something depends on whether an action is enabled.
 */
function harmlessChoices(actions: readonly Action[], formulas: readonly Expr[]): ReadonlySet<Code> {
  const code = allCodeIn([actions, formulas]);
  if (actions.some(({ urgent }) => urgent) || code.some(({ kind }) => kind === "enabled")) return new Set();
  const binders = [
    ...actions.flatMap(({ parameters }) => parameters),
    ...code.flatMap((one) => (one.kind === "pick" ? one.binders : [])),
  ];
  return new Set(binders.map(({ domain }) => domain).filter(isWholeRange));
}

const mapsIn = (type: Type): readonly MapType[] => [
  ...(type.kind === "map" ? [type] : []),
  ...innerTypesOf(type).flatMap(mapsIn),
];

/** A further key of a map of options is `None` wherever the map goes, so only a comprehension can get that wrong. */
const holdsValues = ({ value }: MapType): boolean => value.kind !== "option";

/** Whether all maps of this type in the variable start with one expression, which only the key can affect. */
function hasDefiniteEntry({ type, initial }: Variable, map: MapType): boolean {
  const values = newEntries(type, initial.value).flatMap(([other, { value }]) => (other === map ? [value] : []));
  return (
    values.length === mapsIn(type).filter((other) => other === map).length &&
    values.every(({ span }) => spanText(span) === spanText(values[0]!.span)) &&
    !allCodeIn(values).some(({ kind }) => kind === "read" || kind === "self")
  );
}

/** The parts of an initial value below its records, its tuples, and the comprehensions that further keys continue. */
function entriesOf(expr: Expr): readonly Expr[] {
  if (expr.kind === "checked") return entriesOf(expr.operand);
  if (expr.kind === "apply" && expr.arguments.length === 0) return entriesOf(expr.define.body);
  if (expr.kind === "record") return expr.fields.flatMap(({ value }) => entriesOf(value));
  if (expr.kind === "tuple") return expr.items.flatMap(entriesOf);
  if (expr.kind !== "mapOf" || expr.type.kind !== "map" || !holdsValues(expr.type)) return [expr];
  return unchecked(expr.key).kind === "local" && expr.binders.length === 1 ? entriesOf(expr.value) : [expr];
}

/**
 * The code in `holder` and in what it calls, without `omitted` and the parts that widening cannot make wrong:
 *
 * - the way from a variable to a part of it, such as `a` in `a[k]` and in `a := a with { [k]: 1 }`;
 * - a reset to the initial value, and a map whose values are all `None`.
 */
function usesIn(holder: CodeHolder, omitted: ReadonlySet<Code>): readonly Code[] {
  const found = new Set<Code>();
  const visited = new Set<Code>();
  const visit = (code: Code, isAccessed: boolean): void => {
    if (omitted.has(code) || isReset(code) || (code.kind === "mapOf" && isNone(code.value))) return;
    const source = accessedBy(code);
    const isOnTheWay = isExpr(code) ? isAccessed && (source || code.kind === "read") : source;
    if (!isOnTheWay) found.add(code);
    if (visited.has(code)) return;
    visited.add(code);
    for (const part of [...childrenOf(code), ...calledBodyOf(code)]) visit(part, part === source);
  };
  for (const code of codeOf(holder)) visit(code, false);
  return [...found];
}

const isWholeRange = ({ kind }: Expr): boolean => kind === "domain" || kind === "range";

/** The operand through which `code` reads or changes a part of a variable. */
function accessedBy(code: Code): Expr | undefined {
  if (code.kind === "index") return code.collection;
  if (code.kind === "field") return code.record;
  if (code.kind === "with") return code.base;
  if (code.kind === "apply") return code.define.body;
  if (code.kind === "old" || code.kind === "checked") return code.operand;
  if (code.kind !== "assign") return undefined;
  const value = unchecked(code.value);
  return value.kind === "with" && spanText(value.base.span) === spanText(code.place.span) ? code.value : undefined;
}

function isNone(given: Expr): boolean {
  const expr = unchecked(given);
  return expr.kind === "construct" && expr.type.kind === "option" && expr.caseIndex === 0;
}

/** Whether a statement assigns a variable its initial value, as a restart does. */
const isReset = (code: Code): boolean =>
  code.kind === "assign" &&
  code.place.path.length === 0 &&
  spanText(code.value.span) === spanText(code.place.root.variable.initial.value.span);
