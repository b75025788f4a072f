/** Names the parts of a model's state that its relations do not describe in full, for the report of a failed search. */
import type { Model } from "../../language/ir/index.ts";
import { type Names, patternsOf, type Sorts } from "../clauses/index.ts";
import type { Place } from "./places.ts";

/** Noun phrases. `detailed` are those of the places whose sequences and wide integers have relations. */
export function omissionsOf(
  { messages, processes, faults }: Model,
  places: readonly Place[],
  detailed: readonly Place[],
  sorts: Sorts,
  names: Names,
): readonly string[] {
  const found = new Map<string, Set<string>>();
  const add = (what: string, subject: string) => found.set(what, (found.get(what) ?? new Set()).add(`\`${subject}\``));
  for (const kind of processes) if (!kind.single && !sorts.ofProcess(kind)) add("the fields of", kind.name);
  for (const place of places) {
    const nameFor = names.variables();
    const what = !place.inSequence && omittedFrom(place, detailed.includes(place), sorts);
    if (what) add(what, place.pattern.text(place.pattern.sorts.map((sort) => nameFor(sort))));
  }
  for (const { name, fields } of messages)
    for (const field of fields)
      if (!field.isGenerated && patternsOf(field.type, sorts).length === 0)
        add("the exact value of", `${name}.${field.name}`);
  if (faults.some(({ dropsReplies }) => dropsReplies) && names.hasDefine("incarnation"))
    add("which replies are dropped, because a `define` hides the built-in", "incarnation");
  return [...found].map(([what, subjects]) => `${what} ${[...subjects].join(", ")}`);
}

function omittedFrom({ type }: Place, isDetailed: boolean, sorts: Sorts): string | undefined {
  if (type.kind === "map") return patternsOf(type.key, sorts).length === 0 ? "the entries of" : undefined;
  if (type.kind === "record" || type.kind === "option" || type.kind === "tuple") return undefined;
  if (type.kind === "seq" && !(isDetailed && sorts.upToLengthOf(type, 1))) return "the positions in";
  if (!("item" in type)) return patternsOf(type, sorts).length === 0 ? "the exact value of" : undefined;
  if (patternsOf(type.item, sorts).length === 0) return "the exact items of";
  return type.kind === "bag" ? "the number of each item in" : undefined;
}
