/**
 * Runs are longer than the behaviours that a model's types allow for, so a ghost may outgrow its type although the code is
 * correct. A run then goes on without that ghost, and without the ghosts, invariants and assertions that read it.
 */
import type { Span } from "../../base/source/index.ts";
import type { Failure } from "../../checker/interpreter/index.ts";
import {
  allCodeIn,
  type Code,
  isExpr,
  type Model,
  type Property,
  type Stmt,
  withoutStatements,
} from "../../language/ir/index.ts";
import { isBoundsError, isObservation } from "../../traces/logs/index.ts";
import { assertionsSubject } from "./design-scope.ts";

export const isOverflow = (failure: Failure): boolean => isBoundsError(failure, new Set());

interface ReducedModel {
  readonly model: Model;
  /** Whether a statement was removed for each of the overflows. If not, one of them was no ghost's. */
  readonly isReduced: boolean;
  /** Those of the given properties that can no longer be evaluated, and `assertionsSubject` if an assertion was removed. */
  readonly lost: readonly string[];
}

/** Removes the statements in which these overflows occurred, and all that depend on them. The variables stay. */
export function withoutOutgrown(
  model: Model,
  overflows: readonly Failure[],
  properties: readonly Property[] = [],
): ReducedModel {
  const observations = allCodeIn(model.actions)
    .filter((code): code is Stmt => !isExpr(code) && isObservation(code))
    .map((statement) => ({ statement, parts: allCodeIn(statement) }));
  const failed = overflows.map(({ span }) => {
    const around = observations.filter(({ parts }) => parts.some((part) => isWithin(span, part.span)));
    return around.filter((outer) => !around.some((one) => one !== outer && outer.parts.includes(one.statement)));
  });
  const removed = new Set(failed.flat());
  const unknown = new Set<unknown>();
  const readsUnknown = (parts: readonly Code[]): boolean => parts.some((part) => unknown.has(readBy(part)));
  // A set also visits the items that are added during the loop.
  for (const { parts } of removed) {
    for (const written of parts.flatMap(writtenBy)) unknown.add(written);
    for (const one of observations)
      if (readsUnknown(one.parts) || writtenBy(one.statement).some((written) => unknown.has(written))) removed.add(one);
  }
  const statements = new Set([...removed].map(({ statement }) => statement));
  const lost = properties.filter(({ formula }) => readsUnknown(allCodeIn(formula)));
  const losesAssertion = allCodeIn([...statements]).some(({ kind }) => kind === "assert");
  return {
    model: withoutStatements(model, (statement) => statements.has(statement)),
    isReduced: failed.every((some) => some.length > 0),
    lost: [...lost.map(({ name }) => name), ...(losesAssertion ? [assertionsSubject] : [])],
  };
}

const isWithin = (inner: Span, outer: Span): boolean =>
  inner.source.path === outer.source.path && outer.start <= inner.start && inner.end <= outer.end;

/** A variable, or the id of a local. */
const readBy = (code: Code): unknown =>
  code.kind === "read" ? code.variable : code.kind === "local" ? code.local.id : undefined;

function writtenBy(code: Code): readonly unknown[] {
  if (isExpr(code)) return [];
  if (code.kind === "assign") return [code.place.root.variable];
  return code.kind === "let" || code.kind === "setLocal" ? [code.local.id] : [];
}
