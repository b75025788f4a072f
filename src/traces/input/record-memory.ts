/**
 * Refuses a record that would not fit in the heap once it is parsed, because V8 would abort the process. The size of the
 * text says little: `{},` has 3 characters and takes 64 bytes.
 */
import { heapLimit } from "../../base/source/index.ts";
import { InputError, inputLimits, megabytes } from "./limits.ts";

/** A shorter record fits in any heap. */
const minLength = 2 ** 18;
/** The parsers that are written in JavaScript build a string from one piece for each character. */
const bytesPerCharacter = 32;
const bytesOf: Readonly<Record<string, number>> = { "{": 64, "[": 64, '"': 12, ":": 32, ".": 16, ",": 8 };

let maxBytes: number | undefined;

/** Throws unless `JSON.parse` has room for `text`. */
export function requireRoomForJson(text: string): void {
  if (text.length < minLength) return;
  let [bytes, isInString] = [0, false];
  for (let at = 0; at < text.length; at++) {
    const character = text[at]!;
    if (!isInString || character === '"') bytes += bytesOf[character] ?? 0;
    if (character === '"') isInString = !isInString;
    else if (character === "\\") at++;
  }
  requireRoom(text.length, bytes);
}

/** Throws unless a parser in JavaScript has room for a record of this length. */
export function requireRoomForText(length: number): void {
  if (length >= minLength) requireRoom(length, length * bytesPerCharacter);
}

function requireRoom(length: number, bytes: number): void {
  maxBytes ??= heapLimit() * inputLimits.heapShare;
  if (bytes <= maxBytes) return;
  throw new InputError(
    "input-limit",
    `a record with ${length.toLocaleString("en")} characters needs more memory than the limit of ${megabytes(maxBytes)}, half of Node's heap`,
    "log smaller values, or enlarge the heap, as with `NODE_OPTIONS=--max-old-space-size=4096`",
  );
}
