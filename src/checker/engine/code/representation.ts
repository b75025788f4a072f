/**
 * The compile-time representation of values. A one-cell value is code that leaves it on the stack; any other value is
 * the address of its cells.
 */
import type { Type } from "../../../language/ir/index.ts";
import { type Code, i32 } from "../wasm/instructions.ts";

/** The address of some cells: repeatable code for the base, plus a constant byte offset. */
export interface Address {
  readonly base: Code;
  readonly offset: number;
}

export const addressCode = ({ base, offset }: Address): Code =>
  offset === 0 ? base : i32.add(base, i32.const(offset));
export const offsetBy = ({ base, offset }: Address, bytes: number): Address => ({ base, offset: offset + bytes });

export type Value = Scalar | Stored;

export interface Scalar {
  readonly form: "scalar";
  readonly type: Type;
  /** Code that leaves the value on the stack. It may be emitted only once, unless `repeatable` is set. */
  readonly code: Code;
  readonly repeatable: boolean;
  /** The value, if it is known at compile time. */
  readonly constant?: number;
}

export interface Stored {
  readonly form: "stored";
  readonly type: Type;
  /** Code that must run once before the cells are read. */
  readonly before: Code;
  readonly at: Address;
  /** Whether the cells may change while the value is in use. */
  readonly changes: boolean;
  /** Repeatable code for the value's ordinal within its type, if that is available without reading the cells. */
  readonly ordinal?: Code;
}
