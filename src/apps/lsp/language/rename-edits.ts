/**
 * Computes the text edits for a rename. Mappings that were implied by equal names become explicit, and aligned `∧` and
 * `∨` lists keep their columns.
 */
import {
  lineStarts,
  positionAt,
  type SourceEdit,
  type Span,
  spanAfter,
  spanBefore,
  spanText,
} from "../../../base/source/index.ts";
import { type Expression, type Name, nodesIn } from "../../../language/syntax/index.ts";
import type { FileAnalysis } from "./analysis.ts";
import { locationKey } from "./rename-sets.ts";
import { type NameOccurrence, occurrenceKey } from "./resolve-expressions.ts";
import type { ImplicitMapping } from "./resolve-specification.ts";

/** Returns the new name for a location key, or undefined if it is not renamed. */
type NewNames = (key: string) => string | undefined;

/** Returns the sorted edits for one file. The implicit mappings may come from any file. */
export function renamingEdits(
  analysis: FileAnalysis,
  implicitMappings: readonly ImplicitMapping[],
  newName: NewNames,
): readonly SourceEdit[] {
  const own = implicitMappings.filter(({ node }) => node.span.source.path === analysis.source.path);
  const edits = [...explicitMappingEdits(own, newName), ...nameEdits(analysis, newName)];
  return [...indentationEdits(analysis, edits), ...edits]
    .sort((a, b) => a.span.start - b.span.start)
    .reduce(mergeEdit, []);
}

/** Merges edits at the same position, because editors disagree about their order. */
function mergeEdit(edits: SourceEdit[], { span, text }: SourceEdit): SourceEdit[] {
  const last = edits.at(-1)?.span.start === span.start ? edits.pop() : undefined;
  edits.push({ span, text: (last?.text ?? "") + text });
  return edits;
}

function nameEdits({ occurrences }: FileAnalysis, newName: NewNames): readonly SourceEdit[] {
  const written = (one: NameOccurrence) => {
    const name = one.symbol && newName(occurrenceKey(one));
    // A member such as `s1` keeps its number.
    return name ? name + spanText(one.span).slice(one.symbol?.name.length) : spanText(one.span);
  };
  const edits = new Map<number, SourceEdit>();
  for (const one of occurrences) {
    const [field, text] = [edits.get(one.span.start)?.text, written(one)];
    // `Vote { term }` becomes `Vote { term: epoch }`.
    edits.set(one.span.start, { span: one.span, text: field && field !== text ? `${field}: ${text}` : text });
  }
  return [...edits.values()].filter(({ span, text }) => text !== spanText(span));
}

/** Removes duplicates: a variant repeats the implicit mappings that it inherits. */
export const distinctImplicitMappings = (analyses: Iterable<FileAnalysis>): readonly ImplicitMapping[] => [
  ...new Map(
    [...analyses].flatMap(({ implicitMappings }) =>
      implicitMappings.map((one) => [locationKey(one.node.span) + one.theirs.text, one]),
    ),
  ).values(),
];

/** Returns the explicit entry `theirs = ours` if the two names differ after the rename. */
export function entryFor({ node, theirs, ours }: ImplicitMapping, newName: NewNames): string | undefined {
  const renamed = ({ text, span }: Name) => newName(locationKey(span)) ?? text;
  const isImplied =
    renamed(theirs) === (node.kind === "history" && theirs.text === "Client" ? "Client" : renamed(ours));
  return isImplied ? undefined : `${renamed(theirs)} = ${renamed(ours)}`;
}

function explicitMappingEdits(implicitMappings: readonly ImplicitMapping[], newName: NewNames): readonly SourceEdit[] {
  const nodes = new Map(implicitMappings.map(({ node }) => [node.span.start, node]));
  return [...nodes].flatMap(([start, node]) => {
    const entries = implicitMappings
      .filter((one) => one.node.span.start === start)
      .flatMap((one) => entryFor(one, newName) ?? []);
    if (entries.length === 0) return [];
    if (node.kind === "history" && !node.settings)
      return { span: spanAfter(node.span), text: ` with { ${entries.join(", ")} }` };
    const first = node.kind === "history" ? node.settings?.[0]?.span : node.mapping[0]?.name.span;
    if (!first) return { span: spanAfter({ ...node.span, end: node.span.end - 1 }), text: `${entries.join(", ")} ` };
    const gap = /\r?\n[ \t]*$/.exec(first.source.text.slice(start, first.start))?.[0] ?? " ";
    return { span: spanBefore(first), text: entries.map((entry) => `${entry},${gap}`).join("") };
  });
}

/** If the first `∧` of an aligned list moves, shifts the following lines by the same amount. */
function indentationEdits({ file, source }: FileAnalysis, edits: readonly SourceEdit[]): readonly SourceEdit[] {
  const starts = lineStarts(source);
  const lineOf = (offset: number) => positionAt(source, offset).line - 1;
  const shifts = new Map<number, number>();
  const lists = (nodesIn(file?.units) as readonly Expression[]).filter(
    (node) => node.kind === "junction" && node.leading,
  );
  for (const { span } of lists.sort((a, b) => a.span.start - b.span.start)) {
    const line = lineOf(span.start);
    const shift = edits
      .filter((edit) => starts[line]! <= edit.span.start && edit.span.end <= span.start && !edit.text.includes("\n"))
      .reduce((sum, edit) => sum + [...edit.text].length - [...spanText(edit.span)].length, shifts.get(line) ?? 0);
    for (let below = line + 1; below <= lineOf(span.end); below++) shifts.set(below, shift);
  }
  return [...shifts].flatMap(([line, shift]) => {
    const [indentation, spaces = ""] =
      /^[ \t]*?( *)(?=\S)/.exec(source.text.slice(starts[line], starts[line + 1])) ?? [];
    if (shift === 0 || indentation === undefined) return [];
    const end = starts[line]! + indentation.length;
    const span: Span = { source, start: end - Math.min(spaces.length, Math.max(0, -shift)), end };
    return { span, text: " ".repeat(Math.max(0, shift)) };
  });
}
