/**
 * Grows a visited table in place. Working from the end, each segment's entries are moved to scratch space and
 * reinserted. A segment starts at the beginning of a run of entries, and home lines are monotone in the fingerprint, so
 * no entry moves to before its segment and no second table is needed. Mispredicted branches dominate the cost, so the
 * loops avoid branching on how full a line is.
 */
import {
  block,
  br,
  brIf,
  type Code,
  call,
  i32,
  i64,
  local,
  loop,
  memory,
  select,
  unreachable,
  when,
} from "../wasm/instructions.ts";
import type { FunctionBuilder, ModuleBuilder } from "../wasm/module.ts";
import {
  type EntryKind,
  entriesAddress,
  highHalf,
  homeOf,
  inLine,
  lineBytes,
  plainBytes,
  probe,
} from "./table-layout.ts";

const segmentBytes = 8192;
/** A hint caches a recently used home line and the address up to which all slots from there are occupied. */
const hintCount = 256;
const hintBytes = 8;
const allHintBytes = hintCount * hintBytes;

const step = (address: number, by: number): Code => local.set(address, i32.add(local.get(address), i32.const(by)));

/** Generates the code that rehashes the segment between two locals, with the scratch space at the address in a third. */
export type MoveSegment = (rehash: FunctionBuilder, first: number, end: number, scratch: number) => Code;

/** Generates `runStart` and `rehash` (see `TableExports`). */
export function defineRehash(module: ModuleBuilder, kind: EntryKind, move: MoveSegment): void {
  const runStart = module.function("runStart", ["i32"], ["i32"], true);
  const lastSlotBefore = i32.sub(local.get(0), i32.const(lineBytes - plainBytes * (inLine[kind] - 1)));
  runStart.body = [
    block(
      loop([
        brIf(i32.eq(local.get(0), i32.const(entriesAddress)), 1),
        brIf(i64.eqz(i64.load(lastSlotBefore)), 1),
        step(0, -lineBytes),
        br(0),
      ]),
    ),
    local.get(0),
  ];
  const rehash = module.function("rehash", ["i32", "i32", "i32", "i32"], [], true);
  const [from, end, scratch, scratchBytes, first] = [0, 1, 2, 3, rehash.local("i32")];
  const bytesNeeded = i32.add(i32.sub(local.get(end), local.get(first)), i32.const(allHintBytes));
  rehash.body = [
    memory.fill(local.get(scratch), i32.const(0), i32.const(allHintBytes)),
    loop([
      local.set(first, i32.sub(local.get(end), i32.const(segmentBytes))),
      local.set(
        first,
        when(
          i32.gtU(local.get(first), local.get(from)),
          call(runStart.index, local.get(first)),
          local.get(from),
          "i32",
        ),
      ),
      when(i32.gtU(bytesNeeded, local.get(scratchBytes)), unreachable),
      move(rehash, first, end, scratch),
      brIf(i32.ne(local.tee(end, local.get(first)), local.get(from)), 0),
    ]),
  ];
}

/** The scratch space of a plain table holds the hints, and then the entries. */
export const movePlain: MoveSegment = (rehash, first, end, scratch) => {
  const aside = rehash.local("i32");
  return [moveToScratch(rehash, first, end, scratch, aside), reinsert(rehash, scratch, aside)];
};

/**
 * Empties a segment and copies its entries, without gaps, to scratch space. Sets the local `aside` to the end of the
 * copy.
 */
function moveToScratch(rehash: FunctionBuilder, first: number, end: number, scratch: number, aside: number): Code {
  const [position, entry] = [rehash.local("i32"), rehash.local("i64")];
  const bytes = i32.sub(local.get(end), local.get(first));
  const isEntry = i64.ne(local.get(entry), i64.const(0));
  return [
    local.set(position, local.get(first)),
    local.set(aside, i32.add(local.get(scratch), i32.const(allHintBytes))),
    loop([
      local.set(entry, i64.load(local.get(position))),
      i64.store(local.get(aside), local.get(entry)),
      local.set(aside, i32.add(local.get(aside), i32.mul(isEntry, i32.const(plainBytes)))),
      step(position, plainBytes),
      brIf(i32.ne(local.get(position), local.get(end)), 0),
    ]),
    memory.fill(local.get(first), i32.const(0), bytes),
  ];
}

function reinsert(rehash: FunctionBuilder, scratch: number, aside: number): Code {
  const [position, entry] = [rehash.local("i32"), rehash.local("i64")];
  const [home, hint, address] = [rehash.local("i32"), rehash.local("i32"), rehash.local("i32")];
  const line = i32.divU(local.get(home), i32.const(lineBytes));
  const isHinted = i32.eq(i32.load(local.get(hint)), local.get(home));
  return [
    local.set(position, i32.add(local.get(scratch), i32.const(allHintBytes))),
    block(
      loop([
        brIf(i32.eq(local.get(position), local.get(aside)), 1),
        local.set(entry, i64.load(local.get(position))),
        local.set(home, homeOf(highHalf(local.get(entry)))),
        local.set(
          hint,
          i32.add(local.get(scratch), i32.mul(i32.and(line, i32.const(hintCount - 1)), i32.const(hintBytes))),
        ),
        local.set(address, select(i32.load(local.get(hint), 4), local.get(home), isHinted)),
        probe(address, brIf(i64.eqz(i64.load(local.get(address))), 1)),
        i64.store(local.get(address), local.get(entry)),
        i32.store(local.get(hint), local.get(home)),
        i32.store(local.get(hint), i32.add(local.get(address), i32.const(plainBytes)), 4),
        step(position, plainBytes),
        br(0),
      ]),
    ),
  ];
}
