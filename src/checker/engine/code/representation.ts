/**
 * How a value is represented while code is generated: one of one cell as code that leaves it on the stack, any other as the
 * place in memory where its cells lie.
 */
import type { Type } from "../../../language/ir/index.ts";
import { type Code, i32 } from "../wasm/instructions.ts";

/** Where cells lie: a repeatable piece of code plus a number of bytes. */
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
  /** Leaves the value; evaluated once, unless `repeatable`. */
  readonly code: Code;
  readonly repeatable: boolean;
  /** When it is known. */
  readonly constant?: number;
}

export interface Stored {
  readonly form: "stored";
  readonly type: Type;
  /** To be executed once, before the cells are read. */
  readonly before: Code;
  readonly at: Address;
  /** The cells may change while the value is in use. */
  readonly changes: boolean;
  /** Its number among the values of its type, when that is known without looking at the cells; repeatable. */
  readonly ordinal?: Code;
}
