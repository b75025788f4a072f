/**
 * Formats diagnostics as text: the location, the rule, the source line with the span underlined, what was expected and
 * found, and a hint. Underlines are aligned by terminal columns, so they stay correct with wide characters and
 * mathematical symbols.
 */
import {
  commandLinePath,
  type Diagnostic,
  lineText,
  positionAt,
  type Span,
  severityOf,
} from "../../../base/source/index.ts";
import { printable } from "./escape.ts";
import type { Paint } from "./paint.ts";
import { crop, displayWidth, wrap } from "./width.ts";

/** Formats the start of a span as `path:line:column`. */
export function formatLocation(span: Span): string {
  const { line, column } = positionAt(span.source, span.start);
  return span.source.path === commandLinePath ? commandLinePath : `${span.source.path}:${line}:${column}`;
}

/** Formats one diagnostic, without a trailing newline. One that is no `error` is labelled by `severityOf`. */
export function diagnosticText(
  diagnostic: Diagnostic,
  paint: Paint,
  width: number,
  kind: "error" | "warning" = "error",
): string {
  const severity = kind === "error" ? kind : severityOf(diagnostic);
  const color = { error: paint.bad, warning: paint.warning, advice: paint.faint, note: paint.faint }[severity];
  const where = diagnostic.span ? `${formatLocation(diagnostic.span)} ` : "";
  const lines = [`${paint.strong(where)}${color(`${severity}[${diagnostic.rule}]`)} ${printable(diagnostic.message)}`];
  if (diagnostic.span) lines.push(...excerpt(diagnostic.span, paint, width, color));
  for (const [word, text] of [
    ["expected", diagnostic.expected],
    ["found", diagnostic.found],
    ["hint", diagnostic.hint],
  ] as const) {
    if (!text) continue;
    const wrapped =
      word === "found" && diagnostic.isFoundList
        ? text.split("\n").flatMap((item) => wrap(item, width - 11, "    "))
        : wrap(text, width - 11);
    lines.push(
      ...wrapped.map((line, index) => `  ${index === 0 ? paint.faint(word.padEnd(8)) : " ".repeat(8)} ${line}`),
    );
  }
  // It is pasted, so it stays on one line.
  if (severity === "warning" && diagnostic.accept)
    lines.push(`  ${paint.faint("accept".padEnd(8))} ${printable(diagnostic.accept)}`);
  for (const related of diagnostic.related ?? []) {
    lines.push(`  ${paint.faint(`${formatLocation(related.span)}:`)} ${printable(related.message)}`);
    lines.push(...excerpt(related.span, paint, width, paint.faint));
  }
  return lines.join("\n");
}

/**
 * Returns the first source line of a span, and a second line that underlines the span. A long line is cropped to a
 * window around the span. There is no excerpt of a log.
 */
export function excerpt(span: Span, paint: Paint, width: number, color: (text: string) => string): readonly string[] {
  if (span.source.reveal) return [];
  const { line, column } = positionAt(span.source, span.start);
  const number = span.source.path === commandLinePath ? "" : String(line);
  const available = Math.max(24, width - number.length - 5);
  const whole = lineText(span.source, line);
  const from = Math.min(column - 1, whole.length);
  const to = Math.max(from, Math.min(whole.length, from + (span.end - span.start)));
  const start = windowStart(printable(whole), from, available);
  const cut = start > 0 ? "…" : "";
  const before = cut + printable(whole.slice(start, from));
  const shown = crop(cut + printable(whole.slice(start, start + 4 * available)), available);
  const markWidth = displayWidth(whole.slice(from, Math.min(to, from + 2 * available)));
  const offset = displayWidth(before);
  const mark = "^".repeat(Math.max(1, Math.min(markWidth, available - offset)));
  const gutter = number === "" ? "  " : `  ${number} │ `;
  return [
    `${paint.faint(gutter)}${shown.trimEnd()}`,
    `${paint.faint(number === "" ? "  " : `  ${" ".repeat(number.length)} │ `)}${" ".repeat(offset)}${color(mark)}`,
  ];
}

/**
 * Returns the offset at which to start showing `line`: 0 if `at` is close enough to the start, otherwise as far before
 * `at` as fits.
 */
function windowStart(line: string, at: number, available: number): number {
  const behind = displayWidth(line.slice(at, at + available));
  let left = Math.max(Math.floor(available / 4), available - behind) - 1;
  let start = at;
  while (start > 0) {
    const low = line.charCodeAt(start - 1);
    const length = low >= 0xdc00 && low <= 0xdfff ? 2 : 1;
    left -= displayWidth(line.slice(start - length, start));
    if (left < 0) return start;
    start -= length;
  }
  return 0;
}
