/** Evaluates `bitAnd`, `bitOr` and `bitXor` on non-negative integers, and computes the range of their results. */
import { type IntegerType, integer } from "./types.ts";

// Use bigints, because bitwise operators truncate numbers to 32 bits.
const operations = {
  bitAnd: (a: bigint, b: bigint) => a & b,
  bitOr: (a: bigint, b: bigint) => a | b,
  bitXor: (a: bigint, b: bigint) => a ^ b,
} as const;

export type BitFunction = keyof typeof operations;

export const isBitFunction = (name: string): name is BitFunction => Object.hasOwn(operations, name);

/** Undefined if an argument is negative. */
export const bitwise = (name: BitFunction, a: number, b: number): number | undefined =>
  a < 0 || b < 0 ? undefined : Number(operations[name](BigInt(a), BigInt(b)));

export function bitwiseBounds(name: BitFunction, a: IntegerType, b: IntegerType): IntegerType {
  const highs = [a, b].map(({ high }) => Math.min(Math.max(0, high), Number.MAX_SAFE_INTEGER));
  return integer(0, name === "bitAnd" ? Math.min(...highs) : 2 ** Math.max(...highs).toString(2).length - 1);
}
