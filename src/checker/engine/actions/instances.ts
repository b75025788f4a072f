/**
 * Generates the loops over an action's instances (its members, parameters and envelopes), in the interpreter's order.
 * Conditions and leading guard conjuncts that mention neither the parameters nor the message are evaluated first,
 * outside the loops.
 */

import { assert } from "../../../base/support/index.ts";
import {
  type Action,
  canFail,
  conjunctsOf,
  type Expr,
  type Forgery,
  type Message,
  type Model,
  mentions,
} from "../../../language/ir/index.ts";
import { evaluate, holds } from "../code/evaluate.ts";
import { type Address, offsetBy, type Value } from "../code/representation.ts";
import type { Scope } from "../code/routine.ts";
import { cellOf, countedLoop, fromLocal, hold, keep, scalar, stored } from "../code/values.ts";
import { eachAssignment } from "../expressions/comprehensions.ts";
import { samplerOf } from "../expressions/samples.ts";
import { eachForger, isByzantine, mayForge } from "../expressions/sent.ts";
import { type BitsPlan, bitsOfMessage, contentType, type SlotsPlan } from "../layout/plan.ts";
import { eachSetBit } from "../network/bits.ts";
import {
  bitOf,
  canForgeAll,
  channelAt,
  contentCount,
  contentFromOrdinal,
  decode,
  differsFromPrevious,
  eachContent,
  eachSlot,
  eachSlotWith,
  endOrdinal,
  fieldOfCode,
  isDeliverable,
  maskOfFields,
  planOf,
  tagBits,
} from "../network/envelopes.ts";
import type { ReceiverIndex } from "../network/receivers.ts";
import { eachOf } from "../values/enumeration.ts";
import { unrank } from "../values/ordinals.ts";
import { type Code, i32, local } from "../wasm/instructions.ts";
import { block, jump, jumpIf, Label, when } from "../wasm/structure.ts";
import { shouldUnroll } from "./sizes.ts";

/** The position of an instance's envelope in its network. */
export type Origin =
  | { readonly kind: "slot"; readonly plan: SlotsPlan; readonly position: Code; readonly at: Address }
  | { readonly kind: "bit"; readonly plan: BitsPlan; readonly index: Code; readonly message: Message }
  | { readonly kind: "channel"; readonly message: Message; readonly from: Code; readonly to: Code };

export interface Instance {
  readonly forged: boolean;
  readonly origin?: Origin;
}

interface Visitor {
  /** The index of the state whose instances are visited, if there is one. */
  readonly receivers?: ReceiverIndex;
  /** Whether to visit no instance if a parameter's domain fails for any of them, as the interpreter does. */
  readonly checksDomainsFirst?: boolean;
  /** Code for a branch that a bound cuts off before it starts. */
  readonly cut: (instance: Instance, scope: Scope) => Code;
  /** Code for a failure while evaluating whether the instance is enabled. */
  readonly failed: (instance: Instance) => Code;
  /** Code for an enabled instance. It runs once per instance. */
  readonly ready: (instance: Instance, scope: Scope) => Code;
}

/**
 * Generates code that visits all instances. `scope` refers to the state before the step. `only` selects one member, or
 * all if it is negative.
 */
export function eachInstance(action: Action, scope: Scope, visitor: Visitor, only?: Code): Code {
  const kind = action.process;
  if (!kind) return instancesOf(action, scope, visitor);
  const { routine } = scope;
  const first = routine.unit.shapes.firstOf(kind);
  if (shouldUnroll(action, kind.members.length)) {
    return kind.members.map((_name, at) => {
      const own = instancesOf(action, { ...scope, self: i32.const(first + at), selfNumber: first + at }, visitor);
      return only ? when(i32.or(i32.ltS(only, i32.const(0)), i32.eq(only, i32.const(first + at))), own) : own;
    });
  }
  const self = routine.local();
  const member = local.get(self);
  return countedLoop(routine, i32.const(first), i32.const(first + kind.members.length), (index) => {
    const own = instancesOf(action, { ...scope, self: member, actor: member }, visitor);
    const wanted = only ? when(i32.or(i32.ltS(only, i32.const(0)), i32.eq(only, local.get(self))), own) : own;
    return [local.set(self, index), wanted];
  });
}

function instancesOf(action: Action, scope: Scope, visitor: Visitor): Code {
  const { routine } = scope;
  const { early, late } = planGuards(action, isInfallible(action, scope));
  const refused = new Label("refused");
  const bare: Instance = { forged: false };
  const failed: Code = [visitor.failed(bare), jump(refused)];
  const each = (): Code => {
    if (action.receives) return eachDelivery(action, late, scope, visitor);
    if (action.affectedMessages) return eachFaultTarget(action, late, scope, visitor);
    return checkInstance(action, late, bare, scope, visitor);
  };
  // A handler enumerates its messages before it tests the guard, and that can fail.
  const required = action.receives ? [] : late;
  // The generated filter of `drift` cannot fail, although `canFail` cannot tell, so it needs no pass of its own.
  const mayStop = action.kind !== "drift";
  const mayFailLater = mayStop && action.parameters.slice(1).some(({ domain }) => canFail(domain));
  return block(refused, [
    routine.trying(() => early.map((formula) => jumpIf(i32.eqz(holds(formula, scope)), refused)), failed),
    visitor.checksDomainsFirst && mayFailLater
      ? routine.trying(() => eachAssignment(action.parameters, undefined, scope, () => []), failed)
      : [],
    action.parameters.length === 0
      ? each()
      : routine.trying(
          () => eachAssignment(action.parameters, undefined, scope, each, { lazy: true, mayStop, required }),
          failed,
        ),
  ]);
}

/** Whether enumerating the parameters and messages cannot fail. */
function isInfallible({ parameters, receives }: Action, scope: Scope): boolean {
  // A sample rules out a deadlock as soon as it is taken, so it must be taken in the same states as in the interpreter.
  if (parameters.some((binder) => canFail(binder.domain) || samplerOf(binder, scope))) return false;
  if (receives && scope.routine.unit.model.attacker?.forgeries.has(receives.message.id)) return false;
  return !receives || !mayForge(receives.message, scope) || canForgeAll(scope.routine, receives.message);
}

/**
 * Splits the requirements into those evaluated before the parameters are bound (`early`) and after (`late`). With
 * `isInfallible`, later conjuncts are hoisted too, if nothing that they overtake can fail.
 */
export function planGuards(
  { parameters, receives, conditions, guard }: Action,
  isInfallible = false,
): {
  readonly early: readonly Expr[];
  readonly late: readonly Expr[];
} {
  const own = new Set(parameters.map((binder) => binder.local.id));
  if (receives) own.add(receives.sender.id).add(receives.content.id);
  const hidden = conditions.map(({ condition }) => condition);
  const hiddenLate = hidden.filter((formula) => mentions(formula, own));
  const conjuncts = conjunctsOf(guard);
  const first = conjuncts.findIndex((formula) => mentions(formula, own));
  const leading = first < 0 ? conjuncts.length : first;
  const behind = conjuncts.slice(leading);
  const movable = isInfallible && !hiddenLate.some(canFail) ? hoistable(behind, own) : [];
  return {
    early: [...hidden.filter((formula) => !mentions(formula, own)), ...conjuncts.slice(0, leading), ...movable],
    late: [...hiddenLate, ...behind.filter((formula) => !movable.includes(formula))],
  };
}

/** Returns the conjuncts that can be tested before `names` are bound, without hiding or causing a failure. */
function hoistable(conjuncts: readonly Expr[], names: ReadonlySet<number>): readonly Expr[] {
  const failing = conjuncts.findIndex(canFail);
  return conjuncts.slice(0, failing < 0 ? undefined : failing).filter((formula) => !mentions(formula, names));
}

/** Whether the action is a handler that neither takes a step nor fails unless an envelope is in the network. */
export function needsEnvelope(action: Action, { byzantine, attacker }: Model): boolean {
  const { receives, parameters } = action;
  if (!receives || byzantine?.forges.includes(receives.message) || attacker?.forgeries.has(receives.message.id))
    return false;
  return !planGuards(action).early.some(canFail) && !parameters.some(({ domain }) => canFail(domain));
}

function checkInstance(
  action: Action,
  late: readonly Expr[],
  instance: Instance,
  scope: Scope,
  visitor: Visitor,
): Code {
  const { routine } = scope;
  const skip = new Label("skip");
  const { bound } = action;
  const test =
    late.length === 0 && !bound
      ? []
      : routine.trying(
          () => [
            late.map((formula) => jumpIf(i32.eqz(holds(formula, scope)), skip)),
            bound ? when(i32.eqz(holds(bound, scope)), [visitor.cut(instance, scope), jump(skip)]) : [],
          ],
          [visitor.failed(instance), jump(skip)],
        );
  return block(skip, [test, materializeParameters(action, scope), visitor.ready(instance, scope)]);
}

/** Materializes the parameters that have not been needed in memory so far. */
export function materializeParameters({ parameters }: Action, { names }: Scope): Code {
  return parameters.map(({ local: name }) => {
    const value = names.get(name.id);
    if (value?.form !== "stored" || value.before.length === 0) return [];
    names.set(name.id, { ...value, before: [] });
    return value.before;
  });
}

function eachDelivery(action: Action, late: readonly Expr[], scope: Scope, visitor: Visitor): Code {
  const { routine } = scope;
  const { receives } = action;
  assert(receives && scope.self, "a handler belongs to a process");
  const { message, sender, content } = receives;
  const { self } = scope;
  const deliver = (from: Value, received: Value, instance: Instance, required = late): Code => {
    scope.names.set(sender.id, from);
    scope.names.set(content.id, received);
    return checkInstance(action, required, instance, scope, visitor);
  };
  const envelopes = eachEnvelopeTo(message, self, scope, deliver);
  const mayReceive = visitor.receivers?.mayReceive(message, self);
  const inFlight = mayReceive ? when(mayReceive, envelopes) : envelopes;
  const forgery = routine.unit.model.attacker?.forgeries.get(message.id);
  if (forgery) {
    const forged = () =>
      eachOf(routine, message.from, (from) =>
        eachCandidate(message, forgery, scope, (received) => deliver(from, received, { forged: true })),
      );
    return [inFlight, routine.trying(forged, visitor.failed({ forged: false }))];
  }
  if (!mayForge(message, scope)) return inFlight;
  const me = scalar({ kind: "process", kinds: [...message.to.kinds] }, self, true);
  const ofSender = canForgeAll(routine, message) ? hoistable(late, new Set([content.id])) : [];
  const ofContent = late.filter((formula) => !ofSender.includes(formula));
  const forged = eachForger(message, scope, (from) => {
    scope.names.set(sender.id, from);
    const refused = new Label("refused sender");
    return block(refused, [
      ofSender.map((formula) => jumpIf(i32.eqz(holds(formula, scope)), refused)),
      eachContent(routine, message, (received) => deliver(from, received, { forged: true }, ofContent)),
    ]);
  });
  const byzantine = isByzantine(me, scope);
  const failing = routine.trying(() => forged, visitor.failed({ forged: false }));
  return [inFlight, byzantine ? when(i32.eqz(byzantine), failing) : failing];
}

/** Visits the contents that the attacker may try for a message. */
function eachCandidate(
  message: Message,
  { binders, content }: Forgery,
  scope: Scope,
  body: (content: Value) => Code,
): Code {
  if (binders.length === 0) return eachContent(scope.routine, message, body);
  return eachAssignment(binders, undefined, scope, () => {
    const { before, value } = keep(scope.routine, evaluate(content, scope));
    return [before, body(value)];
  });
}

/** Visits the envelopes of a message that `self` can receive now. */
function eachEnvelopeTo(
  message: Message,
  self: Code,
  scope: Scope,
  deliver: (from: Value, content: Value, instance: Instance) => Code,
): Code {
  const { routine } = scope;
  const plan = planOf(routine, message);
  const type = contentType(message);
  if (plan.kind === "slots") {
    const from = routine.local();
    return eachSlotWith(routine, scope.state, plan, message, (at, position) => {
      const content = decode(routine, plan, message, at);
      const first = i32.load(at.base, at.offset);
      const inner = deliver(fromLocal(message.from, from), content.value, {
        forged: false,
        origin: { kind: "slot", plan, position, at },
      });
      return when(i32.eq(fieldOfCode(first, plan.to), self), [
        when(isDeliverable(plan, at, position), [
          local.set(from, fieldOfCode(first, plan.from)),
          content.before,
          inner,
        ]),
      ]);
    });
  }
  const to = hold(routine, scalar({ kind: "int", low: 0, high: 0 }, endOrdinal(routine, message.to, self)));
  if (plan.kind === "channels") {
    return [
      to.before,
      eachOf(routine, message.from, (from) => {
        const sender = endOrdinal(routine, message.from, cellOf(from));
        const { before, at } = channelAt(routine, scope.state, message, sender, cellOf(to.value));
        const inside = offsetBy(at, 4);
        const content: Value = routine.unit.shapes.isScalar(type)
          ? scalar(type, i32.load(inside.base, inside.offset), true)
          : stored(type, inside);
        const origin: Origin = { kind: "channel", message, from: sender, to: cellOf(to.value) };
        const inner = deliver(from, content, { forged: false, origin });
        return [before, when(i32.load(at.base, at.offset), inner)];
      }),
    ];
  }
  const { shapes } = routine.unit;
  const contents = contentCount(routine, message);
  // One run of bits for each sender.
  const runs = { count: shapes.space(message.from), length: contents, stride: shapes.space(message.to) * contents };
  const [first, index, rest] = [routine.local(), routine.local(), routine.local()];
  return [
    to.before,
    local.set(first, bitOf(routine, plan, message, i32.const(0), cellOf(to.value), i32.const(0))),
    eachSetBit(scope, plan, local.get(first), runs, (offset) => {
      const from = hold(routine, unrank(routine, message.from, i32.divU(offset, i32.const(runs.stride))));
      const content = contentFromOrdinal(routine, message, rest);
      return [
        local.set(index, i32.add(local.get(first), offset)),
        local.set(rest, i32.remU(offset, i32.const(runs.stride))),
        from.before,
        content.before,
        deliver(from.value, content.value, {
          forged: false,
          origin: { kind: "bit", plan, index: local.get(index), message },
        }),
      ];
    }),
  ];
}

/** Visits each distinct envelope that can be lost or duplicated. */
function eachFaultTarget(action: Action, late: readonly Expr[], scope: Scope, visitor: Visitor): Code {
  const { routine } = scope;
  const affected = action.affectedMessages ?? [];
  const visit = (origin: Origin): Code => checkInstance(action, late, { forged: false, origin }, scope, visitor);
  return routine.unit.plan.networks.map((plan): Code => {
    const messages = plan.messages.filter((message) => affected.includes(message));
    if (messages.length === 0) return [];
    if (plan.kind === "slots") {
      return eachSlot(routine, scope.state, plan, (at, position) => {
        const tag = i32.and(i32.load(at.base, at.offset), i32.const(maskOfFields([plan.tag])));
        const wanted = messages
          .map((message) => i32.eq(tag, i32.const(tagBits(plan, message))))
          .reduce((sum, same) => i32.or(sum, same));
        const distinct =
          plan.network.discipline === "set" ? i32.const(1) : i32.or(i32.eqz(position), differsFromPrevious(plan, at));
        return when(i32.and(wanted, distinct), visit({ kind: "slot", plan, position, at }));
      });
    }
    if (plan.kind === "bits") {
      return messages.map((message) => {
        const { first, count } = bitsOfMessage(routine.unit.plan, plan, message);
        return eachSetBit(scope, plan, i32.const(first), { count: 1, length: count, stride: count }, (offset) =>
          visit({ kind: "bit", plan, index: i32.add(i32.const(first), offset), message }),
        );
      });
    }
    return messages.map((message) =>
      eachOf(routine, message.from, (from) =>
        eachOf(routine, message.to, (to) => {
          const ends = [endOrdinal(routine, message.from, cellOf(from)), endOrdinal(routine, message.to, cellOf(to))];
          const [a, b] = [ends[0] ?? [], ends[1] ?? []];
          const { before, at } = channelAt(routine, scope.state, message, a, b);
          return [before, when(i32.load(at.base, at.offset), visit({ kind: "channel", message, from: a, to: b }))];
        }),
      ),
    );
  });
}
