/** Which of a user's mistakes are told, and in which order: the same in every command and in editors. */
import type { Diagnostic } from "./diagnostic.ts";
import { commandLinePath, positionAt } from "./text.ts";

/** What the parser has found in a file, and what its models mean. Of a file that does not parse, it is too early to say what they lack. */
export function worthTelling(syntax: readonly Diagnostic[], meaning: readonly Diagnostic[]): readonly Diagnostic[] {
  const told = meaning.filter(
    (item) => syntax.length === 0 || (item.span && item.span.source.path !== commandLinePath && !follows(item, syntax)),
  );
  return inReadingOrder([...syntax, ...told]);
}

/** Whether a type may be wrong only because a sign on its line was misread. */
function follows({ rule, span }: Diagnostic, syntax: readonly Diagnostic[]): boolean {
  if (!span || rule !== "type-mismatch") return false;
  const lineOf = (offset: number) => positionAt(span.source, offset).line;
  return syntax.some((item) => {
    if (item.span?.source !== span.source) return false;
    const line = lineOf(item.span.start);
    return lineOf(span.start) <= line && line <= lineOf(span.end);
  });
}

/** The mistakes of each file from its top to its end, whichever phase found them; files stay in the order of their first one. */
function inReadingOrder(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  const files = [...new Set(diagnostics.map((item) => item.span?.source.path))];
  return [...diagnostics].sort(
    (a, b) =>
      files.indexOf(a.span?.source.path) - files.indexOf(b.span?.source.path) ||
      (a.span?.start ?? 0) - (b.span?.start ?? 0),
  );
}
