/**
 * Generates the code that updates a network (inserting and removing envelopes) and checks its capacity.
 */

import { assert } from "../../../base/support/index.ts";
import { roomOf } from "../../../language/ir/index.ts";
import { needsDeadData } from "../code/compiled-model.ts";
import { type Address, offsetBy } from "../code/representation.ts";
import type { Compilation, Routine, Scope } from "../code/routine.ts";
import { clearCells, copyCells, load, put, sameCells, write } from "../code/values.ts";
import { contentType, type SlotsPlan } from "../layout/plan.ts";
import { type Code, call, i32, local, select } from "../wasm/instructions.ts";
import { block, jump, jumpIf, Label, loop, when } from "../wasm/structure.ts";
import {
  bitAt,
  bitOf,
  channelAt,
  channelOfCode,
  contentOrdinal,
  type Envelope,
  eachSlot,
  encode,
  endOrdinal,
  fieldOfCode,
  markAt,
  maskOfFields,
  planOf,
  testBit,
} from "./envelopes.ts";
import { canMatch, someSlotMatches } from "./matching.ts";

/** An envelope, encoded for its network. */
export interface EncodedEnvelope {
  readonly envelope: Envelope;
  readonly before: Code;
  /** Locals that hold the cells of the code or, for a bitset network, the bit index. */
  readonly cells: readonly number[];
}

export function encodeEnvelope(routine: Routine, envelope: Envelope): EncodedEnvelope {
  const plan = planOf(routine, envelope.message);
  if (plan.kind === "slots") return { envelope, ...encode(routine, plan, envelope) };
  if (plan.kind === "channels") return { envelope, before: [], cells: [] };
  const { message, from, to, content } = envelope;
  const bit = routine.local();
  const index = bitOf(
    routine,
    plan,
    message,
    endOrdinal(routine, message.from, from),
    endOrdinal(routine, message.to, to),
    contentOrdinal(routine, message, content),
  );
  return { envelope, before: local.set(bit, index), cells: [bit] };
}

/** Tests whether the envelope is already in its network. */
export function containsEnvelope(scope: Scope, { envelope, cells }: EncodedEnvelope): Code {
  const { routine } = scope;
  const plan = planOf(routine, envelope.message);
  if (plan.kind === "bits") {
    const { at, bit } = bitAt(routine, scope, plan, local.get(cells[0] ?? 0));
    return testBit(at, bit);
  }
  assert(plan.kind === "slots", "the network is not synchronous");
  const whole = cells.map((cell) => ({ mask: -1, pattern: local.get(cell) }));
  if (canMatch(routine, plan)) return someSlotMatches(scope, plan, whole);
  const found = routine.local();
  return [
    local.set(found, i32.const(0)),
    eachSlot(routine, scope.state, plan, (at) => local.set(found, i32.or(local.get(found), sameCode(plan, at, cells)))),
    local.get(found),
  ];
}

function sameCode(plan: SlotsPlan, at: Address, cells: readonly number[]): Code {
  return Array.from({ length: plan.width }, (_none, index) =>
    i32.eq(i32.load(at.base, at.offset + 4 * index), local.get(cells[index] ?? 0)),
  ).reduce((sum, same) => i32.and(sum, same));
}

/**
 * Counts the envelopes that use up the capacity: all of them or, with `each`, those of the same message and channel (on
 * a FIFO network, of the same channel).
 */
export function inFlight(scope: Scope, { envelope, cells }: EncodedEnvelope): Code {
  const { routine } = scope;
  const plan = planOf(routine, envelope.message);
  const { network } = plan;
  const sum = routine.local();
  if (plan.kind === "bits") {
    const { shapes } = routine.unit;
    if (!network.each) {
      const words = Array.from({ length: shapes.cells(plan.type) }, (_none, at) =>
        i32.popcnt(i32.load(scope.state, 4 * (plan.cell + at))),
      );
      return words.reduce((left, right) => i32.add(left, right));
    }
    // The bits for one message on one channel are contiguous.
    const contents = shapes.product(envelope.message.fields.map((field) => field.type));
    const [index, end] = [routine.local(), routine.local()];
    const again = new Label("alike");
    const { at, bit } = bitAt(routine, scope, plan, local.get(index));
    const start = bitOf(
      routine,
      plan,
      envelope.message,
      endOrdinal(routine, envelope.message.from, envelope.from),
      endOrdinal(routine, envelope.message.to, envelope.to),
      i32.const(0),
    );
    return [
      local.set(sum, i32.const(0)),
      local.set(index, start),
      local.set(end, i32.add(local.get(index), i32.const(contents))),
      loop(again, [
        local.set(sum, i32.add(local.get(sum), testBit(at, bit))),
        jumpIf(i32.ltU(local.tee(index, i32.add(local.get(index), i32.const(1))), local.get(end)), again),
      ]),
      local.get(sum),
    ];
  }
  if (plan.kind === "channels") {
    const { shapes } = routine.unit;
    // The first cell of a channel is 1 if it holds a message.
    const flags = plan.messages.flatMap((message) =>
      Array.from(
        { length: shapes.space(message.from) * shapes.space(message.to) },
        (_, channel) => plan.first.get(message)! + channel * (1 + shapes.cells(contentType(message))),
      ),
    );
    return flags.reduce<Code>((count, cell) => i32.add(count, i32.load(scope.state, 4 * cell)), i32.const(0));
  }
  return countSharing(scope, plan, local.get(cells[0] ?? 0), sum);
}

/** Counts, in the local `sum`, the unmarked envelopes that share their capacity with the code whose first cell is `first`. */
export function countSharing({ routine, state }: Scope, plan: SlotsPlan, first: Code, sum: number): Code {
  const { discipline, each } = plan.network;
  const mask = i32.const(maskOfFields(discipline === "fifo" ? [plan.from, plan.to] : [plan.tag, plan.from, plan.to]));
  return [
    local.set(sum, i32.const(0)),
    eachSlot(routine, state, plan, (at) => {
      const shares = each ? i32.eqz(i32.and(i32.xor(i32.load(at.base, at.offset), first), mask)) : i32.const(1);
      const mark = markAt(plan, at);
      return local.set(sum, i32.add(local.get(sum), mark ? i32.gtU(shares, mark) : shares));
    }),
    local.get(sum),
  ];
}

/** Tests whether one more such envelope fits, with `spare` further slots. Returns undefined if it always does. */
export function hasCapacity(scope: Scope, encoded: EncodedEnvelope, spare = 0): Code | undefined {
  const plan = planOf(scope.routine, encoded.envelope.message);
  const { discipline, each } = plan.network;
  const room = roomOf(plan.network);
  if (room === undefined || discipline === "synchronous") return undefined;
  const last = room + spare - 1;
  const counted = (): Code => i32.ltS(inFlight(scope, encoded), i32.const(room + spare));
  let fits: Code;
  if (plan.kind === "slots" && !each && last < plan.slots) {
    const isFree = i32.eq(i32.load(scope.state, 4 * (plan.cell + last * plan.width)), i32.const(plan.empty));
    fits = plan.mark ? when(isFree, i32.const(1), counted(), "i32") : isFree;
  } else fits = counted();
  return discipline === "set" ? when(containsEnvelope(scope, encoded), i32.const(1), fits, "i32") : fits;
}

/** The cell that counts the dead envelopes that were removed from a network, if they are counted. */
export function counterCell({ deadData, plan }: Compilation, network: number): number | undefined {
  const counter = deadData?.counters.get(network);
  return counter && plan.variables.get(counter)?.cell;
}

/** Ends the search if one more envelope would overflow the network, were the removed ones still in it. */
export function checkRoomWithRemoved(scope: Scope, encoded: EncodedEnvelope, ended: Label): Code {
  const { unit } = scope.routine;
  const { id, capacity = 0 } = planOf(scope.routine, encoded.envelope.message).network;
  const counter = counterCell(unit, id);
  if (counter === undefined) return [];
  const used = i32.add(inFlight(scope, encoded), i32.load(scope.state, 4 * counter));
  return when(i32.geS(used, i32.const(capacity)), [call(unit.runtime.crowded, i32.const(needsDeadData)), jump(ended)]);
}

/** Inserts an envelope. Jumps to `crowded` if an estimated slot count overflows. */
export function insert(scope: Scope, encoded: EncodedEnvelope, crowded: Label): Code {
  const { routine } = scope;
  const { envelope, cells } = encoded;
  const plan = planOf(routine, envelope.message);
  if (plan.kind === "bits") {
    const { at, bit } = bitAt(routine, scope, plan, local.get(cells[0] ?? 0));
    return i32.store(at.base, i32.or(i32.load(at.base, at.offset), i32.shl(i32.const(1), bit)), at.offset);
  }
  if (plan.kind === "channels") return insertIntoChannel(scope, envelope);
  const full = [call(routine.unit.runtime.crowded, i32.const(plan.network.id)), jump(crowded)];
  const last = i32.load(scope.state, 4 * (plan.cell + (plan.slots - 1) * plan.width));
  const guard = plan.guessed ? when(i32.ne(last, i32.const(plan.empty)), full) : [];
  const putIn =
    plan.network.discipline === "unordered" && plan.width === 1
      ? [guard, insertOneCell(scope, plan, cells[0] ?? 0)]
      : [guard, insertByShifting(scope, plan, cells)];
  return plan.network.discipline === "set" ? when(i32.eqz(containsEnvelope(scope, encoded)), putIn) : putIn;
}

/** A branch-free sorted insertion: each slot keeps the smaller of its own code and the carried one. */
function insertOneCell({ routine, state }: Scope, plan: SlotsPlan, cell: number): Code {
  const [carried, found, less] = [routine.local(), routine.local(), routine.local()];
  const code: Code[] = [local.set(carried, local.get(cell))];
  const step = (base: Code, offset: number): Code => [
    local.set(found, i32.load(base, offset)),
    local.set(less, i32.ltU(local.get(carried), local.get(found))),
    i32.store(base, select(local.get(carried), local.get(found), local.get(less)), offset),
    local.set(carried, select(local.get(found), local.get(carried), local.get(less))),
  ];
  if (plan.slots <= 8) {
    for (let slot = 0; slot < plan.slots; slot++) code.push(step(state, 4 * (plan.cell + slot)));
    return code;
  }
  const [base, end] = [routine.local(), routine.local()];
  const again = new Label("slots");
  return [
    code,
    local.set(base, state),
    local.set(end, i32.add(state, i32.const(4 * plan.slots))),
    loop(again, [
      step(local.get(base), 4 * plan.cell),
      jumpIf(i32.ltU(local.tee(base, i32.add(local.get(base), i32.const(4))), local.get(end)), again),
    ]),
  ];
}

/**
 * Finds the insertion point (on a FIFO network, the end of the channel), writes the code, and shifts the later codes.
 */
function insertByShifting({ routine, state }: Scope, plan: SlotsPlan, cells: readonly number[]): Code {
  const base = routine.local();
  const [search, found, shift] = [new Label("search"), new Label("found"), new Label("shift")];
  const [carried, displaced] = [cells.map(() => routine.local()), routine.local()];
  const at: Address = { base: local.get(base), offset: 4 * plan.cell };
  const end = i32.add(state, i32.const(4 * plan.width * (plan.slots - 1)));
  return [
    local.set(base, state),
    block(
      found,
      loop(search, [
        jumpIf(i32.geU(local.get(base), end), found),
        jumpIf(comesAfter(plan, at, cells), found),
        local.set(base, i32.add(local.get(base), i32.const(4 * plan.width))),
        jump(search),
      ]),
    ),
    carried.map((cell, index) => local.set(cell, local.get(cells[index] ?? 0))),
    loop(shift, [
      carried.map((cell, index) => [
        local.set(displaced, load(offsetBy(at, 4 * index))),
        put(offsetBy(at, 4 * index), local.get(cell)),
        local.set(cell, local.get(displaced)),
      ]),
      local.set(base, i32.add(local.get(base), i32.const(4 * plan.width))),
      jumpIf(i32.and(i32.ne(local.get(carried[0] ?? 0), i32.const(plan.empty)), i32.leU(local.get(base), end)), shift),
    ]),
  ];
}

/** Tests whether a slot is empty or sorts after the code. */
function comesAfter(plan: SlotsPlan, at: Address, cells: readonly number[]): Code {
  const first = i32.load(at.base, at.offset);
  const isEmpty = i32.eq(first, i32.const(plan.empty));
  if (plan.network.discipline === "fifo")
    return i32.or(isEmpty, i32.gtU(channelOfCode(plan, first), channelOfCode(plan, local.get(cells[0] ?? 0))));
  let code: Code = i32.const(0);
  for (let index = plan.width - 1; index >= 0; index--) {
    const own = local.get(cells[index] ?? 0);
    const other = i32.load(at.base, at.offset + 4 * index);
    code = i32.or(i32.gtU(other, own), i32.and(i32.eq(other, own), code));
  }
  return i32.or(isEmpty, code);
}

/** A synchronous channel holds one envelope per round. Sending a different one is a failure. */
function insertIntoChannel(scope: Scope, { message, from, to, content }: Envelope): Code {
  const { routine } = scope;
  const { shapes } = routine.unit;
  const { before, at } = channelAt(
    routine,
    scope.state,
    message,
    endOrdinal(routine, message.from, from),
    endOrdinal(routine, message.to, to),
  );
  const type = contentType(message);
  const cells = shapes.cells(type);
  const inside = offsetBy(at, 4);
  const same =
    content.form === "scalar"
      ? i32.eq(i32.load(inside.base, inside.offset), content.code)
      : sameCells(routine, inside, content.at, cells);
  return [
    before,
    when(i32.load(at.base, at.offset), when(i32.eqz(same), routine.fail()), [
      put(at, i32.const(1)),
      write(routine, inside, content),
    ]),
  ];
}

/** Removes the envelope in a slot. `position` must be repeatable. */
export function takeFromSlot({ routine, state }: Scope, plan: SlotsPlan, position: Code): Code {
  const base = routine.local();
  const at: Address = { base: local.get(base), offset: 4 * plan.cell };
  const width = 4 * plan.width;
  const end = i32.add(state, i32.const(width * (plan.slots - 1)));
  const last: Address = { base: state, offset: 4 * (plan.cell + plan.width * (plan.slots - 1)) };
  const clear = [put(last, i32.const(plan.empty)), clearCells(offsetBy(last, 4), plan.width - 1)];
  if (plan.slots === 1) return clear;
  const again = new Label("slots");
  const stop = new Label("moved");
  return [
    local.set(base, i32.add(state, i32.mul(position, i32.const(width)))),
    block(
      stop,
      loop(again, [
        when(i32.geU(local.get(base), end), [clear, jump(stop)]),
        copyCells(at, offsetBy(at, width), plan.width),
        jumpIf(i32.eq(load(at), i32.const(plan.empty)), stop),
        local.set(base, i32.add(local.get(base), i32.const(width))),
        jump(again),
      ]),
    ),
  ];
}

/** Removes every envelope from `from` to `to`. Both must be repeatable. */
export function emptyChannel(scope: Scope, plan: SlotsPlan, from: Code, to: Code): Code {
  const [position, code] = [scope.routine.local(), scope.routine.local()];
  const again = new Label("slots");
  const slot = i32.add(scope.state, i32.mul(local.get(position), i32.const(4 * plan.width)));
  const isOnChannel = i32.and(
    i32.eq(fieldOfCode(local.get(code), plan.from), from),
    i32.eq(fieldOfCode(local.get(code), plan.to), to),
  );
  // Scan backwards, because a removal moves the later slots.
  return [
    local.set(position, i32.const(plan.slots)),
    loop(again, [
      local.set(position, i32.sub(local.get(position), i32.const(1))),
      local.set(code, i32.load(slot, 4 * plan.cell)),
      when(
        i32.and(i32.ne(local.get(code), i32.const(plan.empty)), isOnChannel),
        takeFromSlot(scope, plan, local.get(position)),
      ),
      jumpIf(i32.gtS(local.get(position), i32.const(0)), again),
    ]),
  ];
}
