/**
 * Finds where a model may get a wrong value for a key that widening has added to a map.
 *
 * A map stores such a key only once it is assigned. Until then, the interpreter takes its value from the initial value
 * of the variable that holds the map. That is right while the map stays in its variable and is accessed key by key. It
 * is a guess after `b := a`, for example, because `b[3]` should then be what `a[3]` was.
 */
import { type Span, spanText } from "../../../base/source/index.ts";
import {
  type Code,
  calledBodyOf,
  childrenOf,
  codeOf,
  type Expr,
  innerTypesOf,
  isExpr,
  type Model,
  type NewEntry,
  type Type,
  type Variable,
} from "../../../language/ir/index.ts";
import { variablesOf } from "../../matching/index.ts";
import { sizedTypesIn } from "./enumerated-limits.ts";
import { limitText, newEntries } from "./widened-types.ts";

export interface GuessedEntry {
  /** The widened type of the keys, as `limitText` names it. */
  readonly keys: string;
  /** The initial value that gives no definite entry, or the code that builds a map or uses one as a whole. */
  readonly span: Span;
}

type MapType = Extract<Type, { kind: "map" }>;

/** Returns the first such place. `widened` names types as `limitText` does. */
export function guessedEntry(model: Model, widened: readonly string[]): GuessedEntry | undefined {
  if (widened.length === 0) return undefined;
  const keysOf = ({ key }: MapType) =>
    sizedTypesIn(key)
      .map(limitText)
      .find((one) => widened.includes(one));
  const widenedMapsIn = (type: Type) => mapsIn(type).filter(keysOf);
  for (const variable of model.variables) {
    const map = widenedMapsIn(variable.type).find((one) => !hasDefiniteEntry(variable, one));
    if (map) return { keys: keysOf(map)!, span: variable.initial.value.span };
  }
  for (const expr of wholeValuesIn(model)) {
    // A missing key of a map of options is `None` wherever the map goes, so only a comprehension can get it wrong.
    const fillsKeys = expr.kind === "mapOf" && !isNone(expr.value);
    const map = widenedMapsIn(expr.type).find((one) => one.value.kind !== "option" || fillsKeys);
    if (map) return { keys: keysOf(map)!, span: expr.span };
  }
  return undefined;
}

const mapsIn = (type: Type): readonly MapType[] => [
  ...(type.kind === "map" ? [type] : []),
  ...innerTypesOf(type).flatMap(mapsIn),
];

const isNone = (expr: Expr): boolean =>
  expr.kind === "checked"
    ? isNone(expr.operand)
    : expr.kind === "construct" && expr.type.kind === "option" && expr.caseIndex === 0;

/** Whether all maps of this type in the variable start with one comprehension, which does not depend on the state. */
function hasDefiniteEntry({ type, initial }: Variable, map: MapType): boolean {
  const entries = newEntries(type, initial.value).flatMap(([other, entry]) => (other === map ? [entry] : []));
  if (map.value.kind === "option") return entries.every(({ value }) => isNone(value));
  const isDefinite = ({ key, value }: NewEntry): boolean =>
    key !== undefined && variablesOf(value).size === 0 && spanText(value.span) === spanText(entries[0]!.value.span);
  return entries.length === mapsIn(type).filter((other) => other === map).length && entries.every(isDefinite);
}

/** The expressions of actions and properties, except those on the way from a variable to a part of it. */
function wholeValuesIn({ actions, properties }: Model): readonly Expr[] {
  const found = new Set<Expr>();
  const visited = new Set<Code>();
  const visit = (code: Code, isAccessed: boolean): void => {
    const source = isExpr(code) ? accessedBy(code) : undefined;
    if (isExpr(code) && !(isAccessed && (source || code.kind === "read"))) found.add(code);
    if (visited.has(code)) return;
    visited.add(code);
    for (const part of [...childrenOf(code), ...calledBodyOf(code)])
      if (!isInitialValue(code, part)) visit(part, part === source);
  };
  for (const code of codeOf([actions, properties.map(({ formula }) => formula)])) visit(code, false);
  return [...found];
}

/** The operand whose value, or a part of whose value, an expression returns. */
function accessedBy(expr: Expr): Expr | undefined {
  if (expr.kind === "index") return expr.collection;
  if (expr.kind === "field") return expr.record;
  if (expr.kind === "apply") return expr.define.body;
  return expr.kind === "old" || expr.kind === "checked" ? expr.operand : undefined;
}

/** Whether `code` resets a variable to `part`, as a restart does. Further keys then get their initial values too. */
const isInitialValue = (code: Code, part: Code): boolean =>
  code.kind === "assign" &&
  part === code.value &&
  code.place.path.length === 0 &&
  spanText(part.span) === spanText(code.place.root.variable.initial.value.span);
