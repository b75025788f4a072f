/** The rows of a map. There is one for each ordinal of the key type, and those of its gaps are unused. */
import { cardinality, type Type } from "../../../language/ir/index.ts";
import type { Address } from "../code/representation.ts";
import type { Routine } from "../code/routine.ts";
import { countedLoop, put } from "../code/values.ts";
import { PlainCells } from "../layout/plain-values.ts";
import type { Shapes } from "../layout/shapes.ts";
import { type Code, i32 } from "../wasm/instructions.ts";

type MapType = Extract<Type, { kind: "map" }>;

/** Returns the ordinals of the keys, in order. */
export function usedRows(shapes: Shapes, { key }: MapType): readonly number[] {
  const gaps = new PlainCells(shapes).gapsOf(key);
  return Array.from({ length: shapes.space(key) }, (_none, row) => row).filter((row) => !gaps.has(row));
}

/** Gives the unused rows of the map at `at` their canonical content. It may overwrite the other rows. */
export function fillUnusedRows(routine: Routine, at: Address, { key, value }: MapType): Code {
  const { shapes } = routine.unit;
  if (shapes.space(key) === cardinality(key) || shapes.space(value) === 0) return [];
  const plain = new PlainCells(shapes);
  const first = new Int32Array(shapes.cells(value));
  plain.write(value, plain.unrank(value, 0), first, 0);
  return countedLoop(routine, i32.const(0), i32.const(shapes.space(key)), (row) => {
    const base = i32.add(at.base, i32.mul(row, i32.const(4 * first.length)));
    return Array.from(first, (cell, index) => put({ base, offset: at.offset + 4 * index }, i32.const(cell)));
  });
}
