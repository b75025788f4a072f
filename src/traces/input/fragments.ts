/** Recognizes the parts of JSON records in a line that is not JSON. */
import { parseJson } from "./parse-json.ts";

/** The maximum number of start offsets to try in one line. It keeps the reading time linear. */
const maxStarts = 32;

const isJson = (text: string): boolean => !("problem" in parseJson(text));

/** The number of `{` less the number of `}`, also within strings. */
export function braceBalance(text: string): number {
  let depth = 0;
  for (let at = 0; at < text.length; at++) depth += text[at] === "{" ? 1 : text[at] === "}" ? -1 : 0;
  return depth;
}

/** Whether the text has a key, and ends by closing more objects than it has opened. */
export const isEndOfObject = (text: string): boolean =>
  text.trimEnd().endsWith("}") && text.includes('":') && braceBalance(text) < 0;

/**
 * Finds a whole record at the end of a line that is damaged from `start` on. A process that dies in the middle of a
 * line leaves no newline, so the next process appends its first record to that line.
 */
export function appendedRecordAt(text: string, start: number): number | undefined {
  if (!text.endsWith("}")) return undefined;
  let at = start;
  for (let tried = 0; tried < maxStarts; tried++) {
    at = text.indexOf('{"', at + 1);
    if (at < 0) break;
    if (isJson(text.slice(at))) return at;
  }
  return undefined;
}

/** Returns the last JSON record within a text, as in `..{"msg":"paid"}.` among the progress dots of a test. */
export function embeddedRecord(text: string): string | undefined {
  const upToEnd = text.slice(0, text.lastIndexOf("}") + 1);
  let tried = 0;
  for (const { index } of upToEnd.matchAll(/\{\s*"/g)) {
    if (isJson(upToEnd.slice(index))) return upToEnd.slice(index);
    if (++tried === maxStarts) break;
  }
  return undefined;
}

/**
 * Whether the text ends with the last fields of a JSON object that does not begin in it. `el":30,"msg":"paid"}` does, but
 * `unexpected } {"path":"/"}` does not.
 */
export function isTailOfRecord(line: string): boolean {
  const text = line.trim();
  if (!isEndOfObject(text) || appendedRecordAt(text, -1) !== undefined) return false;
  // JSON has several words only in a string, so the first quote must then close one.
  const quote = text.indexOf('"');
  if (/\S\s+\S/.test(text.slice(0, quote)) && !",:]}".includes(text[quote + 1]!)) return false;
  const keys = [...text.matchAll(/(?<=^|,\s?)"/g)].slice(-maxStarts);
  return keys.some(({ index }) => isJson(`{${text.slice(index)}`));
}
