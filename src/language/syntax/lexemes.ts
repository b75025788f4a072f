/** Tokenizes text without error recovery, for syntax highlighting and for navigating incomplete code. */

import { type IToken, type TokenType, tokenMatcher } from "chevrotain";
import { foreignSymbols } from "./lexer/foreign-symbols.ts";
import { maxFileSize } from "./lexer/limits.ts";
import { scan } from "./lexer/scan.ts";
import { Identifier, Integer, TextToken, tokenTypeFor, UnterminatedText } from "./lexer/tokens.ts";

export interface Lexeme {
  /** `keyword` means that the token is spelled like a keyword; most keywords are also valid names. */
  readonly kind: "name" | "keyword" | "number" | "string" | "sign" | "comment";
  readonly text: string;
  readonly start: number;
  readonly end: number;
}

/** A text that is too large for the parser has none. */
export function lexemesOf(text: string): readonly Lexeme[] {
  if (text.length > maxFileSize) return [];
  const { tokens, lineComments } = scan(text);
  const lexeme = ({ image, startOffset: start }: IToken, kind: Lexeme["kind"]) => ({
    kind,
    text: image,
    start,
    end: start + image.length,
  });
  const comments = lineComments.map((token) => lexeme(token, "comment"));
  return [...tokens.map((token) => lexeme(token, shapeOf(token))), ...comments].sort((a, b) => a.start - b.start);
}

function shapeOf({ tokenType, image }: IToken): Lexeme["kind"] {
  if (tokenType === Identifier) return tokenTypeFor(image) ? "keyword" : "name";
  if (tokenType === Integer) return "number";
  return tokenType === TextToken || tokenType === UnterminatedText ? "string" : "sign";
}

const shapes: Partial<Record<Lexeme["kind"], TokenType>> = { name: Identifier, number: Integer, string: TextToken };

/** Whether the lexeme matches the token type `wanted`. */
export function isToken({ kind, text }: Pick<Lexeme, "kind" | "text">, wanted: TokenType): boolean {
  const type = shapes[kind] ?? tokenTypeFor(foreignSymbols.get(text)?.means ?? text);
  return type !== undefined && tokenMatcher({ tokenTypeIdx: type.tokenTypeIdx } as IToken, wanted);
}
