/**
 * Reads the operations in Jepsen's text files, `jepsen.log` and `history.txt`. An operation is a line with a process,
 * type, function, value and error, separated by tabs or spaces, after any prefix that the logger adds:
 * `INFO jepsen.util - 3 :invoke :cas [0 2]`.
 */
import {
  type Interpretation,
  inputLimits,
  type Ledger,
  type Line,
  recordTooLong,
  skipReasons,
  stripDecoration,
  timeInPrefix,
} from "../input/index.ts";
import { type Datum, wordOf } from "./datum.ts";
import { EdnError, EdnReader } from "./edn.ts";
import { ednOperation, entryOf, type HistoryEntry, jsonOperation } from "./history-entry.ts";
import { type EventReader, type HistoryEvent, nemesisReason } from "./history-event.ts";

const typeColumn = /(?<=\s):(invoke|ok|fail|info)(?=\s|$)/;
/** Matches the text before the process: nothing, or a prefix that ends with a logger name. */
const messageStart = /(?:^|\bjepsen\.[\w.-]+(?:\s+-|:|\])?)$/;
/** Matches the start of a damaged line: a process, a tab, and a possibly truncated keyword. */
const damagedColumns =
  /(?:^|\bjepsen\.(?:util|print)(?:\s+-|:)?\s+)\d{1,7}(?: *\t|\s+:|\s*$)|\t:(?:invoke|ok|fail|info)/;
const lastLines = /jepsen\.(?:core|cli|store)\b|Everything looks good|Analysis invalid|Errors occurred/;
/** The maximum length of a logger's prefix. */
const maxPrefixLength = 2000;

interface Columns {
  readonly prefix: string;
  readonly process: string;
  readonly type: string;
  /** The offset at which the operation's function name begins. */
  readonly rest: number;
}

function columnsOf(text: string): Columns | undefined {
  const found = typeColumn.exec(text.slice(0, maxPrefixLength));
  if (!found) return undefined;
  const before = text.slice(0, found.index).trimEnd();
  const start = Math.max(before.lastIndexOf(" "), before.lastIndexOf("\t")) + 1;
  const [prefix, process] = [before.slice(0, start).trimEnd(), before.slice(start)];
  const rest = found.index + found[0].length;
  const isTabbed = text.slice(before.length, found.index).includes("\t");
  // The analysis at the end of a log prints maps, in which `:type :ok` and `:count 3 :ok :x` are not operations.
  if (!/^(?::?\w[\w./:@-]*|"[^"]+")$/.test(process) || process === ":type") return undefined;
  if (!isTabbed && !/^\s+(?::|nil\b|$)/.test(text.slice(rest, rest + 100) || " ")) return undefined;
  const isNumbered = /^\d+$/.test(process) && !/\{:|^\s+:/.test(prefix);
  if (!isTabbed && !isNumbered && !messageStart.test(prefix)) return undefined;
  return { prefix, process, type: found[1] ?? "", rest };
}

export const isJepsenTextOperation = (text: string): boolean => columnsOf(text) !== undefined;

export function* jepsenTextEntries(
  lines: Iterable<Line>,
  events: EventReader,
  ledger: Ledger,
): Generator<HistoryEntry> {
  for (const raw of lines) {
    const line = { ...raw, text: stripDecoration(raw.text) };
    let found: Interpretation<HistoryEvent> & { readonly column?: number };
    try {
      found = interpret(line, raw.text.slice(0, raw.text.length - line.text.length), events);
    } catch (error) {
      if (!(error instanceof EdnError)) throw error;
      found = { problem: error.message, column: error.position.column, ...(!line.terminated && { hint: cutOffHint }) };
    }
    const entry = entryOf(found, ledger, line.number);
    if (entry) yield "problem" in entry ? { ...entry, text: line.text } : entry;
  }
}

const cutOffHint = "was the file cut off?";
const mayBeCutOff = {
  problem: "the last line does not end with a newline, so it may have been cut off",
  hint: "add a newline if the line is complete, or remove the line if it is not",
};

/** `decoration` is the prefix that a container tool had added to the line. */
function interpret(line: Line, decoration: string, events: EventReader): Interpretation<HistoryEvent> {
  const { text, terminated, problem } = line;
  const columns = columnsOf(text);
  if (problem !== undefined && (columns || line.illegible)) return { problem };
  if (!columns) return otherLine(line);
  if (text.length > inputLimits.recordLength) throw recordTooLong(line.number);
  if (/\s:(?:invoke|ok|fail|info) *\t *(?::|nil\b)/.test(text.slice(columns.rest)))
    return { problem: "this line has parts of two operations" };
  if (wordOf(columns.process.replaceAll('"', "")) === "nemesis") return { skip: nemesisReason };

  const { prefix, type, rest } = columns;
  const reader = new EdnReader([]);
  const readAt = (column: number): Datum => {
    reader.line = line;
    reader.column = column;
    return reader.read();
  };
  const process = columns.process.replace(/^"|"$/g, "");
  const f = readAt(rest);
  const time = timeInPrefix(prefix) ?? timeInPrefix(decoration) ?? null;
  // In place of the value, a failed operation may have the text of an exception.
  if (type === "fail" || type === "info") return events.read({ process, type, f, time });
  const value = readAt(reader.column);
  const after = text.slice(reader.column);
  if (after.trim() !== "" && !/^(?: *\t| {2}| +:)/.test(after))
    throw new EdnError(reader.position, "unexpected text after the value");
  // A number or a keyword that was cut off is still a number or a keyword.
  if (!terminated && after === "" && value !== null && typeof value !== "boolean" && !/[\])}"]$/.test(text.slice(-1)))
    return mayBeCutOff;
  return events.read({ process, type, f, value, time });
}

function otherLine({ text, terminated }: Line): Interpretation<HistoryEvent> {
  if (text.trim() === "") return { skip: skipReasons.blank };
  const start = text.slice(0, maxPrefixLength);
  if (
    jsonOperation.test(start) ||
    (/^[[(]?(?:#[\w.]+ ?)?\{:/.test(start) && ednOperation.test(start) && /:invoke/.test(start))
  )
    return {
      problem: "this operation is in a different format from the lines before it",
      hint: "check each file separately",
    };
  if (!terminated && !lastLines.test(start)) return mayBeCutOff;
  if (!damagedColumns.test(start) || /^\d+\s*$/.test(start)) return { skip: skipReasons.text };
  return {
    problem: "this line looks like a damaged operation",
    hint: "an operation is `PROCESS :TYPE :FUNCTION VALUE`",
  };
}
