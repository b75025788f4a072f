/** Compiles `sent(…)`, `inFlight(…)` and tests for Byzantine processes. */
import type { Expr, Message } from "../../../language/ir/index.ts";
import { evaluate } from "../code/evaluate.ts";
import { offsetBy, type Value } from "../code/representation.ts";
import type { Scope } from "../code/routine.ts";
import { cellOf, hold, part, scalar, stored } from "../code/values.ts";
import { type BitsPlan, type ChannelsPlan, contentType, type SlotsPlan } from "../layout/plan.ts";
import { someBitIsSet } from "../network/bits.ts";
import { channelAt, decode, eachSlotWith, endOrdinal, fieldOfCode, planOf } from "../network/envelopes.ts";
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

export function wasSent(expr: Extract<Expr, { kind: "sent" }>, scope: Scope): Code {
  const { routine } = scope;
  const { message } = expr;
  const fields = expr.fields.map((field) => field && hold(routine, evaluate(field, scope)));
  const from = expr.from && hold(routine, evaluate(expr.from, scope));
  const to = expr.to && hold(routine, evaluate(expr.to, scope));
  const before = [fields.map((field) => field?.before ?? []), from?.before ?? [], to?.before ?? []];

  const tests = fields.flatMap((field, at) => {
    const type = message.fields[at]?.type;
    const test = field && type && fits(routine, field.value, type);
    return test ? [test] : [];
  });
  const wellTyped = tests.reduceRight<Code>((rest, test) => when(test, rest, i32.const(0), "i32"), i32.const(1));
  const claimed = expr.inFlight ? undefined : isForgeable(message, from?.value, scope);
  const wanted: Pattern = {
    message,
    // The conversion is safe, because the search runs only if every field fits its type.
    fields: fields.map((field, at) => {
      const type = message.fields[at]?.type;
      return field && type ? convert(routine, field.value, type) : undefined;
    }),
    from: from?.value,
    to: to?.value,
  };
  const found = isInNetwork(wanted, scope);
  return [before, when(wellTyped, claimed ? i32.or(claimed, found) : found, i32.const(0), "i32")];
}

interface Pattern {
  readonly message: Message;
  readonly fields: readonly (Value | undefined)[];
  readonly from?: Value;
  readonly to?: Value;
}

/** Tests whether some envelope matches. Bitsets and narrow slots are tested without branches. */
function isInNetwork(wanted: Pattern, scope: Scope): Code {
  const { routine } = scope;
  const { message, fields, from, to } = wanted;
  const plan = planOf(routine, message);
  routine.readsOf(scope.state)?.addMessage(message, plan);
  if (plan.kind === "bits") return isInBitset(wanted, plan, scope);
  if (plan.kind === "slots" && canMatch(plan)) {
    const held = fields.map((field) => field && hold(routine, field));
    const known = {
      message,
      fields: held.map((field) => field?.value),
      from: from && cellOf(from),
      to: to && cellOf(to),
    };
    return [held.map((field) => field?.before ?? []), someSlotMatches(scope, plan, ...knownBits(routine, plan, known))];
  }
  const done = new Label("sent");
  return block(done, [searchNetwork(wanted, plan, scope, [i32.const(1), jump(done)]), i32.const(0)], "i32");
}

/** Decodes envelopes one by one, and runs `yes` for those that match. */
function searchNetwork(wanted: Pattern, plan: SlotsPlan | ChannelsPlan, scope: Scope, yes: Code): Code {
  const { routine } = scope;
  const { message, fields, from, to } = wanted;
  const type = contentType(message);
  const matches = (content: Value): Code =>
    message.fields.reduceRight<Code>((rest, field, at) => {
      const value = fields[at];
      if (!value) return rest;
      const { offset } = routine.unit.shapes.fieldOffset(type, field.name);
      const same = equalValues(routine, part(routine, content, field.type, offset), value);
      return when(same, rest, i32.const(0), "i32");
    }, i32.const(1));
  if (plan.kind === "slots") {
    return eachSlotWith(routine, scope.state, plan, message, (at) => {
      const first = i32.load(at.base, at.offset);
      const ends = [
        from ? i32.eq(fieldOfCode(first, plan.from), cellOf(from)) : i32.const(1),
        to ? i32.eq(fieldOfCode(first, plan.to), cellOf(to)) : i32.const(1),
      ].reduce((sum, test) => i32.and(sum, test));
      const content = decode(routine, plan, message, at);
      return when(ends, [content.before, when(matches(content.value), yes)]);
    });
  }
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
      return [before, when(i32.load(at.base, at.offset), when(matches(content), yes))];
    }),
  );
}

/**
 * An envelope's bit index is a mixed-radix number: sender, receiver, fields. The given digits add up to the first
 * candidate, and the other candidates are at constant offsets from it.
 */
function isInBitset({ message, fields, from, to }: Pattern, plan: BitsPlan, scope: Scope): Code {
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
    someBitIsSet(scope, plan, first, offsets),
  );
}
