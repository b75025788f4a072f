/**
 * Reads a record as the invocation or completion of an operation. A record is an `operation` line of a trace
 * (`docs/reference/formats.md`), a map as Jepsen writes it in EDN, JSON and text, or a whole operation with its times.
 */
import { cached } from "../../base/support/index.ts";
import { envelopeFields, type Interpretation, newerLogProblem, parseTimestamp } from "../input/index.ts";
import { canonical, type Datum, type Fields, isFields, isInteger, isList, sameDatum, wordOf } from "./datum.ts";
import {
  callOfInput,
  type IntervalRecord,
  intervalFields,
  intervalRecordOf,
  neverReturned,
} from "./interval-record.ts";
import type { Call, Time } from "./operation.ts";
import { isNegativeStatus } from "./result-words.ts";
import {
  argumentLike,
  contradictsResult,
  type FieldRole,
  isUnknownStatus,
  roleOf,
  voidsResult,
} from "./stray-fields.ts";
import { isTransaction, withReadPlaceholders } from "./transactions.ts";

export interface HistoryEvent {
  readonly kind: "invoke" | "ok" | "fail" | "info";
  readonly client: string;
  readonly isAnonymous?: boolean;
  /**
   * Distinguishes the operations of one client. Jepsen events have no id, because a process has one operation at a
   * time.
   */
  readonly id?: string;
  readonly name?: string;
  /** Set for an invocation. */
  readonly call?: Call;
  /** Set for a completion; see `Operation`. */
  readonly result?: Datum;
  readonly taggedResult?: Fields;
  readonly resultField?: string;
  /** The event happened between these two times. */
  readonly from?: Time;
  readonly to?: Time;
  /** The timestamp as written, if it is text in an unknown format. */
  readonly timeText?: string;
  /** Jepsen's `:index`. */
  readonly index?: number;
  /** Set for an invocation whose record also holds the completion. */
  readonly completion?: HistoryEvent;
  /** The fields that were not read, although they may hold an argument or the result. */
  readonly strayFields?: readonly string[];
}

export interface EventOptions {
  /** The argument that names the key, instead of `key`. */
  readonly keyField?: string;
  /** The field that holds the result. */
  readonly resultField?: string;
  /** Fields of calls and results to ignore. */
  readonly ignoredFields?: readonly string[];
}

export const nemesisReason = "nemesis";
export const unrelatedReason = "unrelated record";

const kinds = ["invoke", "ok", "fail", "info"] as const;
const traceFields = ["trace", "action", "fault", "gap", "end"];
const ownFields = ["operation", "client", "id", "call", "result"];
const jepsenFields = ["process", "type", "f", "value"];
const loggerFields = ["msg", "message", "level", "event", "severity"];
/** The fields whose value decides what an operation is. */
export const operationFields: readonly string[] = [...ownFields, ...jepsenFields, "key"];
const jepsenBookkeeping = new Set([...jepsenFields, "key", "time", "index", "error", "exception"]);

export class EventReader {
  /** Fields of invocations that were treated as annotations and ignored. */
  readonly annotations = new Set<string>();
  readonly #invocationFields = new Set<string>();
  /** Fields that only successful completions have, and that were ignored. */
  readonly resultAnnotations = new Set<string>();
  readonly #roles = new Map<string, FieldRole>();
  readonly #options: EventOptions;
  readonly #loggerValues = new Map<string, Datum | undefined>();
  /** The value of the last invocation of each Jepsen process. */
  readonly #invoked = new Map<string, Datum>();
  #hasIntervals = false;
  #hasProcesses = false;

  constructor(options: EventOptions = {}) {
    this.#options = options;
  }

  read(record: Fields): Interpretation<HistoryEvent> {
    const found = this.#eventOf(record);
    if (!("value" in found)) return found;
    const status = found.value.strayFields?.find((field) => isUnknownStatus(field, record[field]));
    if (status !== undefined)
      return {
        problem: `this operation completes with an unknown \`${status}\``,
        hint: `log an operation that did not take effect as \`fail\`; \`--ignore-field ${status}\` drops the field`,
      };
    if (found.value.from !== undefined) return found;
    const timeText = timeFieldOf(record);
    return typeof timeText === "string" && timeText !== "" ? { value: { ...found.value, timeText } } : found;
  }

  #eventOf(record: Fields): Interpretation<HistoryEvent> {
    const newer = newerLogProblem(record.trace);
    if (newer) return newer;
    const ownKind = kinds.find((kind) => kind === record.operation);
    if (ownKind) return this.#traceEvent(record, ownKind);
    if (wordOf(record.process) === "nemesis") return { skip: nemesisReason };
    const type = wordOf(record.type);
    const jepsenKind = kinds.find((kind) => kind === type);
    if (jepsenKind && (jepsenKind !== "info" || "process" in record)) return this.#jepsenEvent(record, jepsenKind);
    const interval = intervalRecordOf(record);
    return this.#isInterval(interval, "Input" in record) ? this.#intervalEvent(interval, record) : otherRecord(record);
  }

  /** Also accepts incomplete records, so that they are reported and not skipped. */
  #isInterval(record: IntervalRecord, isCapitalized: boolean): boolean {
    const fields = Object.keys(record).length;
    if (this.#hasIntervals) return fields >= 2 || "input" in record;
    const hasTime = (timeOf(record.call) ?? timeOf(record.return)) !== undefined;
    return fields >= (isCapitalized ? 2 : 4) || (hasTime && (fields === 3 || "input" in record));
  }

  #intervalEvent(record: IntervalRecord, whole: Fields): Interpretation<HistoryEvent> {
    this.#hasIntervals = true;
    const call = callOfInput(record.input);
    if (!call) {
      const hint = 'give the name as a string, as in `"Input": {"op": "put", "key": "a", "value": 1}`';
      return { problem: "an operation must have an `Input` that names it", hint };
    }
    const isPending = neverReturned(record);
    if (timeOf(record.call) === undefined || (!isPending && timeOf(record.return) === undefined))
      return { problem: "`Call` and `Return` must be numbers or ISO 8601 times" };
    if ((record.return ?? null) === null && (record.output ?? null) !== null)
      return { problem: "this operation has an `Output`, but no `Return` time", hint: "if it timed out, omit both" };
    const both = { client: record.client ?? 0, id: "" };
    const { keyField } = this.#options;
    const outerKey = keyField !== undefined && Object.hasOwn(whole, keyField) ? { [keyField]: whole[keyField]! } : {};
    const invocation = this.#traceEvent({ ...both, call: { ...outerKey, ...call }, ts: record.call! }, "invoke");
    const others = Object.entries(whole).filter(([name]) => !intervalFields.includes(name));
    const returned = {
      ...Object.fromEntries(others),
      ...both,
      ts: record.return ?? null,
      ...(record.output !== undefined && { output: record.output }),
    };
    const completion = this.#traceEvent(returned, isPending ? "info" : "ok", "output");
    if (!("value" in invocation && "value" in completion)) return invocation;
    const { strayFields } = completion.value;
    return {
      value: { ...invocation.value, completion: completion.value, strayFields, isAnonymous: record.client == null },
    };
  }

  /** `standard` is the field in which the format has the result. */
  #traceEvent(record: Fields, kind: HistoryEvent["kind"], standard = "result"): Interpretation<HistoryEvent> {
    const { call } = record;
    const [client, id] = [nameOf(record.client), nameOf(record.id)];
    if (client === undefined) return { problem: "an operation must have a `client`" };
    if (id === undefined) return { problem: "an operation must have an `id`" };
    const [from, to] = timesOf(timeFieldOf(record));
    if (kind !== "invoke") {
      const field = this.#resultFieldOf(record, standard);
      const result = record[field];
      const strayFields =
        kind === "ok" ? this.#strayResults(record, ownFields, field, () => result != null) : undefined;
      const isTagged = isFields(result) && typeof result.kind === "string";
      const taggedResult = isTagged && !isStandardResult(result) ? result : undefined;
      const resultField = field === standard ? undefined : field;
      const plain = isTagged ? untagged(result) : result;
      return { value: { kind, client, id, from, to, result: plain, taggedResult, resultField, strayFields } };
    }
    if (!isFields(call) || typeof call.kind !== "string")
      return { problem: "an invocation must have a `call` with a `kind`" };
    const { kind: word, ...given }: Record<string, Datum> = call;
    const name = wordOf(word);
    const { keyField = "key" } = this.#options;
    const outer = record[keyField] ?? undefined;
    if (outer !== undefined) given[keyField] ??= outer;
    if (keyField in given) this.#invocationFields.add(keyField);
    const strayFields = this.#strayArguments(record, given);
    return { value: { kind, client, id, from, to, name, call: this.#callOf(name, given), strayFields } };
  }

  /** A result that is not in the standard field may be in the one that the user names, or in that of the other format. */
  #resultFieldOf(record: Fields, standard: string): string {
    const { resultField, ignoredFields } = this.#options;
    if (record[standard] !== undefined) return standard;
    if (resultField !== undefined && Object.hasOwn(record, resultField)) return resultField;
    const guess = standard === "result" ? "output" : "result";
    return guess in record && !this.#invocationFields.has(guess) && !ignoredFields?.includes(guess) ? guess : standard;
  }

  #isUnread(record: Fields, field: string): boolean {
    return (
      (record[field] ?? "") !== "" &&
      !this.#options.ignoredFields?.includes(field) &&
      !this.#isLoggersField(record, field)
    );
  }

  /** Sorts the fields beside an invocation's `call` into annotations and likely arguments, which it returns. */
  #strayArguments(record: Fields, given: Fields): readonly string[] {
    const stray: string[] = [];
    for (const field in record) {
      if (ownFields.includes(field) || record[field] === null) continue;
      this.#invocationFields.add(field);
      if (!this.#isUnread(record, field) || sameDatum(given[field] ?? null, record[field]!)) continue;
      const role = this.#roleOf(field);
      if (role.isArgument) stray.push(field);
      else if (!role.isBookkeeping) this.annotations.add(field);
    }
    return stray;
  }

  /** Returns the fields of a successful completion that may be its result. If it has none, any field of its own may. */
  #strayResults(
    record: Fields,
    known: readonly string[],
    resultField: string,
    hasResult: () => boolean,
  ): readonly string[] {
    const stray: string[] = [];
    for (const field in record) {
      if (known.includes(field) || field === resultField) continue;
      const role = this.#roleOf(field);
      const result = record[resultField];
      const isSelected = field === this.#options.resultField && !(isFields(result) && Object.hasOwn(result, field));
      if ((role.isBookkeeping && !isSelected) || !this.#isUnread(record, field)) continue;
      const isVoid =
        contradictsResult(record[field], result, role) ||
        (voidsResult(field, record[field], role) && (result !== false || isUnknownStatus(field, record[field])));
      const isOwn = isVoid || !this.#invocationFields.has(field) || (role.isStatus && isNegativeStatus(record[field]));
      if (isOwn) this.resultAnnotations.add(field);
      if (role.isResult || isSelected || isVoid || (isOwn && (role.isArgument || !hasResult()))) stray.push(field);
    }
    return stray;
  }

  #roleOf(field: string): FieldRole {
    return cached(this.#roles, field, () => roleOf(field));
  }

  #jepsenEvent(record: Fields, kind: HistoryEvent["kind"]): Interpretation<HistoryEvent> {
    const { f = null } = record;
    const name = wordOf(f);
    const mayOmitValues = kind !== "ok" && (name === "txn" || name === "") && record.value !== undefined;
    const value = mayOmitValues ? withReadPlaceholders(record.value!) : record.value;
    this.#hasProcesses ||= "process" in record;
    // Elle accepts a sequence of transactions without processes.
    const { process = !this.#hasProcesses && isTransaction(value) ? 0 : null } = record;
    if (process === null) return { problem: "an operation must have a `process`" };
    const client = typeof process === "string" ? wordOf(process) : canonical(process);
    const [from, to] = timesOf(record.time ?? timeFieldOf(record));
    const index = typeof record.index === "number" ? record.index : undefined;
    if (kind !== "invoke") {
      const { resultField: named = "value" } = this.#options;
      const isBesideValue =
        named !== "value" && Object.hasOwn(record, named) && !(isFields(value) && Object.hasOwn(value, named));
      const [resultField, result] = isBesideValue ? [named, record[named]] : [undefined, value];
      if (kind === "ok")
        for (const field in record) {
          const isKnown = field === resultField || jepsenBookkeeping.has(field) || this.#invocationFields.has(field);
          if (!isKnown && !this.#options.ignoredFields?.includes(field)) this.resultAnnotations.add(field);
        }
      // A completion without a result repeats the argument.
      const hasResult = () =>
        result != null && (isBesideValue || !sameDatum(result, this.#invoked.get(client) ?? null));
      const strayFields = kind === "ok" ? this.#strayResults(record, jepsenFields, named, hasResult) : undefined;
      return { value: { kind, client, name: name || undefined, from, to, index, result, resultField, strayFields } };
    }
    this.#invoked.set(client, value ?? null);
    if ("key" in record) this.#invocationFields.add("key");
    // Elle's transactions need no name.
    if (name === "" && !(f === null && isList(value))) return { problem: "an operation must have a name, `f`" };
    const given: Record<string, Datum | undefined> = {
      key: record.key,
      // A write can store `nil`; in other operations `nil` is only a placeholder for the result.
      value: name === "write" || name === "put" ? value : (value ?? undefined),
    };
    const strayFields: string[] = [];
    for (const field in record) {
      if (jepsenBookkeeping.has(field)) continue;
      this.#invocationFields.add(field);
      const isArgument = argumentLike.has(field) && !this.#isLoggersField(record, field);
      if (isArgument || field === this.#options.keyField) given[field] = record[field];
      else if (!this.#options.ignoredFields?.includes(field)) this.annotations.add(field);
      if (!(field in given) && this.#roleOf(field).isArgument && this.#isUnread(record, field)) strayFields.push(field);
    }
    const call = this.#callOf(name || "txn", given);
    return { value: { kind, client, name: call.name, from, to, index, call, strayFields } };
  }

  /**
   * pino and bunyan add `name` and `v` along with `hostname`. Their values never change, unlike arguments with those
   * names.
   */
  #isLoggersField(record: Fields, field: string): boolean {
    if ((field !== "name" && field !== "v") || !("hostname" in record)) return false;
    if (!this.#loggerValues.has(field)) this.#loggerValues.set(field, record[field]);
    return this.#loggerValues.get(field) === record[field];
  }

  #callOf(name: string, given: Record<string, Datum | undefined>): Call {
    const { keyField = "key", ignoredFields } = this.#options;
    const { [keyField]: key, ...rest } = given;
    const { value, expected, ...more } = rest;
    if (more.key === undefined) delete more.key;
    return {
      name,
      key: ignoredFields?.includes(keyField) ? undefined : key,
      value,
      expected,
      more: Object.keys(more).length > 0 ? (more as Fields) : undefined,
    };
  }
}

/** A record that is not an event is skipped, unless it could be a damaged event or contain events. */
function otherRecord(record: Fields): Interpretation<HistoryEvent> {
  const countOf = (names: readonly string[]) => names.filter((name) => name in record).length;
  const hasKindField = "operation" in record || ("type" in record && "process" in record);
  if (!hasKindField && countOf(traceFields) > 0) return { skip: "trace event" };
  const isLogged = countOf(loggerFields) > 0;
  if (countOf(ownFields) >= (isLogged ? 3 : 2) || ("operation" in record && !isLogged))
    return { problem: "`operation` must be `invoke`, `ok`, `fail` or `info`" };
  if (countOf(jepsenFields) >= (isLogged ? 3 : 2)) {
    const lacksProcess = wordOf(record.type) === "info";
    return {
      problem: lacksProcess ? "an operation must have a `process`" : "`type` must be `invoke`, `ok`, `fail` or `info`",
    };
  }
  const holder = Object.keys(record).find((name) => !envelopeFields.includes(name) && holdsEvents(record[name]));
  if (holder === undefined) return { skip: unrelatedReason };
  return { problem: `the operations are inside the field \`${holder}\``, hint: "move the operations to the top level" };
}

function holdsEvents(value: Datum | undefined): boolean {
  const first = isList(value) ? value[0] : value;
  if (!isFields(first)) return false;
  return kinds.some((kind) => first.operation === kind || ("process" in first && wordOf(first.type) === kind));
}

const nameOf = (value: Datum | undefined): string | undefined =>
  typeof value === "string" || typeof value === "number" || typeof value === "bigint" ? String(value) : undefined;

/** The event with the time of its prefix or envelope, unless it has one of its own. */
export function withLoggedTime(event: HistoryEvent, loggedAt: Datum | undefined): HistoryEvent {
  if (loggedAt === undefined || event.from !== undefined) return event;
  const [from, to] = timesOf(loggedAt);
  if (from === undefined && typeof loggedAt === "string") return { ...event, timeText: event.timeText ?? loggedAt };
  return { ...event, from, to };
}

const timeFieldOf = (record: Fields): Datum | undefined =>
  record.ts ?? record.time ?? record.timestamp ?? record["@timestamp"];

/** A time, or an interval `[from, to]`. */
function timesOf(value: Datum | undefined): readonly (Time | undefined)[] {
  if (isList(value)) return value.length === 2 ? value.map(timeOf) : [];
  const time = timeOf(value);
  return [time, time];
}

function timeOf(value: Datum | undefined): Time | undefined {
  if (typeof value === "string") return /^\d{1,40}$/.test(value) ? BigInt(value) : parseTimestamp(value);
  return isInteger(value) || Number.isFinite(value) ? (value as Time) : undefined;
}

function isStandardResult(result: Fields): boolean {
  const size = Object.keys(result).length;
  return (result.kind === "written" && size === 1) || (result.kind === "value" && "value" in result && size === 2);
}

/**
 * Strips the tag from a result: `{"kind": "value", "value": 3}` becomes 3, `{"kind": "written"}` undefined, and
 * `{"kind": "empty"}` null.
 */
function untagged({ kind, ...rest }: Fields): Datum | undefined {
  const names = Object.keys(rest);
  if (names.length === 1) return rest[names[0] ?? ""];
  return names.length > 0 ? rest : kind === "empty" || kind === "missing" ? null : undefined;
}
