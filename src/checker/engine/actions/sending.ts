/** Compiles the statements that change a network: `send`, subject to the network's capacity, and `discard`. */

import { assert, cached } from "../../../base/support/index.ts";
import type { Expr, Message, Stmt } from "../../../language/ir/index.ts";
import { evaluate } from "../code/evaluate.ts";
import { offsetBy, type Value } from "../code/representation.ts";
import type { Scope } from "../code/routine.ts";
import { touchMessage, touchNetwork } from "../code/touched.ts";
import { cellOf, hold, keep, scalar, stored } from "../code/values.ts";
import { isByzantine } from "../expressions/sent.ts";
import { contentType } from "../layout/plan.ts";
import {
  checkRoomWithRemoved,
  containsEnvelope,
  type EncodedEnvelope,
  emptyChannel,
  encodeEnvelope,
  hasCapacity,
  inFlight,
  insert,
} from "../network/changes.ts";
import { planOf } from "../network/envelopes.ts";
import { check, convertInto } from "../values/conversion.ts";
import { eachItem } from "../values/items.ts";
import { type Code, i32, local } from "../wasm/instructions.ts";
import { jump, when } from "../wasm/structure.ts";
import { markFullNetwork } from "./coverage-marks.ts";
import { recordCause } from "./cut-counters.ts";
import type { Flow } from "./flow.ts";

type Send = Extract<Stmt, { kind: "send" }>;

export function sendAll(statement: Send, scope: Scope, flow: Flow): Code {
  const { routine } = scope;
  const { message } = statement;
  const { network } = planOf(routine, message);
  touchMessage(routine, message);
  const content = contentOf(message, statement.fields, scope);
  const from = hold(routine, evaluate(statement.from, scope));
  const to = keep(routine, evaluate(statement.to, scope));
  const each = (body: (receiver: Value) => Code): Code => {
    const honest = (receiver: Value): Code => {
      const inner = body(receiver);
      const vanishes = isByzantine(receiver, scope);
      return vanishes ? when(i32.eqz(vanishes), inner) : inner;
    };
    return to.value.type.kind === "process" ? honest(to.value) : eachItem(routine, to.value, honest);
  };
  const encodeFor = (receiver: Value): EncodedEnvelope => {
    const sender = cellOf(from.value);
    return encodeEnvelope(routine, { message, from: sender, to: cellOf(receiver), content: content.value });
  };
  const before = [content.before, from.before, to.before];
  const refused = recordRefusal(message, scope, flow);
  if (network.overflow === "drop" && !network.each && network.capacity !== undefined)
    return [before, sendOrDrop(network.capacity, each, encodeFor, refused, scope, flow)];
  return [
    before,
    each((receiver) => {
      const item = encodeFor(receiver);
      const available = hasCapacity(scope, item);
      const put = insert(scope, item, flow.blocked);
      if (!available) return [item.before, put];
      if (network.overflow === "drop") return [item.before, when(available, put, refused)];
      const full =
        network.overflow === "block"
          ? [refused ?? [], jump(flow.blocked)]
          : network.overflow === "bound"
            ? [recordCause(routine.unit, network), jump(flow.cut)]
            : routine.fail();
      return [item.before, checkRoomWithRemoved(scope, item, flow.blocked), when(i32.eqz(available), full), put];
    }),
  ];
}

/**
 * Records that a full network blocks or drops a send. A drop counts only if the branch goes on to complete. Returns
 * undefined if the search does not record it.
 */
function recordRefusal(message: Message, { routine, trial }: Scope, flow: Flow): Code | undefined {
  const { id, overflow } = planOf(routine, message).network;
  if (trial || flow.trial || !routine.unit.marks?.marks.fullNetworks.has(id)) return undefined;
  // A notice that does not fit blocks its connection reset.
  if (overflow === "block" || message.isNotice) return markFullNetwork(routine.unit, id);
  return local.set(
    cached(flow.dropped, id, () => routine.local()),
    i32.const(1),
  );
}

export function discardAll(statement: Extract<Stmt, { kind: "discard" }>, scope: Scope): Code {
  const { routine } = scope;
  const plan = routine.unit.plan.networks[statement.network];
  assert(plan?.kind === "slots", "`fifo` and `unordered` networks are stored in slots");
  touchNetwork(routine, plan.network);
  const from = hold(routine, evaluate(statement.from, scope));
  const to = hold(routine, evaluate(statement.to, scope));
  return [from.before, to.before, emptyChannel(scope, plan, cellOf(from.value), cellOf(to.value))];
}

/**
 * Sends on a network that drops messages when full. If not all envelopes fit, there is one branch for each choice of
 * which to drop.
 */
function sendOrDrop(
  capacity: number,
  each: (body: (receiver: Value) => Code) => Code,
  encodeFor: (receiver: Value) => EncodedEnvelope,
  refused: Code | undefined,
  scope: Scope,
  flow: Flow,
): Code {
  const { routine } = scope;
  const { choices } = flow;
  assert(choices, "dropping needs a choice stack");
  const [left, available, answer] = [routine.local(), routine.local(), routine.local()];
  const needsSlot = (item: EncodedEnvelope): Code =>
    planOf(routine, item.envelope.message).network.discipline === "set"
      ? i32.eqz(containsEnvelope(scope, item))
      : i32.const(1);
  let space: Code = i32.const(0);
  const counting = each((receiver) => {
    const item = encodeFor(receiver);
    space = i32.sub(i32.const(capacity), inFlight(scope, item));
    return [item.before, local.set(left, i32.add(local.get(left), needsSlot(item)))];
  });
  const sending = each((receiver) => {
    const item = encodeFor(receiver);
    const put = insert(scope, item, flow.blocked);
    const keepIt = [put, local.set(available, i32.sub(local.get(available), i32.const(1)))];
    return [
      item.before,
      when(needsSlot(item), [
        when(
          i32.geS(local.get(available), local.get(left)),
          keepIt,
          when(i32.gtS(local.get(available), i32.const(0)), [
            choices.choose(answer, i32.const(2)),
            when(i32.eqz(local.get(answer)), keepIt),
          ]),
        ),
        local.set(left, i32.sub(local.get(left), i32.const(1))),
      ]),
    ];
  });
  const none = i32.gtS(i32.const(0), local.get(available));
  return [
    local.set(left, i32.const(0)),
    counting,
    local.set(available, space),
    when(none, local.set(available, i32.const(0))),
    refused ? when(i32.ltS(local.get(available), local.get(left)), refused) : [],
    sending,
  ];
}

/** Builds the message's content record from its fields. A value that is out of range is a failure. */
function contentOf(
  message: Message,
  fields: readonly Expr[],
  scope: Scope,
): { readonly before: Code; readonly value: Value } {
  const { routine } = scope;
  const { shapes } = routine.unit;
  const type = contentType(message);
  const values = fields.map((field, at) => {
    const target = message.fields[at]?.type ?? field.type;
    return hold(routine, check(evaluate(field, scope), target, scope));
  });
  const before = values.map((value) => value.before);
  if (shapes.isScalar(type)) {
    const only = values.find(({ value }) => shapes.cells(value.type) === 1);
    assert(only, "a one-cell record has a one-cell field");
    const held = hold(routine, scalar(type, cellOf(only.value)));
    return { before: [before, held.before], value: held.value };
  }
  const at = routine.temporary(shapes.cells(type));
  const writes = values.map(({ value }, position) => {
    const field = message.fields[position];
    assert(field, "each value has a field");
    return convertInto(routine, offsetBy(at, 4 * shapes.fieldOffset(type, field.name).offset), value, field.type);
  });
  return { before: [before, writes], value: stored(type, at) };
}
