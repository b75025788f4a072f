/** Formats blocks and statements, and handles comments, blank lines and doc comments in all vertical sequences. */

import type { Span } from "../../../base/source/index.ts";
import { unreachable } from "../../../base/support/index.ts";
import type { Block, Expression, Statement } from "../tree/index.ts";
import { commentText } from "./comments.ts";
import { quoted } from "./expressions.ts";
import { blankLine, choice, type Doc, group, hardLine, indent, intersperse, line } from "./layout.ts";
import { TypePrinter } from "./types.ts";

/** An item of a vertical sequence. */
export interface Entry {
  readonly span: Span;
  readonly doc?: string;
  readonly print: () => Doc;
}

interface Row {
  readonly blank: boolean;
  readonly layout: Doc;
}

export class StatementPrinter extends TypePrinter {
  // Vertical sequences

  /**
   * Prints each entry on its own row, with its comments. Comments after the last entry are included up to the offset
   * `end`.
   */
  protected rows(entries: readonly Entry[], end: number): Row[] {
    const rows: Row[] = [];
    for (const entry of entries) {
      this.#commentRows(rows, entry.span.start, entry.doc !== undefined);
      const lines = entry.doc?.split("\n").map((text) => (text === "" ? "///" : `/// ${text}`)) ?? [];
      const blank =
        rows.at(-1)?.layout === docMark ? (rows.pop()?.blank ?? false) : this.#blankBefore(entry.span.start);
      const layout = [entry.print(), ...this.strayComments(entry.span.end), ...this.trailingComments(entry.span.end)];
      rows.push({ blank, layout: [...lines.map((text) => [text, hardLine]), ...layout] });
    }
    this.#commentRows(rows, end, false);
    return rows;
  }

  /**
   * Appends the comments before `offset` as rows. Doc comments that are stored in the tree are skipped, and a marker
   * row records whether a blank line preceded them.
   */
  #commentRows(rows: Row[], offset: number, documented: boolean): void {
    let mark: Row | undefined;
    for (const comment of this.comments?.takeBefore(offset) ?? []) {
      const blank = this.#blankBefore(comment.span.start);
      if (comment.doc && documented) mark ??= { blank, layout: docMark };
      else rows.push({ blank, layout: commentText(comment) });
    }
    if (mark) rows.push(mark);
  }

  #blankBefore(offset: number): boolean {
    return this.comments?.blankBefore(offset) ?? false;
  }

  protected trailingComments(offset: number): Doc[] {
    return this.comments?.takeTrailing(offset) ?? [];
  }

  protected stack(rows: readonly Row[]): Doc {
    return rows.map(({ blank, layout }, index) => (index === 0 ? layout : [blank ? blankLine : hardLine, layout]));
  }

  /** A multi-line `{ … }`. A comment after the opening brace stays on that line. */
  protected braces(entries: readonly Entry[], around: Span): Doc {
    const opening = this.trailingComments(this.#openingBrace(around));
    const rows = this.rows(entries, around.end);
    if (rows.length === 0) return opening.length === 0 ? "{ }" : ["{", ...opening, hardLine, "}"];
    return ["{", ...opening, indent(hardLine, this.stack(rows)), hardLine, "}"];
  }

  /** The offset just after the first `{` in `around`. */
  #openingBrace(around: Span): number {
    const at = around.source.text.indexOf("{", around.start);
    return at < 0 ? around.start : at + 1;
  }

  /**
   * Like `braces`, but keeps a block on one line if it was written that way and fits. The entries are then joined with
   * `separator`.
   */
  protected shortBraces(entries: readonly Entry[], around: Span, separator: ";" | ""): Doc {
    const text = around.source.text.slice(around.start, around.end);
    if (entries.length === 0 || text === "" || text.includes("\n")) return this.braces(entries, around);
    const items = entries.map(({ print }) => print());
    return group("{", indent(line, intersperse(items, [choice("", separator), line])), line, "}");
  }

  block(block: Block): Doc {
    const stray = this.strayComments(block.span.start);
    const last = block.statements.at(-1);
    const entries = block.statements.map((statement) => {
      // Without a semicolon, the next line would be parsed as the return value.
      const bare = statement.kind === "return" && !statement.value && statement !== last;
      return { span: statement.span, print: () => (bare ? "return;" : this.#statement(statement)) };
    });
    return [...stray, this.shortBraces(entries, block.span, ";")];
  }

  // Statements

  #statement(s: Statement): Doc {
    switch (s.kind) {
      case "assign":
        return this.after([this.expression(s.place), ` ${s.operator}`], s.value);
      case "call":
        return this.expression(s.call);
      case "let":
        return this.localDefinition(s.isMutable ? "var " : "let ", s);
      case "if":
        return this.#conditional(s);
      case "match": {
        const subject = this.expression(s.subject);
        const arms = s.arms.map(({ pattern, body }) => ({
          span: { ...pattern.span, end: body.span.end },
          print: () => [this.pattern(pattern), " ", this.block(body)],
        }));
        return ["match ", subject, " ", this.shortBraces(arms, { ...s.span, start: s.subject.span.end }, "")];
      }
      case "for": {
        const head = group("for ", this.binders(s.binders), indent(this.where(s.where)));
        return [head, " ", this.block(s.body)];
      }
      case "pick": {
        const head = group("pick ", this.binders(s.binders), indent(this.where(s.where)));
        return [head, s.body ? [" ", this.block(s.body)] : ""];
      }
      case "send":
        return ["send ", this.message(s.message), " to ", this.expression(s.to)];
      case "broadcast":
        return ["broadcast ", this.message(s.message), s.to ? [" to ", this.expression(s.to)] : ""];
      case "reply":
        return ["reply ", this.message(s.message)];
      case "insert":
        return ["insert ", this.expression(s.value), " into ", this.expression(s.place)];
      case "remove":
        return ["remove ", this.expression(s.value), " from ", this.expression(s.place)];
      case "append":
        return ["append ", this.expression(s.value), " to ", this.expression(s.place)];
      case "invoke": {
        const items = intersperse(
          s.arguments.map((item) => this.expression(item)),
          ", ",
        );
        return ["invoke ", s.history.text, ".", s.operation.text, "(", items, ")", this.part(" by ", s.by)];
      }
      case "respond":
        return ["respond ", s.history.text, this.part(" with ", s.value), this.part(" by ", s.by)];
      case "start":
        return ["start ", s.owner ? [this.expression(s.owner), "."] : "", s.timer.text, this.part(" at ", s.at)];
      case "stop":
        return ["stop ", s.owner ? [this.expression(s.owner), "."] : "", s.name.text];
      case "goto":
        return [s.kind, " ", s.name.text];
      case "require":
        return ["require ", indent(this.expression(s.condition))];
      case "assert":
        return ["assert ", indent(this.expression(s.condition)), ", ", quoted(s.why)];
      case "return":
        return ["return", this.part(" ", s.value)];
      default:
        return unreachable(s);
    }
  }

  /** `else` stays on the line of the closing brace, unless the source has a line break there. */
  #conditional(s: Extract<Statement, { kind: "if" }>): Doc {
    const head = group("if ", indent(this.expression(s.condition)));
    const then = this.block(s.then);
    if (!s.otherwise) return [head, " ", then];
    const [first] = s.otherwise.statements;
    const ownLine = this.comments?.brokenBetween(s.then.span.end, s.otherwise.span.start) ?? false;
    const between = [...this.strayComments(s.otherwise.span.start), ownLine ? hardLine : " "];
    const nested = s.elseIf && first?.kind === "if" ? this.#conditional(first) : this.block(s.otherwise);
    return [head, " ", then, ...between, "else ", nested];
  }

  protected part(word: string, e: Expression | undefined): Doc {
    return e ? [word, this.expression(e)] : "";
  }
}

/** Marks the position of a doc comment among the comment rows. */
const docMark: Doc = [];
