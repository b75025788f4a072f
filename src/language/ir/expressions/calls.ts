/** Lowers calls to constructors, definitions and built-in functions. */

import {
  closest,
  didYouMean,
  foreignWordGuidance,
  foreignWordHint,
  type Span,
  spanText,
} from "../../../base/source/index.ts";
import type { Expression } from "../../syntax/tree.ts";
import { type BitFunction, bitwiseBounds } from "../model/bits.ts";
import { literalOf, negation, readFor, readOf } from "../model/builders.ts";
import type { Builtin, Expr } from "../model/model.ts";
import { reaches } from "../model/other-states.ts";
import { compatible, includes } from "../model/relations.ts";
import { indexRange, isOrderedType, sizeOf } from "../model/type-facts.ts";
import { bool, integer, never, type Type } from "../model/types.ts";
import type { Context } from "../names/context.ts";
import { type HistoryEntry, hasConstructor } from "../names/names.ts";
import { findLocal, readGhost, type Scope } from "../names/scope.ts";
import { type BuiltinName, builtinNames } from "../program/builtin-names.ts";
import { actionReference, enabledExpression } from "./action-references.ts";
import { defineExpression } from "./defines.ts";
import { correct, incarnation, isKnown, membership, partitioned, timerState } from "./environment-reads.ts";
import { coerce, condition, expression, mismatchKind, typed, wrongCount } from "./expected.ts";
import { checkOldProcess } from "./frozen-names.ts";
import { inboxExpression, inFlightCall } from "./messages.ts";
import { findCase, qualifierOf } from "./name-expressions.ts";
import { temporal } from "./operators.ts";
import { isQuorum } from "./quorums.ts";
import { valueInSnapshot } from "./snapshots.ts";

type Call = Extract<Expression, { kind: "call" }>;

export function callExpression(context: Context, scope: Scope, node: Call, expected?: Type): Expr {
  const { callee, span } = node;
  if (callee.kind === "field") return memberCall(context, scope, node, callee);
  if (callee.kind !== "name") {
    context.report("not-callable", callee.span, "only a named function can be called", { expected: "f(x)" });
    return context.poison(span);
  }
  const { name } = callee;
  const names = scope.names.seenBy(name, callee.span);
  const own = callee.isBound ? undefined : names.defineOf(scope.self, name);
  const isExpectedCase =
    expected?.kind === "variant" &&
    expected.cases.some((one) => one.name === name) &&
    scope.names.mayBeCase(name, callee.span);
  const home = own || isExpectedCase ? undefined : names.imports.homeOf(name, callee.span);
  const define = findLocal(scope, name) ? undefined : (own ?? home?.defines.get(name));
  const builtin = builtins[name];
  // A definition or a case without parameters is a value, so it leaves `max(a, b)` its meaning, as a variable does.
  if (define && (define.node.parameters || !builtin || node.arguments.length === 0))
    return defineExpression(context, scope, define, undefined, node.arguments, span, home);
  if (builtin && !(isExpectedCase ? hasConstructor(expected, name) : scope.names.isConstructor(name, callee.span)))
    return builtin(context, scope, node);
  if (name === "Some") {
    const hint = expected?.kind === "option" ? expected.item : undefined;
    const [only] = node.arguments;
    if (!only || node.arguments.length > 1) return wrongCount(context, node, "Some(x)");
    const value = expression(context, scope, only, hint);
    return { kind: "construct", caseIndex: 1, arguments: [value], type: { kind: "option", item: value.type }, span };
  }
  const found = findCase(context, scope, name, callee.span, expected);
  if (found === "ambiguous") return context.poison(span);
  if (found) {
    const fields = found.type.cases[found.index]?.fields ?? [];
    if (fields.length !== node.arguments.length)
      return wrongCount(context, node, `${name}(${fields.map((field) => field.name).join(", ")})`);
    const errors = context.diagnostics.length;
    const values = node.arguments.map((argument, i) => {
      const type = fields[i]?.type ?? never;
      const value = typed(context, scope, argument, type, `\`${fields[i]?.name}\``);
      return coerce(context, value, type, `\`${fields[i]?.name}\``, includes(type, value.type));
    });
    if (!isExpectedCase && context.diagnostics.length === errors) checkAgainstBuiltin(context, scope, node);
    return { kind: "construct", caseIndex: found.index, arguments: values, type: found.type, span };
  }
  const known = [...scope.names.defines.keys(), ...builtinNames, ...scope.names.cases.keys()];
  const near = closest(name, known);
  const isReset = /^(?:initial|default)$/.test(name) && scope.reads === "own";
  const foreign = isReset ? { hint: foreignWordHint("reset", "statement") } : foreignWordGuidance(callee.span, "value");
  context.report(
    "unknown-name",
    callee.span,
    name === "fold" ? "this `fold` has no `for`" : `unknown function \`${name}\``,
    scope.names.imports.advice(name) ?? foreign ?? didYouMean(near, callee.span),
  );
  // The arguments of another language's function may bind names, as in `(a, x) => a + x`.
  if (!foreign) for (const argument of node.arguments) expression(context, scope, argument);
  return context.poison(span);
}

/**
 * Reports a call of a case that is also a valid call of a built-in function: `max(x, 3) = max(3, x)` could compare two
 * cases or two integers. It is an error even for a stored search, which may have been started with the other meaning.
 */
function checkAgainstBuiltin(context: Context, scope: Scope, node: Call): void {
  // In a component, the name of the callee has a prefix that its text lacks.
  const name = spanText(node.callee.span);
  const builtin = builtins[name];
  if (!builtin) return;
  const errors = context.diagnostics.length;
  builtin(context, { ...scope, usage: undefined }, node);
  if (context.diagnostics.length > errors) context.rollBack(errors);
  else
    context.report("shadowed-name", node.callee.span, `\`${name}\` could mean the case or the built-in function here`, {
      hint: "rename the case",
    });
}

/** `p.define(arguments)` and `Theory.define(arguments)`. */
function memberCall(context: Context, scope: Scope, node: Call, callee: Extract<Expression, { kind: "field" }>): Expr {
  const home = qualifierOf(context, scope, callee);
  if (home === "withheld") return context.poison(node.span);
  if (home) {
    const { text, span } = callee.field;
    const imported = home.defines.get(text);
    if (imported) return defineExpression(context, scope, imported, undefined, node.arguments, node.span, home);
    const [variant] = home.cases.get(text) ?? [];
    if (variant)
      return callExpression(context, scope, { ...node, callee: { kind: "name", name: text, span } }, variant);
    context.report(
      "unknown-name",
      span,
      `${home.unit} has no definition \`${text}\``,
      didYouMean(closest(text, home.defines.keys()), span),
    );
    return context.poison(node.span);
  }
  const owner = expression(context, scope, callee.object);
  const kind = owner.type.kind === "process" && owner.type.kinds.length === 1 ? owner.type.kinds[0] : undefined;
  const define = kind && scope.names.processDefines.get(kind)?.get(callee.field.text);
  if (define) return defineExpression(context, scope, define, owner, node.arguments, node.span);
  if (owner.type.kind !== "never")
    context.report("not-callable", callee.span, `\`${callee.field.text}\` is not callable`, {
      expected: "a definition of the process",
      hint: foreignWordHint(callee.field.text, "value"),
    });
  return context.poison(node.span, owner);
}

type BuiltIn = (context: Context, scope: Scope, node: Call) => Expr;

/** A built-in function of one argument, whose result type is computed from the argument's type. */
function one(name: Builtin, accepts: (type: Type) => boolean, wanted: string, result: (type: Type) => Type): BuiltIn {
  return (context, scope, node) => {
    const [only] = node.arguments;
    if (!only || node.arguments.length > 1) return wrongCount(context, node, `one argument: ${wanted}`);
    const value = expression(context, scope, only);
    if (value.type.kind === "never") return value;
    if (!accepts(value.type)) {
      mismatchKind(context, value, wanted);
      return context.poison(node.span);
    }
    return { kind: "builtin", name, arguments: [value], type: result(value.type), span: node.span };
  };
}

const isCollection = (type: Type) =>
  type.kind === "set" || type.kind === "seq" || type.kind === "bag" || type.kind === "map";
const isSequence = (type: Type) => type.kind === "seq";
const itemOf = (type: Type) => (type.kind === "seq" || type.kind === "set" || type.kind === "bag" ? type.item : never);

const tail = (type: Type): Type => (type.kind === "seq" ? { ...type, max: Math.max(0, type.max - 1) } : type);

function absolute(type: Type): Type {
  if (type.kind !== "int") return type;
  const largest = Math.max(Math.abs(type.low), Math.abs(type.high));
  return integer(type.low <= 0 && type.high >= 0 ? 0 : Math.min(Math.abs(type.low), Math.abs(type.high)), largest);
}

/** `min` or `max` of two or more integers, or of a set of integers. */
function extreme(name: "min" | "max"): BuiltIn {
  return (context, scope, node) => {
    const [first, ...rest] = node.arguments;
    if (!first) return wrongCount(context, node, `${name}(a, b) or ${name}(set)`);
    if (rest.length === 0) {
      const value = expression(context, scope, first);
      if (value.type.kind === "never") return value;
      if (value.type.kind !== "set" || (value.type.item.kind !== "int" && value.type.item.kind !== "never")) {
        mismatchKind(context, value, "two or more integers, a set of integers, or `e for x in S`");
        return context.poison(node.span);
      }
      return { kind: "builtin", name, arguments: [value], type: value.type.item, span: node.span };
    }
    const values = node.arguments.map((argument) =>
      typed(context, scope, argument, integer(0, 0), `an argument of \`${name}\``),
    );
    const bounds = values.map((value) => (value.type.kind === "int" ? value.type : integer(0, 0)));
    const pick = name === "min" ? Math.min : Math.max;
    const type = integer(pick(...bounds.map((bound) => bound.low)), pick(...bounds.map((bound) => bound.high)));
    return { kind: "builtin", name, arguments: values, type, span: node.span };
  };
}

const sumOfSet = one(
  "sum",
  (type) => type.kind === "set" && type.item.kind === "int",
  "a set of integers, or `e for x in S`",
  () => integer(-Infinity, Infinity),
);

const sum: BuiltIn = (context, scope, node) => {
  const call = sumOfSet(context, scope, node);
  if (call.kind === "builtin" && call.name === "sum" && mergesStoredValues(context, call.arguments[0]!))
    context.reportAmbiguity({
      rule: "type-mismatch",
      span: node.span,
      message: "this is the sum of a set, so equal values are added only once",
      hint: "to add every value, write `sum(e for x in S)` or `a + b`; to add the distinct values, write `sum(v for v in { … })`",
    });
  return call;
};

/** Whether `set` collects values that it looks up in several places, as `{ p.balance for p in Node }` does. */
function mergesStoredValues(context: Context, set: Expr): boolean {
  const isLookedUp = (value: Expr): boolean =>
    reaches(value, ({ kind }) => kind === "read" || kind === "index" || kind === "field" || kind === "caseField");
  if (set.kind === "setOf") return isLookedUp(set.value);
  if (set.kind === "set") return set.items.length > 1 && set.items.some(isLookedUp);
  if (set.kind === "apply") return mergesStoredValues(context, set.define.body);
  if (set.kind === "old" || set.kind === "checked") return mergesStoredValues(context, set.operand);
  const binding = set.kind === "local" ? context.bindings.get(set.local.id) : undefined;
  return binding !== undefined && "values" in binding && mergesStoredValues(context, binding.values[0]!);
}

const index: BuiltIn = (context, scope, node) => {
  const [only] = node.arguments;
  if (!only || node.arguments.length > 1) return wrongCount(context, node, "index(p)");
  const member = expression(context, scope, only);
  const { type } = member;
  if (type.kind === "never") return member;
  if (!isOrderedType(type)) {
    context.report("unordered", member.span, "the members of this type are unordered, so they have no index", {
      expected: "a member of a type declared `ordered`",
    });
    return context.poison(node.span);
  }
  const range = indexRange(type);
  return { kind: "builtin", name: "index", arguments: [member], type: range, span: node.span };
};

const indexOf: BuiltIn = (context, scope, node) => {
  const [first, second] = node.arguments;
  if (!first || !second || node.arguments.length > 2) return wrongCount(context, node, "indexOf(sequence, item)");
  const sequence = expression(context, scope, first);
  if (sequence.type.kind !== "seq") {
    mismatchKind(context, sequence, "a sequence");
    return context.poison(node.span, sequence);
  }
  const item = typed(context, scope, second, sequence.type.item, "the item");
  const type = integer(1, Math.max(1, sequence.type.max));
  return { kind: "builtin", name: "indexOf", arguments: [sequence, item], type, span: node.span };
};

function bits(name: BitFunction): BuiltIn {
  return (context, scope, node) => {
    if (node.arguments.length !== 2) return wrongCount(context, node, `${name}(a, b)`);
    const [a, b] = node.arguments.map((one) => typed(context, scope, one, integer(0, 0), `an argument of \`${name}\``));
    if (a?.type.kind !== "int" || b?.type.kind !== "int") return context.poison(node.span, a!, b!);
    return { kind: "builtin", name, arguments: [a, b], type: bitwiseBounds(name, a.type, b.type), span: node.span };
  };
}

const old: BuiltIn = (context, scope, node) => {
  const [only] = node.arguments;
  if (!only || node.arguments.length > 1) return wrongCount(context, node, "old(e)");
  if (scope.snapshot) return valueInSnapshot(context, scope, scope.snapshot, only, node.span);
  if (scope.usage) scope.usage.old = true;
  if (!scope.old) {
    context.report("old-outside-step", node.span, "`old` cannot be used here, because there is no previous state", {
      hint: "use it in actions, step invariants, step axioms and `reachable` claims",
    });
  }
  const operand = expression(context, scope, only);
  checkOldProcess(context, operand);
  return { kind: "old", operand, type: operand.type, span: node.span };
};

/**
 * A predicate on a process that queries the environment, such as `up`. Applied to a set of processes, it returns the
 * subset for which it holds.
 */
function processPredicate(answer: (context: Context, scope: Scope, process: Expr, span: Span) => Expr): BuiltIn {
  return (context, scope, node) => {
    const [only] = node.arguments;
    if (!only || node.arguments.length > 1) return wrongCount(context, node, "one process");
    const process = expression(context, scope, only);
    const { type } = process;
    if (type.kind === "set" && type.item.kind === "process") {
      const local = context.local("p", type.item);
      const value: Expr = { kind: "local", local, type: type.item, span: node.span };
      const where = answer(context, scope, value, node.span);
      return { kind: "setOf", value, binders: [{ local, domain: process }], where, type, span: node.span };
    }
    if (type.kind !== "process") {
      mismatchKind(context, process, "a process");
      return context.poison(node.span, process);
    }
    return answer(context, scope, process, node.span);
  };
}

/** The history named by the first argument. Undefined if that argument or the history's declaration has an error. */
function historyIn(context: Context, { names }: Scope, node: Call): HistoryEntry | undefined {
  const [first = node] = node.arguments;
  if (first.kind === "name" && names.histories.has(first.name)) return names.histories.get(first.name);
  context.report("unknown-name", first.span, "this is not the name of a history", {
    expected: [...names.histories.keys()].join(", ") || "a declared `history`",
  });
  return undefined;
}

/**
 * True if the monitor has at least one candidate linearization. Without a monitor it is false, so that no property can
 * hold by accident.
 */
const linearizable: BuiltIn = (context, scope, node) => {
  const { span } = node;
  if (node.arguments.length !== 1) return wrongCount(context, node, "a history");
  const entry = historyIn(context, scope, node);
  if (!entry) return context.poison(span);
  readGhost(context, scope, span, "`linearizable` counts as a ghost");
  const { monitor, history } = entry;
  const domain: Expr = monitor
    ? readOf(monitor.ways, undefined, span)
    : { kind: "domain", of: bool, type: { kind: "set", item: bool }, span };
  const body = literalOf(monitor !== undefined, span);
  return {
    kind: "quantifier",
    quantifier: "exists",
    binders: [{ local: history.witness, domain }],
    body,
    type: bool,
    span,
  };
};

const idle: BuiltIn = (context, scope, node) => {
  const [, client, more] = node.arguments;
  if (!client || more) return wrongCount(context, node, "a history and a client");
  const entry = historyIn(context, scope, node);
  if (!entry) return context.poison(node.span);
  const given = typed(context, scope, client, entry.by, "the client");
  // Other clients are the keys of a map, whose lookup checks them.
  const owner =
    entry.by.kind === "process"
      ? coerce(context, given, entry.by, "the client", includes(entry.by, given.type))
      : given;
  return negation(readFor(entry.pending, owner, node.span), node.span);
};

const taken: BuiltIn = (context, scope, node) => {
  if (node.arguments.length === 0) return wrongCount(context, node, "taken(action)");
  if (!scope.temporal)
    context.report("temporal", node.span, "`taken` is a temporal operator and cannot be used in a state formula", {
      hint: "use it in a `property` or an `axiom`",
    });
  if (scope.usage) scope.usage.temporal = true;
  const references = node.arguments.map((argument) => actionReference(context, scope, argument));
  return { kind: "taken", references, type: bool, span: node.span };
};

const enabled: BuiltIn = (context, scope, node) => {
  const [only] = node.arguments;
  if (!only || node.arguments.length > 1) return wrongCount(context, node, "enabled(action)");
  return enabledExpression(context, scope, only, node.span);
};

const canReach: BuiltIn = (context, scope, node) => {
  const [goal] = node.arguments;
  if (!goal || node.arguments.length > 1) return wrongCount(context, node, "canReach(P)");
  if (!scope.reaching)
    context.report("temporal", node.span, "`canReach` depends on future states and cannot be used here", {
      hint: "use it in an `invariant`, a `property` or an `axiom`",
    });
  if (scope.usage) scope.usage.reaching = true;
  // The goal must not contain temporal operators.
  const operands = [condition(context, { ...scope, temporal: false, reaching: true, old: false }, goal)];
  return { kind: "temporal", operator: "canReach", operands, type: bool, span: node.span };
};

const initially: BuiltIn = (context, scope, node) =>
  node.arguments.length === 1
    ? temporal(context, scope, node.span, "initially", "initially", node.arguments)
    : wrongCount(context, node, "initially(P)");

const toSet = one(
  "toSet",
  (type) => isSequence(type) || type.kind === "bag",
  "a sequence or a bag",
  (type) => ({ kind: "set", item: itemOf(type) }),
);

function isRelation(type: Type): boolean {
  if (type.kind !== "set") return false;
  const { item } = type;
  return (
    item.kind === "never" ||
    (item.kind === "tuple" && item.items.length === 2 && compatible(item.items[0]!, item.items[1]!))
  );
}

/** `freshPick` lowers the valid use. */
const fresh: BuiltIn = (context, _scope, { span }) => {
  context.report("fresh", span, "`fresh` must be the only domain of a `pick`, with a declared type as its argument", {
    expected: "pick n in fresh(Nonce)",
  });
  return context.poison(span);
};

/** A definition with parameters or a case with fields hides a function of the same name, so a new row breaks no model. */
const builtins: Readonly<Record<string, BuiltIn>> = Object.assign(Object.create(null) as Record<string, BuiltIn>, {
  len: one("len", isCollection, "a set, sequence, map or bag", (type) => integer(0, sizeOf(type))),
  count: one(
    "len",
    (type) => isCollection(type) && type.kind !== "map",
    "a set, a sequence or a bag",
    (type) => integer(0, sizeOf(type)),
  ),
  sum,
  min: extreme("min"),
  max: extreme("max"),
  abs: one("abs", (type) => type.kind === "int", "an integer", absolute),
  subsets: one(
    "subsets",
    (type) => type.kind === "set",
    "a set",
    (type) => ({ kind: "set", item: type }),
  ),
  isQuorum,
  index,
  head: one("head", isSequence, "a sequence", itemOf),
  last: one("last", isSequence, "a sequence", itemOf),
  tail: one("tail", isSequence, "a sequence", tail),
  toSet,
  indexOf,
  bitAnd: bits("bitAnd"),
  bitOr: bits("bitOr"),
  bitXor: bits("bitXor"),
  old,
  up: processPredicate((context, scope, process, span) => membership(context, scope, "up", process, span)),
  paused: processPredicate((context, scope, process, span) => membership(context, scope, "paused", process, span)),
  byzantine: processPredicate((context, scope, process, span) =>
    membership(context, scope, "byzantine", process, span),
  ),
  correct: processPredicate(correct),
  partitioned,
  running: timerState("running"),
  expired: timerState("expired"),
  inbox: inboxExpression,
  idle,
  linearizable,
  taken,
  enabled,
  canReach,
  initially,
  closure: one("closure", isRelation, "a set of pairs of one type, such as `{ (n, next[n]) for n in S }`", (type) => ({
    kind: "set",
    item: itemOf(type),
  })),
  fresh,
  known: isKnown,
  inFlight: inFlightCall("inFlight"),
  copies: inFlightCall("copies"),
  incarnation,
} satisfies Record<BuiltinName, BuiltIn>);
