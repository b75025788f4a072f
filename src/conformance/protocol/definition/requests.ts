/** The types of a definition's `requests`, which say what a cluster accepts from clients. */
import type { NodeContext } from "./process.ts";

/**
 * The fields of each request, by process type and request type. A node of a cluster refuses a request that does not
 * match before `step` sees it, and drops undeclared fields. One of the process's `inputs` that has no fields need not
 * be listed.
 *
 * @example
 * const requests: Requests = (is) => ({ Server: { add: { amount: is.integer(1), note: is.optional(is.text) } } });
 */
export type Requests = (
  is: RequestShapes,
  me: NodeContext,
) => { readonly [kind: string]: { readonly [type: string]: RequestShape } };

/** What a value must be: one of {@link RequestShapes}, or an object with a shape for each field. */
export type RequestShape = ((value: unknown, path: string) => unknown) | { readonly [field: string]: RequestShape };

/** The shapes from which {@link Requests} are built. */
export interface RequestShapes {
  /** Any value, including null. */
  readonly any: RequestShape;
  readonly text: RequestShape;
  readonly boolean: RequestShape;
  readonly number: RequestShape;
  /** A string, a number or a boolean. */
  readonly scalar: RequestShape;
  /** A scalar of at most 200 characters. */
  readonly name: RequestShape;
  /** A name to which a node can reply: a string of at most 200 characters that names no node. */
  readonly client: RequestShape;
  /** An integer from `min` (default 0) to `max` (default: the largest safe integer). */
  integer(min?: number, max?: number): RequestShape;
  oneOf(values: readonly unknown[]): RequestShape;
  list(item: RequestShape): RequestShape;
  /** An object with any keys. */
  table(item: RequestShape): RequestShape;
  /** An object whose `field` names one of the cases, and that has the fields of that case. */
  cases(field: string, cases: { readonly [name: string]: RequestShape }): RequestShape;
  nullable(shape: RequestShape): RequestShape;
  /** A field that may be absent. It then gets the value `otherwise`, if there is one. */
  optional(shape: RequestShape, otherwise?: unknown): RequestShape;
}
