/** Helpers for the syntax tests: example sources, tree comparison that ignores locations, and run counts. */
import { readdirSync, readFileSync } from "node:fs";
import { positionAt, type Source } from "../../../../src/base/source/index.ts";
import { type File, parse } from "../../../../src/language/syntax/index.ts";
import type { Sample } from "../../../sample.ts";

export const source = (text: string): Source => ({ path: "test.spec", text });

/** The fast-check settings for `few` runs, or for more in the extended sample. */
export const runs = (sample: Sample, few: number) => ({
  numRuns: sample.isExtended ? few * 8 : few,
  seed: sample.seed(711),
});

const folder = new URL("../../../fixtures/models/", import.meta.url);
export const examples = readdirSync(folder)
  .filter((name) => name.endsWith(".spec"))
  .map((name) => ({ name, text: readFileSync(new URL(name, folder), "utf8") }));

/** Copies `node` without spans, comments and undefined properties. */
export function withoutSpans(node: unknown): unknown {
  if (Array.isArray(node)) return node.map(withoutSpans);
  if (typeof node !== "object" || node === null) return node;
  return Object.fromEntries(
    Object.entries(node)
      .filter(([key, value]) => key !== "span" && key !== "comments" && value !== undefined)
      .map(([key, value]) => [key, withoutSpans(value)]),
  );
}

export const commentsOf = (file: File): string[] =>
  file.comments.map(({ doc, text }) => `${doc ? "///" : "//"}${text}`);

/** Parses `text`, and throws if it has any diagnostics. */
export function parseCleanly(text: string): File {
  const { value, diagnostics } = parse(source(text));
  if (!value || diagnostics.length > 0) throw new Error(`${syntaxErrorsOf(text).join("\n")}\n${text}`);
  return value;
}

/** Formats each diagnostic of `text` as one line: location, rule, message and details. */
export function syntaxErrorsOf(text: string): string[] {
  return parse(source(text)).diagnostics.map(({ span, rule, message, expected, found, hint }) => {
    const at = span ? positionAt(span.source, span.start) : { line: 0, column: 0 };
    const extras = [expected && `expected ${expected}`, found && `found ${found}`, hint && `hint: ${hint}`];
    return [`${at.line}:${at.column} ${rule}: ${message}`, ...extras.filter(Boolean)].join(" | ");
  });
}
