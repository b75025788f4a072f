/**
 * Lowers the statements of actions, handlers, task steps and procedures. A block becomes a list of typed statements.
 * Names bound by `let`, or by a `pick` without a body, stay in scope until the end of the block.
 */

import { cover, foreignWordHint, spanText } from "../../../base/source/index.ts";
import { unreachable } from "../../../base/support/index.ts";
import type { Block, Expression, Statement } from "../../syntax/tree.ts";
import { freshPick } from "../environment/fresh.ts";
import { generatedFields } from "../environment/replies.ts";
import { bindAll, withPlainNames } from "../expressions/binders.ts";
import { Deduction } from "../expressions/deduction.ts";
import { argument } from "../expressions/defines.ts";
import { coerce, condition, expression, typeSkipped } from "../expressions/expected.ts";
import { localDefinition, repeated, withInference } from "../expressions/locals.ts";
import { bindingsOf } from "../expressions/map-joins.ts";
import { completeFields, findMessage, receivers } from "../expressions/messages.ts";
import { lowerMatch } from "../expressions/patterns.ts";
import {
  assignment,
  comparison,
  conjunctionOf,
  countOf,
  domainOf,
  isIn,
  literalOf,
  localOf,
  negation,
  readOf,
} from "../model/builders.ts";
import { extentOfBody } from "../model/extent.ts";
import type { Expr, Message, Stmt, Variable } from "../model/model.ts";
import { compatible, includes } from "../model/relations.ts";
import { hasInterchangeable } from "../model/type-facts.ts";
import type { Type } from "../model/types.ts";
import type { Context } from "../names/context.ts";
import { declareLocal, type Scope } from "../names/scope.ts";
import { assign, changeCollection, resetTimer } from "./assignments.ts";
import { deferSet } from "./deferred-sets.ts";
import { ghostUpdates } from "./ghost-updates.ts";
import { withInvariants } from "./loop-invariants.ts";
import { withObserverReads } from "./observers.ts";
import { operation } from "./operations.ts";
import { elaborateProcedure } from "./procedures.ts";

/** The context that a block appears in, which determines the statements it may use. */
export interface BlockContext {
  /** In a task step, the task's program counter, which `goto` assigns. */
  readonly control?: Variable;
  /** In an object's operation, the variable that receives the `return` value. */
  readonly result?: Variable;
  /** Called for every message type that is sent, to check later that it has a handler. */
  readonly sends?: (message: Message) => void;
  /** The ghost updates that run before a `return` or `goto` leaves the body. */
  readonly beforeLeaving?: readonly Stmt[];
}

export function block(context: Context, code: BlockContext, scope: Scope, node: Block): Stmt[] {
  return list(context, code, scope, node.statements, 0);
}

/** Lowers the body of an action, handler, step or procedure with its `after` declarations. These follow `ending`. */
export function wholeBody(
  context: Context,
  code: BlockContext,
  scope: Scope,
  node: Block,
  ending: readonly Stmt[] = [],
): Stmt[] {
  const { atStart, atEnd } = ghostUpdates(context, scope, node, (inner, update) => block(context, {}, inner, update));
  return [...atStart, ...block(context, { ...code, beforeLeaving: atEnd }, scope, node), ...ending, ...atEnd];
}

function list(context: Context, code: BlockContext, scope: Scope, nodes: readonly Statement[], from: number): Stmt[] {
  const result: Stmt[] = [];
  let inner = scope;
  for (let at = from; at < nodes.length; at++) {
    const node = nodes[at];
    if (!node) break;
    const previous = nodes[at - 1]?.kind;
    if (previous === "return" || previous === "goto")
      context.reportAmbiguity({
        rule: "misleading-text",
        span: node.span,
        message: `this statement never runs, because it follows \`${previous}\``,
        hint: `move it before the \`${previous}\`, or remove it`,
      });
    if (node.kind === "let" && node.isMutable && !inner.inference) {
      const span = cover(node.span, nodes.at(-1)!.span);
      return [
        ...result,
        ...withInference(context, inner, span, (inferring) => list(context, code, inferring, nodes, at)),
      ];
    }
    if (node.kind === "let") {
      const made = declaration(context, inner, node);
      result.push(...made.statements);
      inner = made.scope;
    } else if (node.kind === "pick" && !node.body) {
      return [...result, ...pick(context, inner, node, (picked) => list(context, code, picked, nodes, at + 1))];
    } else {
      const lowered = withObserverReads(context, inner, node, (reading) => statement(context, code, reading, node));
      if (lowered.length === 0) {
        typeSkipped(context, inner, operandsOf(node));
        // Either an error was reported, or the target has no value, as in `None.value.x := 1`.
        const { span } = "place" in node ? node.place : node;
        result.push({ kind: "require", condition: context.poison(span), span: node.span });
      }
      result.push(...lowered);
    }
  }
  return result;
}

function pick(
  context: Context,
  scope: Scope,
  node: Extract<Statement, { kind: "pick" }>,
  body: (inner: Scope) => Stmt[],
): Stmt[] {
  const fresh = freshPick(context, scope, node, body);
  if (fresh) return fresh;
  const { binders, inner } = bindAll(context, scope, node.binders);
  const where = node.where && condition(context, inner, node.where);
  return [{ kind: "pick", binders: withPlainNames(binders), where, body: body(inner), span: node.span }];
}

function operandsOf(node: Statement): readonly Expression[] {
  if (node.kind === "call") return node.call.kind === "call" ? node.call.arguments : [];
  if (node.kind === "invoke") return node.arguments;
  if ("message" in node) return node.message.fields.flatMap(({ value }) => value ?? []);
  return "value" in node && node.value ? [node.value] : [];
}

function declaration(
  context: Context,
  scope: Scope,
  node: Extract<Statement, { kind: "let" }>,
): { statements: readonly Stmt[]; scope: Scope } {
  const { local, value } = localDefinition(context, scope, node);
  if (node.isMutable) {
    const isCopy =
      node.value.kind === "name" &&
      value.kind === "read" &&
      value.variable.role === "field" &&
      value.type.kind !== "int";
    const fixed = { ...local, isMutable: true } as const;
    const mutable = node.type || isCopy ? fixed : scope.inference!.declare(node.name, fixed);
    return {
      statements: [{ kind: "setLocal", local: mutable, declares: true, path: [], value, span: node.span }],
      scope: declareLocal(context, scope, node.name, mutable),
    };
  }
  const deferred = deferSet(context, scope, value, node.span);
  const { bindings, named } = bindingsOf(context, local, value);
  return {
    statements: deferred?.statements ?? bindings.map((one): Stmt => ({ kind: "let", ...one, span: node.span })),
    scope: declareLocal(context, scope, node.name, deferred ? { ...local, standsFor: deferred.value } : named),
  };
}

function statement(context: Context, code: BlockContext, scope: Scope, node: Statement): Stmt[] {
  const { span } = node;
  switch (node.kind) {
    case "assign":
      return assign(context, scope, node);
    case "insert":
    case "remove":
    case "append":
      return changeCollection(context, scope, node);
    case "call":
      return call(context, code, scope, node);
    case "if": {
      const test = condition(context, scope, node.condition);
      const then = block(context, code, scope, node.then);
      return [
        {
          kind: "if",
          condition: test,
          then,
          otherwise: node.otherwise ? block(context, code, scope, node.otherwise) : [],
          span,
        },
      ];
    }
    case "match":
      return lowerMatch(context, scope, node, {
        body: ({ body }, inner) => block(context, code, inner, body),
        match: (subject, arms): Stmt[] => [
          subject.type.kind === "never"
            ? { kind: "require", condition: subject, span }
            : { kind: "match", subject, arms, span },
        ],
      });
    case "for": {
      const { binders, inner } = bindAll(context, scope, node.binders);
      const where = node.where && condition(context, inner, node.where);
      const unordered = binders.some(
        (binder) =>
          binder.domain.type.kind !== "seq" &&
          hasInterchangeable(binder.local.type, (of) => !!context.sizes?.bounds.has(of)),
      );
      const body = block(context, code, repeated(inner, binders), node.body);
      return withInvariants(context, scope, node, { kind: "for", binders, where, body, unordered, span });
    }
    case "pick":
      return pick(context, scope, node, (inner) => (node.body ? block(context, code, inner, node.body) : []));
    case "send": {
      const message = findMessage(context, scope, node.message);
      if (!message) return [];
      return send(context, code, scope, node, message, receivers(context, scope, message, node.to));
    }
    case "broadcast":
      return broadcast(context, code, scope, node);
    case "reply":
      return reply(context, code, scope, node);
    case "invoke":
    case "respond":
      return operation(context, scope, node);
    case "start":
    case "stop":
      return resetTimer(context, scope, node);
    case "goto":
      return goto(context, code, scope, node);
    case "require":
      return [{ kind: "require", condition: condition(context, scope, node.condition), span }];
    case "assert":
      return [{ kind: "assert", condition: condition(context, scope, node.condition), why: node.why.value, span }];
    case "return":
      return leave(context, code, scope, node);
    case "let":
      return [...declaration(context, scope, node).statements];
    default:
      return unreachable(node);
  }
}

function call(context: Context, code: BlockContext, scope: Scope, node: Extract<Statement, { kind: "call" }>): Stmt[] {
  const { call: target, span } = node;
  if (target.kind !== "call" || target.callee.kind !== "name") {
    context.report("statement-expected", span, "expected a statement, found an expression", {
      expected: "`x := e`, `send`, a procedure call, …",
      ...(target.kind === "call" && { hint: methodHint(context, scope, target) }),
    });
    return [];
  }
  const { name } = target.callee;
  const entry = scope.names.seenBy(name, target.callee.span).procedureOf(scope.self, name);
  if (!entry) {
    context.report("unknown-name", target.callee.span, `unknown procedure \`${name}\``, {
      hint: scope.names.defineOf(scope.self, name)
        ? "a `define` only computes a value, so it cannot be called as a statement"
        : (foreignWordHint(name, "statement") ?? "declare it with `procedure`"),
    });
    return [];
  }
  const procedure = elaborateProcedure(context, scope.names, entry, code, span);
  if (!procedure || !context.expansion.allowsUse(name, extentOfBody(procedure), span)) return [];
  if (procedure.parameters.length !== target.arguments.length) {
    context.report(
      "argument-count",
      span,
      `\`${name}\` takes ${procedure.parameters.length} arguments, but got ${target.arguments.length}`,
    );
    return [];
  }
  const values = target.arguments.map((value, i) => argument(context, scope, value, procedure.parameters[i]));
  return [{ kind: "call", procedure, arguments: values, span }];
}

/** Says what to write for the statement `a.f(…)`. */
function methodHint(context: Context, scope: Scope, node: Extract<Expression, { kind: "call" }>): string {
  const { callee } = node;
  const owner = callee.kind === "field" ? expression(context, scope, callee.object) : undefined;
  if (callee.kind !== "field" || owner?.type.kind !== "process")
    return "the language has no methods; write `insert x into s`, `remove x from s` or `append x to q`";
  const name = callee.field.text;
  const listed = (parts: readonly Expression[]): string => parts.map(({ span }) => spanText(span)).join(", ");
  if (owner.kind === "self")
    return `call a procedure of this process without \`self\`: \`${name}(${listed(node.arguments)})\``;
  const [kind] = owner.type.kinds;
  const declared = scope.names.procedures.get(kind)?.get(name)?.node.parameters;
  const parameters = [
    `owner: ${kind?.name}`,
    ...(declared?.map((one) => `${one.name.text}: ${spanText(one.type.span)}`) ?? ["…"]),
  ];
  return `only a process itself can call its procedures; send it a message, or change its \`shared\` fields in a top-level \`procedure ${name}(${parameters.join(", ")})\`, and call \`${name}(${listed([callee.object, ...node.arguments])})\``;
}

type Sending = Extract<Statement, { kind: "send" | "broadcast" | "reply" }>;

function send(context: Context, code: BlockContext, scope: Scope, node: Sending, message: Message, to: Expr): Stmt[] {
  const { span } = node;
  const { self } = scope;
  if (!self) {
    context.report("no-self", span, "only a process can send messages", { hint: "move the action into a process" });
    return [];
  }
  if (message.isNotice) {
    context.report("type-mismatch", span, "`disconnect` is a built-in message that only `fault disconnect` sends", {
      hint: "declare a message with another name",
    });
  } else if (!message.from.kinds.includes(self)) {
    context.report("type-mismatch", span, `${self.name} is not a declared sender of ${message.name}`, {
      expected: message.from.kinds.map((kind) => kind.name).join(" or "),
    });
  }
  code.sends?.(message);
  const from: Expr = { kind: "self", type: { kind: "process", kinds: [self] }, span };
  const fields = completeFields(context, scope, message, node.message);
  const generated = generatedFields(context, scope, message, to, span);
  return [
    ...refusal(context, scope, message, to),
    { kind: "send", message, fields: [...fields, ...generated], from, to, span },
    ...overheard(context, scope, message, fields, to),
  ];
}

/** With `Context.refusesHandshakes`, blocks a handshake whose receiver is Byzantine. */
function refusal(context: Context, { names }: Scope, message: Message, to: Expr): Stmt[] {
  const { byzantine } = names.hidden;
  if (!context.refusesHandshakes || !byzantine || !names.networks[message.network]?.handshake) return [];
  const { span } = to;
  return [{ kind: "require", condition: negation(isIn(to, readOf(byzantine, undefined, span), span), span), span }];
}

/** What the attacker learns from a `send`. */
function overheard(
  context: Context,
  { names }: Scope,
  message: Message,
  fields: readonly Expr[],
  to: Expr,
): readonly Stmt[] {
  const { attacker } = names.hidden;
  if (!attacker?.messages.includes(message)) return [];
  const { knowledge, span } = attacker;
  const deduction = new Deduction(context, knowledge, span);
  const then = fields.flatMap((field) => deduction.overhear(field));
  if (to.type.kind !== "set" || then.length === 0) return then;
  const hasReceivers = comparison(">", countOf(to, span), literalOf(0, span), span);
  return [{ kind: "if", condition: hasReceivers, then, otherwise: [], span }];
}

/** Sends to the given receivers, or by default to all possible receivers except the sender. */
function broadcast(
  context: Context,
  code: BlockContext,
  scope: Scope,
  node: Extract<Statement, { kind: "broadcast" }>,
): Stmt[] {
  const message = findMessage(context, scope, node.message);
  if (!message) return [];
  if (node.to) return send(context, code, scope, node, message, receivers(context, scope, message, node.to));
  const { span } = node;
  const type: Type = { kind: "set", item: message.to };
  const everyone: Expr = { kind: "domain", of: message.to, type, span };
  const { self } = scope;
  if (!self || !message.to.kinds.includes(self)) return send(context, code, scope, node, message, everyone);
  const own: Type = { kind: "process", kinds: [self] };
  const me: Expr = { kind: "set", items: [{ kind: "self", type: own, span }], type: { kind: "set", item: own }, span };
  return send(context, code, scope, node, message, {
    kind: "setOperation",
    operator: "minus",
    left: everyone,
    right: me,
    type,
    span,
  });
}

function reply(
  context: Context,
  code: BlockContext,
  scope: Scope,
  node: Extract<Statement, { kind: "reply" }>,
): Stmt[] {
  const message = findMessage(context, scope, node.message);
  if (!message) return [];
  const { sender } = scope;
  if (!sender) {
    context.report("reply-outside-handler", node.span, "`reply` is allowed only in a message handler", {
      hint: "use `send … to …`",
    });
    return [];
  }
  if (!compatible(message.to, sender.type)) {
    context.report(
      "type-mismatch",
      node.span,
      `cannot reply with ${message.name}, because the sender is not one of its declared receivers`,
      {
        expected: message.to.kinds.map((kind) => kind.name).join(" or "),
      },
    );
  }
  const statements = send(context, code, scope, node, message, localOf(sender, node.span));
  return statements.map((one) => (one.kind === "send" ? withReceiverCheck(one, scope) : one));
}

/**
 * Makes it a model error to reply to a process that is not a receiver. If the request must have been forged, that is no
 * mistake of the model, and the reply is discarded like any message to a Byzantine process.
 */
function withReceiverCheck(reply: Extract<Stmt, { kind: "send" }>, { names, senderKinds }: Scope): Stmt {
  const { message, to: sender, span } = reply;
  if (sender.type.kind !== "process") return reply;
  const { attacker, byzantine } = names.hidden;
  const others = sender.type.kinds.filter((kind) => !message.to.kinds.includes(kind));
  const onlyForged = others.filter((kind) => senderKinds && !senderKinds.includes(kind));
  const isImpersonated = attacker !== undefined && onlyForged.length > 0;
  if (onlyForged.length === others.length && !isImpersonated) return reply;
  const checked: Stmt = { ...reply, to: { kind: "checked", operand: sender, type: message.to, span } };
  const conditions = [
    ...(isImpersonated ? [domainOf({ kind: "process", kinds: onlyForged }, span)] : []),
    ...(byzantine ? [readOf(byzantine, undefined, span)] : []),
  ].map((discarded) => negation(isIn(sender, discarded, span), span));
  if (conditions.length === 0) return checked;
  return { kind: "if", condition: conjunctionOf(conditions, span), then: [checked], otherwise: [], span };
}

function goto(context: Context, code: BlockContext, scope: Scope, node: Extract<Statement, { kind: "goto" }>): Stmt[] {
  const { control } = code;
  if (control?.type.kind !== "variant") {
    context.report("goto-outside-task", node.span, "`goto` is allowed only in a step of a task", {
      hint: `set a \`volatile flag: Bool\` here, and test it in the step that should jump: \`if flag { flag := False; goto ${node.name.text} }\``,
    });
    return [];
  }
  const steps = control.type.cases.map((one) => one.name);
  const caseIndex = steps.indexOf(node.name.text);
  if (caseIndex < 0) {
    context.report("unknown-name", node.name.span, `the task has no step \`${node.name.text}\``, {
      expected: steps.join(", "),
    });
    return [];
  }
  return [
    setProgramCounter(control, caseIndex, scope, node.span),
    ...(code.beforeLeaving ?? []),
    { kind: "leave", span: node.span },
  ];
}

/** Sets the program counter of the current process's task to the step `caseIndex`. */
export function setProgramCounter(control: Variable, caseIndex: number, scope: Scope, span: Stmt["span"]): Stmt {
  const kinds = scope.self ? [scope.self] : [];
  const owner: Expr = { kind: "self", type: { kind: "process", kinds }, span };
  const value: Expr = { kind: "construct", caseIndex, arguments: [], type: control.type, span };
  return {
    kind: "assign",
    place: { root: { variable: control, owner }, path: [], type: control.type, span },
    value,
    span,
  };
}

function leave(
  context: Context,
  code: BlockContext,
  scope: Scope,
  node: Extract<Statement, { kind: "return" }>,
): Stmt[] {
  const { result } = code;
  if (node.value && result) {
    const value = expression(context, scope, node.value, result.type);
    const stored = coerce(context, value, result.type, "the return value", includes(result.type, value.type));
    return [assignment(result, undefined, stored, node.span), { kind: "leave", span: node.span }];
  }
  if (result) {
    context.report("return-value", node.span, "this operation must return a value", { expected: "`return …`" });
  } else if (node.value) {
    context.report("return-value", node.span, "cannot return a value here", {
      hint: "use `define` to compute a value; procedures only have effects",
    });
  } else if (code.control) {
    context.report("return-value", node.span, "`return` is not allowed in a step of a task; use `goto`");
  }
  return [...(code.beforeLeaving ?? []), { kind: "leave", span: node.span }];
}
