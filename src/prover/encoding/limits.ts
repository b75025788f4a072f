/** The two ways in which encoding gives up: a construct that it cannot express, and a formula that grows too large. */
import type { Span } from "../../base/source/index.ts";

/** `message` is a noun phrase, such as "a recursive definition". */
export class Unsupported extends Error {
  /** The innermost code that was being encoded. */
  span: Span | undefined;
}

export function refuse(construct: string, span?: Span): never {
  throw Object.assign(new Unsupported(construct), { span });
}

/** Runs `encode`, and attributes a refusal without a place to `span`. */
export function within<T>(span: Span, encode: () => T): T {
  try {
    return encode();
  } catch (problem) {
    if (problem instanceof Unsupported) problem.span ??= span;
    throw problem;
  }
}

let allowance = Number.POSITIVE_INFINITY;

/** Runs `encode`, and refuses once it has listed more than `limit` values. Unlike a time limit, this repeats. */
export function withWorkLimit<T>(limit: number, encode: () => T): T {
  const outer = allowance;
  allowance = limit;
  try {
    return encode();
  } finally {
    allowance = outer;
  }
}

let listed = 0;

/** How many values all encoding has listed so far. */
export const workSoFar = (): number => listed;

export function spend(work: number): void {
  listed += work;
  allowance -= work;
  if (allowance < 0) refuse("a formula of this size");
}
