/**
 * Generates a SIMD test of whether any slot matches a bit pattern. For one-cell codes it compares four slots at a time
 * without decoding. It has no branches, so scanning all slots is faster than a binary search.
 */
import type { Message } from "../../../language/ir/index.ts";
import type { Value } from "../code/representation.ts";
import type { Routine, Scope } from "../code/routine.ts";
import { contentType, type SlotsPlan } from "../layout/plan.ts";
import { type Code, call, i32, local, v128 } from "../wasm/instructions.ts";
import { leafBits, maskOfFields, placed, tagBits } from "./envelopes.ts";

const maxSlots = 256;

export const canMatch = ({ width, slots }: SlotsPlan): boolean => width === 1 && slots >= 4 && slots <= maxSlots;

/**
 * Tests whether some slot equals `pattern` in the bits of `mask`. An empty slot never matches, because its tag belongs
 * to no message.
 */
export function someSlotMatches({ routine, state }: Scope, plan: SlotsPlan, mask: number, pattern: Code): Code {
  const { functions, module } = routine.unit;
  const name = `match in network ${plan.network.id}`;
  if (!functions.has(name)) {
    const builder = module.function(name, ["i32", "i32", "i32"], ["i32"]);
    const [masks, patterns] = [builder.local("v128"), builder.local("v128")];
    const matches = Array.from({ length: Math.ceil(plan.slots / 4) }, (_none, at) => {
      const codes = v128.load(local.get(0), 4 * (plan.cell + Math.min(4 * at, plan.slots - 4)));
      return v128.equal32(v128.and(codes, local.get(masks)), local.get(patterns));
    });
    builder.body = [
      local.set(masks, v128.splat32(local.get(1))),
      local.set(patterns, v128.splat32(local.get(2))),
      v128.anyTrue(matches.reduce((some, one) => v128.or(some, one))),
    ];
    functions.set(name, builder.index);
  }
  return call(functions.get(name)!, state, i32.const(mask), pattern);
}

/** The known parts of an envelope. Fields must be held and have the message's field types. */
interface PartialEnvelope {
  readonly message: Message;
  readonly fields: readonly (Value | undefined)[];
  readonly from: Code | undefined;
  readonly to: Code | undefined;
}

/** Returns the mask of the known bits of the code, and their values. */
export function knownBits(
  { unit: { shapes } }: Routine,
  plan: SlotsPlan,
  { message, fields, from, to }: PartialEnvelope,
): readonly [mask: number, pattern: Code] {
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
  return [
    maskOfFields([plan.tag, ...known.map(({ field }) => field)]),
    known.reduce((code, { field, bits }) => i32.or(code, placed(bits, field)), i32.const(tagBits(plan, message))),
  ];
}
