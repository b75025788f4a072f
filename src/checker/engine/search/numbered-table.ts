/**
 * A visited table that stores a state number with each fingerprint, for searches that record the graph. A lookup
 * normally reads a single 64-byte cache line:
 *
 *     | 0: five fingerprints (i64) | 40: five numbers (i32) | 60: entry count, valid only while the table grows |
 *
 * A line fills from the front, and overflows into the next line. To a reader on another thread, a fingerprint
 * whose number has not been written yet is absent.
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
  nothing,
  ret,
  v128,
  when,
} from "../wasm/instructions.ts";
import type { ModuleBuilder } from "../wasm/module.ts";
import type { MoveSegment } from "./table-growth.ts";
import { candidateSlots, highHalf, homeOf, lineBytes, numbersInLine } from "./table-layout.ts";

const numbersOffset = 8 * numbersInLine;
const countOffset = 12 * numbersInLine;
/** The size of an entry in scratch space: its fingerprint, then its number. */
const asideBytes = 12;

const step = (address: number, by: number): Code => local.set(address, i32.add(local.get(address), i32.const(by)));

/** Generates a lookup of `TableExports`. */
export function defineNumber(module: ModuleBuilder, name: "number" | "peekNumber"): void {
  const number = module.function(name, ["i64", "i32"], ["i32"], true);
  const [address, slot, found] = [number.local("i32"), number.local("i32"), number.local("i32")];
  const pattern = number.local("v128");
  const [fingerprint, fresh] = [local.get(0), local.get(1)];
  const slotAt = (bytes: number): Code => i32.add(local.get(address), i32.mul(local.get(slot), i32.const(bytes)));
  number.body = [
    local.set(address, homeOf(highHalf(fingerprint))),
    local.set(pattern, v128.splat64(fingerprint)),
    loop([
      // The last vector also covers two numbers, which are not a slot.
      local.set(slot, i32.ctz(candidateSlots(number, address, pattern, Math.ceil(numbersInLine / 2)))),
      when(i32.geU(local.get(slot), i32.const(numbersInLine)), [step(address, lineBytes), br(1)]),
    ]),
    when(
      i64.eq(i64.load(slotAt(8)), fingerprint),
      when(local.tee(found, i32.load(slotAt(4), numbersOffset)), ret(local.get(found))),
    ),
    name === "number"
      ? when(fresh, [i64.store(slotAt(8), fingerprint), i32.store(slotAt(4), fresh, numbersOffset)])
      : nothing,
    fresh,
  ];
}

/** Every line that receives an entry is new or has been emptied during this growth, so its count is correct. */
export const moveNumbered: MoveSegment = (rehash, first, end, scratch) => {
  const [position, entry] = [rehash.local("i32"), rehash.local("i64")];
  const [aside, line, count] = [rehash.local("i32"), rehash.local("i32"), rehash.local("i32")];
  const bytes = i32.sub(local.get(end), local.get(first));
  const moveToScratch: Code = [
    local.set(position, local.get(first)),
    local.set(aside, local.get(scratch)),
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
    local.set(position, local.get(scratch)),
    block(
      loop([
        brIf(i32.eq(local.get(position), local.get(aside)), 1),
        local.set(entry, i64.load(local.get(position))),
        local.set(line, homeOf(highHalf(local.get(entry)))),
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
  return [moveToScratch, reinsert];
};
