/**
 * Converts an event's `ts` to exact integers, so that times that differ only in their last digit are ordered correctly.
 */
import { splitNumber } from "lossless-json";
import type { Json } from "../../../base/log/index.ts";
import { parseTimestamp } from "../../input/index.ts";

/** The start and end, in units of 10^-18 of the log's time unit. The unit of ISO 8601 times is the nanosecond. */
export type Interval = readonly [bigint, bigint];

const decimals = 18;
const scale = 10n ** BigInt(decimals);
const literal = String.raw`(-?\d[\d.eE+-]*)`;
const writtenTimes = new RegExp(String.raw`"ts"\s*:\s*\[?\s*${literal}(?:\s*,\s*${literal})?`, "g");

/**
 * Parses `ts`, a pair or a single time. `text` is the record's source, from which the exact digits of fractions are
 * taken.
 */
export function intervalOf(ts: Json | undefined, text: string): Interval | undefined {
  const [from, to] = (Array.isArray(ts) ? ts : [ts, ts]).map(parseTimestamp);
  return from === undefined || to === undefined ? undefined : [scaled(from, text, 0), scaled(to, text, -1)];
}

/** `end` chooses between two fractions that were rounded to the same number: 0 for the first, -1 for the last. */
function scaled(time: number | bigint, text: string, end: 0 | -1): bigint {
  if (typeof time === "bigint") return time * scale;
  const written = [...text.matchAll(writtenTimes)].flatMap(([, ...both]) => both.filter((one) => Number(one) === time));
  const { sign, digits, exponent } = splitNumber(written.at(end) ?? String(time));
  const length = exponent + 1 + decimals;
  return length <= 0 || digits === "0" ? 0n : BigInt(sign + digits.padEnd(length, "0").slice(0, length));
}

/** Describes the notation of a time. Times in different notations cannot be compared. */
export function notationOf(ts: Json): string {
  if (!Array.isArray(ts)) return typeof ts === "string" ? "a single ISO 8601 time" : "a single number";
  const texts = ts.filter((end) => typeof end === "string").length;
  return ["a pair of numbers", "a number and an ISO 8601 time", "a pair of ISO 8601 times"][texts] ?? "";
}
