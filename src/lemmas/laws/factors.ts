/** Lists the numbers and the conditions of a state, from which the quantities of laws are built. */
import { allCodeIn, type Code, type Model, type Variable } from "../../language/ir/index.ts";
import { about, hole, joined, type Pattern, type Sorts } from "../clauses/index.ts";
import { ownerOf, type Place } from "../vocabulary/index.ts";

export interface Factor {
  /**
   * - `number`: an integer, or the length or sum of a collection
   * - `case`: a condition
   * - `link`: a condition whose last hole is what a place refers to, as in `p.tenant = t` and `k ∈ p.held`
   */
  readonly kind: "number" | "case" | "link";
  readonly variable: Variable;
  readonly pattern: Pattern;
  readonly guards: readonly Pattern[];
  /** The cases of one subject exclude each other. */
  readonly subject: Pattern;
}

export function factorsOf({ variables }: Model, places: readonly Place[], sorts: Sorts): readonly Factor[] {
  const steps = variables.flatMap((variable) => {
    const { role, type, process } = variable;
    const subject = ownerOf(process, sorts);
    if (!subject || role !== "control" || type.kind !== "variant") return [];
    return type.cases.map(({ name }): Factor => {
      return { kind: "case", variable, pattern: about(subject, (text) => `${text} at ${name}`), guards: [], subject };
    });
  });
  return [...steps, ...places.flatMap((place) => (place.inSequence ? [] : factorsOfPlace(place, sorts)))];
}

function factorsOfPlace(
  { variable, pattern: subject, type, guards, isContent }: Place,
  sorts: Sorts,
): readonly Factor[] {
  const factor = (kind: Factor["kind"], pattern: Pattern): Factor => ({ kind, variable, pattern, guards, subject });
  /** `_` stands for the place. */
  const written = (kind: Factor["kind"], ...texts: string[]) =>
    texts.map((text) => about(subject, (own) => text.replace("_", own))).map((pattern) => factor(kind, pattern));
  if (type.kind === "bool") return written("case", "_", "¬_");
  if (type.kind === "variant")
    return written("case", ...type.cases.map(({ name, fields }) => `_ ${fields.length > 0 ? "is" : "="} ${name}`));
  const sort = sorts.of("item" in type ? type.item : type);
  const links = (format: (texts: string[]) => string) =>
    sort ? [factor("link", joined([subject, hole(sort)], format))] : [];
  if (type.kind === "option")
    return [...written("case", "_ ≠ None", "_ = None"), ...links(([own, key]) => `${own} = Some(${key})`)];
  if (!("item" in type))
    return [
      ...(type.kind === "int" ? written("number", "_") : []),
      ...(isContent ? [] : links(([own, key]) => `${own} = ${key}`)),
    ];
  return [
    ...written("number", "len(_)", ...(type.item.kind === "int" ? ["sum(_)"] : [])),
    ...links(([own, key]) => `${key} ∈ ${own}`),
  ];
}

export const calculates = (code: Code): boolean =>
  code.kind === "arithmetic" || code.kind === "aggregate" || (code.kind === "builtin" && code.name === "sum");

const counts = (code: Code): boolean => calculates(code) || (code.kind === "builtin" && code.name === "len");

/** The variables with which the model calculates, or that can overflow. Clauses suffice for the others. */
export function countersOf({ actions, properties }: Model, places: readonly Place[]): ReadonlySet<Variable> {
  const used = allCodeIn([actions, properties.map(({ formula }) => formula)]).flatMap((code) => {
    if (code.kind === "assign") return allCodeIn(code.value).some(counts) ? code.place.root.variable : [];
    return counts(code) ? allCodeIn(code).flatMap((part) => (part.kind === "read" ? part.variable : [])) : [];
  });
  const counted = places.filter(({ variable, type }) => used.includes(variable) || ("max" in type && type.max));
  return new Set(counted.map(({ variable }) => variable));
}
