/**
 * Reads EDN (https://github.com/edn-format/edn) and the other forms that Clojure prints, one line at a time. Keywords and symbols
 * become strings, keywords with their colon; as the key of a map, a keyword loses it. Lists, vectors and sets become lists, a set
 * in sorted order. Tags and metadata are dropped, so a record `#jepsen.history.Op{…}` is its fields.
 */
import { inputLimits, type Line, recordTooLong, requireRoomForText, stripDecoration, tooDeep } from "../input/index.ts";
import { canonical, type Datum, type Fields, formatDatum, setOf } from "./datum.ts";
import { ednCharacter, ednNumber, symbolicValues } from "./edn-atoms.ts";

export interface Position {
  readonly line: Line;
  readonly column: number;
}

export class EdnError extends Error {
  override readonly name = "EdnError";
  readonly position: Position;
  /** The input ends inside a form. */
  readonly truncated: boolean;

  constructor(position: Position, message: string, truncated = false) {
    super(message);
    this.position = position;
    this.truncated = truncated;
  }
}

const space = /[\s,]*/y;
const token = /[^\s,;"()[\]{}\\]*/y;
const plainCharacters = /[^"\\]*/y;
const codeEscape = /u([\da-fA-F]{4})|([0-7]{1,3})/y;
const quotes = "'`~@";
export const closers: Readonly<Record<string, string>> = { "(": ")", "[": "]", "{": "}" };
const escapes: Readonly<Record<string, string>> = { n: "\n", t: "\t", r: "\r", b: "\b", f: "\f", '"': '"', "\\": "\\" };

export class EdnReader {
  line: Line = { number: 0, text: "", terminated: true };
  column = 0;
  readonly #lines: Iterator<Line>;
  #depth = 0;
  /** Characters in the lines before the current one. */
  #passed = 0;
  /** Where the outermost form began. */
  #firstLine = 0;
  #firstOffset = 0;

  constructor(lines: Iterable<Line>) {
    this.#lines = lines[Symbol.iterator]();
  }

  get position(): Position {
    return { line: this.line, column: this.column };
  }

  /** Moves to the start of the next line. False at the end of the input. */
  nextLine(isInString = false): boolean {
    const next = this.#lines.next();
    if (next.done) return false;
    this.#passed += this.line.text.length + 1;
    this.line = isInString ? next.value : { ...next.value, text: stripDecoration(next.value.text) };
    this.column = 0;
    if (this.line.problem !== undefined) throw new EdnError(this.position, this.line.problem);
    return true;
  }

  /** Skips white space and a comment in the current line. Returns the next character, or `undefined` at the end of the line. */
  peekInLine(): string | undefined {
    this.#skip(space);
    const { text } = this.line;
    if (text[this.column] === ";" || text.startsWith("#!", this.column)) this.column = text.length;
    return text[this.column];
  }

  /** Reads the next form. Throws `EdnError`, or `InputError` for a form beyond the limits. */
  read(): Datum {
    if (this.#depth === 0) {
      this.#firstLine = this.line.number;
      this.#firstOffset = this.#passed + this.column;
      if (isOverlong(this.line.text, this.column)) throw recordTooLong(this.#firstLine);
    }
    this.#descend();
    const before = this.position;
    const character = this.#peek();
    if (character === undefined) throw new EdnError(before, "expected a value, but the input ends here", true);
    const value = this.#form(character, this.position);
    this.#checkLength();
    this.#depth--;
    return value;
  }

  /** Enters one level of nesting. A scalar inside the deepest permitted collection counts as one more level. */
  #descend(): void {
    if (++this.#depth > inputLimits.depth + 1) throw tooDeep(this.#firstLine);
  }

  #checkLength(): void {
    const length = this.#passed + this.column - this.#firstOffset;
    if (length > inputLimits.recordLength) throw recordTooLong(this.#firstLine);
    requireRoomForText(length);
  }

  #skip(pattern: RegExp): void {
    pattern.lastIndex = this.column;
    if (pattern.test(this.line.text)) this.column = pattern.lastIndex;
  }

  #take(pattern: RegExp): string {
    const start = this.column;
    this.#skip(pattern);
    this.#checkLength();
    return this.line.text.slice(start, this.column);
  }

  /** The first character of the next form, on this line or a later one. Forms after `#_` are discarded. */
  #peek(): string | undefined {
    for (;;) {
      const character = this.peekInLine();
      if (character === undefined) {
        if (!this.nextLine()) return undefined;
        this.#checkLength();
      } else if (character === "#" && this.line.text[this.column + 1] === "_") {
        this.column += 2;
        this.read();
      } else return character;
    }
  }

  #form(character: string, start: Position): Datum {
    switch (character) {
      case '"':
        return this.#string(start, false);
      case "(":
      case "[":
        return this.#items(character, start);
      case "{":
        return fieldsOf(this.#items(character, start), start);
      case "^":
        this.column++;
        this.read();
        return this.read();
      case "\\":
        return this.#character(start);
      case "#":
        this.column++;
        return this.#dispatch(start);
      default:
        if (!quotes.includes(character)) return this.#atom(start);
        this.column++;
        return this.read();
    }
  }

  /** Reads the form that follows `#`. */
  #dispatch(start: Position): Datum {
    const character = this.line.text[this.column] ?? "";
    if (character === "{") return setOf(this.#items("{", start));
    if (character === '"') return this.#string(start, true);
    if (character === "(" || character === "^") return this.#form(character, start);
    if (character === "<") return this.#unreadable(start);
    const name = this.#take(token);
    if (character === "'") return `#${name}`;
    if (character === "#") {
      const value = symbolicValues.get(name.slice(1));
      if (value === undefined) throw new EdnError(start, "`##` must be followed by `Inf`, `-Inf` or `NaN`");
      return value;
    }
    if (character === ":") {
      if (this.#peek() !== "{") throw new EdnError(start, "a namespace `#:name` must be followed by a map");
      return fieldsOf(this.#items("{", start), start, name.replace(/^:+/, ""));
    }
    if (!/^[\p{L}=?]/u.test(name)) throw new EdnError(start, "`#` must be followed by a tag name or by `{`");
    const value = this.read();
    return name === "uuid" && typeof value === "string" ? value.toLowerCase() : value;
  }

  #items(opening: string, start: Position): Datum[] {
    const closing = closers[opening];
    const items: Datum[] = [];
    this.column++;
    for (let next = this.#peek(); next !== closing; next = this.#peek()) {
      if (next === undefined) throw new EdnError(start, `\`${opening}\` has no matching \`${closing}\``, true);
      items.push(this.read());
    }
    this.column++;
    return items;
  }

  /** Reads a string. A regular expression keeps its backslashes. */
  #string(start: Position, isRegex: boolean): string {
    let value = "";
    this.column++;
    for (;;) {
      value += this.#take(plainCharacters);
      const character = this.line.text[this.column++];
      if (character === '"') return value;
      if (character === undefined) {
        if (!this.nextLine(true)) throw new EdnError(start, "this string is not closed", true);
        value += "\n";
      } else if (this.column < this.line.text.length)
        value += isRegex ? `\\${this.line.text[this.column++]}` : this.#escape();
      else if (!isRegex && this.line.terminated) throw new EdnError(start, "a line of this string ends with `\\`");
    }
  }

  #escape(): string {
    const { text } = this.line;
    codeEscape.lastIndex = this.column;
    const [all, hex, octal = ""] = codeEscape.exec(text) ?? [];
    if (all !== undefined) {
      this.column += all.length;
      return String.fromCharCode(hex === undefined ? Number.parseInt(octal, 8) : Number.parseInt(hex, 16));
    }
    const escaped = escapes[text[this.column] ?? ""];
    if (escaped === undefined)
      throw new EdnError(this.position, `\`\\${text[this.column]}\` is not an escape sequence`);
    this.column++;
    return escaped;
  }

  /** `#<Foo bar>`, as Clojure printed Java objects before version 1.7. */
  #unreadable(start: Position): string {
    const { text } = this.line;
    for (let open = 0; this.column < text.length; ) {
      const character = text[this.column++];
      if (character === "<") open++;
      else if (character === ">" && --open === 0) return text.slice(start.column, this.column);
    }
    throw new EdnError(start, "`#<` has no matching `>`");
  }

  #character(start: Position): string {
    const first = this.line.text[start.column + 1] ?? "";
    this.column += 1 + first.length;
    const value = ednCharacter(first + (/[\s,;"()[\]{}\\]/.test(first) ? "" : this.#take(token)));
    if (value === undefined) throw new EdnError(start, "invalid character literal");
    return value;
  }

  #atom(start: Position): Datum {
    const word = this.#take(token);
    if (word[0] === ":" && word.length > 1) return word;
    if (word === "" || word === ":") throw new EdnError(start, `unexpected \`${start.line.text[start.column]}\``);
    if (word === "nil") return null;
    if (word === "true" || word === "false") return word === "true";
    if (word === "...") throw new EdnError(start, "`...` stands for items that were not printed (`*print-length*`)");
    if (!/^[+-]?\d/.test(word)) return word;
    const number = ednNumber(word);
    if (number === undefined) throw new EdnError(start, "this is not a valid or supported number");
    return number;
  }
}

/**
 * Whether the collection at `start` exceeds the size limit within its line. This is checked without building the
 * collection.
 */
function isOverlong(text: string, start: number): boolean {
  const limit = start + inputLimits.recordLength;
  if (text.length <= limit) return false;
  let depth = 0;
  let isInString = false;
  for (let at = start; at < limit; at++) {
    const character = text[at];
    if (character === "\\") at++;
    else if (character === '"') isInString = !isInString;
    else if (isInString) continue;
    else if (character === "(" || character === "[" || character === "{") depth++;
    else if (character === ";" || ((character === ")" || character === "]" || character === "}") && --depth <= 0))
      return false;
  }
  return depth > 0;
}

/** `namespace` qualifies the keywords of a map written as `#:namespace{…}`. */
function fieldsOf(items: readonly Datum[], start: Position, namespace = ""): Fields {
  if (items.length % 2 !== 0) throw new EdnError(start, "a key in this map has no value");
  const fields = new Map<string, Datum>();
  let keys: Set<string> | undefined;
  for (let at = 0; at < items.length; at += 2) {
    const key = items[at] ?? null;
    let name = fieldName(key, namespace);
    // Different keys can have one name: `:a` and "a", or 1 and "1".
    if (fields.has(name)) keys ??= new Set(items.filter((_, one) => one < at && one % 2 === 0).map(canonical));
    if (keys?.has(canonical(key))) throw new EdnError(start, `this map has the key ${formatDatum(key)} twice`);
    keys?.add(canonical(key));
    while (fields.has(name)) name += "'";
    fields.set(name, items[at + 1] ?? null);
  }
  return Object.fromEntries(fields);
}

function fieldName(key: Datum, namespace: string): string {
  if (typeof key !== "string") return canonical(key);
  if (key[0] !== ":") return key;
  if (namespace === "") return key.slice(1);
  return key.includes("/") ? key.slice(1).replace(/^_\//, "") : `${namespace}/${key.slice(1)}`;
}
