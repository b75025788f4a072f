/** Keeps a trailing `lockstep-ignore` comment in force if formatting splits its line, by moving it above that line. */

import { applyEdits, positionAt, type SourceEdit, type Span, spanText } from "../../../base/source/index.ts";
import { ignoreDirective } from "../lexer/ignore-directive.ts";
import { tokenize } from "../lexer/tokenize.ts";
import type { File } from "../tree/index.ts";
import { nodesIn } from "../tree/walk.ts";

const ignoreCommentsIn = ({ comments }: File): readonly Span[] =>
  comments.map(({ span }) => span).filter((span) => ignoreDirective.test(spanText(span)));

const codeBefore = ({ source, start }: Span): Span => ({
  source,
  start: source.text.lastIndexOf("\n", start) + 1,
  end: start,
});

const tokenCount = (span: Span): number => tokenize({ path: "", text: spanText(span) }).tokens.length;

/** Returns the text of `file` with those comments moved, or undefined if `formatted` has split none of their lines. */
export function withMovedIgnoreComments(file: File, formatted: File): string | undefined {
  const after = ignoreCommentsIn(formatted);
  const edits = ignoreCommentsIn(file).flatMap((comment, at): readonly SourceEdit[] => {
    const code = codeBefore(comment);
    if (tokenCount(codeBefore(after[at] ?? comment)) >= tokenCount(code)) return [];
    return [{ span: { ...code, end: comment.end }, text: `${spanText(comment)}\n${spanText(code)}` }];
  });
  return edits.length > 0 ? applyEdits(file.span.source.text, edits) : undefined;
}

/** The comment above or after a process or task on one line. Formatting would split off the parts that it covers. */
export function commentOnWholeBlock(file: File): Span | undefined {
  const lineOf = (offset: number): number => positionAt(file.span.source, offset).line;
  return ignoreCommentsIn(file).find((comment) => {
    const line = lineOf(comment.start) + (tokenCount(codeBefore(comment)) > 0 ? 0 : 1);
    return nodesIn(file.units)
      .filter(
        (node) => /^(?:open )?(?:process|task)$/.test(node.kind) && /\{\s*[^\s}]/.test(spanText(node.span as Span)),
      )
      .some(({ span }) => lineOf((span as Span).start) === line && lineOf((span as Span).end) === line);
  });
}
