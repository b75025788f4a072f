/** Lowers `run` scenarios, resolving each step to its actions, member and argument values. */
import { closest, didYouMean, type Span } from "../../../base/source/index.ts";
import type { Expression, RunDeclaration, RunTarget as TargetNode } from "../../syntax/tree.ts";
import { condition, expression, mismatchKind, typed } from "../expressions/expected.ts";
import { findMessage, messageFields } from "../expressions/messages.ts";
import type { Action, Expr, Run, RunStep, RunTarget } from "../model/model.ts";
import type { Context } from "../names/context.ts";
import { rejectHandshakeDelivery } from "../names/handshake-rules.ts";
import type { Names } from "../names/names.ts";
import { propertyScope, type Scope } from "../names/scope.ts";
import { lowerPicks } from "./scenario-picks.ts";

export function lowerRun(context: Context, names: Names, node: RunDeclaration): Run {
  const scope: Scope = { ...propertyScope(names, "step"), literalMembers: true };
  const steps = node.steps.map((step): RunStep => {
    if (step.kind === "expect") return { ...step, condition: condition(context, scope, step.condition) };
    return {
      kind: step.kind === "step" ? "step" : "disabled",
      target: target(context, scope, step.target),
      span: step.span,
    };
  });
  return { name: node.name.text, steps, span: node.span };
}

function target(context: Context, scope: Scope, node: TargetNode): RunTarget {
  const parts = partsOf(context, scope, node);
  return { forged: false, ...parts, picks: lowerPicks(context, scope, parts.actions, node.picks), span: node.span };
}

function partsOf(context: Context, scope: Scope, node: TargetNode): Parts {
  switch (node.kind) {
    case "action":
      return actionTarget(context, scope, node);
    case "message":
      return messageTarget(context, scope, node);
    case "environment":
      return environmentTarget(context, scope, node);
  }
}

type Parts = Omit<RunTarget, "picks" | "forged" | "span"> & { readonly forged?: boolean };

function actionTarget(context: Context, scope: Scope, node: Extract<TargetNode, { kind: "action" }>): Parts {
  const { actions: all } = scope.names;
  const name = node.name.text;
  let candidates: readonly Action[];
  let self: Expr | undefined;
  if (node.process) {
    const type = scope.names.members.get(node.process.text);
    const kind = type?.kind === "process" ? type.kinds[0] : undefined;
    if (!type || !kind) {
      reportUnknown(
        context,
        node.process.span,
        `unknown process \`${node.process.text}\``,
        node.process.text,
        scope.names.members.keys(),
      );
      return { actions: [], arguments: [] };
    }
    self = { kind: "member", name: node.process.text, type, span: node.process.span };
    const own = all.filter((action) => action.process === kind && (action.kind === "action" || action.kind === "step"));
    candidates = own.filter((action) => action.name === name);
    if (candidates.length === 0)
      reportUnknown(
        context,
        node.name.span,
        `${kind.name} has no action \`${name}\``,
        name,
        own.map((action) => action.name),
      );
  } else {
    const free = all.filter((action) => action.process === undefined && action.kind === "action");
    candidates = free.filter((action) => action.name === name);
    if (candidates.length === 0)
      reportUnknown(
        context,
        node.name.span,
        `the model has no action \`${name}\``,
        name,
        free.map((action) => action.name),
      );
  }
  const [first] = candidates;
  const values = node.arguments.map((argument, i) => {
    const type = first?.parameters[i]?.local.type;
    return type
      ? typed(context, scope, argument, type, `the argument \`${first?.parameters[i]?.local.name}\``)
      : expression(context, scope, argument);
  });
  if (first && values.length > first.parameters.length) {
    context.report(
      "argument-count",
      node.span,
      `\`${name}\` takes ${first.parameters.length} arguments, but got ${values.length}`,
    );
  }
  return { actions: candidates, self, arguments: values };
}

function reportUnknown(context: Context, span: Span, message: string, name: string, known: Iterable<string>): void {
  const near = closest(name, known);
  context.report("unknown-name", span, message, didYouMean(near, span, name));
}

function messageTarget(context: Context, scope: Scope, node: Extract<TargetNode, { kind: "message" }>): Parts {
  const message = findMessage(context, scope, node.message);
  if (!message) return { actions: [], arguments: [] };
  const values = messageFields(context, scope, message, node.message);
  const fields = values.flatMap((value, index) => (value ? [{ index, value }] : []));
  const from = node.from && typed(context, scope, node.from, message.from, "the sender");
  const to = node.to && typed(context, scope, node.to, message.to, "the receiver");
  if (node.verb === "deliver") rejectHandshakeDelivery(context, scope.names, message, node.span);
  if (node.verb === "forge" && !scope.names.faults.has("byzantine") && !scope.names.faults.has("attacker"))
    context.warn({
      rule: "no-effect",
      span: node.span,
      message: `the model has no fault that could forge ${message.name}`,
      hint: "declare `fault byzantine` or `fault attacker`",
    });
  const delivers = node.verb === "deliver" || node.verb === "forge";
  const actions = scope.names.actions.filter((action) =>
    delivers
      ? action.receives?.message === message
      : action.kind === (node.verb === "lose" ? "loss" : "duplication") && action.affectedMessages?.includes(message),
  );
  const fault = node.verb === "lose" ? "loss" : "duplication";
  if (actions.length === 0 && (delivers || !scope.names.faults.has(fault))) {
    context.report(
      "unknown-action",
      node.span,
      delivers
        ? `no process has a handler for ${message.name}`
        : `the model has no fault that could ${node.verb} ${message.name}`,
      {
        ...(delivers ? {} : { hint: `declare \`fault ${node.verb === "lose" ? "loss" : "duplication"}\`` }),
      },
    );
  }
  return { actions, arguments: [], envelope: { message, fields, from, to }, forged: node.verb === "forge" };
}

const faultOfVerb = {
  crash: "crash",
  restart: "restart",
  pause: "pause",
  resume: "pause",
  drift: "drift",
  disconnect: "disconnect",
  partition: "partition",
  heal: "partition",
} as const;

function environmentTarget(context: Context, scope: Scope, node: Extract<TargetNode, { kind: "environment" }>): Parts {
  const { verb } = node;
  const actions = scope.names.actions.filter((action) => action.kind === verb);
  // A fault with a budget of 0 is valid here but never enabled, which the scenario reports when it runs.
  if (
    actions.length === 0 &&
    verb in faultOfVerb &&
    scope.names.faults.has(faultOfVerb[verb as keyof typeof faultOfVerb])
  )
    return { actions, arguments: [] };
  if (actions.length === 0) {
    const missing =
      verb === "tick" ? "no timers" : verb === "round" ? "no synchronous network" : `no \`fault ${faultOfVerb[verb]}\``;
    context.report("unknown-action", node.span, `\`${verb}\` is not available, because the model has ${missing}`);
    return { actions: [], arguments: [] };
  }
  if (!node.subject) return { actions, arguments: [] };
  if (verb !== "drift" && verb !== "partition" && verb !== "disconnect") {
    const subject = expression(context, scope, node.subject);
    const { type } = subject;
    if (type.kind !== "process" && type.kind !== "never") mismatchKind(context, subject, "a process");
    return {
      actions: actions.filter(({ process }) => type.kind === "process" && process && type.kinds.includes(process)),
      self: subject,
      arguments: [],
    };
  }
  const set = processes(context, scope, node.subject);
  if (node.from) return { actions, arguments: [set, processes(context, scope, node.from)] };
  if (verb === "disconnect" && set.kind === "set" && set.items.length !== 2)
    context.warn({
      rule: "no-effect",
      span: node.span,
      message: "this line matches no step, because a connection has two ends",
      hint: "name both processes: `disconnect {p, q}`",
    });
  return { actions, arguments: [set] };
}

/** Lowers a set of processes, or one process as a set. */
function processes(context: Context, scope: Scope, node: Expression): Expr {
  const value = node.kind === "set" ? processSet(context, scope, node) : expression(context, scope, node);
  const { type, span } = value;
  const member = type.kind === "set" ? type.item : type;
  if (member.kind !== "process" && member.kind !== "never") mismatchKind(context, value, "a set of processes");
  return type.kind === "set" ? value : { kind: "set", items: [value], type: { kind: "set", item: type }, span };
}

/** Lowers a set literal whose processes may be of different types. */
function processSet(context: Context, scope: Scope, { items, span }: Extract<Expression, { kind: "set" }>): Expr {
  const item = scope.names.everyone();
  const members = items.map((member) => typed(context, scope, member, item, "this set element"));
  return { kind: "set", items: members, type: { kind: "set", item }, span };
}
