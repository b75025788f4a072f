/**
 * Recognizes messages that stand for a certificate. If `Commit { v }` is only ever sent under the guard `prepared(v)`,
 * which stays true once it is true, then a real `Commit { v }` shows that all the messages for `prepared(v)` exist. A
 * Byzantine process cannot take its own back, so another action that verifies `prepared(v)` needs no further help.
 */
import type { Action, Define, Expr, Message, Network, StateRead, Stmt } from "../model/model.ts";
import { partsOf } from "../model/parts.ts";
import { includes } from "../model/relations.ts";
import { allCodeIn, type Code } from "../model/traversal.ts";
import { cardinality } from "../model/type-facts.ts";
import { bool } from "../model/types.ts";
import { Influences } from "./influence.ts";
import { preconditionsOf } from "./queries.ts";

type Call = Extract<Expr, { kind: "apply" }>;

/** Returns `inFlight` queries, each of which implies that a call in the guard of `verifier` is true. */
export type Evidence = (call: Call, verifier: Action) => readonly Expr[];

interface Sender {
  readonly action: Action;
  readonly send: Extract<Stmt, { kind: "send" }>;
}

export function evidenceIn(actions: readonly Action[], networks: readonly Network[]): Evidence {
  const senders = actions.flatMap((action) =>
    allCodeIn(action).flatMap((send): Sender[] => (send.kind === "send" ? [{ action, send }] : [])),
  );
  const lost = actions.flatMap(({ kind, affectedMessages = [] }) => (kind === "loss" ? affectedMessages : []));
  const sent = new Set(senders.map(({ send }) => send.message));
  const kept = [...sent].filter(({ network }) => networks[network]?.discipline === "set");
  return (call, verifier) =>
    (staysTrue(call.define, lost) ? kept : []).flatMap((message): Expr[] => {
      // That one process has taken an action does not show that the Byzantine processes help the others to take it.
      const [fields, ...others] = senders
        .filter(({ send }) => send.message === message)
        .map((sender) => (sender.action === verifier ? undefined : patternFor(call, sender)));
      if (!fields || !others.every((other) => other?.every((field, at) => field === fields[at]))) return [];
      return [{ kind: "sent", inFlight: true, message, fields, type: bool, span: call.span }];
    });
}

const otherReads: Record<Exclude<StateRead["kind"], "read">, true> = {
  sent: true,
  inbox: true,
  enabled: true,
  urgent: true,
};

const readsBeyondVariables = ({ kind }: Code): boolean => Object.hasOwn(otherReads, kind);

function staysTrue({ body }: Define, lost: readonly Message[]): boolean {
  const isLasting = (code: Code): boolean => {
    if (code.kind === "sent") return !lost.includes(code.message);
    if (code.kind === "read") return code.variable.role === "byzantine" || code.variable.role === "forged";
    return code.kind !== "self" && !readsBeyondVariables(code);
  };
  return (
    allCodeIn(body).every(isLasting) &&
    new Influences(() => true).onFormula(body).every(({ direction }) => direction === 1)
  );
}

/** The fields that a message of this sender has only if `call` was among its preconditions, with equal arguments. */
function patternFor(call: Call, { action, send }: Sender): readonly (Expr | undefined)[] | undefined {
  const assigned = allCodeIn(action).flatMap((code) => (code.kind === "assign" ? code.place.root.variable : []));
  const isUnchanged = (expr: Expr): boolean =>
    allCodeIn(expr).every((code) =>
      code.kind === "read" ? !assigned.includes(code.variable) : !readsBeyondVariables(code),
    );
  for (const tested of preconditionsOf(action).preconditions) {
    if (tested.kind !== "apply" || tested.define !== call.define) continue;
    const fields: (Expr | undefined)[] = send.fields.map(() => undefined);
    const isDetermined = tested.arguments.every((argument, position) => {
      const wanted = call.arguments[position]!;
      const at = send.fields.findIndex((field, index) => !fields[index] && isSame(field, argument));
      if (at < 0 || !isUnchanged(argument))
        return cardinality(argument.type) === 1 && includes(argument.type, wanted.type);
      fields[at] = wanted;
      return true;
    });
    if (isDetermined) return fields;
  }
  return undefined;
}

/** Whether two expressions are evidently the same, apart from range checks. */
function isSame(one: Expr, other: Expr): boolean {
  if (one.kind === "checked") return isSame(one.operand, other);
  if (other.kind === "checked") return isSame(one, other.operand);
  const [parts, otherParts] = [partsOf(one), partsOf(other)];
  return (
    one.kind === other.kind &&
    headOf(one) === headOf(other) &&
    parts.length === otherParts.length &&
    parts.every((part, at) => isSame(part, otherParts[at]!))
  );
}

/** What distinguishes expressions of one kind that have the same parts. */
function headOf(expr: Expr): unknown {
  switch (expr.kind) {
    case "self":
    case "index":
    case "valueOf":
      return undefined;
    case "literal":
      return expr.value;
    case "local":
      return expr.local;
    case "read":
      return expr.variable;
    case "apply":
      return expr.define;
    case "construct":
      return expr.caseIndex;
    case "arithmetic":
      return expr.operator;
    case "field":
    case "caseField":
      return expr.name;
    default:
      // Any other expression is the same only as itself.
      return expr;
  }
}
