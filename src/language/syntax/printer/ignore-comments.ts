/** Keeps a trailing `lockstep-ignore` comment in force if formatting splits its line, by moving it above that line. */
import { applyEdits, type SourceEdit, type Span, spanText } from "../../../base/source/index.ts";
import { tokenize } from "../lexer/tokenize.ts";
import type { File } from "../tree/index.ts";
import { ignoreDirective } from "../warnings/ignore-directive.ts";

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
