/** Strips a unit of most code and properties, keeping just enough to type-check selected declarations quickly. */
import { type Span, spanText, wordsOfText } from "../../../base/source/index.ts";
import { targetsOf } from "../../../language/ir/index.ts";
import type { Declaration, Unit } from "../../../language/syntax/index.ts";
import { lastWordOf } from "./qualified-names.ts";

const always = new Set<Declaration["kind"]>([
  "include",
  "param",
  "assume",
  "type",
  "message",
  "network",
  "field",
  "fault",
]);
const ifMentioned = new Set<Declaration["kind"]>(["define", "procedure", "history", "object"]);

export function skeletonOf(unit: Unit, isWanted: (node: Declaration) => boolean): Unit {
  const all = unit.declarations.flatMap((node): Declaration[] =>
    node.kind === "process" ? [node, ...node.body] : [node],
  );
  const kept = new Set(all.filter((node) => node.kind === "process" || always.has(node.kind) || isWanted(node)));
  const optional = all.filter(({ kind }) => ifMentioned.has(kind));
  // The set grows during the iteration.
  for (const node of kept) {
    const words = wordsIn(node.kind === "process" ? node.range?.span : node.span);
    for (const other of optional) if ("name" in other && words.has(lastWordOf(other.name.text))) kept.add(other);
    if (node.kind === "after" || node.kind === "loop invariant")
      for (const other of all) if (targetsOf(node, [other]).length > 0) kept.add(other);
  }
  const declarations = unit.declarations
    .filter((node) => kept.has(node))
    .map((node) => (node.kind === "process" ? { ...node, body: node.body.filter((part) => kept.has(part)) } : node));
  return { ...unit, declarations };
}

const wordsIn = (span: Span | undefined) => new Set(span && wordsOfText(spanText(span)));
