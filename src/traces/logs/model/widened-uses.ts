/**
 * Finds where a model with a widened type may behave otherwise than it would with a larger type.
 *
 * Widening only lets variables store more. With `K = 1..2`, the loop `for k in K` still ends at 2. A map stores the key 3
 * only once that is assigned, and until then the interpreter takes its value from the initial value of the variable
 * that holds the map. That is right while the map stays in its variable and is accessed key by key. It is a guess after
 * `b := a`, for example, because `b[3]` should then be what `a[3]` was.
 */
import { type Span, spanText } from "../../../base/source/index.ts";
import {
  allCodeIn,
  type Code,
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
import { sizedTypesIn } from "./enumerated-limits.ts";
import { isEnumerationOf } from "./weakened-properties.ts";
import { limitText, newEntries } from "./widened-types.ts";

export interface WidenedUse {
  /**
   * - `enumeration`: it ranges over the declared values of the type.
   * - `whole map`: it builds a map with such keys, or uses one as a whole.
   * - `initial value`: it gives such a map no definite value for a further key.
   */
  readonly kind: "enumeration" | "whole map" | "initial value";
  /** As `limitText` names it. */
  readonly type: string;
  readonly span: Span;
}

type MapType = Extract<Type, { kind: "map" }>;

/** Returns the first such place. `widened` names types as `limitText` does. */
export function firstWidenedUse(model: Model, widened: readonly string[]): WidenedUse | undefined {
  if (widened.length === 0) return undefined;
  const { variables, messages, actions, terminal, properties } = model;
  const widenedIn = (type: Type) => sizedTypesIn(type).filter((one) => widened.includes(limitText(one)));
  const widenedMapsIn = (type: Type) => mapsIn(type).filter(({ key }) => widenedIn(key).length > 0);
  const useOf = (kind: WidenedUse["kind"], type: Type, span: Span): WidenedUse => ({
    kind,
    type: limitText(widenedIn(type)[0]!),
    span,
  });

  for (const variable of variables) {
    const map = widenedMapsIn(variable.type).find((one) => holdsValues(one) && !hasDefiniteEntry(variable, one));
    if (map) return useOf("initial value", map.key, variable.initial.value.span);
  }
  const chosen = actions.flatMap(({ parameters }) => parameters.map(({ domain }) => domain));
  const initial = variables.flatMap(({ initial: { mode, value } }) => (mode === "value" ? entriesOf(value) : []));
  const behaviour = usesIn([...initial, ...codeOf([actions, terminal])], chosen);
  for (const code of [...behaviour, ...usesIn(properties.map(({ formula }) => formula))]) {
    const type = code.kind === "assign" ? code.place.type : isExpr(code) ? code.type : undefined;
    const map = type && widenedMapsIn(type).find((one) => holdsValues(one) || code.kind === "mapOf");
    if (map) return useOf("whole map", map.key, code.span);
  }
  // `weakenedProperties` reports the enumerations of properties.
  const stored = [...variables, ...messages.flatMap(({ fields }) => fields)].flatMap(({ type }) => widenedIn(type));
  for (const code of behaviour) {
    const type = stored.find((one) => isEnumerationOf(code, one));
    if (type) return { kind: "enumeration", type: limitText(type), span: code.span };
  }
  return undefined;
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
  const key = expr.key.kind === "checked" ? expr.key.operand : expr.key;
  return key.kind === "local" && expr.binders.length === 1 ? entriesOf(expr.value) : [expr];
}

/**
 * The code in `roots` and in what they call, without the parts that widening cannot make wrong:
 *
 * - the way from a variable to a part of it, such as `a` in `a[k]`;
 * - a reset to the initial value, and a map whose values are all `None`;
 * - the `domains` of parameters and those of `pick`, since a smaller choice cannot make the model accept more.
 */
function usesIn(roots: readonly Code[], domains: readonly Expr[] = []): readonly Code[] {
  const found = new Set<Code>();
  const visited = new Set<Code>();
  const chosen = new Set<Code>(domains.filter(isWholeRange));
  const visit = (code: Code, isAccessed: boolean): void => {
    if (chosen.has(code) || isReset(code) || (code.kind === "mapOf" && isNone(code.value))) return;
    const source = isExpr(code) ? accessedBy(code) : undefined;
    if (!isAccessed || !(source || code.kind === "read")) found.add(code);
    if (visited.has(code)) return;
    visited.add(code);
    if (code.kind === "pick") for (const { domain } of code.binders) if (isWholeRange(domain)) chosen.add(domain);
    for (const part of [...childrenOf(code), ...calledBodyOf(code)]) visit(part, part === source);
  };
  for (const code of roots) visit(code, false);
  return [...found];
}

const isWholeRange = ({ kind }: Expr): boolean => kind === "domain" || kind === "range";

/** The operand whose value, or a part of whose value, an expression returns. */
function accessedBy(expr: Expr): Expr | undefined {
  if (expr.kind === "index") return expr.collection;
  if (expr.kind === "field") return expr.record;
  if (expr.kind === "apply") return expr.define.body;
  return expr.kind === "old" || expr.kind === "checked" ? expr.operand : undefined;
}

const isNone = (expr: Expr): boolean =>
  expr.kind === "checked"
    ? isNone(expr.operand)
    : expr.kind === "construct" && expr.type.kind === "option" && expr.caseIndex === 0;

/** Whether a statement assigns a variable its initial value, as a restart does. */
const isReset = (code: Code): boolean =>
  code.kind === "assign" &&
  code.place.path.length === 0 &&
  spanText(code.value.span) === spanText(code.place.root.variable.initial.value.span);
