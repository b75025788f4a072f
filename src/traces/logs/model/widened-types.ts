/**
 * Lets a model store values beyond the ranges and capacities of its types, however those are written. Only storage is
 * widened: as a set in a guard or a loop, a type keeps its declared values.
 */

import { positionAt, spanText, wordsOfText } from "../../../base/source/index.ts";
import { cached } from "../../../base/support/index.ts";
import {
  allCodeIn,
  declaredSizeOf,
  type Expr,
  type Field,
  type Local,
  type Model,
  mentions,
  type NewEntry,
  recordSize,
  type Type,
  withOptionalKeys,
} from "../../../language/ir/index.ts";
import { unchecked } from "../../matching/index.ts";
import { extendedMembers } from "./further-members.ts";

/** Returns by how much one end of a type's range, or its capacity, is extended. */
export type Margin = (type: Type, end?: "low" | "high") => number;

export function withWidenedTypes(model: Model, margin: Margin = () => Infinity): Model {
  const entries = new Map(model.variables.map((one) => [one, new Map(newEntries(one.type, one.initial.value))]));
  const all = [...entries.values()].flatMap((found) => [...found]);
  const textOf = ({ value }: NewEntry): string => spanText(value.span);
  // Variables of one type may start with different entries. A map of unknown origin then has none.
  const byType = new Map(
    all.filter(([type, entry]) => all.every(([other, its]) => other !== type || textOf(its) === textOf(entry))),
  );
  let sources: ReadonlyMap<number, readonly Expr[]> | undefined;
  return {
    ...model,
    widening: {
      storedType: typeWidener((type, end) => (declaredSizeOf(type) ? margin(type, end) : 0)),
      newEntry: (type, variable) => (variable && entries.get(variable)?.get(type)) ?? byType.get(type),
      sourcesOf({ id }) {
        sources ??= sourcesOfLocals(model);
        return sources.get(id);
      },
    },
  };
}

/** By the id of a local, the expressions that are assigned or passed to it as a whole. */
function sourcesOfLocals(model: Model): ReadonlyMap<number, readonly Expr[]> {
  const { actions, properties, variables, constraints, terminal, initially } = model;
  const sources = new Map<number, Expr[]>();
  const add = ({ id }: Local, value: Expr | undefined) => value && cached(sources, id, () => []).push(value);
  const formulas = [...properties.map(({ formula }) => formula), ...variables.map(({ initial }) => initial.value)];
  for (const code of allCodeIn([actions, formulas, constraints, terminal, initially])) {
    if (code.kind === "let" || code.kind === "letIn" || (code.kind === "setLocal" && code.path.length === 0))
      add(code.local, code.value);
    if (code.kind !== "apply" && code.kind !== "recurse" && code.kind !== "call") continue;
    const callee = code.kind === "apply" ? code.define : code.kind === "call" ? code.procedure : code.target();
    for (const [at, local] of callee.parameters.entries()) add(local, code.arguments[at]);
  }
  return sources;
}

/** Returns a function that widens a type and all types in it. Unless it `requiresKeys`, a map may lack any key. */
export function typeWidener(margin: Margin, requiresKeys = true): (type: Type) => Type {
  const known = new WeakMap<Type, Type>();
  const fields = (list: readonly Field[]) => list.map((field) => ({ ...field, type: widen(field.type) }));
  const widen = (type: Type): Type =>
    cached(known, type, () => {
      const [wider, declared] = [widenParts(type), declaredSizeOf(type)];
      if (declared) recordSize(wider, declared);
      return wider;
    });
  const widenParts = (type: Type): Type => {
    switch (type.kind) {
      case "int":
        return { ...type, low: type.low - margin(type, "low"), high: type.high + margin(type) };
      case "symmetric":
        // A model with a finite margin needs a wider one to cut its steps, and there are only so many further members.
        return margin(type) === Infinity ? { ...type, members: extendedMembers(type) } : type;
      case "set":
      case "seq":
      case "bag":
        return { ...type, item: widen(type.item), max: type.max === undefined ? Infinity : type.max + margin(type) };
      case "option":
        return { ...type, item: widen(type.item) };
      case "map":
        return withOptionalKeys(
          requiresKeys ? type : { ...type, key: { kind: "never" } },
          widen(type.key),
          widen(type.value),
        );
      case "tuple":
        return { ...type, items: type.items.map(widen) };
      case "record":
        return { ...type, fields: fields(type.fields) };
      case "variant":
        return { ...type, cases: type.cases.map((one) => ({ ...one, fields: fields(one.fields) })) };
      default:
        return type;
    }
  };
  return widen;
}

/** For each map in an initial value, the entry that it would give to a further key. */
export function newEntries(type: Type, given: Expr | undefined): readonly (readonly [Type, NewEntry])[] {
  const initial = given && unchecked(given);
  if (initial?.kind === "apply" && initial.arguments.length === 0) return newEntries(type, initial.define.body);
  if (type.kind === "record" && initial?.kind === "record")
    return type.fields.flatMap((one) =>
      newEntries(one.type, initial.fields.find(({ name }) => name === one.name)?.value),
    );
  if (type.kind === "tuple" && initial?.kind === "tuple")
    return type.items.flatMap((item, at) => newEntries(item, initial.items[at]));
  if (type.kind === "seq" && initial?.kind === "sequence") return newEntries(type.item, initial.items.at(-1));
  if (type.kind !== "map" || initial?.kind !== "mapOf" || initial.binders.length > 1) return [];
  const key = unchecked(initial.key);
  const { domain } = initial.binders[0]!;
  // A map literal is a comprehension over a sequence of pairs. Further keys continue its last pair.
  const last = key.kind === "field" && domain.kind === "sequence" ? domain.items.at(-1) : undefined;
  const entry =
    key.kind === "local"
      ? { key: key.local, value: initial.value }
      : last?.kind === "tuple" && { value: last.items[1]! };
  if (!entry) return [];
  // The key of this map is not bound where an inner map gets a further key.
  const inner = newEntries(type.value, entry.value).filter(
    ([, { value }]) => key.kind !== "local" || !mentions(value, new Set([key.local.id])),
  );
  return [[type, entry], ...inner];
}

/** Whether one of `parameters` occurs in a type's size, or in the given end of its range. */
export function isSizedBy(
  type: Type,
  parameters: Pick<ReadonlySet<string>, "has">,
  end: "low" | "high" = "high",
): boolean {
  const declared = declaredSizeOf(type);
  const text =
    declared &&
    spanText(declared.size)
      .split("..")
      .at(end === "low" ? 0 : -1);
  return wordsOfText(text ?? "").some((word) => parameters.has(word));
}

/** Names a declared type, or a domain, by its source text and line. */
export function limitText(limit: Type | Expr): string {
  const span = "span" in limit ? limit.span : declaredSizeOf(limit)!.declaration;
  return `\`${spanText(span).replace(/\s+/g, " ")}\` (line ${positionAt(span.source, span.start).line})`;
}
