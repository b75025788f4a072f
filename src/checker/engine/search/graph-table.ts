/**
 * The table of a graph's second visit. How many states there are is known from the first, so it never grows, and its entries have
 * room for the numbers of states beside their fingerprints: 16 bytes each, in the instance's own memory.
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
  /** Its address, and how many entries it has. */
  readonly table: number;
  readonly capacity: number;
  /** Bytes of a state, and where states are kept if they are compared. */
  readonly stride: number;
  readonly stored: number | undefined;
  /** Global, i32: how many have numbers. */
  readonly count: number;
}

const entryBytes = 16;
const load = 0.7;

export const graphTableCapacity = (states: number): number => Math.ceil(states / load) + 63;

/** Bytes that the table of so many states takes. */
export const graphTableBytes = (states: number): number => (graphTableCapacity(states) + 1) * entryBytes;

/** The address of the home of a fingerprint. */
export function homeIn({ table, capacity }: GraphTable, fingerprint: Code): Code {
  const place = i64.shrU(i64.mul(i64.shrU(fingerprint, i64.const(32)), i64.const(capacity)), i64.const(32));
  return i32.add(i32.shl(i32.wrap(place), i32.const(4)), i32.const(table));
}

/** (fingerprint, address of the words, enter) → the number of the state; 0 when it is not there and is not to be entered. */
export function defineGraphProbe(probe: FunctionBuilder, places: GraphTable): void {
  const { table, capacity, stride, stored, count } = places;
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
    local.set(address, homeIn(places, fingerprint)),
    loop([
      local.set(seen, i64.load(local.get(address))),
      when(i64.eqz(local.get(seen)), [
        when(i32.eqz(enter), ret(i32.const(0))),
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
