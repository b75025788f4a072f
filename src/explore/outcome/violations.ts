/** Describes what went wrong in a run. */

import { Interner } from "../../base/row-search/index.ts";
import { errorText } from "../../base/support/index.ts";
import { type CallSite, errorSite, type NodeEffect } from "../runtime/index.ts";
import type { SourceLine, Violation, ViolationKind } from "./outcome.ts";

export interface Failure extends Violation {
  /** What the user's code threw. */
  readonly thrown?: unknown;
}

export const sourceOf = (site: CallSite | undefined): { readonly source?: SourceLine } =>
  site?.file === undefined || site.line === undefined ? {} : { source: { file: site.file, line: site.line } };

export function messageOf(error: unknown): string {
  const { name, message } = Object(error);
  if (typeof message !== "string") return typeof error === "object" ? JSON.stringify(error) : String(error);
  return name === undefined || name === "Error" || isAssertion(error) ? message : `${name}: ${message}`;
}

/** The first line of a message. If that ends with a colon, it includes the line that it announces. */
export function headlineOf(message: string): string {
  const [first = "", next] = message.split(/\n\s*/);
  return first.endsWith(":") && next ? `${first} ${next.replace(/,$/, "")}` : first;
}

/** Recognizes the errors of `node:assert`, Chai, vitest and Jest. */
function isAssertion(error: unknown): boolean {
  const { name, matcherResult } = Object(error);
  return name === "AssertionError" || matcherResult !== undefined;
}

/** Whether an error that does not fail the search calls itself an assertion, like those of `tiny-invariant` and uvu. */
export function resemblesAssertion(error: unknown): boolean {
  if (error === undefined || isAssertion(error)) return false;
  const { name, code, message, constructor: made } = Object(error);
  const start = typeof message === "string" ? message.split(" ")[0] : "";
  return [name, code, made?.name, start].some((text) => typeof text === "string" && /assert|invariant/i.test(text));
}

export const failureFrom = (kind: ViolationKind, thrown: unknown): Failure => ({
  kind,
  message: errorText(messageOf(thrown)),
  thrown,
  ...sourceOf(errorSite(thrown)),
});

/** A failed assertion in a method is a violation, even if the caller would catch it. */
export const assertionIn = (name: string, error: unknown): Failure | undefined =>
  isAssertion(error) ? { ...failureFrom("exception", error), node: name } : undefined;

export const thrownBy = (
  node: string,
  { origin, error, message, site }: Extract<NodeEffect, { kind: "throw" }>,
): Failure => ({
  kind: origin === "rejection" ? "unhandledRejection" : "exception",
  message,
  node,
  thrown: error,
  ...sourceOf(site),
});

/** Numbers failures from 1, so that a row can hold the failure of the step that led to it. */
export class Violations {
  readonly #failures = new Interner<Failure>();

  idOf(failure: Failure): number {
    const { kind, node, message, source } = failure;
    return this.#failures.idOf(JSON.stringify([kind, node, message, source]), () => failure) + 1;
  }

  at(id: number): Failure | undefined {
    return id === 0 ? undefined : this.#failures.values[id - 1];
  }
}
