/**
 * Converts source text to tokens. It assigns a token type to every word and symbol, and collects comments separately.
 * Foreign symbols, unterminated strings and unexpected characters are reported and repaired, so the parser sees only
 * valid tokens. Finally, `balance.ts` balances the brackets.
 */

import type { IToken } from "chevrotain";
import { codePoint, type Diagnostic, replace, type Source, spanText } from "../../../base/source/index.ts";
import { truncate } from "../../../base/support/index.ts";
import type { Comment } from "../tree/index.ts";
import { type Balanced, balanceBrackets } from "./balance.ts";
import { fixForBlockComment, fixForSymbol, foreignSymbolAt } from "./foreign-symbols.ts";
import { questionMarks, repairQuestionMarks } from "./question-marks.ts";
import { scan } from "./scan.ts";
import {
  BlockComment,
  Comma,
  Identifier,
  Integer,
  Less,
  RightBrace,
  RightBracket,
  RightParen,
  retype,
  TextToken,
  tokenSpan,
  tokenTypeFor,
  UnterminatedText,
} from "./tokens.ts";

export interface Tokens extends Balanced {
  readonly comments: readonly Comment[];
}

/** Tokens to read as if they followed the token that ends at `offset`. They have no width. */
export interface Insertion {
  readonly offset: number;
  readonly text: string;
}

/** Prepares `text` for a message: truncates it, and shows invisible characters and lone surrogates as code points. */
export function showText(text: string): string {
  return truncate(text, 40).replace(/[\p{C}\p{Default_Ignorable_Code_Point}\u2028\u2029]/gu, codePoint);
}

class Tokenizer {
  readonly diagnostics: Diagnostic[] = [];
  readonly tokens: IToken[] = [];
  readonly #source: Source;

  constructor(source: Source) {
    this.#source = source;
  }

  /** Classifies a token from the lexer and appends it, unless it must be dropped. */
  accept(token: IToken): void {
    // The lexer records only start offsets, and a repair may change the image, so compute the end offset first.
    token.endOffset = token.startOffset + token.image.length - 1;
    if (token.tokenType === Identifier) {
      const type = tokenTypeFor(token.image);
      if (type) retype(token, type);
      const invisible = /\W/.test(token.image) && /\p{Default_Ignorable_Code_Point}/u.exec(token.image)?.[0];
      if (invisible)
        this.#report(
          token,
          "hidden-character",
          `this name contains the invisible character ${codePoint(invisible)}`,
          {},
        );
    } else if (token.tokenType === UnterminatedText) {
      this.#report(token, "open-string", "unterminated string", { hint: 'add `"` before the end of the line' });
      retype(token, TextToken);
    } else if (token.tokenType === Integer) {
      if (token.image.includes("_")) {
        const digits = token.image.replaceAll("_", "");
        this.#report(token, "foreign-sign", "a number cannot contain `_`", {
          hint: `write \`${showText(digits)}\``,
          fix: replace(tokenSpan(this.#source, token), digits),
        });
        token.image = digits;
      }
      if (!Number.isSafeInteger(Number(token.image))) {
        this.#report(token, "number-size", "this number is too large", { expected: "at most 9007199254740991" });
        token.image = "0";
      }
    } else if (token.tokenType === BlockComment) {
      const fix = fixForBlockComment(tokenSpan(this.#source, token));
      this.#report(token, "foreign-sign", "this comment syntax is not supported", {
        hint: "start each line with `//`",
        fix,
      });
      return;
    } else if (token.tokenType !== TextToken && !this.#acceptSymbol(token)) return;
    this.#keep(token);
  }

  insert({ offset, text }: Insertion): void {
    for (const token of scan(text).tokens) {
      token.startOffset = offset;
      this.accept(token);
      token.endOffset = offset - 1;
    }
  }

  #acceptSymbol(token: IToken): boolean {
    const known = tokenTypeFor(token.image);
    if (known) {
      retype(token, known);
      return this.#splitAngle(token);
    }
    // Their meaning depends on the tokens that follow.
    if (questionMarks.includes(token.image)) return true;
    const foreign = foreignSymbolAt(tokenSpan(this.#source, token));
    this.#report(token, "foreign-sign", `unsupported symbol \`${token.image}\``, {
      found: `\`${token.image}\``,
      hint: this.#contextualHint(token) ?? foreign?.hint,
      fix: fixForSymbol(tokenSpan(this.#source, token)),
    });
    const type = foreign?.means === undefined ? undefined : tokenTypeFor(foreign.means);
    if (!foreign?.means || !type) return false;
    token.image = foreign.means;
    retype(token, type);
    return true;
  }

  /** A hint that depends on the preceding tokens, if it is more specific than the symbol's general hint. */
  #contextualHint({ image }: IToken): string | undefined {
    const before = this.tokens.slice(-40).map((token) => token.image);
    const declares = before.findLastIndex((word) => /^(?:define|param|type)$/.test(word));
    if (/^(?:==|≜)$/.test(image) && declares >= 0 && !before.slice(declares).includes("=")) {
      return `a \`${before[declares]}\` declaration uses a single \`=\``;
    }
    if (image === "->" && before.at(-2) === "[")
      return "functions from S to T have the type `Map<S, T>`; declare it as a named type, and use that name for the set of all such functions";
    return undefined;
  }

  #angles = 0;

  /**
   * Splits the `>=` in `Set<P>= {}` into two tokens. This is safe because a `<` directly after `Set`, `Map`, `Seq`,
   * `Bag` or `Option` always opens type arguments.
   */
  #splitAngle(token: IToken): boolean {
    const symbol = token.image;
    const previous = this.tokens.at(-1);
    if (symbol === "<" && previous && /^(?:Set|Map|Seq|Bag|Option)$/.test(previous.image)) this.#angles++;
    else if (symbol === ">" && this.#angles > 0) this.#angles--;
    else if (symbol === "=" || symbol === ":=") this.#angles = 0;
    else if (symbol === ">=" && this.#angles > 0) {
      this.#angles--;
      this.#report(token, "angle-equals", "`>=` is parsed as a single operator here", {
        found: "`>=`",
        hint: "put a space between `>` and `=`",
        fix: replace(tokenSpan(this.#source, token), "> ="),
      });
      const greater = { ...token, image: ">", endOffset: token.startOffset };
      const equal = { ...token, image: "=", startOffset: token.startOffset + 1 };
      for (const part of [greater, equal]) {
        const type = tokenTypeFor(part.image);
        if (type) retype(part, type);
        this.#keep(part);
      }
      return false;
    }
    return true;
  }

  /** Appends `token`. A trailing comma before a closing bracket is dropped, so `fmt` does not print it. */
  #keep(token: IToken): void {
    this.#repairBox(token);
    const previous = this.tokens.at(-1);
    const type = token.tokenType;
    if (previous?.tokenType === Comma && (type === RightBrace || type === RightBracket || type === RightParen)) {
      const before = this.tokens.at(-2);
      if (before && before.tokenType !== Comma && before.tokenType !== Less) this.tokens.pop();
    }
    this.tokens.push(token);
  }

  /**
   * Repairs the TLA+ spelling `[]` of □. It is normally an empty sequence, but an operand cannot directly follow one.
   */
  #repairBox(next: IToken): void {
    const open = this.tokens.at(-2);
    const close = this.tokens.at(-1);
    if (open?.image !== "[" || close?.image !== "]" || close.startOffset !== open.startOffset + 1) return;
    const type = tokenTypeFor("□");
    const touches = next.startOffset === close.startOffset + 1 && /^[\p{L}(¬]/u.test(next.image);
    if (!type || !(touches || next.image === "◇")) return;
    const box = { ...open, image: "□", endOffset: close.endOffset };
    this.#report(box, "foreign-sign", "unsupported operator `[]`", {
      found: "`[]`",
      hint: "`[]` is TLA+ syntax; write `always` or `□`",
      fix: replace(tokenSpan(this.#source, box), "always "),
    });
    retype(box, type);
    this.tokens.splice(-2, 2, box);
  }

  #report(
    token: IToken,
    rule: Diagnostic["rule"],
    message: string,
    more: Pick<Diagnostic, "hint" | "fix" | "expected" | "found">,
  ): void {
    this.diagnostics.push({ rule, span: tokenSpan(this.#source, token), message, ...more });
  }

  /** Reports characters that cannot start a token. */
  reportStray(start: number, length: number): void {
    const span = { source: this.#source, start, end: start + length };
    const found = `\`${showText(spanText(span))}\``;
    this.diagnostics.push({ rule: "stray-character", span, message: `unexpected character ${found}`, found });
  }
}

function makeComment(source: Source, token: IToken): Comment {
  const span = { source, start: token.startOffset, end: token.startOffset + token.image.length };
  const doc = token.image.startsWith("///") && !token.image.startsWith("////");
  return { doc, text: token.image.slice(doc ? 3 : 2).trimEnd(), span };
}

/** Returns the tokens and comments of `source`, with all lexical errors reported and repaired. */
export function tokenize(source: Source, insertions: readonly Insertion[] = []): Tokens {
  const lexed = scan(source.text);
  const tokenizer = new Tokenizer(source);
  for (const token of lexed.tokens) {
    tokenizer.accept(token);
    for (const insertion of insertions) if (insertion.offset - 1 === token.endOffset) tokenizer.insert(insertion);
  }
  for (const token of lexed.blockComments) tokenizer.accept(token);
  for (const { offset, length } of lexed.strays) tokenizer.reportStray(offset, length);
  const comments = lexed.lineComments.map((token) => makeComment(source, token));
  const questions = repairQuestionMarks(source, tokenizer.tokens);
  const balanced = balanceBrackets(source, questions.tokens);
  return {
    ...balanced,
    comments,
    diagnostics: [...tokenizer.diagnostics, ...questions.diagnostics, ...balanced.diagnostics],
  };
}
