/**
 * Finds the JSON objects in a source: one per line, indented, concatenated, in arrays, after prefixes or mixed with
 * other output. The format decides which objects are records. Every line is entered in the ledger, and a line that
 * could be a damaged record is reported, never skipped. If an object turns out not to be JSON, the lines after it are
 * read again, as if it had not begun.
 */
import type { Json } from "../../base/log/index.ts";
import { BracketScanner, matchesAt } from "./brackets.ts";
import type { Line } from "./decode.ts";
import { stripColours, stripDecoration } from "./decoration.ts";
import { journalMessage, withTime } from "./envelopes.ts";
import { appendedRecordAt } from "./fragments.ts";
import { interpretRecord, type JsonFormat } from "./json-format.ts";
import { type Ledger, skipReasons } from "./ledger.ts";
import { inputLimits, recordTooLong, tooDeep } from "./limits.ts";
import { readLines, readOutput } from "./lines.ts";
import { timeInPrefix } from "./logged-time.ts";
import { type JsonObject, type ParsedJson, parseJson } from "./parse-json.ts";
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
      /** The record's last line as it was written, with its prefix. */
      readonly raw: string;
      /** Docker's time of that line. */
      readonly time: string | undefined;
      /** As in `Line`. Only a format with text lines gets a value with invalid bytes. */
      readonly invalidBytes: string | undefined;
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
  // A format with text lines is a service's log, whose mapping may read the fields of an envelope.
  for (const line of format.interpretText ? readLines(open) : readOutput(open)) {
    const whole = reader.wholeLine(line);
    if (whole === undefined) yield* reader.read(line);
    else if (whole !== "skipped") yield whole;
  }
  yield* reader.finish();
}

/** An object whose closing bracket is on a later line. */
interface OpenRecord {
  readonly scanner: BracketScanner;
  /** The first line, from the object's brace on. */
  readonly first: Line;
  /** The indentation of that line. */
  readonly indent: number;
  /** The later lines that are not blank. `raw` has the line's decoration. */
  readonly others: { readonly raw: Line; readonly text: string }[];
  /** True if the object begins after other text on its line. */
  readonly embedded: boolean;
  length: number;
}

/** Longer lines are scanned before they are parsed, which checks the limits in constant memory. */
const maxUnscanned = 64 * 1024;
const separators = /[\s,]*/y;
const arrayStart = /\[[\s[]*(?:[{\]]|$)/y;
/** `{{"` is a record that was appended to one that was cut after its brace. */
const objectStart = /\{\s*(?:["}]|\{"|$)/y;
/** An empty object in a text line is not a record. Loggers print one for an empty context: `{} order shipped`. */
const emptyObject = /^\s*\{\}(?!\s*[,{])/;
/** Matches an object field as Node or Python prints it. */
const unquotedField = /^\s*(?:[\w$]+|'[^']*'): /;
/** In a format with text lines: the start of an array of objects, and a later line of it. */
const objectArrayStart = /^\s*\[[\s[]*(?:\{\s*(?:["}]|$)|(?:\]\s*)?$)/;
const arrayPart = /^[\s,[\]]*(?:\{\s*(?:["}]|$)|$)/;
/** Lines of an indented object, which may be cut: one with a field or a string, and one with another value. */
const fieldLine = /^\s*"[^"]*(?:"\s*:|$)/;
const literalLine = /^\s+[\w.-]+$/;
/**
 * Of the unclosed objects inside a damaged one, only the innermost are scanned again, so that reading takes linear
 * time.
 */
const maxRescanned = 16;

class RecordReader<T> {
  readonly #format: JsonFormat<T>;
  readonly #ledger: Ledger;
  #record: OpenRecord | undefined;
  /** The outermost array that is open. Arrays inside it are flattened. */
  #array: { readonly line: number; depth: number; isEmpty: boolean; isDamaged?: true } | undefined;
  /** Lines that are about to be read again, and on which an object begins that is never closed. */
  readonly #unclosed = new Set<number>();
  /** True once a record has been found after a logger's prefix. */
  #hasPrefixes = false;
  /** True if an array opens on the first line. */
  #beginsWithArray = false;
  /** A split line has the number of its last part. */
  #firstLine = 0;
  #lastLine = 0;
  #lastInvalid: Line | undefined;
  /** The current line and the last line that contained a record, including their prefixes. */
  #rawText = "";
  #rawRecordText = "";
  #time: string | undefined;

  constructor(format: JsonFormat<T>, ledger: Ledger) {
    this.#format = format;
    this.#ledger = ledger;
  }

  /** The fast path, for a line that is empty or exactly one object. Undefined for any other line. */
  wholeLine({ number, text, problem, time }: Line): JsonEntry<T> | "skipped" | undefined {
    this.#firstLine ||= number;
    this.#lastLine = number;
    this.#rawText = withTime(text, time);
    this.#time = time;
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
    const { number, text } = line;
    const hasText = this.#format.interpretText !== undefined;
    if (raw.invalidBytes !== undefined) this.#lastInvalid = raw;
    const problem = hasText && !line.illegible ? undefined : line.problem;
    if (this.#record && problem === undefined) yield* this.#continueRecord(this.#record, raw, text);
    else if (this.#record) {
      while (this.#record) yield* this.#abandon();
      this.#skipBlanksBefore(number);
      if (hasText) yield* this.#readAgain(raw);
      else yield this.#misencoded(line, problem!);
    } else if (hasText && this.#isText(line)) {
      if (this.#array) yield* this.#unclosedArray(`is not closed before the text at line ${number}`);
      yield this.#textEntry(raw, stripColours(raw.text));
    } else if (problem !== undefined && (line.illegible || this.#array || this.#isSuspect(text)))
      yield this.#misencoded(line, problem);
    else if (!line.terminated && this.#endsInPrefix(raw.text, text))
      yield { ...this.#damaged(raw, "the file was cut off in the prefix of this line"), truncated: true };
    else if (text.trim() === "") this.#ledger.skip(skipReasons.blank, number);
    else yield* this.#readFrom(line, 0);
  }

  *finish(): Generator<JsonEntry<T>> {
    const last = this.#lastLine;
    while (this.#record) yield* this.#abandon(true);
    this.#skipBlanksBefore(last + 1);
    if (!this.#array) return;
    if (this.#format.interpretText) return yield* this.#unclosedArray("is not closed: the file was cut off", true);
    const problem = `the array that begins at line ${this.#array.line} is not closed: the file was cut off`;
    this.#ledger.reject(last);
    yield { line: last, text: "", problem, truncated: true };
  }

  /**
   * Whether a line is text for `interpretText`. Many text lines begin with `[`, so a later line may open an array only if
   * the first one does.
   */
  #isText({ number, text, illegible }: Line): boolean {
    const start = text.search(/\S/);
    if (!illegible && !this.#array && emptyObject.test(text)) return true;
    if (illegible || start < 0 || matchesAt(objectStart, text, start)) return false;
    return !(this.#array
      ? arrayPart.test(text)
      : (number === this.#firstLine || this.#beginsWithArray) && objectArrayStart.test(text));
  }

  #textEntry({ number: line, time }: Line, text: string): JsonEntry<T> {
    this.#ledger.use(line);
    const [value, invalidBytes] = [this.#format.interpretText!(text), this.#invalidBytesIn(line, line)];
    return { line, text, value, embedded: false, loggedAt: time, raw: text, time, invalidBytes };
  }

  #invalidBytesIn(first: number, last: number): string | undefined {
    const line = this.#lastInvalid;
    return line && line.number >= first && line.number <= last ? line.invalidBytes : undefined;
  }

  /** Blames an array in a format with text lines on its first line, unless a damaged line in it is the cause. */
  *#unclosedArray(problem: string, isAtEnd = false): Generator<JsonEntry<T>> {
    const array = this.#array!;
    if (array.isDamaged) return;
    array.isDamaged = true;
    const entry = { line: array.line, text: "", problem: `the array that begins here ${problem}` };
    yield isAtEnd ? { ...entry, truncated: true } : entry;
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
    this.#beginsWithArray ||= number === this.#firstLine;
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
    const hasText = this.#format.interpretText !== undefined;
    const scanner = new BracketScanner(number, hasText);
    const end = scanner.scan(text, at);
    const source = text.slice(at, typeof end === "number" ? end : undefined);
    if (source.length > inputLimits.recordLength && !(hasText && end === "broken")) throw recordTooLong(number);
    if (end === "open" && (!embedded || source.trim() === "{") && !this.#unclosed.delete(number)) {
      const first = { ...line, text: source };
      this.#record = { scanner, first, indent: text.search(/\S/), others: [], embedded, length: source.length };
      return undefined;
    }
    const parsed = typeof end === "number" ? parseJson(source) : { problem: "is not JSON" };
    if ("problem" in parsed) {
      if (embedded && line.terminated && !this.#hasPrefixes) yield* this.#readText(line, prefix, prefix === 0);
      else yield this.#notJson(line, parsed.problem);
      return hasText && end === "broken" && text.length <= maxUnscanned ? appendedRecordAt(text, at) : undefined;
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

  /** Handles the rest of a line that is not a record: passes it on, skips it, or reports it as a damaged record. */
  *#readText(line: Line, at: number, isWholeLine: boolean): Generator<JsonEntry<T>> {
    const rest = line.text.slice(at);
    if (rest.startsWith("[")) new BracketScanner(line.number).scan(rest, 0);
    if (this.#array?.isEmpty && !this.#format.interpretText) this.#array = undefined;
    if (this.#array) yield this.#damaged(line, "expected a JSON object or the `]` that closes the array");
    else if (this.#format.interpretText && (isWholeLine || /\w/.test(rest))) yield this.#textEntry(line, rest);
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

  *#continueRecord(record: OpenRecord, raw: Line, text: string): Generator<JsonEntry<T>> {
    const { first, others } = record;
    const isOtherNotation = record.embedded ? !/^\s*"/.test(text) : unquotedField.test(text);
    if (isOtherNotation && others.length === 0 && first.text.trim() === "{") {
      this.#record = undefined;
      yield* this.#readText(first, 0, true);
      return yield* this.#readAgain(raw);
    }
    const end = record.scanner.scan(text, 0, raw.number);
    if (end === "broken") {
      const isCut = !raw.terminated && (fieldLine.test(text) || literalLine.test(text));
      if (isCut) others.push({ raw, text });
      yield* this.#abandon(isCut);
      if (!isCut) yield* this.#readAgain(raw);
      return;
    }
    record.length += 1 + (end === "open" ? text.length : end);
    if (record.length > inputLimits.recordLength) throw recordTooLong(first.number);
    if (end === "open") {
      if (text.trim() !== "") others.push({ raw, text });
      return;
    }
    this.#record = undefined;
    const source = [first.text, ...others.map(({ text }) => text), text.slice(0, end)].join("\n");
    const parsed = parseJson(source);
    const entry =
      "problem" in parsed
        ? this.#damaged(first, `the object that begins here ${parsed.problem}`, raw.number)
        : this.#entry(parsed, source, first.number, raw.number, record.embedded);
    if (entry) yield entry;
    yield* this.#readFrom({ ...raw, text }, end);
  }

  /** Reports the open record as damaged, and reads the lines again that are not evidently part of it. */
  *#abandon(isAtEnd = false): Generator<JsonEntry<T>> {
    const { scanner, first, indent, others } = this.#record!;
    this.#record = undefined;
    // Any text may be an event, so there the layout must show that the record has several lines.
    const hasOwnLines = !this.#format.interpretText || fieldLine.test(others[0]?.text ?? "");
    const next = others.findIndex(({ text }) => !hasOwnLines || /^\s*\{/.test(text.slice(0, indent + 1)));
    const later = next < 0 ? [] : others.slice(next);
    const last = others[others.length - later.length - 1]?.raw.number;
    const isTruncated = isAtEnd && later.length === 0;
    if (isTruncated) this.#array = undefined;
    if (last === undefined) yield this.#notJson({ ...first, terminated: !isTruncated });
    else if (!isTruncated) yield this.#damaged(first, "the object that begins here is not JSON", last);
    else
      yield {
        ...this.#damaged(first, "the file ends in the middle of the object that begins here", last),
        truncated: true,
      };
    for (const line of scanner.openLines.slice(0, -maxRescanned))
      if (line > (last ?? first.number)) this.#unclosed.add(line);
    for (const { raw } of later) yield* this.#readAgain(raw);
  }

  *#readAgain(line: Line): Generator<JsonEntry<T>> {
    this.#skipBlanksBefore(line.number);
    const whole = this.wholeLine(line);
    if (whole === undefined) yield* this.read(line);
    else if (whole !== "skipped") yield whole;
  }

  /** Enters the blank lines that an abandoned record did not keep. */
  #skipBlanksBefore(line: number): void {
    while (!this.#record && this.#ledger.lines + 1 < line) this.#ledger.skip(skipReasons.blank, this.#ledger.lines + 1);
  }

  #entry(parsed: ParsedJson, text: string, line: number, last: number, embedded: boolean) {
    const message = journalMessage(parsed.value as JsonObject);
    if (message?.problem !== undefined && (message.illegible || !this.#format.interpretText)) {
      this.#ledger.reject(line, last);
      return { line, text, problem: message.problem };
    }
    const record = message ? { ...parsed, value: { ...(parsed.value as JsonObject), MESSAGE: message.text } } : parsed;
    const found = interpretRecord(this.#format, record, text);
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
    const { value, unwrapped, loggedAt = this.#time ?? timeInPrefix(this.#rawText) } = found;
    return {
      line,
      text: unwrapped ?? text,
      value,
      embedded: embedded || unwrapped !== undefined,
      loggedAt,
      raw: this.#rawText,
      time: this.#time,
      invalidBytes: message?.invalidBytes ?? this.#invalidBytesIn(line, last),
    };
  }

  #notJson(line: Line, problem = "is not JSON"): JsonEntry<T> {
    if (line.terminated || /[}\]]\s*$/.test(line.text.slice(-100))) return this.#damaged(line, `this line ${problem}`);
    return {
      ...this.#damaged(line, `this line ${problem}: the file was cut off in the middle of it`),
      truncated: true,
    };
  }

  #misencoded(line: Line, problem: string): JsonEntry<T> {
    return line.terminated || line.illegible ? this.#damaged(line, problem) : this.#notJson(line);
  }

  #damaged({ number, text }: Line, problem: string, last = number) {
    this.#ledger.reject(number, last);
    if (this.#array) this.#array.isDamaged = true;
    return { line: number, text, problem, malformed: true as const };
  }
}
