/**
 * Completes a step that sent on a network with `capacity 0`. A handler of the receiver must accept the message in the
 * same step, or the step is blocked.
 */

import { type Span, spanText } from "../../../base/source/index.ts";
import { type Action, conjunctsOf, handshakeReceiversOf } from "../../../language/ir/index.ts";
import { holds, type Scope } from "../expressions/scope.ts";
import type { Branch, Flow } from "../states/state.ts";
import type { Envelope } from "../states/steps.ts";
import { execute } from "./execute.ts";
import { contentOf, falseConjunct } from "./instances.ts";

export function completeHandshake(action: Action, scope: Scope, branch: Branch): Flow {
  for (const { message, process, handlers } of handshakeReceiversOf(scope.universe.model, action)) {
    const envelope = branch.networks[message.network]![0]?.envelope;
    if (envelope?.message !== message || !process.members.includes(envelope.to)) continue;
    branch.networks[message.network] = [];
    return receive(handlers[branch.choices.choose(handlers.length)]!, envelope, scope.as(envelope.to), branch);
  }
  return "next";
}

function receive(handler: Action, envelope: Envelope, scope: Scope, branch: Branch): Flow {
  const { receives, conditions, guard, bound, body } = handler;
  const refuse = (why: string, span: Span): Flow => {
    branch.blocked = { reason: `${envelope.to} does not accept ${envelope.message.name}: ${why}`, span };
    return "blocked";
  };
  if (envelope.from === envelope.to) return refuse("it is the sender", handler.span);
  branch.handshake = { handler, envelope };
  scope.locals.set(receives!.sender.id, envelope.from);
  scope.locals.set(receives!.content.id, contentOf(envelope));
  for (const { condition, blocked } of conditions) if (!holds(condition, scope)) return refuse(blocked, condition.span);
  for (const part of conjunctsOf(guard))
    if (!holds(part, scope)) return refuse(`${spanText(part.span)} is false`, part.span);
  const tried = scope.evaluator.cutTrial?.get(handler);
  if (tried || !bound || holds(bound, scope)) return execute(tried ?? body, scope, branch);
  branch.exhausted = falseConjunct(handler, scope);
  return "cut";
}
