/**
 * Computes the record (see `image-sums.ts`) of a large part as the sum of the records of its *pieces*: the items of
 * collections, the rows of maps, and small values. Such a part has too many contents to cache, but few distinct pieces.
 * A piece is a number for its place in the part's type, the keys that lead to it, and its value:
 *
 *     inbox = {a: {m1, m2}, b: {}}, term = 3     has the pieces     (1, a, m1), (1, a, m2), (2, 3)
 *
 * The pieces determine the part, and their images are the pieces of its image.
 */
import { cardinality, type Type } from "../../../language/ir/index.ts";
import { keyOffset } from "../code/keys.ts";
import { offsetBy, type Value } from "../code/representation.ts";
import { type Compilation, Routine } from "../code/routine.ts";
import { cellOf, load, scalar } from "../code/values.ts";
import { eachOf } from "../values/enumeration.ts";
import { eachItem } from "../values/items.ts";
import { rank, tupleParts } from "../values/ordinals.ts";
import { type Code, call, i32, i64, local, memory } from "../wasm/instructions.ts";
import { when } from "../wasm/structure.ts";
import { type EnvelopeHash, numberOf, storeMixed } from "./envelope-records.ts";
import type { ImageSums } from "./image-sums.ts";
import { imageValue, recordParts, valueAt } from "./images.ts";
import type { Fields } from "./parts.ts";
import { RecordPool } from "./record-pool.ts";

/** A value is split if its type has more values than this. */
const maxPieceValues = 256;

const position: Type = { kind: "int", low: 0, high: 2 ** 31 - 1 };

export class PieceSums {
  /** The number of keys up to the last one that a piece uses. */
  keyCount = 0;
  readonly #unit: Compilation;
  readonly #sums: ImageSums;
  readonly #hash: EnvelopeHash;
  readonly #pool: RecordPool;
  /** (record: i32, added record: i32) → () */
  readonly #add: number;
  readonly #functions = new Map<Fields, number>();
  #places = 0;

  constructor(unit: Compilation, sums: ImageSums, hash: EnvelopeHash) {
    this.#unit = unit;
    this.#sums = sums;
    this.#hash = hash;
    this.#pool = new RecordPool(unit, sums, 2, 1);
    const add = unit.module.function("add a record", ["i32", "i32"]);
    add.body = sums.combine(0, 0, "+", 1);
    this.#add = add.index;
  }

  /** Generates (record: i32, keys: i32, member: i32) → (), which computes the record of these fields of `state`. */
  define(fields: Fields, state: number): number {
    const known = this.#functions.get(fields);
    if (known !== undefined) return known;
    const { module, plan, shapes } = this.#unit;
    const { process, variables } = fields;
    const routine = new Routine(
      this.#unit,
      module.function(`pieces of ${process?.name ?? "variables"}`, ["i32", "i32", "i32"]),
    );
    const member = local.get(2);
    const owner = process
      ? [scalar({ kind: "process", kinds: [process] }, i32.add(member, i32.const(shapes.firstOf(process))), true)]
      : [];
    const base = routine.local();
    routine.finish(
      [
        memory.fill(local.get(0), i32.const(0), i32.const(this.#sums.recordBytes)),
        variables.map((variable) => {
          const { cell, stride } = plan.variables.get(variable)!;
          const value = valueAt(routine, variable.type, { base: local.get(base), offset: state + 4 * cell });
          return [local.set(base, i32.mul(member, i32.const(4 * stride))), this.#addValue(routine, owner, value)];
        }),
      ],
      [0x00],
    );
    this.#functions.set(fields, routine.builder.index);
    return routine.builder.index;
  }

  /** Adds the pieces of a held value, to which the held `keys` lead. */
  #addValue(routine: Routine, keys: readonly Value[], value: Value): Code {
    const { shapes } = this.#unit;
    const { type } = value;
    const whole = (): Code => this.#addPiece(routine, [...keys, value]);
    if (cardinality(type) <= maxPieceValues) return whole();
    switch (type.kind) {
      case "set":
      case "bag":
        return eachItem(routine, value, (item) => this.#addPiece(routine, [...keys, item]));
      case "seq": {
        const at = routine.local();
        return [
          local.set(at, i32.const(0)),
          eachItem(routine, value, (item) => [
            this.#addPiece(routine, [...keys, scalar(position, local.get(at), true), item]),
            local.set(at, i32.add(local.get(at), i32.const(1))),
          ]),
        ];
      }
      case "map": {
        if (value.form === "scalar") return whole();
        const base = routine.local();
        const row = valueAt(routine, type.value, { base: local.get(base), offset: value.at.offset });
        const rowBytes = i32.const(4 * shapes.cells(type.value));
        // No renaming changes such a row's value, so the absence of a piece can stand for 0.
        const skipsZero = row.form === "scalar" && this.#sums.renaming.members.mentioned(type.value).length === 0;
        return eachOf(routine, type.key, (key) => {
          const add = this.#addValue(routine, [...keys, key], row);
          return [
            local.set(base, i32.add(value.at.base, i32.mul(rank(routine, key), rowBytes))),
            skipsZero ? when(cellOf(row), add) : add,
          ];
        });
      }
      case "record":
        return recordParts(routine, value, type).map((field) => this.#addValue(routine, keys, field));
      case "tuple":
        return tupleParts(routine, value).map((item) => this.#addValue(routine, keys, item));
      case "option":
      case "variant":
      case "process":
      case "symmetric":
      case "bool":
      case "int":
      case "never":
        return whole();
    }
  }

  /** Adds the record of one piece, which is cached by the piece's number. */
  #addPiece(routine: Routine, values: readonly Value[]): Code {
    const [sums, pool] = [this.#sums, this.#pool];
    const place = scalar(position, i32.const(++this.#places), true);
    const [number, image] = [routine.local("i64"), routine.local("i64")];
    const compute = (record: Code): Code =>
      sums.each(routine, (index) => {
        const images = values.map((value) => imageValue(routine, sums.renaming, value));
        return [
          images.map(({ before }) => before),
          local.set(image, this.#numberOf([place, ...images.map(({ value }) => value)])),
          storeMixed(sums, this.#hash, record, index, image),
        ];
      });
    const halves = [i32.wrap(local.get(number)), i32.wrap(i64.shrU(local.get(number), i64.const(32)))];
    return [
      when(pool.isFull, pool.clear),
      local.set(number, this.#numberOf([place, ...values])),
      call(this.#add, local.get(0), pool.memoized(routine, halves, compute)),
    ];
  }

  #numberOf(values: readonly Value[]): Code {
    const { shapes } = this.#unit;
    const cells = values.flatMap((value): readonly Code[] =>
      value.form === "scalar"
        ? [value.code]
        : Array.from({ length: shapes.cells(value.type) }, (_none, cell) => load(offsetBy(value.at, 4 * cell))),
    );
    const first = this.#hash.keys.cells;
    this.keyCount = Math.max(this.keyCount, (first + keyOffset(cells.length, 0)) / 8);
    return numberOf(cells, first);
  }
}
