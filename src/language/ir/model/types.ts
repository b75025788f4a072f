/**
 * The types of a model after its parameters are evaluated, so every size is a number. Ranges and capacities limit what
 * can be *stored*; on expressions they are inferred bounds. `never` is the element type of `{}`, `[]` and `None` when
 * there is no expected type, and is compatible with every type.
 */
import type { Span } from "../../../base/source/index.ts";

export type Type =
  | { readonly kind: "bool" }
  | IntegerType
  | VariantType
  | { readonly kind: "record"; readonly fields: readonly Field[] }
  | { readonly kind: "tuple"; readonly items: readonly Type[] }
  | { readonly kind: "option"; readonly item: Type }
  /** `max` limits the size. It is required if the element type has more than 128 values. */
  | { readonly kind: "set"; readonly item: Type; readonly max?: number }
  | { readonly kind: "map"; readonly key: Type; readonly value: Type }
  | { readonly kind: "seq"; readonly item: Type; readonly max: number }
  | { readonly kind: "bag"; readonly item: Type; readonly max: number }
  | SymmetricType
  | ProcessType
  | { readonly kind: "never" };

/** An inclusive range. The bounds are infinite for `Int`, which can be passed but not stored. */
export interface IntegerType {
  readonly kind: "int";
  readonly low: number;
  readonly high: number;
}

/** A nominal type `A | B(x: T)`. `name` is the declared name, or the field's name for an inline variant. */
export interface VariantType {
  readonly kind: "variant";
  readonly name: string;
  readonly cases: readonly Case[];
}

export interface Case {
  readonly name: string;
  readonly fields: readonly Field[];
  /** The span of the name. Set only if there is a `LoweringListener`. */
  readonly span?: Span;
}

export interface Field {
  readonly name: string;
  readonly type: Type;
  /** The span of the name. Set only if there is a `LoweringListener`. */
  readonly span?: Span;
}

/** Finds a field by name, trying the index `at` first. */
export const fieldNamed = (fields: readonly Field[], name: string, at: number): Field | undefined =>
  fields[at]?.name === name ? fields[at] : fields.find((field) => field.name === name);

/** A declared set of named values: `symmetric v[1..2]`, `v[0..1] ordered`. */
export interface SymmetricType {
  readonly kind: "symmetric";
  readonly name: string;
  readonly members: readonly string[];
  readonly ordered: boolean;
  /** The index of the first member. It is 1 if the members are listed by name. */
  readonly firstIndex: number;
}

/**
 * A process type, or a union of several (such as a sender that may be a client or a server). `kinds` is in declaration
 * order.
 */
export interface ProcessType {
  readonly kind: "process";
  readonly kinds: readonly ProcessKind[];
}

/**
 * A process declaration such as `process Server as s[1..N]`. Members are identified by name, and listed in declaration
 * order.
 */
export interface ProcessKind {
  readonly name: string;
  readonly members: readonly string[];
  readonly ordered: boolean;
  /** Whether it is declared without a range. It then has one member, named by the alias. */
  readonly single: boolean;
  /** The index of the first member: `index(s1)` is 1. It is 0 for a single process. */
  readonly firstIndex: number;
}

export const bool: Type = { kind: "bool" };
export const never: Type = { kind: "never" };
export const integer = (low: number, high: number): IntegerType => ({ kind: "int", low, high });
