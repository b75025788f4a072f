/** Converts diagnostics to editor problems, all located in the current file. */

import { type Diagnostic, type Fix, positionAt, type Span, severityOf } from "../../../base/source/index.ts";
import { type Library, markAccepted } from "../../../language/ir/index.ts";
import type { FileAnalysis } from "./analysis.ts";
import { ignoreFix } from "./ignore-fix.ts";
import type { FileRange, Problem } from "./types.ts";

export const fileRange = ({ source, start, end }: Span): FileRange => ({ path: source.path, start, end });

export const fileAndLine = ({ source, start }: Span): string =>
  `${source.path.replace(/.*[\\/]/, "")}:${positionAt(source, start).line}`;

export function problemsOf(analysis: FileAnalysis, library: Library): readonly Problem[] {
  const { source, file, program, used, errors: errorDiagnostics } = analysis;
  const leadsTo = (from: string, path: string): boolean => {
    const reached = new Set([from]);
    for (const at of reached)
      for (const { value } of used.get(at)?.file?.uses ?? []) reached.add(library.resolve(value, at));
    return reached.has(path);
  };
  const useOf = (path: string) =>
    file?.uses.find(({ value }) => leadsTo(library.resolve(value, source.path), path))?.span;

  const editsOf = ({ title, edits }: Fix): Problem["fix"] => ({
    title,
    edits: edits.map(({ span, text }) => ({ ...fileRange(span), text })),
  });
  const problem = (diagnostic: Diagnostic, severity: Problem["severity"]): Problem => {
    const { rule, span, message, expected, found, hint, related = [], fix, otherFix } = diagnostic;
    const external = span?.source.path === source.path ? undefined : span;
    // For an error in a base model, point to the variant's edit that caused it.
    const here = external
      ? (related.find((one) => one.span.source.path === source.path)?.span ?? useOf(external.source.path))
      : span;
    const accepted = external ? useOf(external.source.path) : span;
    const where = external ? `${fileAndLine(external)}: ` : "";
    return {
      start: here?.start ?? 0,
      end: here?.end ?? 0,
      rule,
      severity,
      message: [where + message, expected && `expected: ${expected}`, found && `found: ${found}`, hint]
        .filter(Boolean)
        .join("\n"),
      related: [...(external ? [{ span: external, message }] : []), ...related].map((one) => ({
        ...fileRange(one.span),
        message: one.message,
      })),
      ...(fix && !external && { fix: editsOf(fix) }),
      ...(otherFix && !external && { otherFix: editsOf(otherFix) }),
      ...(severity !== "error" && accepted && { otherFix: ignoreFix(source, accepted.start, rule) }),
    };
  };

  const unreadable = [...used].flatMap(([path, loaded]): Diagnostic[] =>
    loaded && !loaded.file
      ? [{ rule: "unreadable-file", span: useOf(path), message: `cannot read any theory or model in \`${path}\`` }]
      : [],
  );
  const errors = [...unreadable, ...errorDiagnostics].map((one) => problem(one, "error"));
  const warnings = program?.units.flatMap(({ name }) => program.variants.get(name.text)?.warnings ?? []) ?? [];
  if (errors.length > 0) return errors;
  return [...markAccepted(warnings, program?.ignoreComments ?? []), ...analysis.warnings]
    .filter(({ acceptance }) => !acceptance)
    .map((one) => problem(one, severityOf(one)));
}
