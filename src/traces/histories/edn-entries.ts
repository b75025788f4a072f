/** The operations in an EDN file: maps or records, one after the other or in any number of vectors and lists. */
import { type Ledger, type Line, skipReasons } from "../input/index.ts";
import { isFields } from "./datum.ts";
import { closers, EdnError, EdnReader, type Position } from "./edn.ts";
import { entryOf, type HistoryEntry, resemblesOperation } from "./history-entry.ts";
import type { EventReader } from "./history-event.ts";

const sequenceStart = /[[(][\s,]*(?:[{#^;\])]|$)/y;
const formStart = /[{^]|#[^\s#]/y;
const recordStart = /(?:#[\w.]{1,200} ?)?\{:/;

function startsAt(pattern: RegExp, { line, column }: EdnReader): boolean {
  pattern.lastIndex = column;
  return pattern.test(line.text);
}

/** Reads EDN entries. It stops at the first syntax error, because the start of the next form is then unknown. */
export function* ednEntries(lines: Iterable<Line>, events: EventReader, ledger: Ledger): Generator<HistoryEntry> {
  const reader = new EdnReader(lines);
  try {
    yield* topLevel(reader, events, ledger);
  } catch (error) {
    if (!(error instanceof EdnError)) throw error;
    const { line, column } = error.position;
    const hint = error.truncated ? { hint: "was the file cut off?" } : {};
    ledger.reject(Math.min(ledger.lines + 1, reader.line.number), reader.line.number);
    yield { line: line.number, text: line.text, column, problem: error.message, ...hint };
  }
}

function* topLevel(reader: EdnReader, events: EventReader, ledger: Ledger): Generator<HistoryEntry> {
  /** The closing bracket of the open vector or list of operations. */
  let closing: string | undefined;
  for (;;) {
    const character = reader.peekInLine();
    const { number, text } = reader.line;
    const isNewLine = ledger.lines < number;
    if (character === undefined) {
      if (isNewLine) ledger.skip(/[;#]/.test(text) ? "comment" : skipReasons.blank, number);
      if (reader.nextLine()) continue;
      if (closing === undefined) return;
      throw new EdnError(reader.position, `the list of operations has no closing \`${closing}\``, true);
    }
    if (closing === undefined ? startsAt(sequenceStart, reader) : character === closing) {
      closing = closers[character];
      reader.column++;
      ledger.use(number);
    } else if (text.startsWith("#_", reader.column)) {
      reader.column += 2;
      reader.read();
      ledger.skip("comment", number, reader.line.number);
    } else if (closing !== undefined || startsAt(formStart, reader) || (isNewLine && movesToRecord(reader))) {
      const start = reader.position;
      const form = reader.read();
      if (!isFields(form)) throw notAnOperation(start);
      const entry = entryOf(events.read(form), ledger, number, reader.line.number);
      if (entry) yield entry;
    } else if (isNewLine && !resemblesOperation(text) && !/[}\])]\s*$/.test(text.slice(-100).replace(/\(.*\)/, ""))) {
      ledger.skip(skipReasons.text, number);
      reader.column = text.length;
    } else throw notAnOperation(reader.position);
  }
}

const notAnOperation = (position: Position): EdnError =>
  new EdnError(position, "expected an operation, a map such as `{:process 0, :type :invoke, :f :read}`");

/** Skips a logger's prefix in front of an operation. */
function movesToRecord(reader: EdnReader): boolean {
  const { text } = reader.line;
  const at = text.search(recordStart);
  if (at < 0 || resemblesOperation(text.slice(0, at))) return false;
  reader.column = at;
  return true;
}
