/**
 * Parser support for deprecated syntax. It is not part of the recorded grammar, so completion never suggests it and its
 * keywords remain valid names. It produces current tree nodes; `../legacy/` handles the forms that need further
 * rewriting.
 */
import type { IToken } from "chevrotain";
import { isRecognitionException } from "chevrotain";
import { cover, type Diagnostic, type Span } from "../../../base/source/index.ts";
import { keywords, retype, tokenSpan } from "../lexer/tokens.ts";
import type { Expression } from "../tree/index.ts";
import { Cursor } from "./cursor.ts";

/** A use of deprecated syntax. `owner` is the start offset of the enclosing declaration. */
export type LegacyForm =
  | { readonly kind: "liveness"; readonly span: Span; readonly owner: number }
  | { readonly kind: "overflow error" | "bounded"; readonly span: Span }
  | { readonly kind: "assuming" | "at most"; readonly span: Span; readonly owner: number; readonly value: Expression }
  | {
      readonly kind: "layout";
      readonly span: Span;
      readonly problem?: string;
      readonly value: Expression;
      /** The best-effort tree under the current rules. */
      readonly byLayout?: Expression;
    };

export class LegacyCursor extends Cursor {
  readonly legacyForms: LegacyForm[] = [];
  /** True while parsing an expression under the old rules, which use precedence only and ignore layout. */
  protected ignoresLayout = false;
  #isInExpression = false;

  override load(...input: Parameters<Cursor["load"]>): void {
    super.load(...input);
    this.legacyForms.length = 0;
  }

  #seesWord(distance: number, word: string): boolean {
    return !this.RECORDING_PHASE && this.LA(distance).image === word;
  }

  #spanOfNext(count: number): Span {
    return cover(tokenSpan(this.source, this.LA(1)), tokenSpan(this.source, this.LA(count)));
  }

  /** Call before a declaration. Treats `liveness axiom` as a single `axiom` token. */
  protected acceptLivenessAxiom(): void {
    if (!this.#seesWord(1, "liveness") || !this.sees(2, keywords.axiom)) return;
    this.legacyForms.push({ kind: "liveness", span: this.#spanOfNext(2), owner: this.LA(1).startOffset });
    retype(this.LA(1), keywords.axiom);
  }

  /** Call after the first token of a property. Skips the `axiom` of `liveness axiom`. */
  protected finishLivenessAxiom(first: IToken): void {
    if (!this.RECORDING_PHASE && first.image === "liveness") this.SKIP_TOKEN();
  }

  /** Call before an expected outcome. Treats `bounded` as `holds`. */
  protected acceptBounded(): void {
    if (!this.#seesWord(1, "bounded") || this.sees(1, keywords.holds)) return;
    this.legacyForms.push({ kind: "bounded", span: this.#spanOfNext(1) });
    retype(this.LA(1), keywords.holds);
  }

  /** Call after `overflow`. Consumes a following `error`, and returns whether there was one. */
  protected acceptOverflowError(overflow: IToken): boolean {
    if (!this.#seesWord(1, "error")) return false;
    this.SKIP_TOKEN();
    this.legacyForms.push({ kind: "overflow error", span: this.spanFrom(overflow) });
    return true;
  }

  /**
   * Parses any number of `assuming φ` clauses of a mapping, or one `at most N` clause of a history. `first` is the
   * declaration's first token.
   */
  protected acceptClauses(kind: "assuming" | "at most", first: IToken, expression: () => Expression): void {
    const words = kind.split(" ");
    while (words.every((word, index) => this.#seesWord(index + 1, word))) {
      const span = this.#spanOfNext(words.length);
      for (const _word of words) this.SKIP_TOKEN();
      this.legacyForms.push({ kind, span, owner: first.startOffset, value: expression() });
      if (kind === "at most") return;
    }
  }

  /**
   * Parses an expression under the current rules, and falls back to the old rules only if the current ones reject it
   * and the old ones accept it. A currently valid expression therefore never changes meaning.
   */
  protected withLegacyLayout(read: () => Expression): Expression {
    if (this.RECORDING_PHASE || this.#isInExpression) return read();
    const rewind = this.checkpoint();
    const known = this.recoveredErrors.length;
    const attempt = (): Expression | undefined => {
      try {
        return read();
      } catch (error) {
        if (error instanceof Error && isRecognitionException(error)) return undefined;
        throw error;
      }
    };
    this.#isInExpression = true;
    try {
      const current = attempt();
      const problem: Diagnostic | undefined = this.recoveredErrors[known];
      if (current && !problem) return current;
      rewind();
      this.ignoresLayout = true;
      const value = attempt();
      this.ignoresLayout = false;
      if (value && this.recoveredErrors.length === known) {
        this.legacyForms.push({
          kind: "layout",
          span: problem?.span ?? value.span,
          problem: problem?.message,
          value,
          byLayout: current,
        });
        return value;
      }
      rewind();
      return read();
    } finally {
      this.#isInExpression = false;
      this.ignoresLayout = false;
    }
  }
}
