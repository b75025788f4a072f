/**
 * The text of expressions with values put in for names. It is the author's own, not a reconstruction, so that spelling and
 * layout are the ones that people know.
 */

import { type Span, spanText } from "../../../base/source/index.ts";
import { type Expr, partsOf } from "../../../language/ir/index.ts";
import type { Machine, Value } from "../../interpreter/index.ts";
import { shower } from "./show.ts";

/** What names stand for where an expression is looked at. */
export interface Frame {
  readonly bindings: ReadonlyMap<number, Value>;
  readonly self?: string;
}

const inside = (inner: Span, outer: Span) =>
  inner.source === outer.source && inner.start >= outer.start && inner.end <= outer.end;

/** The text of `expression` with the values of bound names put in; fields that are read without an owner get `self`'s name. */
export function phrase(expression: Expr, scope: Frame, machine: Machine): string {
  const edits: { start: number; end: number; text: string }[] = [];
  const show = shower(machine);
  // The arm of a nested pattern may stand at several places of the tree.
  const visited = new Set<Expr>();
  visit(expression);
  return edited(expression.span, edits);

  function visit(node: Expr): void {
    if (!inside(node.span, expression.span) || visited.has(node)) return;
    visited.add(node);
    if (node.kind === "local") {
      const value = scope.bindings.get(node.local.id);
      // Only where the name itself stands: a desugared node may cover more than it.
      if (value !== undefined && spanText(node.span) === node.local.name) replace(node.span, show(value, node.type));
      return;
    }
    if (node.kind === "self") {
      if (scope.self !== undefined && spanText(node.span) === "self") replace(node.span, scope.self);
      return;
    }
    const about = node.kind === "read" ? node.owner : node.kind === "apply" ? node.self : undefined;
    if (about?.kind === "self" && scope.self !== undefined && !startsInside(about.span, node.span)) {
      edits.push({ start: node.span.start, end: node.span.start, text: `${scope.self}.` });
      for (const part of partsOf(node)) if (part !== about) visit(part);
      return;
    }
    for (const part of partsOf(node)) visit(part);
  }

  function replace(span: Span, text: string): void {
    edits.push({ start: span.start, end: span.end, text });
  }
}

/** Whether `part` is written at the start of `whole` and followed by more of it: `p` in `p.vote`. */
const startsInside = (part: Span, whole: Span) => inside(part, whole) && part.end < whole.end && part.start < part.end;

function edited(span: Span, edits: readonly { start: number; end: number; text: string }[]): string {
  let text = "";
  let at = span.start;
  for (const edit of [...edits].sort((a, b) => a.start - b.start || a.end - b.end)) {
    if (edit.start < at) continue;
    text += span.source.text.slice(at, edit.start) + edit.text;
    at = edit.end;
  }
  return oneLine(text + span.source.text.slice(at, span.end));
}

/** Source text on one line, without comments. */
export function oneLine(text: string): string {
  return text
    .replace(/\/\/[^\n]*/g, "")
    .replace(/\s+/g, " ")
    .trim();
}
