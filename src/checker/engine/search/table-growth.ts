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
  entriesAddress,
  highHalf,
  homeOf,
  lineBytes,
  linesAddress,
  plainBytes,
  probe,
  scratchAddress,
  slackLines,
} from "./table-layout.ts";

const segmentBytes = 8192;
/** A hint caches a recently used home line and the address up to which all slots from there are occupied. */
const hintCount = 256;
const hintBytes = 8;
const asideAddress = scratchAddress + hintCount * hintBytes;

const step = (address: number, by: number): Code => local.set(address, i32.add(local.get(address), i32.const(by)));

/** Generates (capacity) → (), which rehashes into more lines. The memory must already be large enough. */
export function defineResize(module: ModuleBuilder): void {
  const resize = module.function("resize", ["i32"], [], true);
  const [first, end, aside] = [resize.local("i32"), resize.local("i32"), resize.local("i32")];
  const base = i32.const(entriesAddress);
  const lines = i32.add(i32.load(i32.const(linesAddress)), i32.const(slackLines));
  resize.body = [
    local.set(end, i32.add(base, i32.mul(lines, i32.const(lineBytes)))),
    i64.store(i32.const(linesAddress), i64.extendU(i32.shrU(local.get(0), i32.const(3)))),
    memory.fill(i32.const(scratchAddress), i32.const(0), i32.const(hintCount * hintBytes)),
    loop([
      local.set(first, i32.sub(local.get(end), i32.const(segmentBytes))),
      when(i32.ltU(local.get(first), base), local.set(first, base)),
      block(
        loop([
          brIf(i32.eq(local.get(first), base), 1),
          brIf(i64.eqz(i64.load(i32.sub(local.get(first), i32.const(plainBytes)))), 1),
          step(first, -plainBytes),
          br(0),
        ]),
      ),
      moveToScratch(resize, first, end, aside),
      reinsert(resize, aside),
      local.set(end, local.get(first)),
      brIf(i32.ne(local.get(end), base), 0),
    ]),
  ];
}

/**
 * Empties a segment and copies its entries, without gaps, to scratch space. Sets the local `aside` to the end of the
 * copy.
 */
function moveToScratch(resize: FunctionBuilder, first: number, end: number, aside: number): Code {
  const [position, entry] = [resize.local("i32"), resize.local("i64")];
  const bytes = i32.sub(local.get(end), local.get(first));
  const isEntry = i64.ne(local.get(entry), i64.const(0));
  return [
    when(i32.gtU(bytes, i32.const(entriesAddress - asideAddress)), unreachable),
    local.set(position, local.get(first)),
    local.set(aside, i32.const(asideAddress)),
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

function reinsert(resize: FunctionBuilder, aside: number): Code {
  const [position, entry] = [resize.local("i32"), resize.local("i64")];
  const [home, hint, address] = [resize.local("i32"), resize.local("i32"), resize.local("i32")];
  const line = i32.divU(local.get(home), i32.const(lineBytes));
  const isHinted = i32.eq(i32.load(local.get(hint), scratchAddress), local.get(home));
  return [
    local.set(position, i32.const(asideAddress)),
    block(
      loop([
        brIf(i32.eq(local.get(position), local.get(aside)), 1),
        local.set(entry, i64.load(local.get(position))),
        local.set(home, homeOf(highHalf(local.get(entry)))),
        local.set(hint, i32.mul(i32.and(line, i32.const(hintCount - 1)), i32.const(hintBytes))),
        local.set(address, select(i32.load(local.get(hint), scratchAddress + 4), local.get(home), isHinted)),
        probe(address, brIf(i64.eqz(i64.load(local.get(address))), 1)),
        i64.store(local.get(address), local.get(entry)),
        i32.store(local.get(hint), local.get(home), scratchAddress),
        i32.store(local.get(hint), i32.add(local.get(address), i32.const(plainBytes)), scratchAddress + 4),
        step(position, plainBytes),
        br(0),
      ]),
    ),
  ];
}
