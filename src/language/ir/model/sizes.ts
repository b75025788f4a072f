/**
 * The size expressions behind a model's numbers. Lowering folds parameters to numbers, so a `Model` describes one
 * configuration. A model that is lowered for a proof also has `Sizes`, which says how each number depends on the
 * parameters. A number without a recorded size is the same for all values of the arbitrary parameters.
 */
import type { Span } from "../../../base/source/index.ts";
import type { Expr, Size } from "./code.ts";
import type { ProcessKind, Type } from "./types.ts";

/** An inclusive range. */
export interface SizeBounds {
  readonly low: Size;
  readonly high: Size;
}

/** `name` is the name under which `--set` changes the parameter. */
export type SizeParameter = { readonly name: string; readonly span: Span } & (
  | { readonly kind: "arbitrary"; readonly value: number }
  | { readonly kind: "computed"; readonly formula: Size }
  /** `reason` is set if the model forces the value, as in "a budget of 0 removes the fault". */
  | { readonly kind: "fixed"; readonly shown: string; readonly reason?: string }
);

/** A condition on the arbitrary parameters, without which the model does not compile. */
export interface SizeAssumption {
  readonly condition: Size;
  readonly span: Span;
}

export interface Sizes {
  readonly parameters: readonly SizeParameter[];
  /** Without duplicates, and without conditions that name no arbitrary parameter. */
  readonly assumptions: readonly SizeAssumption[];
  /** The size that a `literal` node stands for. Undefined if it is its own value in every configuration. */
  ofLiteral(literal: Expr): Size | undefined;
  /**
   * The declared bounds of an integer type, of the indices of a member type or process type, or of the length of a
   * collection. Undefined for an inferred type, for `Int`, and for members that are listed by name. The `low` of
   * members is always a number.
   *
   * Inference may give an expression a declared type that includes its values in this configuration only. The caller
   * may therefore rely only on the types of variables, message fields, `checked` nodes and `domain` nodes.
   */
  boundsOf(owner: Type | ProcessKind): SizeBounds | undefined;
  /** The limits of a fault in `Model.faults`, by its kind. */
  ofFault(kind: string): { readonly total?: Size; readonly atOnce?: Size };
}
