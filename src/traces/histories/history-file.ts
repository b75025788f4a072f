/**
 * Reads a history in any format through the input layer. Returns the history up to the first error, the errors as
 * diagnostics, and a summary of how every line was classified.
 */
import type { Diagnostic } from "../../base/source/index.ts";
import {
  type ByteSource,
  InputError,
  type InputSummary,
  type JsonFormat,
  Ledger,
  lineSpan,
  lineText,
  readJson,
  readOutput,
} from "../input/index.ts";
import { datumOf, type Fields } from "./datum.ts";
import { ednEntries } from "./edn-entries.ts";
import { type HistoryEntry, quotesOperation, resemblesOperation } from "./history-entry.ts";
import {
  type EventOptions,
  EventReader,
  type HistoryEvent,
  operationFields,
  unrelatedReason,
  withLoggedTime,
} from "./history-event.ts";
import { formatOf, type HistoryFormat } from "./history-format.ts";
import { intervalFields } from "./interval-record.ts";
import { jepsenTextEntries } from "./jepsen-text.ts";
import type { Doubt, History } from "./operation.ts";
import { Pairing } from "./pairing.ts";
import { TimeCheck, type TimeConflict } from "./time-order.ts";

export interface HistoryFile {
  readonly format: HistoryFormat;
  readonly history: History;
  readonly diagnostics: readonly Diagnostic[];
  /** If there are errors, the history contains only the part before this line. */
  readonly cutAt?: number;
  /** Undefined if the whole input was rejected. */
  readonly input?: InputSummary;
  /** Fields of invocations that were ignored. */
  readonly annotations: readonly string[];
  /** Further fields of successful completions that were ignored. */
  readonly resultAnnotations?: readonly string[];
  /** The ignored fields that may hold an argument or a result, each with its first line. */
  readonly strayFields?: ReadonlyMap<string, number>;
  readonly timeConflict?: TimeConflict;
  /** Set if timestamps that cannot be read seem to contradict the line order. */
  readonly timeDoubt?: Doubt;
}

export const maxErrors = 20;

export function readHistory(path: string, source: ByteSource | Uint8Array, options: EventOptions): HistoryFile {
  try {
    return read(path, sourceOf(source), options);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    const history = { operations: [], events: 0 };
    return { format: "JSON", history, diagnostics: [error.diagnostic(path)], cutAt: 1, annotations: [] };
  }
}

export const sourceOf = (source: ByteSource | Uint8Array): ByteSource =>
  typeof source === "function" ? source : () => [source];

function read(path: string, open: ByteSource, options: EventOptions): HistoryFile {
  const format = formatOf(open);
  const [events, ledger, pairing, times] = [new EventReader(options), new Ledger(), new Pairing(), new TimeCheck()];
  const spanAt = (line: number, text = lineText(open, line), column = 0) => lineSpan(path, line, text, column);
  const diagnostics: Diagnostic[] = [];
  const strayFields = new Map<string, number>();
  let cutAt: number | undefined;
  for (const entry of entriesOf(format, open, events, ledger)) {
    if ("problem" in entry) {
      const { line, text, column, problem, hint } = entry;
      diagnostics.push({ rule: "log-line", span: spanAt(line, text, column), message: problem, ...(hint && { hint }) });
    } else if (cutAt === undefined) {
      const error = pairing.add(entry.value, entry.line);
      if (!error) {
        times.add(entry.value, entry.line);
        for (const field of entry.value.strayFields ?? [])
          if (!strayFields.has(field)) strayFields.set(field, entry.line);
        continue;
      }
      const related = error.begunAt && { related: [{ span: spanAt(error.begunAt), message: "it was invoked here" }] };
      diagnostics.push({ rule: "history-event", span: spanAt(entry.line), message: error.message, ...related });
    }
    cutAt ??= entry.line;
    if (diagnostics.length >= maxErrors) break;
  }
  return {
    format,
    history: pairing.history(),
    diagnostics,
    cutAt,
    input: ledger.summary(),
    annotations: [...events.annotations],
    resultAnnotations: [...events.resultAnnotations],
    strayFields,
    timeConflict: times.conflict,
    timeDoubt: times.doubt,
  };
}

function entriesOf(
  format: HistoryFormat,
  open: ByteSource,
  events: EventReader,
  ledger: Ledger,
): Iterable<HistoryEntry> {
  if (format === "EDN") return ednEntries(readOutput(open), events, ledger);
  if (format === "Jepsen's log") return jepsenTextEntries(readOutput(open), events, ledger);
  return jsonEntries(open, events, ledger);
}

const concealedOperation = {
  problem: "this record is not an operation, but it has the fields of one",
  hint: "write each operation as a separate JSON object with lower-case field names, or remove the line",
};

function* jsonEntries(open: ByteSource, events: EventReader, ledger: Ledger): Generator<HistoryEntry> {
  const json: JsonFormat<HistoryEvent> = {
    interpret({ value, duplicates }) {
      const found = events.read(datumOf(value) as Fields);
      const twice =
        duplicates &&
        "value" in found &&
        (found.value.completion ? intervalFields : operationFields).find((name) => duplicates.has(name));
      return twice ? { problem: `the field \`${twice}\` occurs twice, with different values` } : found;
    },
    resembles: resemblesOperation,
    refuseSkip: (text, reason) =>
      reason === unrelatedReason && quotesOperation(text) ? concealedOperation : undefined,
  };
  for (const entry of readJson(open, json, ledger)) {
    if ("problem" in entry || entry.loggedAt === undefined) yield entry;
    else yield { line: entry.line, value: withLoggedTime(entry.value, datumOf(entry.loggedAt)) };
  }
}
