/** Converts spans to line ranges, and collects the source files that they refer to. */
import { type Diagnostic, positionAt, type Span } from "../../../base/source/index.ts";
import type { DiagnosticData, LineRange } from "./data.ts";

/** The source text of each range. It is kept in a side table so that ranges remain plain data. */
const texts = new WeakMap<object, string>();

export function lineRange({ source, start, end }: Span): LineRange {
  const [first, last] = [positionAt(source, start).line, positionAt(source, Math.max(start, end - 1)).line];
  const range = { path: source.path, first, last };
  texts.set(range, source.text);
  return range;
}

/** Returns the text of every file that a line range in `data` refers to, by path. */
export function filesIn(data: unknown): Readonly<Record<string, string>> {
  const files = new Map<string, string>();
  const visit = (part: unknown): void => {
    if (typeof part !== "object" || part === null) return;
    const text = texts.get(part);
    if (text === undefined) Object.values(part).forEach(visit);
    else files.set((part as LineRange).path, text);
  };
  visit(data);
  return Object.fromEntries(files);
}

export function diagnosticData({ message, expected, found, hint, span }: Omit<Diagnostic, "rule">): DiagnosticData {
  const parts = [message, expected && `expected ${expected}`, found && `found ${found}`];
  return { message: parts.filter(Boolean).join("; "), hint, place: span && lineRange(span) };
}
