/** Describes the lengths, items and prefixes of sequences as relations. */
import { type Relation, relationOf, type Sorts } from "../clauses/index.ts";
import { guardsOfPair, lengthOf, type Place, pairsOf } from "./places.ts";
import { functionOf, relationsOfValue } from "./variables.ts";

export function relationsOfSequences(places: readonly Place[], sorts: Sorts): readonly Relation[] {
  const sequences = places.filter(({ type }) => type.kind === "seq");
  const lengths = sequences.flatMap((place) => {
    const sort = sorts.upToLengthOf(place.type, 0);
    return sort ? { ...functionOf(lengthOf(place).pattern, sort), guards: place.guards } : [];
  });
  const items = places
    .filter(({ inSequence }) => inSequence === "item")
    .flatMap(({ pattern, type, guards }) =>
      relationsOfValue(pattern, type, sorts).map((one) => ({ ...one, guards: [...guards, ...one.guards] })),
    );
  const prefixes = pairsOf(sequences).map(([part, whole]) => ({
    ...relationOf("fact", [part.pattern, whole.pattern], ([a, b], is) => `${a} ${is ? "=" : "≠"} ${b}[..len(${a})]`),
    guards: guardsOfPair(part, whole),
  }));
  return [...lengths, ...items, ...prefixes];
}
