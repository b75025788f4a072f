/** Constructors for the typed expressions and statements that the compiler generates for faults, time and rounds. */
import type { Span } from "../../../base/source/index.ts";
import type { Action, Expr, Local, Place, Size, Stmt, Variable } from "./model.ts";
import { bool, integer, type ProcessKind, type ProcessType, type Type } from "./types.ts";

export type ActionDraft = Omit<Action, "id">;
export type Condition = Action["conditions"][number];

export const literalOf = (value: boolean | number, span: Span, size?: Size): Expr => {
  const type = typeof value === "boolean" ? bool : integer(value, value);
  return size === undefined ? { kind: "literal", value, type, span } : { kind: "literal", value, type, span, size };
};
export const self = (kind: ProcessKind, span: Span): Expr => ({
  kind: "self",
  type: { kind: "process", kinds: [kind] },
  span,
});
export const localOf = (local: Local, span: Span): Expr => ({ kind: "local", local, type: local.type, span });

export const assignment = (variable: Variable, owner: Expr | undefined, value: Expr, span: Span): Stmt => {
  const place: Place = { root: { variable, owner }, path: [], type: variable.type, span };
  return { kind: "assign", place, value, span };
};

export const asGhost = (statement: Stmt): Stmt => ({ ...statement, isGhost: true });

/** `insert item into variable`, for a global set. */
export function insertion(variable: Variable, item: Expr, span: Span): Stmt {
  const { type } = variable;
  const larger: Type = type.kind === "set" && type.max !== undefined ? { ...type, max: type.max + 1 } : type;
  const operand: Expr = {
    kind: "builtin",
    name: "insert",
    arguments: [readOf(variable, undefined, span), item],
    type: larger,
    span,
  };
  return assignment(variable, undefined, larger === type ? operand : { kind: "checked", operand, type, span }, span);
}

export const comparison = (
  operator: "<" | "<=" | ">" | ">=" | "=" | "!=",
  left: Expr,
  right: Expr,
  span: Span,
): Expr => ({
  kind: "compare",
  operator,
  left,
  right,
  type: bool,
  span,
});
export const plus = (left: Expr, right: Expr, span: Span): Expr => ({
  kind: "arithmetic",
  operator: "+",
  left,
  right,
  type: integer(0, 1_000_000),
  span,
});
/** `item ∈ set`. */
export const isIn = (left: Expr, right: Expr, span: Span): Expr => ({
  kind: "setOperation",
  operator: "in",
  left,
  right,
  type: bool,
  span,
});
export const setType = (of: ProcessType): Type => ({ kind: "set", item: of });
export const domainOf = (of: ProcessType, span: Span): Expr => ({ kind: "domain", of, type: setType(of), span });
export const countOf = (set: Expr, span: Span): Expr => ({
  kind: "builtin",
  name: "len",
  arguments: [set],
  type: integer(0, 1000),
  span,
});

export const draft = (name: string, kind: Action["kind"], span: Span, more: Partial<ActionDraft>): ActionDraft => ({
  name,
  kind,
  parameters: [],
  urgent: false,
  fair: false,
  conditions: [],
  body: [],
  span,
  ...more,
});

export const conjunctionOf = (operands: readonly Expr[], span: Span): Expr =>
  operands.length === 1 && operands[0] ? operands[0] : { kind: "logic", operator: "and", operands, type: bool, span };

export const negation = (operand: Expr, span: Span): Expr => ({ kind: "not", operand, type: bool, span });

/** `owner.variable`. */
export const readOf = (variable: Variable, owner: Expr | undefined, span: Span): Expr => ({
  kind: "read",
  variable,
  owner,
  type: variable.type,
  span,
});

/**
 * Reads a history's per-client variable, which is a process field if the clients are processes, and otherwise a map.
 */
export function readFor(variable: Variable, client: Expr, span: Span): Expr {
  if (variable.type.kind !== "map") return readOf(variable, client, span);
  return {
    kind: "index",
    collection: readOf(variable, undefined, span),
    index: client,
    type: variable.type.value,
    span,
  };
}

export function assignFor(variable: Variable, client: Expr, value: Expr, span: Span): Stmt {
  if (variable.type.kind !== "map") return assignment(variable, client, value, span);
  const place: Place = {
    root: { variable },
    path: [{ kind: "index", index: client, span }],
    type: variable.type.value,
    span,
  };
  return { kind: "assign", place, value, span };
}
