/**
 * Formats expressions with values substituted for bound names. It edits the original source text rather than printing
 * the IR, so that the author's spelling is preserved.
 */

import { type Span, spanText } from "../../../base/source/index.ts";
import { type Expr, partsOf } from "../../../language/ir/index.ts";
import { ImmutableMap, List, type Machine, type Value } from "../../interpreter/index.ts";
import { valueFormatter } from "./show.ts";

/** The bindings under which an expression is evaluated. */
export interface Frame {
  readonly bindings: ReadonlyMap<number, Value>;
  readonly self?: string;
}

export const inside = (inner: Span, outer: Span): boolean =>
  inner.source === outer.source && inner.start >= outer.start && inner.end <= outer.end;

/**
 * Returns the source text of `expression` with bound names replaced by their values. Fields read without an explicit
 * owner are prefixed with the name of `self`.
 */
export function substitutedText(expression: Expr, scope: Frame, machine: Machine): string {
  const edits: { start: number; end: number; text: string }[] = [];
  const show = valueFormatter(machine);
  // The arm of a nested pattern may occur several times in the tree.
  const visited = new Set<Expr>();
  visit(expression);
  return edited(expression.span, edits);

  function visit(node: Expr): void {
    if (!inside(node.span, expression.span) || visited.has(node)) return;
    visited.add(node);
    if (node.kind === "local") {
      const value = scope.bindings.get(node.local.id);
      // Replace only if the span is exactly the name, because a desugared node may cover more text.
      if (value !== undefined && spanText(node.span) === node.local.name) replace(node.span, show(value, node.type));
      return;
    }
    // A condition that is passed to a definition by name has the span of the argument.
    if (node.kind === "old" && !inside(node.operand.span, node.span)) {
      replace(node.span, `old(${substitutedText(node.operand, scope, machine)})`);
      return;
    }
    const part = boundPart(node, scope);
    if (part !== undefined) {
      replace(node.span, show(part, node.type));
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

/** The value of a field of a bound record or tuple, such as `entry.term` or `pair.0`. */
function boundPart(node: Expr, scope: Frame): Value | undefined {
  if (node.kind !== "field") return undefined;
  // A name in a tuple pattern is lowered to a component of the pattern, which is written elsewhere.
  if (node.record.type.kind !== "tuple" && !startsInside(node.record.span, node.span)) return undefined;
  const whole = node.record.kind === "local" ? scope.bindings.get(node.record.local.id) : boundPart(node.record, scope);
  if (List.isList(whole)) return (whole as List<Value>).get(Number(node.name));
  return ImmutableMap.isMap(whole) ? (whole as ImmutableMap<string, Value>).get(node.name) : undefined;
}

/** Whether `part` is explicitly written as a prefix of `whole`, like `p` in `p.vote`. */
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

/** Collapses source text to one line and removes comments. */
export function oneLine(text: string): string {
  return text
    .replace(/\/\/[^\n]*/g, "")
    .replace(/\s+/g, " ")
    .trim();
}
