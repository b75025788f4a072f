/**
 * The table of visited states. It is a separate WebAssembly module, because a module has one memory and a memory holds
 * at most 4 GiB. It compares a line of eight entries at once with SIMD, and grows in place; `table-layout.ts` has the
 * layout.
 *
 * Several instances share the memory. Any may read, while one calls `insert` or several call `insertRange`.
 */
import { assert } from "../../../base/support/index.ts";
import { br, brIf, global, i32, i64, local, loop, nothing, ret, v128, when } from "../wasm/instructions.ts";
import { ModuleBuilder } from "../wasm/module.ts";
import { defineNumber, moveNumbered } from "./numbered-table.ts";
import { defineClearDuplicates, defineInsertRange } from "./range-insertion.ts";
import { defineRehash, movePlain } from "./table-growth.ts";
import {
  candidateSlots,
  type EntryKind,
  highHalf,
  homeOf,
  inLine,
  lineBytes,
  linesAddress,
  linesGlobal,
  maxPages,
  plainBytes,
  probe,
} from "./table-layout.ts";

/** The exports of the table module. Fingerprints are never 0, and are signed, as every i64 is in JavaScript. */
export interface TableExports {
  /** Inserts a fingerprint. Returns 1 if it is new. */
  readonly insert: (fingerprint: bigint) => number;
  /** Like `insert`, but changes nothing. */
  readonly peekInsert: (fingerprint: bigint) => number;
  /** Inserts those of the listed candidates that are in one range of fingerprints (see `range-insertion.ts`). */
  readonly insertRange: (count: number, ranges: number, range: number) => void;
  /** After all ranges: sets the fingerprint of each listed candidate that was not new to 0. */
  readonly clearDuplicates: (count: number, ranges: number) => void;
  /** Returns 1 if the fingerprint is present. */
  readonly contains: (fingerprint: bigint) => number;
  /**
   * For exact mode, in which an entry's low half is a state number. Returns the address of the next entry with this
   * high half, or of the first empty slot. The search starts at `from`, or at the home line if `from` is 0.
   */
  readonly seek: (high: number, from: number) => number;
  /** Returns the low half of the entry at an address, or 0 if the slot is empty. */
  readonly low: (address: number) => number;
  readonly put: (address: number, high: number, low: number) => void;
  /**
   * For a numbered table: returns a fingerprint's number. An absent fingerprint is inserted with the number `fresh`,
   * unless that is 0.
   */
  readonly number: (fingerprint: bigint, fresh: number) => number;
  /** Like `number`, but changes nothing. */
  readonly peekNumber: (fingerprint: bigint, fresh: number) => number;
  /** Sets a larger capacity. The memory must already be large enough, and all entries must then be rehashed. */
  readonly setCapacity: (capacity: number) => void;
  /** Adopts the capacity that another instance has set. */
  readonly refresh: () => void;
  /** Returns the last line at or before this one into which no earlier line overflows. The address is signed. */
  readonly runStart: (address: number) => number;
  /** Rehashes the entries between two starts of runs. Their new places must hold no others that are yet to be moved. */
  readonly rehash: (from: number, to: number, scratch: number, scratchBytes: number) => void;
  readonly capacity: () => number;
}

/** The number of fingerprints that one call of `warm` prefetches. */
export const warmCount = 8;

export function tableModule(kind: EntryKind = "plain"): Uint8Array<ArrayBuffer> {
  const module = new ModuleBuilder();
  module.importMemory({ module: "table", name: "memory", initial: 1, maximum: maxPages, shared: true });
  assert(module.global("i64") === linesGlobal, "the line count is the first global");
  if (kind === "plain") definePlain(module);
  else {
    defineNumber(module, "number");
    defineNumber(module, "peekNumber");
  }
  defineRehash(module, kind, kind === "plain" ? movePlain : moveNumbered);
  defineWarm(module);
  const perLine = i32.const(inLine[kind]);
  const refresh = global.set(linesGlobal, i64.atomicLoad(i32.const(linesAddress)));
  module.function("capacity", [], ["i32"], true).body = i32.mul(i32.wrap(global.get(linesGlobal)), perLine);
  module.function("refresh", [], [], true).body = refresh;
  module.function("setCapacity", ["i32"], [], true).body = [
    i32.atomicStore(i32.const(linesAddress), i32.divU(local.get(0), perLine)),
    refresh,
  ];
  return module.bytes();
}

function definePlain(module: ModuleBuilder): void {
  defineInsert(module, "insert");
  defineInsert(module, "peekInsert");
  defineInsertRange(module, defineInsert(module, "atomicInsert"));
  defineClearDuplicates(module);
  defineContains(module);
  defineSeek(module);
  const low = module.function("low", ["i32"], ["i32"], true);
  low.body = i32.load(local.get(0));
  const put = module.function("put", ["i32", "i32", "i32"], [], true);
  put.body = [i32.store(local.get(0), local.get(2)), i32.store(local.get(0), local.get(1), 4)];
}

function defineInsert(module: ModuleBuilder, name: "insert" | "peekInsert" | "atomicInsert"): number {
  const insert = module.function(name, ["i64"], ["i32"], true);
  const [address, slots, slot] = [insert.local("i32"), insert.local("i32"), insert.local("i32")];
  const pattern = insert.local("v128");
  const fingerprint = local.get(0);
  const store = {
    insert: i64.store(local.get(slot), fingerprint),
    peekInsert: nothing,
    // If another thread has taken the slot, the line is read again.
    atomicInsert: brIf(i64.ne(i64.atomicCompareExchange(local.get(slot), i64.const(0), fingerprint), i64.const(0)), 0),
  };
  insert.body = [
    local.set(address, homeOf(highHalf(fingerprint))),
    local.set(pattern, v128.splat64(fingerprint)),
    loop([
      local.set(slots, candidateSlots(insert, address, pattern, lineBytes / 16)),
      when(i32.eqz(local.get(slots)), [local.set(address, i32.add(local.get(address), i32.const(lineBytes))), br(1)]),
      local.set(slot, i32.add(local.get(address), i32.mul(i32.ctz(local.get(slots)), i32.const(plainBytes)))),
      when(i64.eq(i64.load(local.get(slot)), fingerprint), ret(i32.const(0))),
      store[name],
    ]),
    i32.const(1),
  ];
  return insert.index;
}

function defineWarm(module: ModuleBuilder): void {
  const numbers = [...new Array(warmCount).keys()];
  const warm = module.function(
    "warm",
    numbers.map(() => "i64" as const),
    ["i64"],
    true,
  );
  const lines = warm.local("i64");
  warm.body = [
    local.set(lines, global.get(linesGlobal)),
    numbers
      .map((number) => i64.load(homeOf(highHalf(local.get(number)), local.get(lines))))
      .reduce((left, right) => i64.xor(left, right)),
  ];
}

function defineContains(module: ModuleBuilder): void {
  const contains = module.function("contains", ["i64"], ["i32"], true);
  const address = contains.local("i32");
  const seen = contains.local("i64");
  contains.body = [
    local.set(address, homeOf(highHalf(local.get(0)))),
    probe(address, [
      local.set(seen, i64.load(local.get(address))),
      when(i64.eq(local.get(seen), local.get(0)), ret(i32.const(1))),
      brIf(i64.eqz(local.get(seen)), 1),
    ]),
    i32.const(0),
  ];
}

function defineSeek(module: ModuleBuilder): void {
  const seek = module.function("seek", ["i32", "i32"], ["i32"], true);
  const address = seek.local("i32");
  const seen = seek.local("i64");
  const high = i64.extendU(local.get(0));
  seek.body = [
    local.set(address, local.get(1)),
    when(i32.eqz(local.get(address)), local.set(address, homeOf(high))),
    probe(address, [
      local.set(seen, i64.load(local.get(address))),
      brIf(i64.eqz(local.get(seen)), 1),
      brIf(i64.eq(highHalf(local.get(seen)), high), 1),
    ]),
    local.get(address),
  ];
}
