/**
 * Resolves a bare name, trying in order: a local; a field or definition of the current process; a top-level variable,
 * parameter or definition; a member; a constructor; a type, which denotes the set of its values; and an imported name.
 */

import {
  closest,
  didYouMean,
  foreignWordGuidance,
  type Guidance,
  replace,
  type Span,
} from "../../../base/source/index.ts";
import { type Expression, nodesIn, type Statement } from "../../syntax/tree.ts";
import { literalOf, localOf, self as selfOf } from "../model/builders.ts";
import type { Expr, Variable } from "../model/model.ts";
import { bool, never, type Type, type VariantType } from "../model/types.ts";
import type { Context } from "../names/context.ts";
import type { Names } from "../names/names.ts";
import { findLocal, localNames, readGhost, reportRestrictedRead, type Scope } from "../names/scope.ts";
import { caseNamesAt, caseNamesInType } from "../program/component-names.ts";
import { defineExpression } from "./defines.ts";
import { howToShare } from "./sharing.ts";

export function nameExpression(context: Context, scope: Scope, name: string, span: Span, expected?: Type): Expr {
  const local = findLocal(scope, name);
  if (local) {
    context.readLocals.add(local);
    const { standsFor, isCondition, type } = local;
    return standsFor ? { ...standsFor, type, span: isCondition ? standsFor.span : span } : localOf(local, span);
  }
  if (name === "self") return selfExpression(context, scope, span);
  const names = scope.names.seenBy(name, span);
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
  if (constant !== undefined) return literalOf(constant, span, names.formulas.get(name));
  const structured = names.structured.get(name);
  if (structured) return withSpan(context, structured, span);
  if (name === "round" && names.hidden.round && !names.members.has(name))
    return variableExpression(context, scope, names.hidden.round, span);
  return typeLevelName(context, scope, name, span, expected);
}

/** Resolves a name that a type or process declares, or else an imported one. No variable or definition hides it. */
export function typeLevelName(context: Context, scope: Scope, name: string, span: Span, expected?: Type): Expr {
  const names = scope.names.seenBy(name, span);
  const member = names.members.get(name);
  if (member) return memberExpression(context, scope, name, member, span);
  const constructed = nullaryCase(context, scope, name, span, expected);
  if (constructed) return constructed;
  const type = typeOf(scope, name, span);
  if (type) return { kind: "domain", of: type, type: { kind: "set", item: type }, span };
  const home = names.imports.homeOf(name, span);
  if (home) return nameExpression(context, scopeIn(scope, home), name, span, expected);
  reportUnknownName(context, scope, name, span);
  return context.poison(span);
}

/** A copy of `value` at another location. */
export function withSpan(context: Context, value: Expr, span: Span): Expr {
  const copy = { ...value, span };
  const declared = context.declaredTypes.get(value);
  if (declared) context.declaredTypes.set(copy, declared);
  return copy;
}

/** The scope in which an imported name is resolved. */
export const scopeIn = (scope: Scope, names: Names): Scope => ({ ...scope, names, self: undefined, locals: undefined });

/** For `Theory.name`, the theory's exports. It is `"withheld"`, after an error, if the name cannot be imported. */
export function qualifierOf(
  context: Context,
  scope: Scope,
  { object, field }: Extract<Expression, { kind: "field" }>,
): Names | "withheld" | undefined {
  if (object.kind !== "name" || findLocal(scope, object.name)) return undefined;
  const names = scope.names.seenBy(object.name, object.span);
  if (names.isTaken(object.name, scope.self)) return undefined;
  const home = names.imports.theory(object.name);
  const advice = home && names.imports.advice(field.text, object.name);
  if (!advice) return home;
  context.report("unknown-name", field.span, `${object.name} does not export \`${field.text}\``, advice);
  return "withheld";
}

/** Resolves a type name that is used as the set of its values. */
function typeOf(scope: Scope, name: string, span: Span): Type | undefined {
  if (name === "Bool") return bool;
  return scope.names.resolve({ text: name, span });
}

function reportUnknownName(context: Context, scope: Scope, name: string, span: Span): void {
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
  const advice =
    localOfOtherStep(scope, name) ??
    (elsewhere
      ? { hint: `\`${name}\` is a field of ${elsewhere.name}; write \`p.${name}\`, where p is a process of that type` }
      : (numberedMember(scope, name, span) ??
        scope.names.imports.advice(name) ??
        didYouMean(near, span) ??
        foreignWordGuidance(span, "value")));
  context.report("unknown-name", span, `\`${name}\` is not declared`, advice);
}

/** A hint for a name that another step of the same task binds. */
function localOfOtherStep({ otherSteps }: Scope, name: string): Guidance | undefined {
  const binds = (node: Statement): boolean =>
    node.kind === "let"
      ? node.name.text === name
      : node.kind === "pick" && node.binders.some((one) => one.name.text === name);
  const step = otherSteps?.find(({ body }) => (nodesIn(body) as readonly Statement[]).some(binds));
  if (!step) return undefined;
  return {
    hint: `\`${name}\` is local to the step \`${step.name.text}\`; to keep a value between steps, assign it to a field: \`volatile ${name}: T = …\``,
  };
}

/** A hint for `n[i]`, which the declaration `as n[1..3]` makes look valid. */
function numberedMember({ names }: Scope, prefix: string, span: Span): Guidance | undefined {
  const type = names.members.get(`${prefix}1`);
  if (!type || span.source.text[span.end] !== "[") return undefined;
  const { name } = type.kind === "process" ? type.kinds[0]! : type;
  return {
    hint: `write \`${name}[i]\` for the member with index i, and \`index(p)\` for the index of a member`,
    fix: replace(span, name),
  };
}

function selfExpression(context: Context, scope: Scope, span: Span): Expr {
  if (scope.self) return selfOf(scope.self, span);
  context.report("no-self", span, "`self` can be used only inside a process");
  return context.poison(span);
}

/** Lowers a read of a variable, and checks that the scope allows it. */
export function variableExpression(context: Context, scope: Scope, variable: Variable, span: Span, owner?: Expr): Expr {
  const { usage } = scope;
  usage?.variables.add(variable);
  if (variable.storage === "ghost") {
    readGhost(context, scope, span, `\`${variable.name}\` is a ghost`);
  } else if (variable.process && variable.storage !== "shared") {
    const own = owner?.kind === "self";
    const whose = own ? "ownPrivate" : "otherPrivate";
    if (usage) usage[whose] ??= variable;
    if (!own && scope.reads === "own") {
      reportRestrictedRead(context, scope, {
        rule: "private-field",
        span,
        message: `code cannot read \`${variable.name}\` of another process`,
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
      `\`${name}\` refers to a specific member of ${declared}, whose members are interchangeable`,
      {
        hint: `declare ${declared} \`ordered\` if its members need to be distinguished`,
      },
    );
  }
  context.sizes?.named(name, type, span);
  return { kind: "member", name, type, span };
}

/**
 * Lowers a constructor with no arguments. It belongs to the expected type if that has such a case, and otherwise to the
 * only type that does.
 */
function nullaryCase(context: Context, scope: Scope, name: string, span: Span, expected?: Type): Expr | undefined {
  if (name === "None") {
    const item = expected?.kind === "option" ? expected.item : never;
    return { kind: "construct", caseIndex: 0, arguments: [], type: { kind: "option", item }, span };
  }
  const found = findCase(context, scope, name, span, expected);
  if (found === undefined || found === "ambiguous") return found && context.poison(span);
  if (found.type.cases[found.index]?.fields.length) {
    const fields = found.type.cases[found.index]?.fields.map((field) => field.name).join(", ");
    context.report("argument-count", span, `\`${name}\` requires arguments`, { expected: `${name}(${fields})` });
    return context.poison(span);
  }
  return { kind: "construct", caseIndex: found.index, arguments: [], type: found.type, span };
}

/** Finds the variant type that has a case `name`. */
export function findCase(
  context: Context,
  scope: Scope,
  name: string,
  span: Span,
  expected?: Type,
): { type: VariantType; index: number } | "ambiguous" | undefined {
  const meanings = caseNamesAt(name, span);
  const indexIn = (type: VariantType) => type.cases.findIndex((one) => caseNamesInType(name, span).includes(one.name));
  const at = (type: VariantType) => {
    context.listener?.case(span, type);
    return { type, index: indexIn(type) };
  };
  if (expected?.kind === "variant" && indexIn(expected) >= 0 && scope.names.mayBeCase(name, span)) return at(expected);
  const { cases, imports } = scope.names.seenBy(name, span);
  const candidates = meanings.flatMap((one) => cases.get(one) ?? imports.homeOf(one, span)?.cases.get(one) ?? []);
  const [only] = candidates;
  if (only && candidates.length === 1) return at(only);
  if (candidates.length === 0) return undefined;
  context.report(
    "ambiguous-case",
    span,
    `\`${name}\` is ambiguous, because it is a case of ${candidates.map((type) => type.name).join(" and of ")}`,
    {
      hint: "add a type annotation: `let x: T = …`",
    },
  );
  return "ambiguous";
}
