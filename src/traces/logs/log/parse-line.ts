/**
 * Parses the lines of a log (`docs/reference/formats.md`) through the input layer. Each line yields either an error or
 * a validated `TraceLine` that has only the format's fields. Parsing does not depend on the model.
 */
import type { HeaderLine, Json, TraceLine } from "../../../base/log/index.ts";
import {
  type ByteSource,
  type Interpretation,
  isObject,
  type JsonEntry,
  type JsonFormat,
  type JsonObject,
  type JsonRecord,
  type Ledger,
  newerLogProblem,
  readJson,
  skipReasons,
} from "../../input/index.ts";
import { intendedField, kindOf, resemblesLogLine } from "./classify.ts";
import {
  type Fields,
  isFault,
  isLoggersValue,
  isMessage,
  isMessages,
  type Kind,
  kinds,
  loggerFields,
  messageFields,
  messagesFields,
} from "./line-kinds.ts";

export { isObject };

export interface ParsedLine {
  readonly line: TraceLine;
  /** The whole record, with the logger's fields. */
  readonly record: JsonObject;
  /** The line's own `ts`, or else the logger's. */
  readonly ts: Json | undefined;
  /** The record's `msg`, with the unknown fields of its messages. */
  readonly msg: Json | undefined;
  /** The names of fields that belong to neither the format nor a logger. */
  readonly ignored: readonly string[];
}

export type LogEntry = JsonEntry<ParsedLine>;

export const readLog = (open: ByteSource, ledger: Ledger): Generator<LogEntry> =>
  readJson(open, new LogFormat(), ledger);

/** An error in a line. Thrown and caught only within this file. */
class LineProblem {
  readonly problem: string;
  readonly hint: string | undefined;

  constructor(problem: string, hint?: string) {
    this.problem = problem;
    this.hint = hint;
  }
}

class LogFormat implements JsonFormat<ParsedLine> {
  readonly resembles = resemblesLogLine;
  #nodes: ReadonlySet<Json | undefined> = new Set();
  #variables: ReadonlySet<string> = new Set();
  #hasClocks = false;

  interpret({ value, duplicates, isWrapped = false }: JsonRecord): Interpretation<ParsedLine> {
    const record = duplicates ? withOwnValues(value, duplicates) : value;
    const newer = newerLogProblem(record.trace);
    if (newer) return newer;
    const kind = kindOf(record, this.#nodes, isWrapped);
    if (kind === undefined) return { skip: skipReasons.otherJson };
    try {
      if (duplicates) refuseDuplicates(duplicates, kinds[kind]);
      return { value: this.#parse(record, kind) };
    } catch (error) {
      if (!(error instanceof LineProblem)) throw error;
      return error.hint === undefined ? { problem: error.problem } : { problem: error.problem, hint: error.hint };
    }
  }

  #parse(record: JsonObject, kind: Kind): ParsedLine {
    const ignored: string[] = [];
    const { msg } = record;
    const line = ownFields(record, kinds[kind], kind, ignored);
    if ((kind === "fault" || kind === "gap") && Array.isArray(record.ts)) ignored.push("ts");
    if (kind === "fault") checkFault(line, ignored);
    else if (kind === "action") {
      line.action ??= null;
      if (line.msg !== undefined) line.msg = ownMessages(line.msg as JsonObject, ignored);
      if (line !== record) for (const key in record) if (!kinds.action.has(key)) this.#checkIgnored(key, record, line);
    } else if (kind === "trace") this.#enterHeader(line);
    return { line: line as unknown as TraceLine, record, ts: record.ts ?? undefined, msg, ignored };
  }

  #enterHeader(line: Record<string, Json>): void {
    line.logged = Object.fromEntries(Object.entries(line.logged as JsonObject).filter(([, value]) => value !== null));
    if (this.#nodes.size > 0) return;
    const { nodes, logged, order } = line as unknown as HeaderLine;
    this.#hasClocks = order.includes("vc");
    this.#nodes = new Set(nodes);
    this.#variables = new Set(Object.values(logged.variables).flat());
  }

  /** Rejects an event if an unknown field appears to hold data that the event lacks, or would make it a fault line. */
  #checkIgnored(key: string, record: JsonObject, event: JsonObject): void {
    const value = record[key];
    if (isFault(value) && intendedField(key, record, kinds.fault) === "fault") throw misspelt(key, "fault");
    if (typeof value !== "object" || value === null) return;
    const parts = Array.isArray(value) ? value : [value, ...Object.values(value).flat()];
    if (event.msg === undefined && parts.some(isMessage)) throw misspelt(key, "msg");
    const names = isObject(value) ? Object.keys(value) : [];
    if (names.length === 0) return;
    if (event.set === undefined && names.every((name) => this.#variables.has(name))) throw misspelt(key, "set");
    if (event.vc === undefined && this.#hasClocks && names.every((name) => this.#nodes.has(name)))
      throw misspelt(key, "vc");
  }
}

const misspelt = (key: string, meant: string): LineProblem =>
  new LineProblem(
    `unknown field \`${key}\`: did you mean \`${meant}\`?`,
    `if \`${key}\` is not meant for the checker, give it another name`,
  );

/** For keys that both the logger and the program wrote, selects the program's value. */
function withOwnValues(record: JsonObject, duplicates: ReadonlyMap<string, readonly Json[]>): JsonObject {
  const own = [...duplicates].map(([key, values]) => [key, ownValues(key, values)[0] ?? record[key]]);
  return { ...record, ...Object.fromEntries(own) };
}

const ownValues = (key: string, values: readonly Json[]): readonly Json[] =>
  values.filter((value) => value !== null && !isLoggersValue(key, value));

function refuseDuplicates(duplicates: ReadonlyMap<string, readonly Json[]>, fields: Fields): void {
  for (const [key, values] of duplicates)
    if (fields.has(key) && ownValues(key, values).length > 1)
      throw new LineProblem(`the field \`${key}\` occurs twice, with different values`);
}

/**
 * Validates the record and returns only the given fields (the record itself if it has no others). Appends the names of
 * unknown fields to `ignored`.
 */
function ownFields(record: JsonObject, fields: Fields, kind: string, ignored: string[]): Record<string, Json> {
  let required = 0;
  let hasOthers = false;
  for (const key in record) {
    const value = record[key] as Json;
    const field = fields.get(key);
    if (field?.shape(value)) {
      if (!field.optional) required += 1;
      continue;
    }
    hasOthers = true;
    if (field && !(field.optional && (value === null || isLoggersValue(key, value))))
      throw new LineProblem(`\`${key}\` must be ${field.words}`);
    if (field || value === null || loggerFields.has(key)) continue;
    const meant = intendedField(key, record, fields);
    if (meant !== undefined) throw misspelt(key, meant);
    ignored.push(key);
  }
  if (required < fields.required.length) {
    const missing = fields.required.find((name) => record[name] === undefined);
    throw new LineProblem(`this \`${kind}\` line is missing the field \`${missing}\``);
  }
  if (!hasOthers) return record;
  const own: Record<string, Json> = {};
  for (const key in record) if (fields.get(key)?.shape(record[key])) own[key] = record[key] as Json;
  return own;
}

function ownMessages(msg: JsonObject, ignored: string[]): Json {
  const before = ignored.length;
  const own = { ...ownFields(msg, messagesFields, "msg", ignored) };
  const stray = ignored.length > before && ignored.slice(before).find((key) => [msg[key]].flat().some(isMessage));
  if (stray || isMessage(msg)) throw new LineProblem("a message in `msg` must be under `received` or `sent`");
  if (own.received) own.received = ownMessage(own.received, ignored);
  for (const list of ["sent", "held", "finished", "released"])
    if (own[list]) own[list] = (own[list] as readonly Json[]).map((message) => ownMessage(message, ignored));
  return own;
}

const ownMessage = (message: Json, ignored: string[]): Json => {
  const own = ownFields(message as JsonObject, messageFields, "msg", ignored);
  own.fields ??= {};
  return own;
};

function checkFault(line: Record<string, Json>, ignored: string[]): void {
  const { fault, msg } = line;
  if (fault === "loss" || fault === "duplication") {
    if (msg === undefined || !isMessage(msg))
      throw new LineProblem("`msg` must be the message, {message, from, to, fields}");
    line.msg = ownMessage(msg, ignored);
  } else if (fault === "partition") {
    if (line.side === undefined) throw new LineProblem("a partition needs the field `side`");
  } else if (fault !== "heal") {
    if (line.node === undefined || line.i === undefined)
      throw new LineProblem(
        `a ${String(fault)} needs the fields \`node\` and \`i\` (the number of the event before it)`,
      );
    if (msg !== undefined && !isMessages(msg)) throw new LineProblem("`msg` must be {sent: […]}");
    if (msg !== undefined) line.msg = ownMessages(msg as JsonObject, ignored);
    return;
  }
  // A network fault belongs to no node, even if the logger adds a node to every line.
  delete line.node;
  delete line.i;
}
