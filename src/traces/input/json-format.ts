/**
 * The interface between the JSON reader and a record format, and the unwrapping of records nested in a logger's own
 * record.
 */
import type { Json } from "../../base/log/index.ts";
import { stripColours } from "./decoration.ts";
import { timeInFields } from "./logged-time.ts";
import { showJson } from "./numbers.ts";
import { isObject, type JsonObject, type ParsedJson, parseJson } from "./parse-json.ts";

export interface JsonRecord {
  readonly value: JsonObject;
  readonly text: string;
  /**
   * Keys that occur several times with different values, such as a logger's `msg` and the record's. `value` has the
   * last occurrence.
   */
  readonly duplicates?: ReadonlyMap<string, readonly Json[]>;
  /** True if the record was found inside a field of another record. */
  readonly isWrapped?: boolean;
}

export type Interpretation<T> =
  | { readonly value: T }
  | { readonly skip: string }
  | { readonly problem: string; readonly hint?: string };

export interface JsonFormat<T> {
  /**
   * Interprets a record. It may be called more than once per record, because it is also tried on objects inside a
   * skipped one.
   */
  interpret(record: JsonRecord): Interpretation<T>;
  /** If present, a line that does not begin with JSON is an entry too, and is not searched for objects. */
  interpretText?(text: string): T;
  /** Whether text that is not JSON looks like part of a record of this format. */
  resembles(text: string): boolean;
  /** Called for an object in which no record was found. Returns an error if the object must not be skipped. */
  refuseSkip?(text: string, reason: string): { readonly problem: string; readonly hint?: string } | undefined;
}

/** Docker's `json-file` driver wraps a line in `log`; loggers put their argument in one of the others. */
export const envelopeFields: readonly string[] = ["log", "msg", "message", "event", "MESSAGE", "payload", "trace"];
/** The maximum nesting: a logger's envelope inside Docker's. */
const maxEnvelopes = 2;

/**
 * Interprets a record, looking inside envelopes if necessary. For a wrapped record, `unwrapped` is its text and
 * `loggedAt` is the envelope's time.
 */
export function interpretRecord<T>(
  format: JsonFormat<T>,
  parsed: ParsedJson,
  text: string,
  envelopes = 0,
): Interpretation<T> & { readonly unwrapped?: string; readonly loggedAt?: Json } {
  const { value, duplicates, nestedDuplicate } = parsed as ParsedJson & { readonly value: JsonObject };
  const found = format.interpret({ value, text, duplicates, isWrapped: envelopes > 0 });
  if ("value" in found && nestedDuplicate !== undefined)
    return { problem: `the key \`${nestedDuplicate}\` occurs twice in one object, with different values` };
  if (!("skip" in found) || envelopes === maxEnvelopes) return found;
  for (const field of envelopeFields) {
    for (const content of duplicates?.get(field) ?? [value[field]]) {
      const innerText = isObject(content)
        ? showJson(content)
        : typeof content === "string"
          ? stripColours(content).trim()
          : "";
      if (!innerText.startsWith("{")) continue;
      const inner = isObject(content) ? { value: content, nestedDuplicate } : parseJson(innerText);
      if ("problem" in inner) {
        if (format.resembles(innerText)) return { problem: `the record in \`${field}\` ${inner.problem}` };
        continue;
      }
      const wrapped = interpretRecord(format, inner, innerText, envelopes + 1);
      if ("problem" in wrapped) return wrapped;
      if ("value" in wrapped)
        return { unwrapped: innerText, ...wrapped, loggedAt: wrapped.loggedAt ?? timeInFields(value) };
    }
  }
  return format.refuseSkip?.(text, found.skip) ?? found;
}
