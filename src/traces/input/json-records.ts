/**
 * Finds the JSON objects in a source: one per line, indented, concatenated, in arrays, after prefixes or mixed with
 * other output. The format decides which objects are records. Every line is entered in the ledger, and a line that
 * could be a damaged record is reported, never skipped.
 */
import type { Json } from "../../base/log/index.ts";
import { BracketScanner } from "./brackets.ts";
import { stripColours, stripDecoration } from "./decoration.ts";
import { interpretRecord, type JsonFormat } from "./json-format.ts";
import { type Ledger, skipReasons } from "./ledger.ts";
import { inputLimits, recordTooLong, tooDeep } from "./limits.ts";
import { type Line, readLines } from "./lines.ts";
import { timeInPrefix } from "./logged-time.ts";
import { type ParsedJson, parseJson } from "./parse-json.ts";
import type { ByteSource } from "./source.ts";

/** A record or an error. `line` is the line on which the record begins. */
export type JsonEntry<T> = { readonly line: number; readonly text: string } & (
  | {
      readonly value: T;
      /**
       * True if the record follows other text on its line or is wrapped in another record, so it may be only a
       * quotation.
       */
      readonly embedded: boolean;
      /** The time in the enclosing record, or else the time in the prefix of the record's last line. */
      readonly loggedAt: Json | undefined;
    }
  | {
      readonly problem: string;
      readonly hint?: string;
      /** The input ends in the middle of this record. */
      readonly truncated?: true;
      /** The text is not valid JSON, as opposed to a well-formed record that the format rejects. */
      readonly malformed?: true;
    }
);

export function* readJson<T>(open: ByteSource, format: JsonFormat<T>, ledger: Ledger): Generator<JsonEntry<T>> {
  const reader = new RecordReader(format, ledger);
  for (const line of readLines(open)) {
    const whole = reader.wholeLine(line);
    if (whole === undefined) yield* reader.read(line);
    else if (whole !== "skipped") yield whole;
  }
  yield* reader.finish();
}

/** An object whose closing bracket is on a later line. */
interface OpenRecord {
  readonly scanner: BracketScanner;
  readonly lines: Line[];
  /** True if the object begins after other text on its line. */
  readonly embedded: boolean;
  length: number;
}

/** Longer lines are scanned before they are parsed, which checks the limits in constant memory. */
const maxUnscanned = 64 * 1024;
const separators = /[\s,]*/y;
const arrayStart = /\[[\s[]*(?:[{\]]|$)/y;
const objectStart = /\{\s*(?:["}]|$)/y;
/** Matches an object field as Node or Python prints it. */
const unquotedField = /^\s*(?:[\w$]+|'[^']*'): /;

function matchesAt(pattern: RegExp, text: string, at: number): boolean {
  pattern.lastIndex = at;
  return pattern.test(text);
}

class RecordReader<T> {
  readonly #format: JsonFormat<T>;
  readonly #ledger: Ledger;
  #record: OpenRecord | undefined;
  /** The outermost array that is open. Arrays inside it are flattened. */
  #array: { readonly line: number; depth: number; isEmpty: boolean } | undefined;
  /** True once a record has been found after a logger's prefix. */
  #hasPrefixes = false;
  #lastLine = 0;
  /** The current line and the last line that contained a record, including their prefixes. */
  #rawText = "";
  #rawRecordText = "";

  constructor(format: JsonFormat<T>, ledger: Ledger) {
    this.#format = format;
    this.#ledger = ledger;
  }

  /** The fast path, for a line that is empty or exactly one object. Undefined for any other line. */
  wholeLine({ number, text, problem }: Line): JsonEntry<T> | "skipped" | undefined {
    this.#lastLine = number;
    this.#rawText = text;
    if (this.#record || this.#array || problem !== undefined) return undefined;
    if (text === "") {
      this.#ledger.skip(skipReasons.blank, number);
      return "skipped";
    }
    if (text.length > maxUnscanned || text[0] !== "{" || text[text.length - 1] !== "}") return undefined;
    const parsed = parseJson(text);
    return "problem" in parsed ? undefined : (this.#entry(parsed, text, number, number, false) ?? "skipped");
  }

  *read(raw: Line): Generator<JsonEntry<T>> {
    const line = { ...raw, text: stripDecoration(raw.text) };
    const { number, text, problem } = line;
    if (this.#format.interpretText && this.#isText(line)) {
      const plain = stripColours(raw.text);
      this.#ledger.use(number);
      yield {
        line: number,
        text: plain,
        value: this.#format.interpretText(plain),
        embedded: false,
        loggedAt: undefined,
      };
    } else if (problem !== undefined && (line.illegible || this.#record || this.#array || this.#isSuspect(text))) {
      yield* this.#abandon();
      if (line.terminated || line.illegible) yield this.#damaged(line, problem);
      else yield this.#notJson(line);
    } else if (this.#record) yield* this.#continueRecord(this.#record, line);
    else if (!line.terminated && this.#endsInPrefix(raw.text, text))
      yield { ...this.#damaged(raw, "the file was cut off in the prefix of this line"), truncated: true };
    else if (text.trim() === "") this.#ledger.skip(skipReasons.blank, number);
    else yield* this.#readFrom(line, 0);
  }

  *finish(): Generator<JsonEntry<T>> {
    if (this.#record) yield* this.#abandon(true);
    else if (this.#array) {
      const problem = `the array that begins at line ${this.#array.line} is not closed: the file was cut off`;
      this.#ledger.reject(this.#lastLine);
      yield { line: this.#lastLine, text: "", problem, truncated: true };
    }
  }

  /** Whether a line is text for `interpretText`. Many text lines begin with `[`, so only the first may open an array. */
  #isText({ number, text, illegible }: Line): boolean {
    const start = text.search(/\S/);
    if (this.#record || this.#array || illegible || start < 0) return false;
    return !matchesAt(objectStart, text, start) && !(number === 1 && matchesAt(arrayStart, text, start));
  }

  /** Reads the records and array brackets of a line from `start` on. */
  *#readFrom(line: Line, start: number): Generator<JsonEntry<T>> {
    const { text } = line;
    for (let at: number | undefined = start; at !== undefined; ) {
      const isFirst = at === 0;
      matchesAt(separators, text, at);
      at = separators.lastIndex;
      if (at >= text.length) {
        if (isFirst) this.#ledger.skip(skipReasons.text, line.number);
        return;
      }
      if (this.#readBracket(line, at)) at += 1;
      else if (matchesAt(objectStart, text, at)) at = yield* this.#readObject(line, at);
      else {
        const brace = this.#objectAfterText(text, at);
        if (brace === undefined) return yield* this.#readText(line, at, isFirst);
        at = yield* this.#readObject(line, brace, at);
      }
    }
  }

  /** Consumes an array bracket at `at`. Returns false if no array opens or closes there. */
  #readBracket({ text, number }: Line, at: number): boolean {
    if (!this.#array && matchesAt(arrayStart, text, at)) this.#array = { line: number, depth: 0, isEmpty: true };
    if (!this.#array || (text[at] !== "[" && text[at] !== "]")) return false;
    this.#array.depth += text[at] === "[" ? 1 : -1;
    if (this.#array.depth > inputLimits.depth) throw tooDeep(this.#array.line);
    if (this.#array.depth === 0) this.#array = undefined;
    this.#ledger.use(number);
    return true;
  }

  /**
   * Reads the object at `at`; any text before it starts at `prefix`. Returns the object's end offset, or undefined if
   * the rest of the line must not be read.
   */
  *#readObject(line: Line, at: number, prefix = at): Generator<JsonEntry<T>, number | undefined> {
    const { text, number } = line;
    const embedded = prefix < at;
    if (this.#array) this.#array.isEmpty = false;
    const scanner = new BracketScanner(number);
    const end = scanner.scan(text, at);
    const source = text.slice(at, typeof end === "number" ? end : undefined);
    if (source.length > inputLimits.recordLength) throw recordTooLong(number);
    if (end === "open" && (!embedded || source.trim() === "{")) {
      this.#record = { scanner, lines: [{ ...line, text: source }], embedded, length: source.length };
      return undefined;
    }
    const parsed = typeof end === "number" ? parseJson(source) : { problem: "is not JSON" };
    if ("problem" in parsed) {
      if (embedded && line.terminated && !this.#hasPrefixes) yield* this.#readText(line, prefix, prefix === 0);
      else yield this.#notJson(line, parsed.problem);
      return undefined;
    }
    const entry = this.#entry(parsed, source, number, number, embedded);
    if (entry) yield entry;
    return at + source.length;
  }

  /** Returns the offset of an object that follows a logger's prefix, as in `12:00:01 INFO trace {…}`. */
  #objectAfterText(text: string, at: number): number | undefined {
    const brace = this.#array ? -1 : text.indexOf("{", at);
    if (brace < 0 || !matchesAt(objectStart, text, brace)) return undefined;
    return this.#format.resembles(text.slice(at, brace)) ? undefined : brace;
  }

  /** Handles the rest of a line that is not a record: skips it, or reports it if it could be a damaged record. */
  *#readText(line: Line, at: number, isWholeLine: boolean): Generator<JsonEntry<T>> {
    const rest = line.text.slice(at);
    if (rest.startsWith("[")) new BracketScanner(line.number).scan(rest, 0);
    if (this.#array?.isEmpty) this.#array = undefined;
    if (this.#array) yield this.#damaged(line, "expected a JSON object or the `]` that closes the array");
    else if (
      this.#format.resembles(rest) ||
      (!isWholeLine && /^["\]}:]/.test(rest) && this.#format.resembles(line.text))
    )
      yield this.#notJson(line);
    else this.#ledger.skip(skipReasons.text, line.number);
  }

  /**
   * Whether a line was cut off inside its prefix, judging by the prefix of the last record. Digits may differ, as in
   * timestamps.
   */
  #endsInPrefix(raw: string, text: string): boolean {
    const length = this.#rawRecordText.indexOf("{");
    if (length <= 0 || this.#array || raw.trim() === "" || raw.startsWith("\x1b[0m")) return false;
    const masked = (prefix: string) => prefix.replace(/\d/g, "0");
    return text === "" || (raw.length <= length && masked(this.#rawRecordText.slice(0, raw.length)) === masked(raw));
  }

  #isSuspect(text: string): boolean {
    return text.includes("{") || this.#format.resembles(text);
  }

  *#continueRecord(record: OpenRecord, line: Line): Generator<JsonEntry<T>> {
    const { lines } = record;
    const first = lines[0] as Line;
    const isOtherNotation = record.embedded ? !/^\s*"/.test(line.text) : unquotedField.test(line.text);
    if (isOtherNotation && lines.length === 1 && first.text.trim() === "{") {
      this.#record = undefined;
      yield* this.#readText(first, 0, true);
      return yield* this.#readFrom(line, 0);
    }
    const end = record.scanner.scan(line.text, 0);
    record.length += 1 + (typeof end === "number" ? end : line.text.length);
    if (record.length > inputLimits.recordLength) throw recordTooLong(first.number);
    if (typeof end !== "number") {
      if (line.text !== "") lines.push(line);
      if (end === "broken") yield* this.#abandon(!line.terminated && !line.text.startsWith("{"));
      return;
    }
    const source = [...lines.map(({ text }) => text), line.text.slice(0, end)].join("\n");
    const parsed = parseJson(source);
    if ("problem" in parsed) {
      lines.push(line);
      return yield* this.#abandon();
    }
    this.#record = undefined;
    const entry = this.#entry(parsed, source, first.number, line.number, record.embedded);
    if (entry) yield entry;
    yield* this.#readFrom(line, end);
  }

  /** Reports the open record as damaged. If it was one torn line of JSON Lines, the whole lines after it are still read. */
  *#abandon(isAtEnd = false): Generator<JsonEntry<T>> {
    const [first, ...others] = this.#record?.lines ?? [];
    if (!first) return;
    this.#record = undefined;
    const lastLine = this.#lastLine;
    const next = others.findIndex(({ text }) => text.startsWith("{"));
    const isTruncated = isAtEnd && next < 0;
    if (isTruncated) this.#array = undefined;
    if (next === 0 || others.length === 0) yield this.#notJson({ ...first, terminated: !isTruncated });
    else if (isTruncated)
      yield { ...this.#damaged(first, "the file ends in the middle of the object that begins here"), truncated: true };
    else yield this.#damaged(first, "the object that begins here is not JSON");
    for (const [at, line] of others.entries()) {
      this.#rejectUpTo(line.number - 1);
      const whole = next >= 0 && at >= next ? this.wholeLine(line) : undefined;
      if (typeof whole === "object") yield whole;
    }
    this.#lastLine = lastLine;
    this.#rejectUpTo(lastLine);
  }

  /** Marks all lines up to `last` that are not yet in the ledger as damaged. */
  #rejectUpTo(last: number): void {
    if (last > this.#ledger.lines) this.#ledger.reject(this.#ledger.lines + 1, last);
  }

  #entry(parsed: ParsedJson, text: string, line: number, last: number, embedded: boolean) {
    const found = interpretRecord(this.#format, parsed, text);
    if ("skip" in found) {
      this.#ledger.skip(found.skip, line, last);
      return undefined;
    }
    if ("problem" in found) {
      this.#ledger.reject(line, last);
      return { line, text, ...found };
    }
    this.#ledger.use(line, last);
    this.#hasPrefixes ||= embedded;
    this.#rawRecordText = this.#rawText;
    const { value, unwrapped, loggedAt = timeInPrefix(this.#rawText) } = found;
    return { line, text: unwrapped ?? text, value, embedded: embedded || unwrapped !== undefined, loggedAt };
  }

  #notJson(line: Line, problem = "is not JSON"): JsonEntry<T> {
    if (line.terminated || /[}\]]\s*$/.test(line.text.slice(-100))) return this.#damaged(line, `this line ${problem}`);
    return {
      ...this.#damaged(line, `this line ${problem}: the file was cut off in the middle of it`),
      truncated: true,
    };
  }

  #damaged({ number, text }: Line, problem: string) {
    this.#ledger.reject(number);
    return { line: number, text, problem, malformed: true as const };
  }
}
