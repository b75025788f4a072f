/** Summarizes what an action may read, write and send, and what it does on every path, from its text alone. */
import { cached } from "../../base/support/index.ts";
import {
  type Action,
  conjunctsOf,
  type Expr,
  eachStatement,
  type Local,
  type Message,
  partsOf,
  partsOfSetLocal,
  type Stmt,
  type Variable,
} from "../../language/ir/index.ts";
import { eachRead } from "./reads.ts";
import { isOwn, type Trend, unchecked, writesOf } from "./trends.ts";

export type Send = Extract<Stmt, { readonly kind: "send" }>;

/** A `send` that every completed execution of the action performs. */
export interface CertainSend {
  readonly statement: Send;
  /** The definitions of the locals in scope, in order. */
  readonly locals: ReadonlyMap<number, Expr>;
  /** The variables that may have been written before the send. */
  readonly written: ReadonlySet<Variable>;
}

export interface ActionSummary {
  readonly reads: ReadonlySet<Variable>;
  readonly writes: ReadonlyMap<Variable, Trend>;
  /** The variables that every execution strictly increases or decreases. */
  readonly advances: readonly Variable[];
  readonly sends: readonly Send[];
  readonly messages: ReadonlySet<Message>;
  /** The message types that it looks for in the network. */
  readonly queries: ReadonlySet<Message>;
  readonly certainSends: readonly CertainSend[];
  /** Whether it uses `enabled` or `urgent`, and so may depend on anything. */
  readonly isOpaque: boolean;
  /** Whether it writes nothing and sends at most one message. */
  readonly onlySendsOne: boolean;
  /**
   * A parameter that partitions the action: instances that differ in it send to different processes and access
   * different entries of the variables that they write, so they commute. `counters` are the exception: they are only
   * incremented.
   */
  readonly key: { readonly parameter: Local; readonly counters: ReadonlySet<Variable> } | undefined;
}

const summaries = new WeakMap<Action, ActionSummary>();

export const summaryOf = (action: Action): ActionSummary => cached(summaries, action, () => summarize(action));

function summarize(action: Action): ActionSummary {
  const { conditions, guard, bound, parameters, body } = action;
  const [reads, queries] = [new Set<Variable>(), new Set<Message>()];
  let isOpaque = false;
  const statements: Stmt[] = [];
  eachStatement(body, (statement) => statements.push(statement));
  eachRead([conditions, guard, bound, parameters, body], {
    read: (variable) => reads.add(variable),
    peek: (_kind, message) => {
      if (message) queries.add(message);
      else isOpaque = true;
    },
  });
  const { trends: writes, strict } = writesOf(action);
  const sends = statements.filter((one) => one.kind === "send");
  const certain = certainEffectsOf(body, strict);
  const isSingle = sends.length === 1 && sends[0]!.to.type.kind !== "set";
  return {
    reads,
    writes,
    advances: certain.advances.filter((variable) => writes.get(variable) !== "any"),
    sends,
    messages: new Set(sends.map(({ message }) => message)),
    queries,
    certainSends: certain.sends,
    isOpaque,
    onlySendsOne: writes.size === 0 && isSingle && !action.receives && !statements.some(({ kind }) => kind === "for"),
    key: sends.some(({ message }) => queries.has(message)) ? undefined : keyOf(action, writes),
  };
}

/** Collects the effects outside all branches and loops, up to the first statement that may leave the block. */
function certainEffectsOf(body: readonly Stmt[], strict: ReadonlySet<Stmt>) {
  const sends: CertainSend[] = [];
  const advances: Variable[] = [];
  const locals = new Map<number, Expr>();
  /** The locals that `pick` binds have no definition, and `written` makes other definitions stale. */
  const written = new Set<Variable>();
  const called = new Set<object>();
  const visit = (statements: readonly Stmt[]): void => {
    for (const statement of statements) {
      if (statement.kind === "send") sends.push({ statement, locals: new Map(locals), written: new Set(written) });
      else if (statement.kind === "let") locals.set(statement.local.id, statement.value);
      else if (statement.kind === "pick") visit(statement.body);
      else if (statement.kind === "call" && !called.has(statement.procedure)) {
        called.add(statement.procedure);
        for (const [at, { id }] of statement.procedure.parameters.entries()) locals.set(id, statement.arguments[at]!);
        visit(statement.procedure.body);
      } else if (statement.kind === "assign" && strict.has(statement)) advances.push(statement.place.root.variable);
      let mayLeave = false;
      eachStatement([statement], (inner) => {
        if (inner.kind === "assign") written.add(inner.place.root.variable);
        mayLeave ||= inner.kind === "leave" && statement.kind !== "call";
      });
      if (mayLeave) return;
    }
  };
  visit(body);
  return { sends, advances };
}

/** Whether the recipients of a send certainly exclude the sender. */
export function excludesSelf({ guard, parameters }: Action, { to }: Send): boolean {
  const recipient = unchecked(to);
  if (recipient.kind !== "local") return lacksSelf(recipient);
  const isRecipient = (expr: Expr) => isLocal(expr, recipient.local);
  return (
    parameters.some(({ local, domain }) => local.id === recipient.local.id && lacksSelf(domain)) ||
    conjunctsOf(guard).some((part) =>
      part.kind === "compare" && part.operator !== "=" && !part.operator.match(/[<>]=/)
        ? [part.left, part.right].some(isRecipient) && [part.left, part.right].some(({ kind }) => kind === "self")
        : part.kind === "setOperation" && part.operator === "in" && isRecipient(part.left) && lacksSelf(part.right),
    )
  );
}

function lacksSelf(given: Expr): boolean {
  const set = unchecked(given);
  if (set.kind === "apply") return set.self?.kind === "self" && lacksSelf(set.define.body);
  if (set.kind !== "setOperation" || set.operator !== "minus") return false;
  const removed = unchecked(set.right);
  return lacksSelf(set.left) || (removed.kind === "set" && removed.items.some(({ kind }) => kind === "self"));
}

function isLocal(given: Expr, { id }: Local): boolean {
  const expr = unchecked(given);
  return expr.kind === "local" && expr.local.id === id;
}

function keyOf(action: Action, writes: ReadonlyMap<Variable, Trend>): ActionSummary["key"] {
  for (const { local: parameter } of action.parameters) {
    const counters = countersIfPartitioned(action, parameter, writes);
    if (counters) return { parameter, counters };
  }
  return undefined;
}

function countersIfPartitioned(
  { conditions, guard, bound, parameters, body }: Action,
  parameter: Local,
  writes: ReadonlyMap<Variable, Trend>,
): ReadonlySet<Variable> | undefined {
  const [counters, keyed] = [new Set<Variable>(), new Set<Variable>()];
  const isKey = (expr: Expr | undefined) => expr !== undefined && isLocal(expr, parameter);
  const isRead = (given: Expr, variable?: Variable) => {
    const expr = unchecked(given);
    return expr.kind === "read" && isOwn(expr) && (!variable || expr.variable === variable);
  };
  const readsEntry = (expr: Expr) => {
    const read = unchecked(expr);
    if (read.kind === "read") keyed.add(read.variable);
    return true;
  };
  /** Whether the key's membership in the set depends only on the key's own entries. */
  const isFineSet = (set: Expr): boolean =>
    isRead(set)
      ? readsEntry(set)
      : set.kind === "setOperation"
        ? isFineSet(set.left) && isFineSet(set.right)
        : isFine(set);
  const isFine = (expr: Expr): boolean => {
    if (expr.kind === "read" && writes.has(expr.variable)) return false;
    if (expr.kind === "index" && isKey(expr.index) && isRead(expr.collection)) return readsEntry(expr.collection);
    if (expr.kind === "setOperation" && expr.operator.endsWith("in") && isKey(expr.left)) return isFineSet(expr.right);
    return partsOf(expr).every(isFine) && (expr.kind !== "apply" || isFine(expr.define.body));
  };
  const areFine = (parts: readonly (Expr | undefined)[]) => parts.every((part) => !part || isFine(part));
  const isFineStatement = (statement: Stmt): boolean => {
    switch (statement.kind) {
      case "assign": {
        const { root, path } = statement.place;
        const value = unchecked(statement.value);
        const [first] = path;
        if (!isOwn(root)) return false;
        if (!first && value.kind === "arithmetic") {
          counters.add(root.variable);
          const isStep = value.operator === "+" && value.right.kind === "literal" && Number(value.right.value) > 0;
          return isStep && isRead(value.left, root.variable);
        }
        keyed.add(root.variable);
        if (first)
          return (
            first.kind === "index" &&
            isKey(first.index) &&
            areFine([value, ...path.map((step) => (step.kind === "index" ? step.index : undefined))])
          );
        const isOfItem = value.kind === "builtin" && (value.name === "insert" || value.name === "remove");
        return (
          isOfItem &&
          root.variable.type.kind === "set" &&
          isRead(value.arguments[0]!, root.variable) &&
          isKey(value.arguments[1])
        );
      }
      case "send":
        return isKey(statement.to) && areFine(statement.fields);
      case "discard":
        return false;
      case "setLocal":
        return areFine(partsOfSetLocal(statement));
      case "let":
        return isFine(statement.value);
      case "if":
      case "require":
      case "assert":
        return isFine(statement.condition);
      case "match":
        return isFine(statement.subject);
      case "for":
      case "pick":
        return areFine([statement.where, ...statement.binders.map(({ domain }) => domain)]);
      case "call":
        return areFine(statement.arguments);
      case "leave":
        return true;
    }
  };
  let isPartitioned =
    areFine([guard, bound, ...conditions.map(({ condition }) => condition)]) &&
    parameters.every(({ local, domain }) => (local === parameter ? isFineSet(domain) : isFine(domain)));
  eachStatement(body, (statement) => {
    isPartitioned &&= isFineStatement(statement);
  });
  return isPartitioned && ![...counters].some((variable) => keyed.has(variable)) ? counters : undefined;
}
