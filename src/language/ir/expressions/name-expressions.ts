/**
 * What a bare name means, in this order: a local; a field or define of the process whose code it is; state, parameters
 * and defines of the model; a member; a constructor; a type as the set of its values.
 */
import { closest, didYouMean, type Guidance, habitAdvice, replace, type Span } from "../../../base/source/index.ts";
import { literalOf, localOf } from "../model/builders.ts";
import type { Expr, Variable } from "../model/model.ts";
import { bool, never, type ProcessKind, type Type, type VariantType } from "../model/types.ts";
import type { Context } from "../names/context.ts";
import { findLocal, localNames, type Scope } from "../names/scope.ts";
import { worstPrivate } from "../names/usage.ts";
import { defineExpression } from "./defines.ts";
import { howToShare } from "./sharing.ts";

export function nameExpression(context: Context, scope: Scope, name: string, span: Span, expected?: Type): Expr {
  const local = findLocal(scope, name);
  if (local) return local.standsFor ? { ...local.standsFor, type: local.type, span } : localOf(local, span);
  if (name === "self") return selfExpression(context, scope, span);
  const { names } = scope;
  const field = names.fieldOf(scope.self, name);
  if (field && scope.self) return variableExpression(context, scope, field, span, selfOf(scope.self, span));
  const symbol = names.symbols.get(name);
  if (symbol) {
    const parameters = symbol.arguments.map(
      (argument): Expr => ({ kind: "local", local: argument, type: argument.type, span }),
    );
    return { kind: "apply", define: symbol.define, arguments: parameters, type: symbol.define.body.type, span };
  }
  const define = names.defineOf(scope.self, name);
  if (define) return defineExpression(context, scope, define, undefined, [], span);
  const variable = names.variables.get(name);
  if (variable) return variableExpression(context, scope, variable, span);
  const constant = names.constants.get(name);
  if (constant !== undefined) return literalOf(constant, span);
  const structured = names.structured.get(name);
  if (structured) return { ...structured, span };
  const member = names.members.get(name);
  if (member) return memberExpression(context, scope, name, member, span);
  if (name === "round" && names.hidden.round) return variableExpression(context, scope, names.hidden.round, span);
  const constructed = nullaryCase(context, scope, name, span, expected);
  if (constructed) return constructed;
  const type = typeOf(scope, name, span);
  if (type) return { kind: "domain", of: type, type: { kind: "set", item: type }, span };
  unknown(context, scope, name, span);
  return context.poison(span);
}

/** A type's name as a set of its values. */
function typeOf(scope: Scope, name: string, span: Span): Type | undefined {
  if (name === "Bool") return bool;
  return scope.names.resolve({ text: name, span });
}

function unknown(context: Context, scope: Scope, name: string, span: Span): void {
  if (!context.suggests) {
    context.report("unknown-name", span, `\`${name}\` is not declared`);
    return;
  }
  const near = closest(name, [
    ...localNames(scope),
    ...scope.names.visible(scope.self),
    "None",
    "Some",
    "True",
    "False",
    "self",
  ]);
  const elsewhere = [...scope.names.fields].find(([, fields]) => fields.has(name))?.[0];
  const advice = elsewhere
    ? { hint: `\`${name}\` is a field of ${elsewhere.name}: write \`p.${name}\` for some p of it` }
    : (numberedMember(scope, name, span) ?? didYouMean(near, span) ?? habitAdvice(span, "value"));
  context.report("unknown-name", span, `\`${name}\` is not declared`, advice);
}

/** `as n[1..3]` looks as if there were an `n[i]`. */
function numberedMember({ names }: Scope, prefix: string, span: Span): Guidance | undefined {
  const type = names.members.get(`${prefix}1`);
  if (!type || span.source.text[span.end] !== "[") return undefined;
  const { name } = type.kind === "process" ? type.kinds[0]! : type;
  return {
    hint: `the member with a number is \`${name}[i]\`, the number of a member \`index(p)\``,
    fix: replace(span, name),
  };
}

const selfOf = (kind: ProcessKind, span: Span): Expr => ({
  kind: "self",
  type: { kind: "process", kinds: [kind] },
  span,
});

function selfExpression(context: Context, scope: Scope, span: Span): Expr {
  if (scope.self) return selfOf(scope.self, span);
  context.report("no-self", span, "`self` has no meaning outside a process");
  return context.poison(span);
}

/** Reads a variable, if the scope may. */
export function variableExpression(context: Context, scope: Scope, variable: Variable, span: Span, owner?: Expr): Expr {
  const { usage } = scope;
  usage?.variables.add(variable);
  if (variable.storage === "ghost") {
    if (usage) usage.ghosts = true;
    if (!scope.ghosts) {
      context.report("ghost-read", span, `\`${variable.name}\` is a ghost: only properties and ghosts read it`, {
        hint: "make it a field if the protocol needs it",
      });
    }
  } else if (variable.process && variable.storage !== "shared") {
    const own = owner?.kind === "self";
    const whose = own ? "ownPrivate" : "otherPrivate";
    if (usage) usage[whose] = worstPrivate(usage[whose], variable);
    if (!own && scope.reads === "own") {
      context.report("private-field", span, `code can't read \`${variable.name}\` of another process`, {
        hint: `send it in a message, or ${howToShare(variable)}`,
      });
    }
  }
  return { kind: "read", variable, owner, type: variable.type, span };
}

function memberExpression(context: Context, scope: Scope, name: string, type: Type, span: Span): Expr {
  const free =
    scope.literalMembers ||
    (type.kind === "process" && type.kinds.every((kind) => kind.single || kind.ordered)) ||
    (type.kind === "symmetric" && type.ordered);
  if (!free) {
    const declared = type.kind === "symmetric" ? type.name : type.kind === "process" ? type.kinds[0]?.name : "";
    context.report(
      "unordered",
      span,
      `\`${name}\` names one member of ${declared}, whose members are interchangeable`,
      {
        hint: `declare ${declared} \`ordered\` if its members differ`,
      },
    );
  }
  return { kind: "member", name, type, span };
}

/** A case without arguments: of the expected type if it has one of that name, else of the only type that has. */
function nullaryCase(context: Context, scope: Scope, name: string, span: Span, expected?: Type): Expr | undefined {
  if (name === "None") {
    const item = expected?.kind === "option" ? expected.item : never;
    return { kind: "construct", caseIndex: 0, arguments: [], type: { kind: "option", item }, span };
  }
  const found = findCase(context, scope, name, span, expected);
  if (found === undefined || found === "ambiguous") return found && context.poison(span);
  if (found.type.cases[found.index]?.fields.length) {
    const fields = found.type.cases[found.index]?.fields.map((field) => field.name).join(", ");
    context.report("argument-count", span, `\`${name}\` needs its arguments`, { expected: `${name}(${fields})` });
    return context.poison(span);
  }
  return { kind: "construct", caseIndex: found.index, arguments: [], type: found.type, span };
}

/** The variant that `name` is a case of. */
export function findCase(
  context: Context,
  scope: Scope,
  name: string,
  span: Span,
  expected?: Type,
): { type: VariantType; index: number } | "ambiguous" | undefined {
  const indexIn = (type: VariantType) => type.cases.findIndex((one) => one.name === name);
  const at = (type: VariantType) => {
    context.listener?.case(span, type);
    return { type, index: indexIn(type) };
  };
  if (expected?.kind === "variant" && indexIn(expected) >= 0) return at(expected);
  const candidates = scope.names.cases.get(name) ?? [];
  const [only] = candidates;
  if (only && candidates.length === 1) return at(only);
  if (candidates.length === 0) return undefined;
  context.report(
    "ambiguous-case",
    span,
    `\`${name}\` is a case of ${candidates.map((type) => type.name).join(" and of ")}`,
    {
      hint: "give the context a type: `let x: T = …`",
    },
  );
  return "ambiguous";
}
