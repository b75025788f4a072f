/**
 * A visited table that stores a state number with each fingerprint, for searches that record the graph. A lookup
 * normally reads a single 64-byte cache line:
 *
 *     | 0: five fingerprints (i64) | 40: five numbers (i32) | 60: entry count, valid only while the table grows |
 *
 * A line fills from the front, and overflows into the next line. Several instances may insert concurrently, each with
 * its own numbers. A slot is claimed by compare-and-exchange, and a reader that finds a fingerprint without its number
 * spins until the number is written.
 */
import {
  block,
  br,
  brIf,
  type Code,
  i32,
  i64,
  local,
  loop,
  memory,
  ret,
  unreachable,
  v128,
  when,
} from "../wasm/instructions.ts";
import type { ModuleBuilder } from "../wasm/module.ts";
import {
  candidateSlots,
  entriesAddress,
  highHalf,
  homeOf,
  lineBytes,
  linesAddress,
  numbersInLine,
  scratchAddress,
  slackLines,
} from "./table-layout.ts";

const numbersOffset = 8 * numbersInLine;
const lastOffset = 8 * (numbersInLine - 1);
const countOffset = 12 * numbersInLine;
const segmentBytes = 8192;
/** The size of an entry in scratch space: its fingerprint, then its number. */
const asideBytes = 12;

const step = (address: number, by: number): Code => local.set(address, i32.add(local.get(address), i32.const(by)));

/**
 * Generates (fingerprint, fresh) → the fingerprint's number. If it is absent, returns `fresh`, and inserts it with that
 * number unless `fresh` is 0.
 */
export function defineNumber(module: ModuleBuilder): void {
  const number = module.function("number", ["i64", "i32"], ["i32"], true);
  const [address, slot, found] = [number.local("i32"), number.local("i32"), number.local("i32")];
  const pattern = number.local("v128");
  const [fingerprint, fresh] = [local.get(0), local.get(1)];
  const slotAt = (bytes: number): Code => i32.add(local.get(address), i32.mul(local.get(slot), i32.const(bytes)));
  const seen = number.local("i64");
  number.body = [
    local.set(address, homeOf(highHalf(fingerprint))),
    local.set(pattern, v128.splat64(fingerprint)),
    loop([
      // The last vector also covers two numbers, which are not a slot.
      local.set(slot, i32.ctz(candidateSlots(number, address, pattern, Math.ceil(numbersInLine / 2)))),
      when(i32.geU(local.get(slot), i32.const(numbersInLine)), [step(address, lineBytes), br(1)]),
      local.set(seen, i64.load(slotAt(8))),
      when(
        i64.eq(local.get(seen), fingerprint),
        loop([brIf(i32.eqz(local.tee(found, i32.atomicLoad(slotAt(4), numbersOffset))), 0), ret(local.get(found))]),
      ),
      // If another worker takes the slot first, the line is searched again.
      brIf(i64.ne(local.get(seen), i64.const(0)), 0),
      when(i32.eqz(fresh), ret(fresh)),
      brIf(i64.ne(i64.atomicCompareExchange(slotAt(8), i64.const(0), fingerprint), i64.const(0)), 0),
    ]),
    i32.store(slotAt(4), fresh, numbersOffset),
    fresh,
  ];
}

/**
 * Generates (capacity) → (), which rehashes in place into more lines. The memory must already be large enough. Working
 * from the end, each segment's entries are moved to scratch space and reinserted. A segment starts after a line that is
 * not full, and home lines are monotone in the fingerprint, so no entry moves to before its segment. Every line that
 * receives an entry has therefore been emptied in this call, and its count is correct.
 */
export function defineNumberedResize(module: ModuleBuilder): void {
  const resize = module.function("resize", ["i32"], [], true);
  const [first, end, position] = [resize.local("i32"), resize.local("i32"), resize.local("i32")];
  const [aside, line, count] = [resize.local("i32"), resize.local("i32"), resize.local("i32")];
  const [entry, lines] = [resize.local("i64"), resize.local("i64")];
  const base = i32.const(entriesAddress);
  const bytes = i32.sub(local.get(end), local.get(first));
  const findSegment: Code = [
    local.set(first, i32.sub(local.get(end), i32.const(segmentBytes))),
    when(i32.ltU(local.get(first), base), local.set(first, base)),
    block(
      loop([
        brIf(i32.eq(local.get(first), base), 1),
        brIf(i64.eqz(i64.load(i32.sub(local.get(first), i32.const(lineBytes - lastOffset)))), 1),
        step(first, -lineBytes),
        br(0),
      ]),
    ),
  ];
  const moveToScratch: Code = [
    when(i32.gtU(bytes, i32.const(entriesAddress - scratchAddress)), unreachable),
    local.set(position, local.get(first)),
    local.set(aside, i32.const(scratchAddress)),
    loop([
      Array.from({ length: numbersInLine }, (_none, slot) => [
        i64.store(local.get(aside), local.tee(entry, i64.load(local.get(position), 8 * slot))),
        i32.store(local.get(aside), i32.load(local.get(position), numbersOffset + 4 * slot), 8),
        local.set(
          aside,
          i32.add(local.get(aside), i32.mul(i64.ne(local.get(entry), i64.const(0)), i32.const(asideBytes))),
        ),
      ]),
      step(position, lineBytes),
      brIf(i32.ne(local.get(position), local.get(end)), 0),
    ]),
    memory.fill(local.get(first), i32.const(0), bytes),
  ];
  const slotAt = (size: number): Code => i32.add(local.get(line), i32.mul(local.get(count), i32.const(size)));
  const reinsert: Code = [
    local.set(position, i32.const(scratchAddress)),
    block(
      loop([
        brIf(i32.eq(local.get(position), local.get(aside)), 1),
        local.set(entry, i64.load(local.get(position))),
        local.set(line, homeOf(highHalf(local.get(entry)), local.get(lines))),
        loop(
          when(i32.eq(local.tee(count, i32.load(local.get(line), countOffset)), i32.const(numbersInLine)), [
            step(line, lineBytes),
            br(1),
          ]),
        ),
        i64.store(slotAt(8), local.get(entry)),
        i32.store(slotAt(4), i32.load(local.get(position), 8), numbersOffset),
        i32.store(local.get(line), i32.add(local.get(count), i32.const(1)), countOffset),
        step(position, asideBytes),
        br(0),
      ]),
    ),
  ];
  const oldLines = i32.add(i32.load(i32.const(linesAddress)), i32.const(slackLines));
  resize.body = [
    local.set(end, i32.add(base, i32.mul(oldLines, i32.const(lineBytes)))),
    local.set(lines, i64.extendU(i32.divU(local.get(0), i32.const(numbersInLine)))),
    i64.store(i32.const(linesAddress), local.get(lines)),
    loop([findSegment, moveToScratch, reinsert, brIf(i32.ne(local.tee(end, local.get(first)), base), 0)]),
  ];
}
