/** Describes the values of a model's variables as relations. */
import type { ProcessKind, Type, Variable } from "../../language/ir/index.ts";
import {
  about,
  condition,
  fixed,
  hole,
  joined,
  type Pattern,
  patternsOf,
  type Relation,
  relationOf,
  type Sort,
  type Sorts,
} from "../clauses/index.ts";

/**
 * A member of the process type, or the empty text without one. Undefined if a lemma cannot quantify over the members.
 */
export const ownerOf = (kind: ProcessKind | undefined, sorts: Sorts): Pattern | undefined =>
  kind ? patternsOf({ kind: "process", kinds: [kind] }, sorts)[0] : fixed("");

export const qualified = (owner: string, name: string): string => (owner ? `${owner}.${name}` : name);

export function relationsOfVariable({ name, process, type, role }: Variable, sorts: Sorts): readonly Relation[] {
  if (role === "byzantine" && type.kind === "set")
    return patternsOf(type.item, sorts).map((one) => condition(about(one, (text) => `byzantine(${text})`)));
  const owner = ownerOf(process, sorts);
  if (!owner) return [];
  if (role === "up" || role === "paused") return [condition(about(owner, (text) => `${role}(${text})`))];
  if (role === "control" && type.kind === "variant")
    return type.cases.map((step) =>
      condition(
        about(owner, (text) => `${text} at ${step.name}`),
        "case",
      ),
    );
  const place = about(owner, (text) => qualified(text, name));
  return role === "field" || role === "timer" ? relationsOfValue(place, type, sorts) : [];
}

const equality = (kind: Relation["kind"], left: Pattern, right: Pattern): Relation =>
  relationOf(kind, [left, right], ([a, b], isTrue) => `${a} ${isTrue ? "=" : "≠"} ${b}`);

export const functionOf = (term: Pattern, sort: Sort): Relation => ({
  ...equality("function", term, hole(sort)),
  term,
});

/** The relations that describe the value of the expression `place`. */
export function relationsOfValue(place: Pattern, type: Type, sorts: Sorts): readonly Relation[] {
  const part = (suffix: string) => joined([place], ([text]) => `${text}${suffix}`);
  const positionsOf = (pattern: Pattern) => pattern.sorts.map((_, at) => place.sorts.length + at);
  const matches = (pattern: Pattern): Relation => ({
    ...equality(pattern.sorts.length > 0 ? "fact" : "case", place, pattern),
    optional: positionsOf(pattern),
  });
  switch (type.kind) {
    case "bool":
      return [condition(place)];
    case "record":
      return type.fields.flatMap((field) => relationsOfValue(part(`.${field.name}`), field.type, sorts));
    case "map":
      return patternsOf(type.key, sorts).flatMap((key) => {
        const entry = joined([place, key], ([map, index]) => `${map}[${index}]`);
        return relationsOfValue(entry, type.value, sorts);
      });
    case "set":
    case "bag":
    case "seq":
      return patternsOf(type.item, sorts).map((item) => ({
        ...relationOf("fact", [place, item], ([set, one], isTrue) => `${one} ${isTrue ? "∈" : "∉"} ${set}`),
        optional: positionsOf(item),
        ...(type.kind === "set" && sorts.of(type.item) && { term: place }),
      }));
    case "option": {
      const isSome = relationOf("case", [place], ([text], isTrue) => `${text} ${isTrue ? "≠" : "="} None`);
      const [, ...patterns] = patternsOf(type, sorts);
      if (sorts.of(type.item))
        return [isSome, { ...equality("function", place, patterns[0]!), term: part(".value"), option: place }];
      // The patterns describe the content, but only its ordered parts can be compared.
      const parts = relationsOfValue(part(".value"), type.item, sorts)
        .filter(({ kind, sorts }) => patterns.length === 0 || (kind === "function" && sorts.at(-1)!.isOrdered))
        .map((one) => ({ ...one, guards: [part(" ≠ None"), ...one.guards] }));
      return [isSome, ...patterns.map(matches), ...parts];
    }
    default: {
      const patterns = patternsOf(type, sorts);
      const sort = sorts.of(type);
      if (sort) return [functionOf(place, sort)];
      if (patterns.length !== 2 || patterns.some(({ sorts }) => sorts.length > 0)) return patterns.map(matches);
      return [relationOf("case", [place], ([text], isTrue) => `${text} = ${patterns[Number(isTrue)]!.text([])}`)];
    }
  }
}
