/**
 * Generates code that sorts the rows of a table (see `columns.ts`) directly in a state's packed words. Each row is
 * gathered into a key of a few words, the keys are sorted, and they are written back if any moved. This is cheap
 * because the parent state was already sorted. Members with equal rows need no tie-break, since nothing else mentions
 * them.
 */
import { type Code, i32, local } from "../wasm/instructions.ts";
import type { FunctionBuilder } from "../wasm/module.ts";
import { block, jump, jumpIf, Label, loop, resolve, when } from "../wasm/structure.ts";
import type { RowField, Table } from "./columns.ts";

/** A field of a row, and its position in the row's key. */
interface Digit {
  readonly piece: RowField;
  readonly key: number;
  readonly shift: number;
}

interface Keys {
  readonly width: number;
  /** The fields of each member's row. */
  readonly digits: readonly (readonly Digit[])[];
}

const mask = (bits: number): number => (bits >= 32 ? -1 : 2 ** bits - 1);
const moved = (code: Code, left: number): Code => {
  if (left === 0) return code;
  return left > 0 ? i32.shl(code, i32.const(left)) : i32.shrU(code, i32.const(-left));
};
const masked = (code: Code, bits: number): Code => (bits >= 32 ? code : i32.and(code, i32.const(mask(bits))));
const anyOf = (codes: readonly Code[]): Code => codes.reduce((sum, code) => i32.or(sum, code));

/** Returns the size in bytes of the keys of the largest table. */
export const bytesOfKeys = (tables: readonly Table[]): number =>
  Math.max(0, ...tables.map((table) => 4 * table.rows.length * (keysOf(table).width + 1)));

/**
 * Generates (words: i32) → (). `keys` is the address of a buffer for the keys. If `note` is given, each key gets a last
 * word with its original row, and `note` generates the code that records where each row moved.
 */
export function defineRowSorting(
  builder: FunctionBuilder,
  table: Table,
  keys: number,
  note?: (from: Code, to: number) => Code,
): void {
  const { width: own, digits } = keysOf(table);
  if (own === 0) return;
  const width = note ? own + 1 : own;
  const origins = note ? digits.map((_row, at) => note(i32.load(i32.const(keys), 4 * (at * width + own)), at)) : [];
  builder.body = resolve([
    gather(digits, width, keys),
    sort(builder, digits.length, width, keys, [scatter(digits, width, keys), origins]),
  ]);
}

/**
 * Lays out the fields of a key in order, none straddling two words. Fields that are adjacent in every row are merged.
 */
function keysOf({ rows, sort: { followed } }: Table): Keys {
  const joined = joinNeighbours(rows.slice(followed));
  let key = 0;
  let used = 0;
  const positions = (joined[0] ?? []).map(({ bits }) => {
    if (used + bits > 32) {
      key += 1;
      used = 0;
    }
    const position = { key, shift: used };
    used += bits;
    return position;
  });
  const digits = joined.map((row) => row.map((piece, at) => ({ piece, ...(positions[at] ?? { key: 0, shift: 0 }) })));
  return { width: positions.length === 0 ? 0 : key + 1, digits };
}

function joinNeighbours(rows: readonly (readonly RowField[])[]): readonly (readonly RowField[])[] {
  const result: RowField[][] = rows.map(() => []);
  for (let at = 0; at < (rows[0]?.length ?? 0); at++) {
    const follows = rows.every((row, member) => {
      const [last, next] = [result[member]?.at(-1), row[at]];
      return last && next && last.word === next.word && last.shift + last.bits === next.shift;
    });
    for (const [member, row] of rows.entries()) {
      const [own, next] = [result[member], row[at]];
      if (!own || !next) continue;
      const last = follows ? own.pop() : undefined;
      own.push(last ? { ...last, bits: last.bits + next.bits } : next);
    }
  }
  return result;
}

function gather(digits: readonly (readonly Digit[])[], width: number, keys: number): Code {
  return digits.map((row, member) =>
    Array.from({ length: width }, (_none, key) => {
      const parts = row
        .filter((digit) => digit.key === key)
        .map(({ piece, shift }) => {
          const found = moved(i32.load(local.get(0), 4 * piece.word), -piece.shift);
          return moved(masked(found, piece.bits), shift);
        });
      return i32.store(
        i32.const(keys),
        parts.length > 0 ? anyOf(parts) : i32.const(member),
        4 * (member * width + key),
      );
    }),
  );
}

function scatter(digits: readonly (readonly Digit[])[], width: number, keys: number): Code {
  const words = new Map<number, { kept: number; readonly parts: Code[] }>();
  for (const [member, row] of digits.entries()) {
    for (const { piece, key, shift } of row) {
      const word = words.get(piece.word) ?? { kept: -1, parts: [] };
      words.set(piece.word, word);
      word.kept &= ~(mask(piece.bits) << piece.shift);
      const found = moved(i32.load(i32.const(keys), 4 * (member * width + key)), -shift);
      word.parts.push(moved(masked(found, piece.bits), piece.shift));
    }
  }
  return [...words].map(([word, { kept, parts }]) =>
    i32.store(
      local.get(0),
      anyOf([...(kept === 0 ? [] : [i32.and(i32.load(local.get(0), 4 * word), i32.const(kept))]), ...parts]),
      4 * word,
    ),
  );
}

/** An insertion sort of the keys. `changed` runs if any key moved. */
function sort(builder: FunctionBuilder, count: number, width: number, keys: number, changed: Code): Code {
  const bytes = 4 * width;
  const [at, position, isChanged] = [builder.local("i32"), builder.local("i32"), builder.local("i32")];
  const carried = Array.from({ length: width }, () => builder.local("i32"));
  const [next, found, search, done] = [new Label("next"), new Label("found"), new Label("search"), new Label("done")];
  const at0 = (index: number, offset: number): Code => i32.load(local.get(index), keys + offset);
  /** Tests whether the carried key sorts before the key that precedes `position`. */
  const isLess = (): Code => {
    let code: Code = i32.const(0);
    for (const [word, value] of [...carried.entries()].reverse()) {
      const other = at0(position, 4 * word - bytes);
      const own = local.get(value);
      code = word === width - 1 ? i32.ltU(own, other) : when(i32.eq(own, other), code, i32.ltU(own, other), "i32");
    }
    return code;
  };
  return [
    local.set(at, i32.const(bytes)),
    block(
      done,
      loop(next, [
        jumpIf(i32.geU(local.get(at), i32.const(count * bytes)), done),
        carried.map((value, word) => local.set(value, at0(at, 4 * word))),
        local.set(position, local.get(at)),
        local.set(at, i32.add(local.get(at), i32.const(bytes))),
        jumpIf(i32.eqz(isLess()), next),
        local.set(isChanged, i32.const(1)),
        block(
          found,
          loop(search, [
            carried.map((_value, word) =>
              i32.store(local.get(position), at0(position, 4 * word - bytes), keys + 4 * word),
            ),
            local.set(position, i32.sub(local.get(position), i32.const(bytes))),
            jumpIf(i32.eqz(local.get(position)), found),
            jumpIf(isLess(), search),
          ]),
        ),
        carried.map((value, word) => i32.store(local.get(position), local.get(value), keys + 4 * word)),
        jump(next),
      ]),
    ),
    when(local.get(isChanged), changed),
  ];
}
