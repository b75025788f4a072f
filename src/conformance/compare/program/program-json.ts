/**
 * Lossless JSON exchange with a child program. `JSON.parse` sorts integer keys, rounds large numbers and reads `1.0` as
 * `1`, all of which another language can notice. An affected object or list is therefore sent back to the program
 * exactly as the program wrote it.
 */
import { isNativeMap, isNativeSet } from "../../../base/support/index.ts";
import { isRecord, UncheckableError } from "../../protocol/runtime/index.ts";
import { sourceTexts } from "../purity/exact-text.ts";

const mayLose = /"\d+"\s*:|\d[.eE]|\d{16}|-0/;
const tokenPattern = /"(?:[^"\\]|\\.)*"|[^\s"{}[\],:]+|[{}[\]]/g;

interface Container {
  readonly value: unknown;
  readonly start: number;
  /** For an object, its keys in source order. */
  readonly keys: string[] | undefined;
  /** The number of keys and values read so far. */
  count: number;
  isLossy: boolean;
}

/** Throws what `JSON.parse` throws. */
export function parseAnswer(text: string): unknown {
  const parsed: unknown = JSON.parse(text);
  if (!mayLose.test(text)) return parsed;
  const open: Container[] = [];
  for (const { 0: token, index } of text.matchAll(tokenPattern)) {
    const parent = open.at(-1);
    if (token === "}" || token === "]") {
      const { value, start, keys, isLossy } = open.pop()!;
      // If a key occurs twice, its earlier value was dropped.
      if (typeof value !== "object" || value === null) continue;
      const isReordered = keys && Object.keys(value).some((key, at) => key !== keys[at]);
      if (isLossy || isReordered) sourceTexts.set(value, text.slice(start, index + 1));
    } else if (parent?.keys && parent.count++ % 2 === 0) parent.keys.push(JSON.parse(token));
    else {
      const key = parent?.keys?.at(-1) ?? (parent && parent.count++);
      const value = parent ? (parent.value as Record<string, unknown> | undefined)?.[key!] : parsed;
      if (token === "{" || token === "[")
        open.push({ value, start: index, keys: token === "{" ? [] : undefined, count: 0, isLossy: false });
      else if (parent && typeof value === "number" && String(value) !== token) parent.isLossy = true;
    }
  }
  return parsed;
}

/** Serializes a request. With `sortsKeys`, objects that differ only in key order get the same text. */
export function questionText(question: object, sortsKeys = false): string {
  const sources: string[] = [];
  const text = JSON.stringify(question, (name, data: unknown) => {
    const source = typeof data === "object" && data !== null ? sourceTexts.get(data) : undefined;
    if (source !== undefined) return `\0source ${sources.push(source) - 1}\0`;
    rejectNonJson(name, data);
    return sortsKeys && isRecord(data) ? Object.fromEntries(Object.entries(data).sort(byKey)) : data;
  });
  return sources.length === 0 ? text : text.replace(/"\\u0000source (\d+)\\u0000"/g, (all, at) => sources[at] ?? all);
}

const byKey = ([one]: [string, unknown], [other]: [string, unknown]): number => (one < other ? -1 : 1);

/** Rejects values that `JSON.stringify` would drop or alter. */
function rejectNonJson(name: string, data: unknown): void {
  const isOther =
    ["bigint", "function", "symbol"].includes(typeof data) ||
    (typeof data === "number" && !Number.isFinite(data)) ||
    isNativeMap(data) ||
    isNativeSet(data);
  if (isOther) throw new UncheckableError(`\`${name}\` is ${String(data)}, which cannot be sent to a program as JSON`);
}
