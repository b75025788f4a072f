/** Selects and orders the diagnostics to report, consistently for all commands and editors. */
import type { Diagnostic } from "./diagnostic.ts";
import { commandLinePath, positionAt } from "./text.ts";

/**
 * Merges a file's syntax and semantic diagnostics. If there are syntax errors, it drops the semantic diagnostics that
 * may only be a consequence: those with no location in a file, and type mismatches on the line of a syntax error.
 * An unfinished line drops all of them, because its missing part may declare anything.
 */
export function reportableDiagnostics(
  syntax: readonly Diagnostic[],
  semantic: readonly Diagnostic[],
): readonly Diagnostic[] {
  if (syntax.some(({ isUnfinishedLine }) => isUnfinishedLine)) return sortByPosition(syntax);
  const reported = semantic.filter(
    (item) =>
      syntax.length === 0 ||
      (item.span && item.span.source.path !== commandLinePath && !mayBeFollowOnError(item, syntax)),
  );
  return sortByPosition([...syntax, ...reported]);
}

/** Whether a type mismatch may be caused by a syntax error on the same line. */
function mayBeFollowOnError({ rule, span }: Diagnostic, syntax: readonly Diagnostic[]): boolean {
  if (!span || rule !== "type-mismatch") return false;
  const lineOf = (offset: number) => positionAt(span.source, offset).line;
  return syntax.some((item) => {
    if (item.span?.source !== span.source) return false;
    const line = lineOf(item.span.start);
    return lineOf(span.start) <= line && line <= lineOf(span.end);
  });
}

/**
 * Sorts diagnostics by position within each file, regardless of phase. Files keep the order of their first diagnostic.
 */
function sortByPosition(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  const files = [...new Set(diagnostics.map((item) => item.span?.source.path))];
  return [...diagnostics].sort(
    (a, b) =>
      files.indexOf(a.span?.source.path) - files.indexOf(b.span?.source.path) ||
      (a.span?.start ?? 0) - (b.span?.start ?? 0),
  );
}
