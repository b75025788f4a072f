/**
 * Summarizes a state by how many different values each argument of each relation has in it, apart from processes. For
 * example, a state in which two values have been accepted differs from one in which one has, however often.
 */
import { cached } from "../../base/support/index.ts";
import type { Cells, Table } from "../clauses/index.ts";
import { lowestBit } from "./block.ts";

export function spreadIn(table: Table): (cells: Cells) => Uint8Array {
  /** For each cell: the values that it has, as indices into `argumentOf`. */
  const valuesOf: number[][] = [];
  const argumentOf: number[] = [];
  let argumentCount = 0;
  for (const relation of table.offsets.keys()) {
    const indices = new Map<string, number>();
    for (let cell = 0; cell < table.cellCountOf(relation); cell++) {
      let rest = cell;
      const values = relation.sorts.toReversed().flatMap((sort, at) => {
        const value = rest % table.sizeOf(sort);
        rest = Math.floor(rest / table.sizeOf(sort));
        return sort.kind === "process"
          ? []
          : cached(indices, `${at} ${value}`, () => argumentOf.push(argumentCount + at) - 1);
      });
      valuesOf.push(values);
    }
    argumentCount += relation.sorts.length;
  }
  const isSeen = new Uint8Array(argumentOf.length);
  return (cells) => {
    const counts = new Uint8Array(argumentCount);
    isSeen.fill(0);
    for (let word = 0; word < cells.length; word++)
      for (let rest = cells[word]!; rest !== 0; rest &= rest - 1)
        for (const value of valuesOf[32 * word + lowestBit(rest)]!) {
          counts[argumentOf[value]!]! += 1 - isSeen[value]!;
          isSeen[value] = 1;
        }
    return counts;
  };
}
