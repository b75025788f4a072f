/**
 * The totality, polarity and short-circuiting of every operator and built-in function. The analyses, the reductions
 * and the prover rely on this table, so a test compares each row with the interpreter.
 */
import type { ArithmeticOperator, Builtin, ComparisonOperator, Expr, LogicOperator, SetOperator } from "./code.ts";

/** What an operation needs of the values of its operands. Otherwise it is a model error. */
export type Requirement =
  | "nothing"
  | "no overflow"
  | "non-zero divisor"
  | "non-negative operands"
  | "non-empty collection" // A sole operand has an item.
  | "present item" // The first operand contains the second.
  | "existing member" // The type of the result has a member with this index.
  | "small set"; // The subsets of the operand can be enumerated.

/**
 * How the result changes when one operand grows: it never shrinks (`positive`), it never grows (`negative`), or it may
 * do either. Integers, booleans (`False < True`), and sets and bags (by inclusion) are ordered.
 */
export type Polarity = "positive" | "negative" | "none";

export interface Operation {
  readonly requires: Requirement;
  /** By operand. The last entry also stands for all later operands. */
  readonly polarities: readonly [Polarity, ...Polarity[]];
  /**
   * Makes `canFail` true even if the requirement is met. The generated code depends on `canFail`, so removing this from
   * a row would invalidate checkpoints. A new row does not need it.
   */
  readonly isAssumedToFail?: true;
}

interface LogicOperation extends Operation {
  readonly requires: "nothing";
  /**
   * If an operand before the last has the value `on`, the rest are skipped and the value is `result`. If none has, the
   * value is that of the last operand. Undefined if all operands are always evaluated.
   */
  readonly shortCircuit: { readonly on: boolean; readonly result: boolean } | undefined;
}

type StrictOperator = "not" | "negate" | ArithmeticOperator | ComparisonOperator | SetOperator;

export const operations: Readonly<Record<LogicOperator, LogicOperation> & Record<StrictOperator | Builtin, Operation>> =
  {
    and: { requires: "nothing", polarities: ["positive"], shortCircuit: { on: false, result: false } },
    or: { requires: "nothing", polarities: ["positive"], shortCircuit: { on: true, result: true } },
    implies: { requires: "nothing", polarities: ["negative", "positive"], shortCircuit: { on: false, result: true } },
    iff: { requires: "nothing", polarities: ["none"], shortCircuit: undefined },
    not: { requires: "nothing", polarities: ["negative"] },

    negate: { requires: "nothing", polarities: ["negative"] },
    "+": { requires: "no overflow", polarities: ["positive"] },
    "-": { requires: "no overflow", polarities: ["positive", "negative"] },
    "*": { requires: "no overflow", polarities: ["none"] },
    div: { requires: "non-zero divisor", polarities: ["none"] },
    mod: { requires: "non-zero divisor", polarities: ["none"] },

    "=": { requires: "nothing", polarities: ["none"] },
    "!=": { requires: "nothing", polarities: ["none"] },
    "<": { requires: "nothing", polarities: ["negative", "positive"] },
    "<=": { requires: "nothing", polarities: ["negative", "positive"] },
    ">": { requires: "nothing", polarities: ["positive", "negative"] },
    ">=": { requires: "nothing", polarities: ["positive", "negative"] },

    in: { requires: "nothing", polarities: ["none", "positive"] },
    notin: { requires: "nothing", polarities: ["none", "negative"] },
    subset: { requires: "nothing", polarities: ["negative", "positive"] },
    union: { requires: "nothing", polarities: ["positive"] },
    intersect: { requires: "nothing", polarities: ["positive"] },
    minus: { requires: "nothing", polarities: ["positive", "negative"] },

    len: { requires: "nothing", polarities: ["positive"] },
    // It rises with an integer, but falls with a set.
    min: { requires: "non-empty collection", polarities: ["none", "positive"] },
    max: { requires: "non-empty collection", polarities: ["positive"] },
    abs: { requires: "nothing", polarities: ["none"], isAssumedToFail: true },
    subsets: { requires: "small set", polarities: ["positive"] },
    // A new member of the whole may or may not be in the set.
    isQuorum: { requires: "nothing", polarities: ["positive", "none"] },
    sum: { requires: "no overflow", polarities: ["none"], isAssumedToFail: true },
    index: { requires: "nothing", polarities: ["none"] },
    memberAt: { requires: "existing member", polarities: ["none"] },
    head: { requires: "non-empty collection", polarities: ["none"] },
    last: { requires: "non-empty collection", polarities: ["none"] },
    tail: { requires: "non-empty collection", polarities: ["none"] },
    indexOf: { requires: "present item", polarities: ["none"] },
    concat: { requires: "nothing", polarities: ["none"] },
    bitAnd: { requires: "non-negative operands", polarities: ["none"] },
    bitOr: { requires: "non-negative operands", polarities: ["none"] },
    bitXor: { requires: "non-negative operands", polarities: ["none"] },
    closure: { requires: "nothing", polarities: ["positive"] },
    toSet: { requires: "nothing", polarities: ["positive"], isAssumedToFail: true },
    append: { requires: "nothing", polarities: ["none"], isAssumedToFail: true },
    insert: { requires: "nothing", polarities: ["positive", "none"], isAssumedToFail: true },
    remove: { requires: "nothing", polarities: ["positive", "none"], isAssumedToFail: true },
  };

/** A use of an operator or a built-in function. `partsOf` gives its operands, from left to right. */
export type OperationExpr = Extract<
  Expr,
  { kind: "logic" | "not" | "negate" | "arithmetic" | "compare" | "setOperation" | "builtin" }
>;

export const operationOf = (expr: OperationExpr): Operation =>
  operations[expr.kind === "builtin" ? expr.name : "operator" in expr ? expr.operator : expr.kind];

/** The polarity of the operand at this position, counted from 0. */
export function polarityOf(expr: OperationExpr, position: number): Polarity {
  const { polarities } = operationOf(expr);
  return polarities[Math.min(position, polarities.length - 1)]!;
}
