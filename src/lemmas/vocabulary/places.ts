/** Lists the parts of a model's fields that an expression can name, such as `p.rows[k].owner` and `head(queue)`. */
import { allCodeIn, type Model, type Type, type Variable } from "../../language/ir/index.ts";
import { about, hole, joined, type Pattern, patternsOf, type Sorts } from "../clauses/index.ts";
import { ownerOf, qualified } from "./variables.ts";

export interface Place {
  readonly variable: Variable;
  readonly pattern: Pattern;
  readonly type: Type;
  /** The conditions under which it has a value. Their holes are the first ones of `pattern`. */
  readonly guards: readonly Pattern[];
  /** Set for the value of an option. */
  readonly isContent?: boolean;
  /** Set for an item of a sequence, and for a part of one. */
  readonly inSequence?: "item" | "part";
}

/** Each place comes before its parts. */
export function placesOf({ variables, actions, properties }: Model, sorts: Sorts): readonly Place[] {
  const code = allCodeIn([actions, properties.map(({ formula }) => formula)]);
  const ends = ["head", "last"].filter((end) => code.some((one) => one.kind === "builtin" && one.name === end));
  const withParts = (place: Place): Place[] => [place, ...partsOf(place, ends, sorts).flatMap(withParts)];
  return variables.flatMap((variable) => {
    const { name, process, type, role } = variable;
    const owner = ownerOf(process, sorts);
    if (!owner || (role !== "field" && role !== "timer")) return [];
    return withParts({ variable, pattern: about(owner, (text) => qualified(text, name)), type, guards: [] });
  });
}

function partsOf(whole: Place, ends: readonly string[], sorts: Sorts): readonly Place[] {
  const { variable, pattern, type, guards, inSequence } = whole;
  const followedBy = (suffix: string) => about(pattern, (text) => text + suffix);
  const entry = (key: Pattern) => joined([pattern, key], ([collection, index]) => `${collection}[${index}]`);
  const part = (inner: Pattern, innerType: Type, ...more: Pattern[]): Place => ({
    variable,
    pattern: inner,
    type: innerType,
    guards: [...guards, ...more],
    isContent: type.kind === "option",
    inSequence: type.kind === "seq" ? "item" : inSequence && "part",
  });
  if (type.kind === "record") return type.fields.map((field) => part(followedBy(`.${field.name}`), field.type));
  if (type.kind === "tuple") return type.items.map((item, at) => part(followedBy(`.${at}`), item));
  if (type.kind === "option") return [part(followedBy(".value"), type.item, followedBy(" ≠ None"))];
  if (type.kind === "map") return patternsOf(type.key, sorts).map((key) => part(entry(key), type.value));
  if (type.kind === "variant")
    return type.cases.flatMap(({ name, fields }) =>
      fields.map((field) => part(followedBy(`.${field.name}`), field.type, followedBy(` is ${name}`))),
    );
  if (type.kind !== "seq") return [];
  const endOf = (end: string) => about(pattern, (text) => `${end}(${text})`);
  const items = ends.map((end) => part(endOf(end), type.item, followedBy(" ≠ []")));
  const positions = sorts.upToLengthOf(type, 1);
  if (!positions) return items;
  const exists = joined([pattern, hole(positions)], ([sequence, at]) => `${at} ≤ len(${sequence})`);
  return [...items, part(entry(hole(positions)), type.item, exists)];
}

/** The places in the variables that the properties with these names read. */
export function readBy(claims: readonly string[], { properties }: Model, places: readonly Place[]): readonly Place[] {
  const code = allCodeIn(properties.flatMap(({ name, formula }) => (claims.includes(name) ? [formula] : [])));
  return places.filter(({ variable }) => code.some((one) => one.kind === "read" && one.variable === variable));
}

export const lengthOf = (place: Place): Place => ({
  ...place,
  pattern: about(place.pattern, (text) => `len(${text})`),
});

/** The guards of two places, for a relation that has the holes of both. */
export const guardsOfPair = (first: Operand, second: Operand): readonly Pattern[] => [
  ...first.guards,
  ...second.guards.map((guard) => joined([first.pattern, guard], ([, text]) => text!)),
];

export type Operand = Pick<Place, "pattern" | "guards">;

/** Both orders of each pair. A place with a hole is also paired with itself. */
export const pairsOf = (places: readonly Place[]): readonly (readonly [Place, Place])[] =>
  places.flatMap((a) => places.filter((b) => a !== b || a.pattern.sorts.length > 0).map((b) => [a, b] as const));
