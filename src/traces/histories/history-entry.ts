/**
 * Defines the entries that each history format's reader yields, and recognizes operations in text that cannot be
 * parsed.
 */
import type { Interpretation, Ledger } from "../input/index.ts";
import type { HistoryEvent } from "./history-event.ts";

/** An event, or an error at a line. */
export type HistoryEntry = { readonly line: number } & (
  | { readonly value: HistoryEvent }
  | {
      readonly problem: string;
      readonly hint?: string;
      /** The text of the line, if the reader has it, and the column at which the error starts. */
      readonly text?: string;
      readonly column?: number;
    }
);

/** Enters a record into the ledger. Returns its entry, unless it is skipped. */
export function entryOf(
  found: Interpretation<HistoryEvent>,
  ledger: Ledger,
  line: number,
  last = line,
): HistoryEntry | undefined {
  if ("skip" in found) {
    ledger.skip(found.skip, line, last);
    return undefined;
  }
  if ("problem" in found) ledger.reject(line, last);
  else ledger.use(line, last);
  return { line, ...found };
}

export const ednOperation = /:type\s+:(?:invoke|ok|fail|info)\b/;
export const jsonOperation = /"(?:operation|type)\\?"\s*:\s*\\?":?(?:invoke|ok|fail|info)\\?"/;
const textOperation = /(?:^|\s):(?:invoke|ok|fail|info)\s+(?::|nil\b)/;
const operationField =
  /"(?:operation|client|call|result|process|type|f|value|ClientI[dD]|Input|Call|Return)"\s*:|:(?:process|type|f|value)\s/;

/** Matches a field as JSON, quoted JSON, logfmt, Node or Python prints it. */
const printedField = (name: string, value = ""): RegExp =>
  new RegExp(String.raw`(?:^|[\s{,"'])${name}\\{0,7}["']?(?:=|: ?)[\\"':]{0,9}${value}`, "i");
const kindWord = String.raw`(?:invoke|ok|fail|info)\b`;
const printedOperations = [
  [printedField("operation", kindWord), printedField("client"), printedField("id")],
  [printedField("type", kindWord), printedField("process", String.raw`(?!nemesis)\w`), printedField("(?:f|value)")],
];

/** Whether the text has all fields that identify an operation, in some notation. */
export const quotesOperation = (text: string): boolean =>
  printedOperations.some((fields) => fields.every((field) => field.test(text)));

/** Whether text that could not be parsed may be an operation, or a part of one, in any format. */
export const resemblesOperation = (text: string): boolean =>
  operationField.test(text) ||
  textOperation.test(text) ||
  quotesOperation(text) ||
  (text.trimEnd().endsWith("}") && /^[^\s{]*":/.test(text));
