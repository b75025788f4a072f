/**
 * Generates the code that encodes, decodes and enumerates envelopes. An envelope is a code of a few cells (in slots),
 * an ordinal (in a bitset), or plain cells (on a synchronous network); see `layout/plan.ts`. A message's content is a
 * record of its fields.
 */

import { assert } from "../../../base/support/index.ts";
import type { Message } from "../../../language/ir/index.ts";
import { type Address, offsetBy, type Value } from "../code/representation.ts";
import type { Routine, Scope } from "../code/routine.ts";
import { clearCells, countedLoop, part, put, scalar, stored } from "../code/values.ts";
import type { Leaf } from "../layout/leaves.ts";
import { type BitsPlan, type CodeField, contentType, type NetworkPlan, type SlotsPlan } from "../layout/plan.ts";
import { isValidOrdinal } from "../values/enumeration.ts";
import { rank, unrankInto } from "../values/ordinals.ts";
import { type Code, i32, local } from "../wasm/instructions.ts";
import { block, jump, jumpIf, Label, loop, when } from "../wasm/structure.ts";

export interface Envelope {
  readonly message: Message;
  /** `from` and `to` must be repeatable. */
  readonly from: Code;
  readonly to: Code;
  /** Must be held (see `hold`). */
  readonly content: Value;
  /** 1 for a marked duplicate, otherwise 0 or absent. Must be repeatable. */
  readonly mark?: Code | undefined;
}

export function planOf(routine: Routine, message: Message): NetworkPlan {
  const plan = routine.unit.plan.networks[message.network];
  assert(plan, `no network carries ${message.name}`);
  return plan;
}

const maskOf = ({ bits }: CodeField): number => (bits >= 32 ? -1 : 2 ** bits - 1);

export const fieldOfCode = (code: Code, field: CodeField): Code => {
  if (field.bits === 0) return i32.const(0);
  const moved = field.shift === 0 ? code : i32.shrU(code, i32.const(field.shift));
  return i32.and(moved, i32.const(maskOf(field)));
};

/**
 * Returns the sender and receiver of a code in a FIFO network, as one number. With a single process they have no bits,
 * and may lie at bit 32, which a shift would take for bit 0.
 */
export const channelOfCode = ({ to }: SlotsPlan, code: Code): Code =>
  to.shift === 32 ? i32.const(0) : i32.shrU(code, i32.const(to.shift));

export const placed = (code: Code, { shift }: CodeField): Code =>
  shift === 0 ? code : i32.shl(code, i32.const(shift));

/** Returns the tag bits that identify a message in a code's first cell. */
export const tagBits = (plan: SlotsPlan, message: Message): number => plan.messages.indexOf(message) << plan.tag.shift;
export const maskOfFields = (fields: readonly CodeField[]): number =>
  fields.reduce((mask, field) => mask | (maskOf(field) << field.shift), 0);

/**
 * Returns the bits that a content leaf contributes to the code. `value` is the part of the content that starts at cell
 * `first`.
 */
export function leafBits({ cell: at, present, low }: Leaf, value: Value, first = 0): Code {
  const cell = value.form === "scalar" ? value.code : i32.load(value.at.base, value.at.offset + 4 * (at - first));
  if (present !== undefined) return i32.gtS(cell, i32.const(present));
  return low === 0 ? cell : i32.sub(cell, i32.const(low));
}

/** Computes an envelope's code into locals. */
export function encode(
  routine: Routine,
  plan: SlotsPlan,
  envelope: Envelope,
): { readonly before: Code; readonly cells: readonly number[] } {
  const { message, from, to, content, mark } = envelope;
  const parts: Code[][] = Array.from({ length: plan.width }, () => []);
  const add = (field: CodeField, code: Code): void => {
    if (field.bits > 0) parts[field.cell]?.push(placed(code, field));
  };
  const tag = tagBits(plan, message);
  if (tag !== 0 || plan.width === 0) parts[0]?.push(i32.const(tag));
  add(plan.from, from);
  add(plan.to, to);
  if (plan.mark && mark) add(plan.mark, mark);
  for (const leaf of plan.codes.get(message)?.leaves ?? []) add(leaf.field, leafBits(leaf, content));
  const cells = parts.map(() => routine.local());
  const before = parts.map((codes, at) =>
    local.set(cells[at] ?? 0, codes.length === 0 ? i32.const(0) : codes.reduce((sum, code) => i32.or(sum, code))),
  );
  return { before, cells };
}

/** The mark of the code at `at`: 1 for a duplicate, otherwise 0. Undefined if the network has no marks. */
export const markAt = ({ mark }: SlotsPlan, at: Address): Code | undefined =>
  mark && fieldOfCode(i32.load(at.base, at.offset + 4 * mark.cell), mark);

/** Decodes the content of the envelope whose code is at `at`. */
export function decode(
  routine: Routine,
  plan: SlotsPlan,
  message: Message,
  at: Address,
): { before: Code; value: Value } {
  const type = contentType(message);
  const cells = routine.unit.shapes.cells(type);
  const leaves = plan.codes.get(message)?.leaves ?? [];
  const read = (field: CodeField): Code => fieldOfCode(i32.load(at.base, at.offset + 4 * field.cell), field);
  const sums = new Map<number, Code>();
  const covered = new Set<number>();
  for (const leaf of leaves) {
    covered.add(leaf.cell);
    const code =
      leaf.present === undefined && leaf.low !== 0 ? i32.add(read(leaf.field), i32.const(leaf.low)) : read(leaf.field);
    const sum = sums.get(leaf.cell);
    sums.set(leaf.cell, sum ? i32.add(sum, code) : code);
  }
  if (cells === 1) {
    const index = routine.local();
    return {
      before: local.set(index, sums.get(0) ?? i32.const(0)),
      value: scalar(type, local.get(index), true),
    };
  }
  const content = routine.temporary(cells);
  const before = [...sums].map(([cell, code]) => put(offsetBy(content, 4 * cell), code));
  const clear = covered.size < cells ? clearCells(content, cells) : [];
  return { before: [clear, before], value: stored(type, content) };
}

/** Ranks a message's content as a mixed-radix number, with its fields in declaration order. */
export function contentOrdinal(routine: Routine, message: Message, content: Value): Code {
  const { shapes } = routine.unit;
  const type = contentType(message);
  let code: Code | undefined;
  for (const field of message.fields) {
    const size = shapes.space(field.type);
    if (size === 1) continue;
    const { offset } = shapes.fieldOffset(type, field.name);
    const ordinal = rank(routine, part(routine, content, field.type, offset));
    code = code ? i32.add(i32.mul(code, i32.const(size)), ordinal) : ordinal;
  }
  return code ?? i32.const(0);
}

/** Unranks a content. The local `ordinal` is overwritten. */
export function contentFromOrdinal(
  routine: Routine,
  message: Message,
  ordinal: number,
): { before: Code; value: Value } {
  const { shapes } = routine.unit;
  const type = contentType(message);
  const cells = shapes.cells(type);
  const at = routine.temporary(Math.max(1, cells));
  const digit = routine.local();
  const codes: Code[] = [];
  for (const field of [...message.fields].reverse()) {
    const size = Math.max(1, shapes.space(field.type));
    const { offset } = shapes.fieldOffset(type, field.name);
    codes.push(
      local.set(digit, i32.remU(local.get(ordinal), i32.const(size))),
      local.set(ordinal, i32.divU(local.get(ordinal), i32.const(size))),
      unrankInto(routine, field.type, offsetBy(at, 4 * offset), digit),
    );
  }
  if (cells !== 1) return { before: codes, value: stored(type, at) };
  const index = routine.local();
  return {
    before: [codes, local.set(index, i32.load(at.base, at.offset))],
    value: scalar(type, local.get(index), true),
  };
}

export const contentCount = (routine: Routine, message: Message): number =>
  routine.unit.shapes.product(message.fields.map((field) => field.type));

/** The maximum number of contents that `eachContent` enumerates. */
export const maxContents = 2 ** 20;

/** Whether a message has few enough possible contents to enumerate them. */
export const canForgeAll = (routine: Routine, message: Message): boolean =>
  contentCount(routine, message) <= maxContents;

/** Runs `body` for every possible content of a message. */
export function eachContent(routine: Routine, message: Message, body: (content: Value) => Code): Code {
  const { shapes } = routine.unit;
  const contents = contentCount(routine, message);
  if (!canForgeAll(routine, message)) return routine.fail();
  const rest = routine.local();
  return countedLoop(routine, i32.const(0), i32.const(contents), (ordinal) => {
    const { before, value } = contentFromOrdinal(routine, message, rest);
    const inner = body(value);
    const dense = shapes.isDense(contentType(message));
    return [local.set(rest, ordinal), before, dense ? inner : when(isValidOrdinal(routine, value), inner)];
  });
}

/** Computes an envelope's bit index from the ordinals of its sender, receiver and content. */
export function bitOf(routine: Routine, plan: BitsPlan, message: Message, from: Code, to: Code, content: Code): Code {
  const { shapes } = routine.unit;
  const contents = contentCount(routine, message);
  const tos = shapes.space(message.to);
  const channel = tos === 1 ? from : i32.add(i32.mul(from, i32.const(tos)), to);
  const first = plan.first.get(message) ?? 0;
  const scaled = contents === 1 ? channel : i32.add(i32.mul(channel, i32.const(contents)), content);
  return first === 0 ? scaled : i32.add(scaled, i32.const(first));
}

/** Returns the ordinal of a sender or receiver. */
export const endOrdinal = (routine: Routine, type: Message["from"], member: Code): Code =>
  rank(routine, scalar(type, member, true));

/** Returns the address of the cell that contains a bit, and the shift count for the bit. */
export function bitAt(
  routine: Routine,
  scope: Pick<Scope, "state">,
  plan: BitsPlan,
  index: Code,
): { at: Address; bit: Code } {
  if (routine.unit.shapes.cells(plan.type) === 1)
    return { at: { base: scope.state, offset: 4 * plan.cell }, bit: index };
  const word = i32.shl(i32.shrU(index, i32.const(5)), i32.const(2));
  return { at: { base: i32.add(scope.state, word), offset: 4 * plan.cell }, bit: index };
}

export const testBit = (at: Address, bit: Code): Code =>
  i32.and(i32.shrU(i32.load(at.base, at.offset), bit), i32.const(1));

/** Runs `body` for every occupied slot, with the address of its code and its position. */
export function eachSlot(
  routine: Routine,
  state: Code,
  plan: SlotsPlan,
  body: (at: Address, position: Code) => Code,
): Code {
  const [base, position] = [routine.local(), routine.local()];
  const [again, done] = [new Label("slots"), new Label("no more slots")];
  const at: Address = { base: local.get(base), offset: 4 * plan.cell };
  return [
    local.set(base, state),
    local.set(position, i32.const(0)),
    block(
      done,
      loop(again, [
        jumpIf(i32.eq(i32.load(at.base, at.offset), i32.const(plan.empty)), done),
        body(at, local.get(position)),
        local.set(base, i32.add(local.get(base), i32.const(4 * plan.width))),
        jumpIf(i32.ltS(local.tee(position, i32.add(local.get(position), i32.const(1))), i32.const(plan.slots)), again),
        jump(done),
      ]),
    ),
  ];
}

/** Networks with fewer slots are scanned linearly. */
const minSlotsForBinarySearch = 8;

/**
 * Runs `body` for every slot that holds a given message. Except on a FIFO network these slots are contiguous, and the
 * first is found by binary search.
 */
export function eachSlotWith(
  routine: Routine,
  state: Code,
  plan: SlotsPlan,
  message: Message,
  body: (at: Address, position: Code) => Code,
): Code {
  const wanted = i32.const(tagBits(plan, message));
  const isWanted = (at: Address): Code =>
    i32.eq(i32.and(i32.load(at.base, at.offset), i32.const(maskOfFields([plan.tag]))), wanted);
  if (plan.network.discipline === "fifo" || plan.slots < minSlotsForBinarySearch)
    return eachSlot(routine, state, plan, (at, position) => when(isWanted(at), body(at, position)));
  const [base, position] = [routine.local(), routine.local()];
  const [again, done] = [new Label("slots"), new Label("no more slots")];
  const at: Address = { base: local.get(base), offset: 4 * plan.cell };
  const bytes = 4 * plan.width;
  const isBefore = (last: number): Code =>
    i32.ltU(i32.load(i32.add(state, i32.mul(local.get(position), i32.const(bytes))), at.offset + last * bytes), wanted);
  const steps: number[] = [];
  for (let left = plan.slots; left > 1; left -= left >> 1) steps.push(left >> 1);
  return [
    local.set(position, i32.const(0)),
    // Invariant: the first `position` slots have smaller codes. Branch-free, because a branch here would be
    // mispredicted half the time.
    [...steps, 1].map((step) =>
      local.set(position, i32.add(local.get(position), i32.mul(isBefore(step - 1), i32.const(step)))),
    ),
    local.set(base, i32.add(state, i32.mul(local.get(position), i32.const(bytes)))),
    block(
      done,
      loop(again, [
        jumpIf(i32.geU(local.get(position), i32.const(plan.slots)), done),
        jumpIf(i32.eqz(isWanted(at)), done),
        body(at, local.get(position)),
        local.set(base, i32.add(local.get(base), i32.const(bytes))),
        local.set(position, i32.add(local.get(position), i32.const(1))),
        jump(again),
      ]),
    ),
  ];
}

/** Returns the address of a synchronous channel, which holds an optional content. */
export function channelAt(
  routine: Routine,
  state: Code,
  message: Message,
  from: Code,
  to: Code,
): { readonly before: Code; readonly at: Address } {
  const plan = planOf(routine, message);
  assert(plan.kind === "channels", "only synchronous networks have channels");
  const { shapes } = routine.unit;
  const width = 1 + shapes.cells(contentType(message));
  const froms = shapes.space(message.from);
  const base = routine.local();
  const channel = i32.add(i32.mul(to, i32.const(froms)), from);
  return {
    before: local.set(base, i32.add(state, i32.mul(channel, i32.const(4 * width)))),
    at: { base: local.get(base), offset: 4 * (plan.first.get(message) ?? 0) },
  };
}

/** Whether a slot is deliverable: the first of its equal envelopes or, on a FIFO network, the head of its channel. */
export function isDeliverable(plan: SlotsPlan, at: Address, position: Code): Code {
  const { discipline } = plan.network;
  if (discipline === "set") return i32.const(1);
  const before = i32.load(i32.sub(at.base, i32.const(4 * plan.width)), at.offset);
  if (discipline === "fifo") {
    const other = channelOfCode(plan, i32.xor(i32.load(at.base, at.offset), before));
    return i32.or(i32.eqz(position), i32.ne(other, i32.const(0)));
  }
  return i32.or(i32.eqz(position), differsFromPrevious(plan, at));
}

/** Whether a slot's code differs from the previous slot's, apart from the mark. */
export function differsFromPrevious(plan: SlotsPlan, at: Address): Code {
  const base = i32.sub(at.base, i32.const(4 * plan.width));
  return Array.from({ length: plan.width }, (_none, cell) => {
    const [own, previous] = [i32.load(at.base, at.offset + 4 * cell), i32.load(base, at.offset + 4 * cell)];
    return cell === plan.mark?.cell ? i32.gtU(i32.xor(own, previous), i32.const(1)) : i32.ne(own, previous);
  }).reduce((sum, differs) => i32.or(sum, differs));
}
