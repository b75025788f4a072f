/**
 * The direct children of each kind of expression and statement, shared by all traversals. The switches are exhaustive,
 * so a new kind does not compile until it is added here.
 */
import type { Binder, Expr, Local, PathStep, Stmt } from "./model.ts";

const present = (items: readonly (Expr | undefined)[]): readonly Expr[] => items.filter((item) => item !== undefined);
const domains = (binders: readonly Binder[]): readonly Expr[] => binders.map(({ domain }) => domain);
const indices = (path: readonly PathStep[]): readonly Expr[] =>
  path.flatMap((step) => (step.kind === "index" ? [step.index] : []));

/** The direct subexpressions of `expr`, generally in source order. */
export function partsOf(expr: Expr): readonly Expr[] {
  switch (expr.kind) {
    case "literal":
    case "member":
    case "self":
    case "local":
    case "domain":
    case "inbox":
    case "urgent":
      return [];
    case "checked":
    case "not":
    case "negate":
    case "is":
    case "caseField":
    case "old":
      return [expr.operand];
    case "read":
      return present([expr.owner]);
    case "construct":
    case "builtin":
      return expr.arguments;
    case "apply":
      return present([expr.self, ...expr.arguments]);
    case "record":
      return expr.fields.map(({ value }) => value);
    case "tuple":
    case "set":
    case "sequence":
      return expr.items;
    case "range":
      return [expr.low, expr.high];
    case "setOf":
    case "sequenceOf":
    case "aggregate":
      return present([expr.value, ...domains(expr.binders), expr.where]);
    case "mapOf":
      return present([expr.key, expr.value, ...domains(expr.binders), expr.where]);
    case "letIn":
      return [expr.value, expr.body];
    case "fold":
      return present([expr.initial, ...domains(expr.binders), expr.where, expr.body]);
    case "recurse":
      return [...expr.arguments, ...expr.group.map(({ body }) => body)];
    case "choose":
      return present([expr.binder.domain, expr.where]);
    case "quantifier":
      return [...domains(expr.binders), expr.body];
    case "if":
      return [expr.condition, expr.then, expr.otherwise];
    case "match":
      return [expr.subject, ...expr.arms.map(({ body }) => body)];
    case "field":
      return [expr.record];
    case "valueOf":
      return [expr.option];
    case "index":
      return [expr.collection, expr.index];
    case "slice":
      return [expr.sequence, expr.low, expr.high];
    case "logic":
    case "temporal":
      return expr.operands;
    case "arithmetic":
    case "compare":
    case "setOperation":
      return [expr.left, expr.right];
    case "with":
      return [expr.base, ...expr.changes.flatMap(({ path, value }) => [...indices(path), value])];
    case "sent":
      return present([...expr.fields, expr.from, expr.to, ...(expr.before?.fields ?? [])]);
    case "enabled":
      return present([expr.process]);
    case "taken":
      return present(expr.references.map(({ process }) => process));
  }
}

/** The locals that `expr` binds for some of its parts. */
export function boundBy(expr: Expr): readonly Local[] {
  if (expr.kind === "match") return expr.arms.flatMap(({ binds }) => binds.flatMap((local) => local ?? []));
  if (expr.kind === "choose") return [expr.binder.local];
  if (expr.kind === "letIn") return [expr.local];
  if (expr.kind === "recurse") return expr.group.flatMap(({ parameters }) => parameters);
  const bound = "binders" in expr ? expr.binders.map(({ local }) => local) : [];
  return expr.kind === "fold" ? [expr.local, ...bound] : bound;
}

/** The properties of an expression node that refer to declarations or source text, and contain no subexpressions. */
const references = new Set(["type", "of", "span", "local", "binds", "variable", "define", "message", "group"]);

/** Copies `expr`, applying `change` to each direct subexpression except the bodies of a recursive group. */
export function mapParts(expr: Expr, change: (part: Expr) => Expr): Expr {
  const parts = new Set<unknown>(partsOf(expr));
  const copy = (node: unknown): unknown => {
    if (parts.has(node)) return change(node as Expr);
    if (Array.isArray(node)) return node.map(copy);
    if (typeof node !== "object" || node === null) return node;
    return Object.fromEntries(
      Object.entries(node).map(([key, item]) => [key, references.has(key) ? item : copy(item)]),
    );
  };
  return copy(expr) as Expr;
}

/** The expressions that a `setLocal` evaluates. */
export const partsOfSetLocal = ({ value, path }: Extract<Stmt, { kind: "setLocal" }>): readonly Expr[] => [
  value,
  ...indices(path),
];

/** The expressions that a statement evaluates itself, outside its blocks. */
export function expressionsOf(statement: Stmt): readonly Expr[] {
  switch (statement.kind) {
    case "assign":
      return present([statement.place.root.owner, ...indices(statement.place.path), statement.value]);
    case "let":
      return [statement.value];
    case "setLocal":
      return partsOfSetLocal(statement);
    case "if":
    case "require":
    case "assert":
      return [statement.condition];
    case "match":
      return [statement.subject];
    case "for":
    case "pick":
      return present([...domains(statement.binders), statement.where]);
    case "send":
      return [...statement.fields, statement.from, statement.to];
    case "discard":
      return [statement.from, statement.to];
    case "call":
      return statement.arguments;
    case "leave":
      return [];
  }
}

/** The `var`s that `block` assigns but does not declare. */
export function outerLocalsSetBy(block: readonly Stmt[]): readonly Local[] {
  const isOuter = new Map<Local, boolean>();
  const visit = (statement: Stmt): void => {
    if (statement.kind === "setLocal" && !isOuter.has(statement.local))
      isOuter.set(statement.local, !statement.declares);
    if (statement.kind !== "call") blocksOf(statement).flat().forEach(visit);
  };
  block.forEach(visit);
  return [...isOuter.keys()].filter((local) => isOuter.get(local));
}

/** The blocks that a statement may run: its own, or the body of the procedure that it calls. */
export function blocksOf(statement: Stmt): readonly (readonly Stmt[])[] {
  switch (statement.kind) {
    case "if":
      return [statement.then, statement.otherwise];
    case "match":
      return statement.arms.map(({ body }) => body);
    case "for":
    case "pick":
      return [statement.body];
    case "call":
      return [statement.procedure.body];
    case "assign":
    case "let":
    case "setLocal":
    case "send":
    case "discard":
    case "require":
    case "assert":
    case "leave":
      return [];
  }
}

/** Splits a guard into its conjuncts, in evaluation order. */
export function conjunctsOf(guard: Expr | undefined): readonly Expr[] {
  if (!guard) return [];
  return guard.kind === "logic" && guard.operator === "and" ? guard.operands.flatMap(conjunctsOf) : [guard];
}

/**
 * Turns a lowered comparison of tuples back into a `compare` node, for reports and analyses. The result cannot be
 * evaluated.
 */
export function asWritten(expr: Expr): Expr {
  if (expr.kind !== "letIn" || !expr.order || expr.body.kind !== "letIn") return expr;
  const { order, value, body, type, span } = expr;
  return { kind: "compare", operator: order, left: value, right: body.value, type, span };
}
