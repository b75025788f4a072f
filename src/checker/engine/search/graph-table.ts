/**
 * The visited table for the second pass, which builds the graph. The number of states is known from the first pass, so
 * the table never grows. It is in the instance's own memory and uses linear probing over 16-byte entries:
 *
 *     | 0: fingerprint (i64), 0 if empty | 8: state number (i32) | 12: unused |
 */
import {
  block,
  br,
  brIf,
  type Code,
  global,
  i32,
  i64,
  local,
  loop,
  memory,
  nothing,
  ret,
  when,
} from "../wasm/instructions.ts";
import type { FunctionBuilder } from "../wasm/module.ts";

export interface GraphTable {
  /** The table's address and number of entries. */
  readonly table: number;
  readonly capacity: number;
  /** The size of a state in bytes and, in exact mode, the address at which states are stored. */
  readonly stride: number;
  readonly stored: number | undefined;
  /** An i32 global: the number of states numbered so far. */
  readonly count: number;
  /** If present, no state is entered once this many have a number. */
  readonly maxCount: number | undefined;
}

const entryBytes = 16;
const maxLoadFactor = 0.7;

export const graphTableCapacity = (states: number): number => Math.ceil(states / maxLoadFactor) + 63;

/** Returns the size in bytes of a table for this many states. */
export const graphTableBytes = (states: number): number => (graphTableCapacity(states) + 1) * entryBytes;

/** Computes the address of a fingerprint's home entry. */
export function homeIn({ table, capacity }: GraphTable, fingerprint: Code): Code {
  const index = i64.shrU(i64.mul(i64.shrU(fingerprint, i64.const(32)), i64.const(capacity)), i64.const(32));
  return i32.add(i32.shl(i32.wrap(index), i32.const(4)), i32.const(table));
}

/** Generates (fingerprint, words, enter) → the state's number, or 0 if it is absent and is not entered. */
export function defineGraphProbe(probe: FunctionBuilder, graphTable: GraphTable): void {
  const { table, capacity, stride, stored, count, maxCount } = graphTable;
  const address = probe.local("i32");
  const seen = probe.local("i64");
  const word = probe.local("i32");
  const other = probe.local("i32");
  const [fingerprint, words, enter] = [local.get(0), local.get(1), local.get(2)];
  const number = i32.load(local.get(address), 8);
  const found: Code =
    stored === undefined
      ? ret(number)
      : [
          local.set(other, i32.add(i32.mul(number, i32.const(stride)), i32.const(stored))),
          local.set(word, i32.const(0)),
          block(
            loop([
              brIf(
                i32.ne(i32.load(i32.add(local.get(other), local.get(word))), i32.load(i32.add(words, local.get(word)))),
                1,
              ),
              local.set(word, i32.add(local.get(word), i32.const(4))),
              brIf(i32.ltU(local.get(word), i32.const(stride)), 0),
              ret(number),
            ]),
          ),
        ];
  probe.body = [
    local.set(address, homeIn(graphTable, fingerprint)),
    loop([
      local.set(seen, i64.load(local.get(address))),
      when(i64.eqz(local.get(seen)), [
        when(i32.eqz(enter), ret(i32.const(0))),
        maxCount === undefined ? nothing : when(i32.geU(global.get(count), i32.const(maxCount)), ret(i32.const(0))),
        global.set(count, i32.add(global.get(count), i32.const(1))),
        i64.store(local.get(address), fingerprint),
        i32.store(local.get(address), global.get(count), 8),
        stored === undefined
          ? nothing
          : memory.copy(
              i32.add(i32.mul(global.get(count), i32.const(stride)), i32.const(stored)),
              words,
              i32.const(stride),
            ),
        ret(global.get(count)),
      ]),
      when(i64.eq(local.get(seen), fingerprint), found),
      local.set(address, i32.add(local.get(address), i32.const(entryBytes))),
      when(i32.geU(local.get(address), i32.const(table + capacity * entryBytes)), local.set(address, i32.const(table))),
      br(0),
    ]),
    i32.const(0),
  ];
}
