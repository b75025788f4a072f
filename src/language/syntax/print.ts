/**
 * Formats a syntax tree as the canonical text that `fmt` writes, with two-space indentation and 120-column lines.
 * It preserves comments, operator spellings, leading bullets, blank lines (collapsed to one) and short one-line blocks.
 * Parsing the output gives the same tree, and formatting is idempotent.
 */

import { parse } from "./parse.ts";
import { Comments } from "./printer/comments.ts";
import { quoted } from "./printer/expressions.ts";
import { type Doc, hardLine, indent, render } from "./printer/layout.ts";
import { VariantPrinter } from "./printer/variants.ts";
import type { File, Unit } from "./tree/index.ts";

export interface PrintOptions {
  /** Converts every operator that has both spellings. By default, each operator keeps its spelling. */
  readonly spelling?: "ascii" | "unicode";
  /** The number of columns, for text that is shown but not saved. */
  readonly width?: number;
}

const lineWidth = 120;

class FilePrinter extends VariantPrinter {
  file(file: File): Doc {
    const uses = file.uses.map((use) => ({ span: use.span, print: (): Doc => ["use ", quoted(use)] }));
    const units = file.units.map((unit) => ({ span: unit.span, doc: unit.doc, print: () => this.#unit(unit) }));
    return this.stack(this.rows([...uses, ...units], Number.POSITIVE_INFINITY));
  }

  #unit(unit: Unit): Doc {
    const base = unit.variant?.base;
    const from = base ? [...this.strayComments(base.span.start), ` from ${base.text}`] : [];
    const comments = this.trailingComments((base ?? unit.name).span.end);
    const head: Doc[] = [unit.kind, " ", unit.name.text, ...from, ...comments];
    const cites = unit.cites.map((cite) => ({ span: cite.span, print: () => this.cites(cite) }));
    const citations = this.rows(cites, unit.cites.at(-1)?.span.end ?? 0);
    const rows = this.rows(this.unitEntries(unit), unit.span.end);
    const cited = citations.length > 0 ? indent(hardLine, this.stack(citations)) : "";
    const blank = rows[0]?.blank ? hardLine : "";
    return [head, cited, rows.length > 0 ? [blank, hardLine, this.stack(rows)] : ""];
  }
}

/** Comment placement converges after one or two passes; this limit only guarantees termination. */
const maxRounds = 8;

function printOnce(file: File, options: PrintOptions): string {
  return `${render(new FilePrinter(options.spelling, new Comments(file)).file(file), options.width ?? lineWidth)}\n`;
}

/**
 * The canonical text of `file`, ending in a newline. The tree must be free of syntax errors, because text that was not
 * parsed is not printed. To replace a user's text, use `format`, which verifies the result.
 */
export function print(file: File, options: PrintOptions = {}): string {
  let text = printOnce(file, options);
  // A comment in an unsupported position moves to the end of its line, so format again until the output is stable.
  for (let round = 1; file.comments.length > 0 && round < maxRounds; round++) {
    const { value, diagnostics } = parse({ path: file.span.source.path, text });
    if (!value || diagnostics.length > 0) break;
    const next = printOnce(value, options);
    if (next === text) break;
    text = next;
  }
  return text;
}
