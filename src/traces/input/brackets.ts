/** Finds where a JSON object or array ends, across lines, by its brackets and strings alone. */
import { inputLimits, tooDeep } from "./limits.ts";

const [quote, backslash, comma, colon, space] = [0x22, 0x5c, 0x2c, 0x3a, 0x20];
const [openBracket, closeBracket, openBrace, closeBrace] = [0x5b, 0x5d, 0x7b, 0x7d];

export class BracketScanner {
  readonly #line: number;
  #depth = 0;
  /** The last character that is not white space. */
  #previous = comma;

  /** `line` is the number of the line on which the value begins. */
  constructor(line: number) {
    this.#line = line;
  }

  /**
   * Scans the next line from `start`. Returns the offset after the closing bracket, `open` if the value continues on the
   * next line, or `broken` if it cannot be JSON.
   */
  scan(text: string, start: number): number | "open" | "broken" {
    for (let at = start; at < text.length; at++) {
      const code = text.charCodeAt(at);
      if (code <= space) continue;
      if (code === quote) {
        for (at++; at < text.length && text.charCodeAt(at) !== quote; at++) if (text.charCodeAt(at) === backslash) at++;
        if (at >= text.length) return "broken";
      } else if (code === openBrace || code === openBracket) {
        if (this.#previous !== comma && this.#previous !== colon && this.#previous !== openBracket) return "broken";
        if (++this.#depth > inputLimits.depth) throw tooDeep(this.#line);
      } else if ((code === closeBrace || code === closeBracket) && --this.#depth === 0) return at + 1;
      this.#previous = code;
    }
    return "open";
  }
}
