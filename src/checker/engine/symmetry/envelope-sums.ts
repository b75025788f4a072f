/** Finds the envelopes in which two states of a network with sorted slots differ, for `network-sums.ts`. */
import type { Routine } from "../code/routine.ts";
import type { SlotsPlan } from "../layout/plan.ts";
import { channelOfCode, eachSlot } from "../network/envelopes.ts";
import { type Code, call, i32, local, select, v128 } from "../wasm/instructions.ts";
import { block, jump, jumpIf, Label, loop, when } from "../wasm/structure.ts";
import type { Comparison } from "./network-sums.ts";

/** One of the two slot arrays of a merge. */
interface Side {
  /** The address of the state. */
  readonly state: Code;
  /** A local with that address plus the bytes of the slots that have been passed. */
  readonly index: number;
  /** A local with the first cell of the next code. */
  readonly code: number;
}

/** Merges the two sorted slot arrays. `recordOf` is the index of the function of `envelope-records.ts`. */
export function compareSlots(comparison: Comparison, plan: SlotsPlan, recordOf: number): Code {
  const { routine, first, second } = comparison;
  const indices = [routine.local(), routine.local()] as const;
  const old: Side = { state: first, index: indices[0], code: routine.local() };
  const fresh: Side = { state: second, index: indices[1], code: routine.local() };
  const [merge, done] = [new Label("merge"), new Label("merged")];
  const common = routine.local();
  const passDifference = plan.network.discipline === "fifo" ? passChannel : passEnvelope;
  return [
    [old, fresh].map(({ index, state }) => local.set(index, state)),
    block(
      done,
      loop(merge, [
        local.set(common, minimum(routine, bytesLeft(plan, old), bytesLeft(plan, fresh))),
        limitToCommonSlots(routine, plan, old.index, fresh.index, common),
        [old, fresh].map((side) => pass(plan, side, local.get(common))),
        [old, fresh].map((side) => loadCode(plan, side)),
        // Empty slots sort after all codes.
        jumpIf(i32.eq(i32.and(local.get(old.code), local.get(fresh.code)), i32.const(plan.empty)), done),
        passDifference(comparison, plan, recordOf, old, fresh),
        jump(merge),
      ]),
    ),
  ];
}

/** Adds every envelope of the second state, like `compareSlots` with an empty first state, but with fewer branches. */
export function addSlots({ routine, keys, second, change }: Comparison, plan: SlotsPlan, recordOf: number): Code {
  if (plan.network.discipline !== "fifo")
    return eachSlot(routine, second, plan, ({ base }) => change("+", call(recordOf, base, keys)));
  const [channel, position] = [routine.local(), routine.local()];
  return [
    local.set(channel, i32.const(-1)),
    eachSlot(routine, second, plan, ({ base, offset }) => {
      const isSame = i32.eq(local.get(channel), local.tee(channel, channelOfCode(plan, i32.load(base, offset))));
      return [
        local.set(position, i32.mul(i32.add(local.get(position), i32.const(1)), isSame)),
        change("+", call(recordOf, base, keys, local.get(position))),
      ];
    }),
  ];
}

const bytesLeft = ({ width, slots }: SlotsPlan, { state, index }: Side): Code =>
  i32.sub(i32.add(state, i32.const(4 * width * slots)), local.get(index));

/** Loads the first cell of the next code, or the empty code past the last slot. */
const loadCode = (plan: SlotsPlan, side: Side): Code =>
  local.set(
    side.code,
    select(i32.load(local.get(side.index), 4 * plan.cell), i32.const(plan.empty), bytesLeft(plan, side)),
  );

const pass = ({ width }: SlotsPlan, { index }: Side, bytes = i32.const(4 * width)): Code =>
  local.set(index, i32.add(local.get(index), bytes));

/** Passes the smaller of the two next envelopes, or both if they are equal. */
function passEnvelope({ keys, change }: Comparison, plan: SlotsPlan, recordOf: number, old: Side, fresh: Side): Code {
  const [ahead, behind] = [local.get(old.code), local.get(fresh.code)];
  let isSame = i32.eq(ahead, behind);
  let isLess = i32.const(0);
  for (let cell = plan.width - 1; cell > 0; cell--) {
    const cellOf = ({ index }: Side): Code => i32.load(local.get(index), 4 * (plan.cell + cell));
    const [left, right] = [cellOf(old), cellOf(fresh)];
    isSame = i32.and(isSame, i32.eq(left, right));
    isLess = when(i32.eq(left, right), isLess, i32.ltU(left, right), "i32");
  }
  isLess = when(i32.eq(ahead, behind), isLess, i32.ltU(ahead, behind), "i32");
  const take = (sign: "+" | "-", side: Side): Code => [
    change(sign, call(recordOf, local.get(side.index), keys)),
    pass(plan, side),
  ];
  return when(isSame, [pass(plan, old), pass(plan, fresh)], when(isLess, take("-", old), take("+", fresh)));
}

/**
 * Passes the rest of the first channel that differs, in both states. Equal envelopes after a difference may have moved:
 * from [a, b, c] to [a, c], it subtracts b at position 1 and c at position 2, and adds c at position 1.
 */
function passChannel(comparison: Comparison, plan: SlotsPlan, recordOf: number, old: Side, fresh: Side): Code {
  const { routine, keys, change } = comparison;
  const [channel, start, position, before] = [routine.local(), routine.local(), routine.local(), routine.local()];
  const isInChannel = (code: Code): Code => i32.eq(channelOfCode(plan, code), local.get(channel));
  const increment = (index: number): Code => local.set(index, i32.add(local.get(index), i32.const(1)));
  const countPassed = repeat((done) => [
    jumpIf(i32.eq(local.get(before), old.state), done),
    local.set(before, i32.sub(local.get(before), i32.const(4 * plan.width))),
    jumpIf(i32.eqz(isInChannel(i32.load(local.get(before), 4 * plan.cell))), done),
    increment(start),
  ]);
  const takeRest = (sign: "+" | "-", side: Side): Code => [
    local.set(position, local.get(start)),
    repeat((done) => [
      // The ends of the empty code can be those of the last channel.
      jumpIf(
        i32.or(i32.eqz(isInChannel(local.get(side.code))), i32.eq(local.get(side.code), i32.const(plan.empty))),
        done,
      ),
      change(sign, call(recordOf, local.get(side.index), keys, local.get(position))),
      increment(position),
      pass(plan, side),
      loadCode(plan, side),
    ]),
  ];
  return [
    local.set(channel, channelOfCode(plan, minimum(routine, local.get(old.code), local.get(fresh.code)))),
    local.set(start, i32.const(0)),
    local.set(before, local.get(old.index)),
    countPassed,
    takeRest("-", old),
    takeRest("+", fresh),
  ];
}

/** Repeats `body` until it jumps to the label that it receives. */
function repeat(body: (done: Label) => Code): Code {
  const [again, done] = [new Label("slots"), new Label("end of the channel")];
  return block(done, loop(again, [body(done), jump(again)]));
}

function minimum(routine: Routine, left: Code, right: Code): Code {
  const [a, b] = [routine.local(), routine.local()];
  return select(local.tee(a, left), local.tee(b, right), i32.ltU(local.get(a), local.get(b)));
}

/**
 * Reduces the local `bytes` to a number of bytes from `old` and `fresh` that hold the same envelopes. It compares eight
 * cells at a time, and stops at the first that differs or looks like an empty slot.
 */
function limitToCommonSlots(routine: Routine, plan: SlotsPlan, old: number, fresh: number, bytes: number): Code {
  const [at, passed, cells] = [routine.local(), routine.local(), routine.local("v128")];
  const again = new Label("equal cells");
  const vectorOf = (index: number, half: number): Code =>
    v128.load(i32.add(local.get(index), local.get(at)), 4 * plan.cell + 16 * half);
  const passing = (half: number): Code =>
    v128.bitmask32(
      v128.andNot(
        v128.equal32(local.tee(cells, vectorOf(old, half)), vectorOf(fresh, half)),
        v128.equal32(local.get(cells), v128.splat32(i32.const(plan.empty))),
      ),
    );
  const slotBytes = i32.const(4 * plan.width);
  return [
    local.set(at, i32.const(0)),
    loop(again, [
      local.set(passed, i32.or(passing(0), i32.shl(passing(1), i32.const(4)))),
      local.set(at, i32.add(local.get(at), i32.const(32))),
      jumpIf(i32.and(i32.eq(local.get(passed), i32.const(0xff)), i32.ltU(local.get(at), local.get(bytes))), again),
    ]),
    local.set(passed, i32.ctz(i32.xor(local.get(passed), i32.const(-1)))),
    local.set(at, i32.add(i32.sub(local.get(at), i32.const(32)), i32.shl(local.get(passed), i32.const(2)))),
    local.set(bytes, minimum(routine, i32.mul(i32.divU(local.get(at), slotBytes), slotBytes), local.get(bytes))),
  ];
}
