/**
 * Generates the test whether any slot matches a bit pattern, without decoding. Few slots are compared four at a time
 * without branches, which is faster than a binary search. Many sorted slots are narrowed by a binary search first.
 */
import type { Message } from "../../../language/ir/index.ts";
import type { Value } from "../code/representation.ts";
import type { Routine, Scope } from "../code/routine.ts";
import { contentType, type SlotsPlan } from "../layout/plan.ts";
import { type Code, call, i32, local, ret, select, v128 } from "../wasm/instructions.ts";
import type { FunctionBuilder } from "../wasm/module.ts";
import { jump, Label, loop, when } from "../wasm/structure.ts";
import { leafBits, maskOfFields, placed, tagBits } from "./envelopes.ts";

const maxScannedSlots = 256;
const minNarrowedSlots = 64;
/** Each cell of a code takes two parameters, of which a function may have 1,000. */
const maxNarrowedWidth = 64;

const canNarrow = ({ unit }: Routine, { network, slots, width }: SlotsPlan): boolean =>
  unit.features.narrowedMatches &&
  network.discipline !== "fifo" &&
  slots >= minNarrowedSlots &&
  width <= maxNarrowedWidth;

export const canMatch = (routine: Routine, plan: SlotsPlan): boolean =>
  canNarrow(routine, plan) || (plan.width === 1 && plan.slots >= 4 && plan.slots <= maxScannedSlots);

/** What one cell of a code must equal in the bits of `mask`. The other bits of `pattern` are 0. */
interface CellPattern {
  readonly mask: number;
  readonly pattern: Code;
}

/** Tests whether some slot matches in all its cells. An empty slot never does, because its tag belongs to no message. */
export function someSlotMatches({ routine, state }: Scope, plan: SlotsPlan, cells: readonly CellPattern[]): Code {
  const { functions, module } = routine.unit;
  const name = `match in network ${plan.network.id}`;
  if (!functions.has(name)) {
    // (state, then a mask and a pattern for each cell) → i32
    const builder = module.function(name, new Array(1 + 2 * plan.width).fill("i32"), ["i32"]);
    builder.body = canNarrow(routine, plan) ? scanNarrowed(builder, plan) : scanAll(builder, plan);
    functions.set(name, builder.index);
  }
  return call(functions.get(name)!, state, ...cells.flatMap(({ mask, pattern }) => [i32.const(mask), pattern]));
}

function scanAll(builder: FunctionBuilder, plan: SlotsPlan): Code {
  const [masks, patterns] = [builder.local("v128"), builder.local("v128")];
  const matches = Array.from({ length: Math.ceil(plan.slots / 4) }, (_none, at) => {
    const codes = v128.load(local.get(0), 4 * (plan.cell + Math.min(4 * at, plan.slots - 4)));
    return v128.equal32(v128.and(codes, local.get(masks)), local.get(patterns));
  });
  return [
    local.set(masks, v128.splat32(local.get(1))),
    local.set(patterns, v128.splat32(local.get(2))),
    v128.anyTrue(matches.reduce((some, one) => v128.or(some, one))),
  ];
}

/** The first cell of every match lies between the pattern with its unknown bits clear and with them set. */
function scanNarrowed(builder: FunctionBuilder, { slots, width, cell, empty }: SlotsPlan): Code {
  const [at, highest] = [builder.local("i32"), builder.local("i32")];
  const [state, mask, pattern] = [local.get(0), local.get(1), local.get(2)];
  const bytesOf = (count: number): Code => i32.const(4 * width * count);
  const cellAt = (slot: number, part = 0): Code => i32.load(local.get(at), 4 * (cell + slot * width + part));
  /** The number of slots that one test covers. */
  const window = width === 1 ? 4 : 1;
  const isMatch =
    width === 1
      ? v128.anyTrue(
          v128.equal32(v128.and(v128.load(local.get(at), 4 * cell), v128.splat32(mask)), v128.splat32(pattern)),
        )
      : Array.from({ length: width }, (_none, part) =>
          i32.eq(i32.and(cellAt(0, part), local.get(1 + 2 * part)), local.get(2 + 2 * part)),
        ).reduce((all, one) => i32.and(all, one));
  const steps: number[] = [];
  for (let left = slots - window + 1; left > window; left -= left >> 1) steps.push(left >> 1);
  const lastWindow = i32.add(state, bytesOf(slots - window));
  const again = new Label("slots");
  return [
    local.set(at, state),
    local.set(highest, i32.or(pattern, i32.and(i32.xor(mask, i32.const(-1)), i32.const(empty)))),
    steps.map((step) =>
      local.set(at, i32.add(local.get(at), i32.mul(i32.ltU(cellAt(step - 1), pattern), bytesOf(step)))),
    ),
    loop(again, [
      when(isMatch, ret(i32.const(1))),
      when(
        i32.or(i32.gtU(cellAt(window - 1), local.get(highest)), i32.eq(local.get(at), lastWindow)),
        ret(i32.const(0)),
      ),
      local.set(at, i32.add(local.get(at), bytesOf(window))),
      local.set(at, select(lastWindow, local.get(at), i32.gtU(local.get(at), lastWindow))),
      jump(again),
    ]),
    i32.const(0),
  ];
}

/** The known parts of an envelope. Fields must be held and have the message's field types. */
interface PartialEnvelope {
  readonly message: Message;
  readonly fields: readonly (Value | undefined)[];
  readonly from: Code | undefined;
  readonly to: Code | undefined;
}

/** Returns the known bits of each cell of the code. */
export function knownBits(
  { unit: { shapes } }: Routine,
  plan: SlotsPlan,
  { message, fields, from, to }: PartialEnvelope,
): readonly CellPattern[] {
  const leaves = message.fields.flatMap(({ name, type }, at) => {
    const value = fields[at];
    if (!value) return [];
    const { offset } = shapes.fieldOffset(contentType(message), name);
    return (plan.codes.get(message)?.leaves ?? [])
      .filter(({ cell }) => offset <= cell && cell < offset + shapes.cells(type))
      .map((leaf) => ({ field: leaf.field, bits: leafBits(leaf, value, offset) }));
  });
  const ends = [...(from ? [{ field: plan.from, bits: from }] : []), ...(to ? [{ field: plan.to, bits: to }] : [])];
  const known = [...ends, ...leaves].filter(({ field }) => field.bits > 0);
  return Array.from({ length: plan.width }, (_none, cell) => {
    const inCell = known.filter(({ field }) => field.cell === cell);
    const tag = i32.const(cell === 0 ? tagBits(plan, message) : 0);
    return {
      mask: maskOfFields([...(cell === 0 ? [plan.tag] : []), ...inCell.map(({ field }) => field)]),
      pattern: inCell.reduce((code, { field, bits }) => i32.or(code, placed(bits, field)), tag),
    };
  });
}
