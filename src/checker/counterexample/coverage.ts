/**
 * Computes the coverage of a model. An observer counts evaluations while the interpreter explores, and the counts are
 * turned into gaps. Only root causes are reported: not the body behind a guard that is never true, nor the parts of an
 * expression that is never evaluated.
 */

import { cover, type Span } from "../../base/source/index.ts";
import type { Action, Expr, Model, Stmt } from "../../language/ir/index.ts";
import type { Observer } from "../interpreter/index.ts";
import { compareSpans, type Point, pointsOf, sameSpan } from "./coverage-tree.ts";

export interface Gap {
  readonly kind: "never taken" | "never evaluated" | "never executed" | "never true";
  readonly span: Span;
  /** The name of the action or define. For a condition, the action that is never taken because of it. */
  readonly name?: string;
}

/** A coverage point with its counts. */
export interface CoveredPoint {
  readonly kind: Point["kind"];
  readonly name?: string;
  readonly span: Span;
  /** How often it was evaluated, executed or taken. */
  readonly count: number;
  /** For a condition, how often it was true. */
  readonly truths?: number;
}

export interface Coverage {
  /** The number of states that were expanded. */
  readonly states: number;
  /** Whether some reachable states were not expanded. */
  readonly isPartial: boolean;
  readonly points: readonly CoveredPoint[];
  readonly gaps: readonly Gap[];
}

interface Count {
  evaluated: number;
  truths: number;
}

type Subject = Expr | Stmt | Action;

export class CoverageCounter implements Observer {
  readonly #counts = new Map<Subject, Count>();
  /** Set this to stop counting. */
  isStopped = false;

  evaluated(expression: Expr, value: unknown): void {
    if (this.isStopped) return;
    const count = this.#of(expression);
    count.evaluated += 1;
    if (value === true) count.truths += 1;
  }

  executed(statement: Stmt): void {
    if (!this.isStopped) this.#of(statement).evaluated += 1;
  }

  taken(action: Action): void {
    this.#of(action).evaluated += 1;
  }

  #of(subject: Subject): Count {
    let count = this.#counts.get(subject);
    if (!count) {
      count = { evaluated: 0, truths: 0 };
      this.#counts.set(subject, count);
    }
    return count;
  }

  countsOf({ subjects, children }: Point): Count {
    // A block, a round handler or a procedure has no node of its own, so it takes the highest count of its children.
    if (subjects.length === 0) {
      const inner = children.map((child) => this.countsOf(child).evaluated);
      return { evaluated: Math.max(0, ...inner), truths: 0 };
    }
    let [evaluated, truths] = [0, 0];
    for (const subject of subjects) {
      const count = this.#counts.get(subject);
      evaluated += count?.evaluated ?? 0;
      truths += count?.truths ?? 0;
    }
    return { evaluated, truths };
  }
}

/** Computes the coverage of `model` from the counts that `counter` collected in `states` states. */
export function coverageOf(model: Model, counter: CoverageCounter, states: number, isPartial: boolean): Coverage {
  const roots = pointsOf(model);
  const points: CoveredPoint[] = [];
  const collect = (point: Point): void => {
    const { evaluated, truths } = counter.countsOf(point);
    const { kind, name, span, shape, isCondition } = point;
    if (shape !== "list") points.push({ kind, name, span, count: evaluated, ...(isCondition ? { truths } : {}) });
    point.children.forEach(collect);
  };
  roots.forEach(collect);
  const gaps = mergeAdjacent(roots.flatMap((root) => gapsIn(root, counter, false)));
  const sorted = [...gaps].sort((left, right) => compareSpans(left.span, right.span));
  return { states, isPartial, points, gaps: sorted.filter((gap, at) => !isRepeated(gap, sorted[at - 1])) };
}

const isRepeated = (gap: Gap, before: Gap | undefined): boolean =>
  before !== undefined && before.kind === gap.kind && sameSpan(before.span, gap.span);

/** Finds the gaps in a point. `isNegated` is true if the point is under a `not` in a property. */
function gapsIn(point: Point, counter: CoverageCounter, isNegated: boolean): readonly Gap[] {
  const { shape, span, name, kind } = point;
  const { evaluated, truths } = counter.countsOf(point);
  const isFixed = isDecided(point);
  const children = point.children.filter((child) => !isFixed || counter.countsOf(child).evaluated > 0);
  const isNegatedInside = isNegated || (shape === "not" && point.isClaim);
  const inside = (): readonly Gap[] => children.flatMap((child) => gapsIn(child, counter, isNegatedInside));
  if (kind === "action" && evaluated === 0) {
    const culprit = children.find((child) => child.isCondition && isNeverTrue(child, counter));
    if (!culprit) return [{ kind: "never taken", span, name }];
    return gapsIn(culprit, counter, false).map((gap) => (gap.kind === "never true" ? { ...gap, name } : gap));
  }
  if (evaluated === 0) {
    if (kind === "define") return [{ kind: "never evaluated", span, name }];
    return [{ kind: kind === "statement" ? "never executed" : "never evaluated", span }];
  }
  if (point.isCondition && truths === 0 && !isNegated) {
    const culprit = shape === "all" ? children.find((child) => isNeverTrue(child, counter)) : undefined;
    return culprit ? gapsIn(culprit, counter, isNegatedInside) : [{ kind: "never true", span }];
  }
  if (shape === "all" && isNegated) {
    // The property expects the conjunction to be false. But if one conjunct alone is never true, the later ones were
    // never evaluated, which is a gap.
    const stop = children.findIndex((child) => isNeverTrue(child, counter));
    const evaluatedChildren = stop < 0 ? children : children.slice(0, stop);
    const culprit = stop < children.length - 1 ? children[stop] : undefined;
    return [
      ...evaluatedChildren.flatMap((child) => gapsIn(child, counter, true)),
      ...(culprit ? gapsIn(culprit, counter, false) : []),
    ];
  }
  if (shape === "first decides") {
    const [condition, ...rest] = children;
    if (condition?.isCondition && isNeverTrue(condition, counter)) {
      const [, ...others] = rest;
      return [condition, ...others].flatMap((child) => gapsIn(child, counter, isNegatedInside));
    }
  }
  const last = children.at(-1);
  if (shape === "last decides" && last && isNeverTrue(last, counter)) return gapsIn(last, counter, isNegatedInside);
  if (shape === "code" && kind !== "statement") {
    // Ignore everything after a condition that is never true.
    const stop = children.findIndex((child) => child.isCondition && isNeverTrue(child, counter));
    if (stop >= 0) return children.slice(0, stop + 1).flatMap((child) => gapsIn(child, counter, false));
  }
  return inside();
}

/** Whether a constant of this configuration determines which children are evaluated. */
function isDecided({ shape, children }: Point): boolean {
  if (shape === "all" || shape === "any") return children.some((child) => child.isConstant);
  const decides = shape === "first decides" ? children[0] : shape === "last decides" ? children.at(-1) : undefined;
  return decides?.isConstant ?? false;
}

function isNeverTrue(point: Point, counter: CoverageCounter): boolean {
  const { evaluated, truths } = counter.countsOf(point);
  return point.isCondition && evaluated > 0 && truths === 0;
}

/** Merges consecutive unexecuted statements into one gap. */
function mergeAdjacent(gaps: readonly Gap[]): readonly Gap[] {
  const found: Gap[] = [];
  for (const gap of gaps) {
    const last = found.at(-1);
    const isNext =
      last?.kind === "never executed" &&
      gap.kind === last.kind &&
      gap.span.source === last.span.source &&
      gap.span.start >= last.span.end &&
      /^[\s;]*$/.test(gap.span.source.text.slice(last.span.end, gap.span.start));
    if (last && isNext) found[found.length - 1] = { ...last, span: cover(last.span, gap.span) };
    else found.push(gap);
  }
  return found;
}
