/** Compiles `sent(…)`, `inFlight(…)`, `copies(…)` and tests for Byzantine processes. */
import { assert } from "../../../base/support/index.ts";
import { type Expr, integer, type Message } from "../../../language/ir/index.ts";
import { evaluate } from "../code/evaluate.ts";
import { type Address, offsetBy, type Value } from "../code/representation.ts";
import type { Routine, Scope } from "../code/routine.ts";
import { cellOf, hold, part, scalar, stored, truth } from "../code/values.ts";
import {
  type BitsPlan,
  type ChannelsPlan,
  type CodeField,
  contentType,
  type NetworkPlan,
  type SlotsPlan,
} from "../layout/plan.ts";
import { countSetBits, someBitIsSet } from "../network/bits.ts";
import {
  channelAt,
  decode,
  eachSlot,
  eachSlotWith,
  endOrdinal,
  fieldOfCode,
  maskOfFields,
  planOf,
  tagBits,
} from "../network/envelopes.ts";
import { canMatch, knownBits, someSlotMatches } from "../network/matching.ts";
import { convert, fits } from "../values/conversion.ts";
import { eachOf } from "../values/enumeration.ts";
import { equalValues } from "../values/equality.ts";
import { rank } from "../values/ordinals.ts";
import { hasItem } from "../values/sets.ts";
import { type Code, i32, local } from "../wasm/instructions.ts";
import { block, jump, Label, when } from "../wasm/structure.ts";
import { variableAt } from "./access.ts";

/**
 * Tests whether a process is Byzantine in the state of `scope`. Returns undefined if the model has no Byzantine
 * processes.
 */
export function isByzantine(member: Value, scope: Scope): Code | undefined {
  const { byzantine } = scope.routine.unit.model;
  if (!byzantine) return undefined;
  const { at } = variableAt(byzantine.variable, undefined, scope);
  const { type } = byzantine.variable;
  const { shapes } = scope.routine.unit;
  const set: Value = shapes.isScalar(type) ? scalar(type, i32.load(at.base, at.offset), true) : stored(type, at);
  return hasItem(scope.routine, set, member);
}

export const mayForge = (message: Message, { routine }: Scope): boolean =>
  routine.unit.model.byzantine?.forges.includes(message) ?? false;

/** Runs `body` for every Byzantine process that may forge the message. */
export function eachForger(message: Message, scope: Scope, body: (from: Value) => Code): Code {
  if (!mayForge(message, scope)) return [];
  return eachOf(scope.routine, message.from, (from) => {
    const inner = body(from);
    const test = isByzantine(from, scope);
    return test ? when(test, inner) : [];
  });
}

/** Tests whether a Byzantine process may forge the message: `from`, which must be held, or by default any. */
function isForgeable(message: Message, from: Value | undefined, scope: Scope): Code | undefined {
  if (!mayForge(message, scope)) return undefined;
  if (!from) {
    const some = scope.routine.local();
    const search = eachForger(message, scope, () => local.set(some, i32.const(1)));
    return [local.set(some, i32.const(0)), search, local.get(some)];
  }
  const [isSender, isForger] = [fits(scope.routine, from, message.from), isByzantine(from, scope)];
  return isSender && isForger ? i32.and(isSender, isForger) : isForger;
}

export function queryNetwork(expr: Extract<Expr, { kind: "sent" }>, scope: Scope): Value {
  const { routine } = scope;
  const operands: Code[] = [];
  const tests: Code[] = [];
  const operand = (given: Expr): Value => {
    const { before, value } = hold(routine, evaluate(given, scope));
    operands.push(before);
    return value;
  };
  const contentOf = ({ message, fields }: Pick<typeof expr, "message" | "fields">): Pattern => ({
    message,
    fields: message.fields.map(({ type }, at) => {
      const field = fields[at];
      if (!field) return undefined;
      const value = operand(field);
      const test = fits(routine, value, type);
      if (test) tests.push(test);
      // The conversion is safe, because the search runs only if every field fits its type.
      return convert(routine, value, type);
    }),
  });
  const wanted = { ...contentOf(expr), from: expr.from && operand(expr.from), to: expr.to && operand(expr.to) };
  const later = expr.before && contentOf(expr.before);
  const wellTyped = tests.reduceRight<Code>((rest, test) => when(test, rest, i32.const(0), "i32"), i32.const(1));
  const answer = (search: Code): Code => [operands, when(wellTyped, search, i32.const(0), "i32")];

  const plan = planOf(routine, expr.message);
  for (const { message } of later ? [wanted, later] : [wanted]) routine.readsOf(scope.state)?.addMessage(message, plan);
  if (expr.copies) return scalar(integer(0, maxCopies(plan)), answer(countInNetwork(wanted, plan, scope)));
  if (later) return truth(answer(isAheadOf(wanted, later, plan, scope)));
  const claimed = expr.inFlight ? undefined : isForgeable(expr.message, wanted.from, scope);
  const found = isInNetwork(wanted, plan, scope);
  return truth(answer(claimed ? i32.or(claimed, found) : found));
}

interface Pattern {
  readonly message: Message;
  readonly fields: readonly (Value | undefined)[];
  readonly from?: Value;
  readonly to?: Value;
}

/** Tests whether some envelope matches. Bitsets and most slots are tested without decoding. */
function isInNetwork(wanted: Pattern, plan: NetworkPlan, scope: Scope): Code {
  const { routine } = scope;
  const { message, fields, from, to } = wanted;
  if (plan.kind === "bits") return queryBitset(wanted, plan, scope, someBitIsSet);
  if (plan.kind === "slots" && canMatch(routine, plan)) {
    const held = fields.map((field) => field && hold(routine, field));
    const known = {
      message,
      fields: held.map((field) => field?.value),
      from: from && cellOf(from),
      to: to && cellOf(to),
    };
    return [held.map((field) => field?.before ?? []), someSlotMatches(scope, plan, knownBits(routine, plan, known))];
  }
  const done = new Label("sent");
  return block(done, [searchNetwork(wanted, plan, scope, [i32.const(1), jump(done)]), i32.const(0)], "i32");
}

/** An upper bound on the number of envelopes that a network's representation can hold. */
const maxCopies = (plan: NetworkPlan): number =>
  plan.kind === "slots" ? plan.slots : plan.kind === "bits" ? plan.count : plan.cells;

/** Counts the envelopes that match. Each duplicate has its own slot. */
function countInNetwork(wanted: Pattern, plan: NetworkPlan, scope: Scope): Code {
  if (plan.kind === "bits") return queryBitset(wanted, plan, scope, countSetBits);
  const sum = scope.routine.local();
  const add = local.set(sum, i32.add(local.get(sum), i32.const(1)));
  return [local.set(sum, i32.const(0)), searchNetwork(wanted, plan, scope, add), local.get(sum)];
}

/** Tests whether a channel holds a match of `first` ahead of a match of `later`. A channel's slots are in send order. */
function isAheadOf(first: Pattern, later: Pattern, plan: NetworkPlan, { routine, state }: Scope): Code {
  assert(plan.kind === "slots", "a FIFO network is stored in slots");
  // The channel of the last match of `first`. No channel is -1, because the tag's bits are masked out.
  const ahead = routine.local();
  const done = new Label("before");
  const search = eachSlot(routine, state, plan, (at) => {
    const masked = (...fields: CodeField[]) => i32.and(i32.load(at.base, at.offset), i32.const(maskOfFields(fields)));
    const channel = masked(plan.from, plan.to);
    const whenHolds = (wanted: Pattern, yes: Code): Code =>
      when(
        i32.eq(masked(plan.tag), i32.const(tagBits(plan, wanted.message))),
        whenSlotMatches(routine, wanted, plan, at, yes),
      );
    return [
      when(i32.eq(channel, local.get(ahead)), whenHolds(later, [i32.const(1), jump(done)])),
      whenHolds(first, local.set(ahead, channel)),
    ];
  });
  return block(done, [local.set(ahead, i32.const(-1)), search, i32.const(0)], "i32");
}

function contentMatches(routine: Routine, { message, fields }: Pattern, content: Value): Code {
  return message.fields.reduceRight<Code>((rest, field, at) => {
    const value = fields[at];
    if (!value) return rest;
    const { offset } = routine.unit.shapes.fieldOffset(contentType(message), field.name);
    const same = equalValues(routine, part(routine, content, field.type, offset), value);
    return when(same, rest, i32.const(0), "i32");
  }, i32.const(1));
}

/** Runs `yes` if the slot at `at`, which must hold the pattern's message, matches. */
function whenSlotMatches(routine: Routine, wanted: Pattern, plan: SlotsPlan, at: Address, yes: Code): Code {
  const { message, from, to } = wanted;
  const first = i32.load(at.base, at.offset);
  const ends = i32.and(
    from ? i32.eq(fieldOfCode(first, plan.from), cellOf(from)) : i32.const(1),
    to ? i32.eq(fieldOfCode(first, plan.to), cellOf(to)) : i32.const(1),
  );
  const content = decode(routine, plan, message, at);
  return when(ends, [content.before, when(contentMatches(routine, wanted, content.value), yes)]);
}

/** Decodes envelopes one by one, and runs `yes` for those that match. */
function searchNetwork(wanted: Pattern, plan: SlotsPlan | ChannelsPlan, scope: Scope, yes: Code): Code {
  const { routine } = scope;
  const { message, from, to } = wanted;
  if (plan.kind === "slots")
    return eachSlotWith(routine, scope.state, plan, message, (at) => whenSlotMatches(routine, wanted, plan, at, yes));
  const type = contentType(message);
  const within = (end: Message["from"], given: Value | undefined, body: (member: Value) => Code): Code => {
    if (!given) return eachOf(routine, end, body);
    const test = fits(routine, given, end);
    const inner = body({ ...given, type: end });
    return test ? when(test, inner) : inner;
  };
  return within(message.from, from, (sender) =>
    within(message.to, to, (receiver) => {
      const ends = [
        endOrdinal(routine, message.from, cellOf(sender)),
        endOrdinal(routine, message.to, cellOf(receiver)),
      ];
      const [a, b] = [ends[0] ?? [], ends[1] ?? []];
      const { before, at } = channelAt(routine, scope.state, message, a, b);
      const inside = offsetBy(at, 4);
      const content: Value = routine.unit.shapes.isScalar(type)
        ? scalar(type, i32.load(inside.base, inside.offset), true)
        : stored(type, inside);
      return [before, when(i32.load(at.base, at.offset), when(contentMatches(routine, wanted, content), yes))];
    }),
  );
}

/**
 * An envelope's bit index is a mixed-radix number: sender, receiver, fields. The given digits add up to the first
 * candidate, and the other candidates are at constant offsets from it.
 */
function queryBitset(
  { message, fields, from, to }: Pattern,
  plan: BitsPlan,
  scope: Scope,
  query: typeof someBitIsSet,
): Code {
  const { routine } = scope;
  const digits = [
    { type: message.from, value: from && { ...from, type: message.from } },
    { type: message.to, value: to && { ...to, type: message.to } },
    ...message.fields.map(({ type }, at) => ({ type, value: fields[at] })),
  ];
  let first = i32.const(plan.first.get(message) ?? 0);
  let offsets = [0];
  let weight = 1;
  for (const { type, value } of digits.reverse()) {
    const size = routine.unit.shapes.space(type);
    if (!value)
      offsets = offsets.flatMap((offset) => Array.from({ length: size }, (_none, at) => offset + at * weight));
    else if (size > 1) first = i32.add(first, i32.mul(rank(routine, value), i32.const(weight)));
    weight *= size;
  }
  const tests = [from && fits(routine, from, message.from), to && fits(routine, to, message.to)];
  return tests.reduce<Code>(
    (code, test) => (test ? when(test, code, i32.const(0), "i32") : code),
    query(scope, plan, first, offsets),
  );
}
