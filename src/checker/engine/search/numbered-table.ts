/**
 * A visited table that stores a state number with each fingerprint, for searches that record the graph. A lookup
 * normally reads a single 64-byte cache line:
 *
 *     | 0: five fingerprints (i64) | 40: five numbers (i32) | 60: unused |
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
  call,
  i32,
  i64,
  local,
  loop,
  ret,
  unreachable,
  v128,
  when,
} from "../wasm/instructions.ts";
import type { FunctionBuilder, ModuleBuilder } from "../wasm/module.ts";
import {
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

const step = (address: number, by: number): Code => local.set(address, i32.add(local.get(address), i32.const(by)));

/**
 * Computes a five-bit mask of the slots that hold the fingerprint, in the line whose address is in the local `address`.
 */
function matchMask(address: number, fingerprint: Code, pattern: number): Code {
  const pair = (offset: number): Code =>
    v128.bitmask64(v128.equal64(v128.load(local.get(address), offset), local.get(pattern)));
  const last = i64.eq(i64.load(local.get(address), lastOffset), fingerprint);
  return i32.or(i32.or(pair(0), i32.shl(pair(16), i32.const(2))), i32.shl(last, i32.const(4)));
}

/**
 * Generates (fingerprint, fresh) → the fingerprint's number. If it is absent, returns `fresh`, and inserts it with that
 * number unless `fresh` is 0.
 */
export function defineNumber(module: ModuleBuilder): FunctionBuilder {
  const number = module.function("number", ["i64", "i32"], ["i32"], true);
  const [address, matches, found] = [number.local("i32"), number.local("i32"), number.local("i32")];
  const [pattern, seen] = [number.local("v128"), number.local("i64")];
  const [fingerprint, fresh] = [local.get(0), local.get(1)];
  const known = (slot: Code): Code =>
    loop([
      local.set(found, i32.atomicLoad(i32.add(local.get(address), i32.shl(slot, i32.const(2))), numbersOffset)),
      brIf(i32.eqz(local.get(found)), 0),
      ret(local.get(found)),
    ]);
  const take = (slot: number): Code => [
    local.set(seen, i64.load(local.get(address), 8 * slot)),
    when(i64.eqz(local.get(seen)), [
      local.set(seen, i64.atomicCompareExchange(local.get(address), i64.const(0), fingerprint, 8 * slot)),
      when(i64.eqz(local.get(seen)), [i32.store(local.get(address), fresh, numbersOffset + 4 * slot), ret(fresh)]),
    ]),
    when(i64.eq(local.get(seen), fingerprint), known(i32.const(slot))),
  ];
  number.body = [
    local.set(address, homeOf(highHalf(fingerprint))),
    local.set(pattern, v128.splat64(fingerprint)),
    loop([
      // Check whether the line is full (which is permanent) before reading its contents.
      local.set(seen, i64.atomicLoad(local.get(address), lastOffset)),
      local.set(matches, matchMask(address, fingerprint, pattern)),
      when(local.get(matches), known(i32.ctz(local.get(matches)))),
      when(i64.eqz(local.get(seen)), [
        when(i32.eqz(fresh), ret(i32.const(0))),
        Array.from({ length: numbersInLine }, (_none, slot) => take(slot)),
      ]),
      step(address, lineBytes),
      br(0),
    ]),
    unreachable,
  ];
  return number;
}

/**
 * Generates (capacity) → (), which rehashes in place into more lines. The memory must already be large enough. Working
 * from the end, each run of full lines, plus the line after it, is moved to scratch space and reinserted. Home lines
 * are monotone in the fingerprint, so no entry moves to before the start of its run.
 */
export function defineNumberedResize(module: ModuleBuilder, number: FunctionBuilder): void {
  const resize = module.function("resize", ["i32"], [], true);
  const [last, first, position, end, slot] = [
    resize.local("i32"),
    resize.local("i32"),
    resize.local("i32"),
    resize.local("i32"),
    resize.local("i32"),
  ];
  const base = i32.const(entriesAddress);
  const zero = v128.splat64(i64.const(0));
  const quarters = [0, 16, 32, 48];
  const moveToScratch: Code = [
    local.set(position, local.get(first)),
    local.set(end, i32.const(scratchAddress)),
    loop([
      quarters.map((offset) => [
        v128.store(local.get(end), v128.load(local.get(position), offset), offset),
        v128.store(local.get(position), zero, offset),
      ]),
      step(position, lineBytes),
      step(end, lineBytes),
      when(i32.geU(local.get(end), i32.const(scratchAddress + slackLines * lineBytes)), unreachable),
      brIf(i32.leU(local.get(position), local.get(last)), 0),
    ]),
  ];
  const fingerprint = i64.load(i32.add(local.get(position), i32.shl(local.get(slot), i32.const(3))));
  const itsNumber = i32.load(i32.add(local.get(position), i32.shl(local.get(slot), i32.const(2))), numbersOffset);
  const reinsert: Code = [
    local.set(position, i32.const(scratchAddress)),
    loop([
      local.set(slot, i32.const(0)),
      block(
        loop([
          brIf(i64.eqz(fingerprint), 1),
          local.set(first, call(number.index, fingerprint, itsNumber)),
          step(slot, 1),
          brIf(i32.ltU(local.get(slot), i32.const(numbersInLine)), 0),
        ]),
      ),
      step(position, lineBytes),
      brIf(i32.ltU(local.get(position), local.get(end)), 0),
    ]),
  ];
  resize.body = [
    local.set(
      last,
      i32.add(base, i32.shl(i32.add(i32.load(i32.const(linesAddress)), i32.const(slackLines - 1)), i32.const(6))),
    ),
    i64.store(i32.const(linesAddress), i64.extendU(i32.divU(local.get(0), i32.const(numbersInLine)))),
    block(
      loop([
        brIf(i32.ltU(local.get(last), base), 1),
        when(i64.eqz(i64.load(local.get(last))), [step(last, -lineBytes), br(1)]),
        local.set(first, local.get(last)),
        block(
          loop([
            brIf(i32.eq(local.get(first), base), 1),
            brIf(i64.eqz(i64.load(i32.sub(local.get(first), i32.const(lineBytes - lastOffset)))), 1),
            step(first, -lineBytes),
            br(0),
          ]),
        ),
        moveToScratch,
        local.set(last, i32.sub(local.get(first), i32.const(lineBytes))),
        reinsert,
        br(0),
      ]),
    ),
  ];
}
