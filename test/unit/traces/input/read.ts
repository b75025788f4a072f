/** A small format for tests of the input layer: a record is an object with the field `op`. */
import {
  type ByteSource,
  type JsonFormat,
  type JsonObject,
  Ledger,
  readJson,
  skipReasons,
} from "../../../../src/traces/input/index.ts";

const format: JsonFormat<JsonObject> = {
  interpret({ value, duplicates }) {
    if (duplicates?.has("op")) return { problem: "`op` occurs twice" };
    return "op" in value ? { value } : { skip: skipReasons.otherJson };
  },
  resembles: (text) => /"op\\?"\s*:/.test(text),
};

export function sourceOf(input: string | Uint8Array, chunkSize = 1 << 20): ByteSource {
  const bytes = typeof input === "string" ? Buffer.from(input) : input;
  return function* () {
    for (let at = 0; at < bytes.length; at += chunkSize) yield bytes.subarray(at, at + chunkSize);
  };
}

export function read(input: string | Uint8Array, chunkSize?: number) {
  const ledger = new Ledger();
  const entries = [...readJson(sourceOf(input, chunkSize), format, ledger)];
  return {
    values: entries.flatMap((entry) => ("value" in entry ? [entry.value] : [])),
    lines: entries.flatMap((entry) => ("value" in entry ? [entry.line] : [])),
    problems: entries.flatMap((entry) => ("problem" in entry ? [`${entry.line}: ${entry.problem}`] : [])),
    summary: ledger.summary(),
  };
}

export const encodings: Readonly<Record<string, (text: string) => Buffer>> = {
  "UTF-8": (text) => Buffer.from(text),
  "UTF-8 with a BOM": (text) => Buffer.from(`\ufeff${text}`),
  "UTF-16LE with a BOM": (text) => Buffer.from(`\ufeff${text}`, "utf16le"),
  "UTF-16BE with a BOM": (text) => Buffer.from(`\ufeff${text}`, "utf16le").swap16(),
};
