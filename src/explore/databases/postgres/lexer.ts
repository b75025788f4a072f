/**
 * Splits SQL into tokens by PostgreSQL's lexical rules, with `standard_conforming_strings` on. It accepts any text: the
 * server reports mistakes. Every character above 127 is a letter, so the SQL may be UTF-8 bytes or decoded text.
 */

export interface Token {
  /** A `word` is a keyword or an unquoted name, and a `name` is quoted. An unclosed quote makes the rest one `symbol`. */
  readonly kind: "word" | "name" | "string" | "number" | "symbol";
  /** A word in lower case, or a name or string without its quotes and escapes. */
  readonly value: string;
  readonly start: number;
  readonly end: number;
}

const space = /[ \t\n\r\f\v]+|--[^\n\r]*/y;
const word = /[a-z_\x80-\uffff][\w$\x80-\uffff]*/iy;
const number = /\$\d+|(?:\d[\d_]*(?:\.(?!\.)\d*)?|\.\d+)(?:e[-+]?\d+)?/iy;
const openingQuote = /(?:u&|[ebxn])?'|(?:u&)?"/iy;
const dollarQuote = /\$(?:[a-z_\x80-\uffff][\w\x80-\uffff]*)?\$/iy;
/** Two strings with a line break between them are one. */
const continuation = /[ \t\f]*(?:--[^\n\r]*)?[\n\r](?:[ \t\n\r\f\v]|--[^\n\r]*[\n\r])*'/y;
const escapeClause = /\s*uescape\s*'.'/iy;
const controlCharacters: Readonly<Record<string, string>> = { b: "\b", f: "\f", n: "\n", r: "\r", t: "\t" };

function matchAt(pattern: RegExp, sql: string, at: number): string | undefined {
  pattern.lastIndex = at;
  return pattern.exec(sql)?.[0];
}

/** The tokens of `sql`, without its white space and comments. */
export function tokensOf(sql: string): Token[] {
  const tokens: Token[] = [];
  for (let at = 0; at < sql.length; ) {
    const blank = matchAt(space, sql, at);
    if (blank) at += blank.length;
    else if (sql.startsWith("/*", at)) at = endOfComment(sql, at);
    else {
      const token = tokenAt(sql, at) ?? { kind: "symbol", value: sql.slice(at), start: at, end: sql.length };
      tokens.push(token);
      at = token.end;
    }
  }
  return tokens;
}

/** The text of a keyword or symbol. It is empty for any other token, so that the string `'as'` is not taken for AS. */
export const syntaxOf = (token: Token | undefined): string =>
  token?.kind === "word" || token?.kind === "symbol" ? token.value : "";

/** The name that a token spells, with or without quotes. It is empty for any other token. */
export const nameOf = (token: Token | undefined): string =>
  token?.kind === "word" || token?.kind === "name" ? token.value : "";

/** The index after the expression that starts at `start`: that of `;`, of a closing bracket, or of one of `ends`. */
export function endOfExpression(tokens: readonly Token[], start: number, ends: readonly string[]): number {
  let depth = 0;
  for (let at = start; at < tokens.length; at++) {
    const text = syntaxOf(tokens[at]);
    if (text === "(" || text === "[") depth++;
    else if (text === ")" || text === "]") depth--;
    if (depth < 0 || text === ";" || (depth === 0 && ends.includes(text) && syntaxOf(tokens[at - 1]) !== "."))
      return at;
  }
  return tokens.length;
}

/** Block comments nest. */
function endOfComment(sql: string, start: number): number {
  let [at, depth] = [start + 2, 1];
  while (depth > 0 && at < sql.length) {
    const change = Number(sql.startsWith("/*", at)) - Number(sql.startsWith("*/", at));
    depth += change;
    at += change === 0 ? 1 : 2;
  }
  return at;
}

/** Undefined if a quote is not closed. */
function tokenAt(sql: string, start: number): Token | undefined {
  const opening = matchAt(openingQuote, sql, start);
  if (opening) return quotedAt(sql, start, opening.toLowerCase());
  const tag = matchAt(dollarQuote, sql, start);
  if (tag) {
    const close = sql.indexOf(tag, start + tag.length);
    if (close < 0) return undefined;
    return { kind: "string", value: sql.slice(start + tag.length, close), start, end: close + tag.length };
  }
  const [letters, digits] = [matchAt(word, sql, start), matchAt(number, sql, start)];
  const value = letters?.replace(/[A-Z]+/g, (capitals) => capitals.toLowerCase()) ?? digits ?? sql[start]!;
  return { kind: letters ? "word" : digits ? "number" : "symbol", value, start, end: start + value.length };
}

function quotedAt(sql: string, start: number, opening: string): Token | undefined {
  const quote = opening.at(-1)!;
  let value = "";
  for (let at = start + opening.length, from = at; at < sql.length; at++) {
    if (opening === "e'" && sql[at] === "\\") at++;
    else if (sql[at] === quote) {
      value += sql.slice(from, at);
      if (sql[at + 1] === quote) {
        from = ++at;
        continue;
      }
      const gap = quote === "'" && matchAt(continuation, sql, at + 1);
      if (gap) {
        at += gap.length;
        from = at + 1;
        continue;
      }
      const clause = (opening.startsWith("u&") && matchAt(escapeClause, sql, at + 1)) || "";
      if (opening.startsWith("u&")) value = withoutUnicodeEscapes(value, clause.at(-2) ?? "\\");
      else if (opening === "e'") value = withoutBackslashes(value);
      return { kind: quote === "'" ? "string" : "name", value, start, end: at + 1 + clause.length };
    }
  }
  return undefined;
}

/** The UTF-8 bytes of a run of Unicode escapes, which may hold a surrogate pair. */
const bytesOfEscapes = (escapes: string): string =>
  Buffer.from(
    escapes
      .match(/[\da-f]+/gi)!
      .map((hex) => String.fromCodePoint(Math.min(Number.parseInt(hex, 16), 0x10ffff)))
      .join(""),
  ).toString("latin1");

const withoutBackslashes = (text: string): string =>
  text.replace(
    /(?:\\u[\da-fA-F]{4}|\\U[\da-fA-F]{8})+|\\(?:([0-7]{1,3})|x([\da-fA-F]{1,2})|(.))/gs,
    (escapes: string, octal?: string, hex?: string, other?: string) => {
      if (octal || hex) return String.fromCharCode(Number.parseInt(octal ?? hex!, octal ? 8 : 16) & 255);
      return other ? (controlCharacters[other] ?? other) : bytesOfEscapes(escapes);
    },
  );

function withoutUnicodeEscapes(text: string, character: string): string {
  const mark = `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`;
  const pattern = new RegExp(`${mark}{2}|(?:${mark}(?:[\\da-fA-F]{4}|\\+[\\da-fA-F]{6}))+`, "g");
  return text.replace(pattern, (escapes) => (escapes.length === 2 ? character : bytesOfEscapes(escapes)));
}
