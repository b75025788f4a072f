/**
 * Splits text into token shapes: words, symbols, numbers, strings and comments. Chevrotain's lexer could do this, but analysing its
 * patterns takes longer than scanning a model.
 */
import type { IToken, TokenType } from "chevrotain";
import { foreignSymbols } from "./foreign-symbols.ts";
import { questionMarks } from "./question-marks.ts";
import {
  BlockComment,
  Identifier,
  Integer,
  LineComment,
  SymbolToken,
  symbolSpellings,
  TextToken,
  UnterminatedText,
} from "./tokens.ts";

export interface Scanned {
  /** Everything but comments and white space. */
  readonly tokens: IToken[];
  readonly lineComments: IToken[];
  readonly blockComments: IToken[];
  /** The runs of characters that cannot start a token. */
  readonly strays: { readonly offset: number; length: number }[];
}

const escaped = (symbol: string) => symbol.replace(/[.*+?^${}()|[\]\\/]/g, "\\$&");
/** Sorted longest first, so that the longest symbol matches. */
const symbols = [...symbolSpellings, ...foreignSymbols.keys(), ...questionMarks].sort((a, b) => b.length - a.length);

/** The first pattern that matches applies. White space has no type. */
const shapes: readonly { readonly type?: TokenType; readonly pattern: RegExp }[] = [
  { pattern: /\s+/y },
  // Unicode classes take milliseconds to compile, so they come last, and ASCII words have their own pattern.
  { type: Identifier, pattern: /[A-Za-z_]\w*(?![\w\u0080-\uffff])/y },
  { type: LineComment, pattern: /\/\/[^\r\n]*/y },
  { type: BlockComment, pattern: /\/\*[\s\S]*?\*\/|\(\*[\s\S]*?\*\)|\\\*[^\r\n]*/y },
  { type: Integer, pattern: /[0-9]+(?:(?:_[0-9]+)+\b)?/y },
  { type: TextToken, pattern: /"(?:[^"\\\r\n]|\\[^\r\n])*"/y },
  { type: UnterminatedText, pattern: /"[^\r\n]*/y },
  { type: SymbolToken, pattern: new RegExp(symbols.map(escaped).join("|"), "y") },
  { type: Identifier, pattern: /[\p{L}_][\p{L}\p{M}\p{Nd}_]*/uy },
];

function shapeAt(text: string, offset: number): (typeof shapes)[number] | undefined {
  for (let at = 0; at < shapes.length; at++) {
    const shape = shapes[at] as (typeof shapes)[number];
    shape.pattern.lastIndex = offset;
    if (shape.pattern.test(text)) return shape;
  }
  return undefined;
}

export function scan(text: string): Scanned {
  const scanned: Scanned = { tokens: [], lineComments: [], blockComments: [], strays: [] };
  for (let offset = 0; offset < text.length; ) {
    const shape = shapeAt(text, offset);
    if (!shape) {
      const length = (text.codePointAt(offset) ?? 0) > 0xffff ? 2 : 1;
      const last = scanned.strays.at(-1);
      if (last && last.offset + last.length === offset) last.length += length;
      else scanned.strays.push({ offset, length });
      offset += length;
      continue;
    }
    const { type, pattern } = shape;
    if (type) {
      const list =
        type === LineComment ? scanned.lineComments : type === BlockComment ? scanned.blockComments : scanned.tokens;
      const image = text.slice(offset, pattern.lastIndex);
      list.push({ image, startOffset: offset, tokenTypeIdx: type.tokenTypeIdx as number, tokenType: type });
    }
    offset = pattern.lastIndex;
  }
  return scanned;
}
