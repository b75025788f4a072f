/**
 * Generates the end of a step that has sent on a `capacity 0` (rendezvous) network. Mirrors
 * `checker/interpreter/actions/handshake.ts`.
 */

import { assert } from "../../../base/support/index.ts";
import { type Action, conjunctsOf, type HandshakeReceivers, handshakeReceiversOf } from "../../../language/ir/index.ts";
import { holds } from "../code/evaluate.ts";
import type { Scope } from "../code/routine.ts";
import { fromLocal, load } from "../code/values.ts";
import { takeFromSlot } from "../network/changes.ts";
import { decode, eachSlotWith, fieldOfCode, planOf } from "../network/envelopes.ts";
import { type Code, i32, local } from "../wasm/instructions.ts";
import { block, jump, jumpIf, Label, when } from "../wasm/structure.ts";
import { markAction } from "./coverage-marks.ts";
import { cutUnless } from "./cut-counters.ts";
import type { Flow } from "./flow.ts";
import { execute } from "./statements.ts";

export function completeHandshake(action: Action, scope: Scope, flow: Flow): Code {
  const all = handshakeReceiversOf(scope.routine.unit.model, action);
  if (all.length === 0) return [];
  const leave = new Label("shaken");
  return block(
    leave,
    all.map((takers) => offerTo(takers, scope, { ...flow, leave })),
  );
}

/** Offers the pending envelope to these receivers. Falls through only if it is not addressed to them. */
function offerTo({ message, process, handlers }: HandshakeReceivers, scope: Scope, flow: Flow): Code {
  const { routine } = scope;
  const plan = planOf(routine, message);
  assert(plan.kind === "slots", "a pending handshake is stored in a slot");
  const [from, to, chosen] = [routine.local(), routine.local(), routine.local()];
  const receiver: Scope = { ...scope, self: local.get(to), selfNumber: undefined };
  const member = i32.sub(local.get(to), i32.const(routine.unit.shapes.firstOf(process)));
  return eachSlotWith(routine, scope.state, plan, message, (at, position) => {
    const content = decode(routine, plan, message, at);
    const alternatives = handlers.map((handler, handlerIndex) => {
      scope.names.set(handler.receives!.sender.id, fromLocal(message.from, from));
      scope.names.set(handler.receives!.content.id, content.value);
      return when(i32.eq(local.get(chosen), i32.const(handlerIndex)), receive(handler, receiver, flow));
    });
    return [
      local.set(from, fieldOfCode(load(at), plan.from)),
      local.set(to, fieldOfCode(load(at), plan.to)),
      when(i32.ltU(member, i32.const(process.members.length)), [
        jumpIf(i32.eq(local.get(from), local.get(to)), flow.blocked),
        content.before,
        takeFromSlot(scope, plan, position),
        handlers.length > 1
          ? flow.choices!.choose(chosen, i32.const(handlers.length))
          : local.set(chosen, i32.const(0)),
        alternatives,
      ]),
    ];
  });
}

function receive(handler: Action, scope: Scope, flow: Flow): Code {
  const { conditions, guard, bound, body } = handler;
  const [leave, cut] = [new Label("taken"), new Label("cut")];
  const seen = scope.trial ? [] : markAction(scope.routine.unit, handler, scope.state);
  const required = [...conditions.map(({ condition }) => condition), ...conjunctsOf(guard)];
  return [
    required.map((formula) => jumpIf(i32.eqz(holds(formula, scope)), flow.blocked)),
    block(cut, [
      bound && !scope.cutTrial ? cutUnless(bound, scope, cut) : [],
      block(leave, execute(scope.cutTrial?.get(handler) ?? body, scope, { ...flow, leave, cut })),
      seen,
      jump(flow.leave),
    ]),
    scope.routine.unit.features.takenMarks ? [] : seen,
    jump(flow.cut),
  ];
}
