/**
 * Represents integers of any size inside JSON values. An integer beyond 2^53 is `{"#bigint": "digits"}`, as in ITF:
 * this is still JSON, equals only the same integer, and differs from the string of its digits.
 */
import type { Json } from "../../base/log/index.ts";

type BigInteger = { readonly "#bigint": string };

/** `integer` is a bigint, or decimal digits with an optional sign. The result is a number where that is exact. */
export function exactInteger(integer: string | bigint): Json {
  const rounded = Number(integer);
  if (Number.isSafeInteger(rounded)) return rounded + 0;
  return { "#bigint": String(integer).replace(/^(?:\+|(-))?0*/, "$1") };
}

export function isBigInteger(value: unknown): value is BigInteger {
  if (typeof value !== "object" || value === null || !("#bigint" in value)) return false;
  const digits = value["#bigint"];
  return typeof digits === "string" && /^-?\d+$/.test(digits) && Object.keys(value).length === 1;
}

/** The value of a number of either form. `<` compares numbers with bigints exactly. */
function numericValue(value: Json | undefined): number | bigint | undefined {
  if (typeof value === "number") return value;
  return isBigInteger(value) ? BigInt(value["#bigint"]) : undefined;
}

/** Like `JSON.stringify`, with large integers of either form as plain digits. */
export function showJson(value: unknown): string {
  const text = JSON.stringify(value, (_key, part) => (typeof part === "bigint" ? exactInteger(part) : part)) ?? "null";
  // Inside a string these quotes would be escaped, so only whole objects match.
  return text.replace(/\{"#bigint":"(-?\d+)"\}/g, "$1");
}

/** The time, its fraction and its zone. In a line, text such as ` Zookeeper` or ` +12ms` after the time is no zone. */
export const timeOfDay = String.raw`(\d\d:\d\d:\d\d)(?:[.,](\d{1,9}))?(?:(?: (?=(?:Z|[+-](?:0\d|1[0-4])(?::?[0-5]\d)?)(?![\w-]|\.\d)))?(Z|[+-]\d\d(?::?\d\d)?))?`;
const isoTime = new RegExp(String.raw`^(\d{4}-\d\d-\d\d)[T ]${timeOfDay} ?$`, "i");

/**
 * Returns a number unchanged, and converts an ISO 8601 time to nanoseconds since 1970. A time without a zone is UTC.
 */
export function parseTimestamp(value: Json | undefined): number | bigint | undefined {
  if (typeof value !== "string") return numericValue(value);
  const [, day, time, fraction = "", zone = "Z"] = isoTime.exec(value) ?? [];
  const offset = zone.length === 1 ? "Z" : `${zone.slice(0, 3)}:${zone.length > 3 ? zone.slice(-2) : "00"}`;
  const milliseconds = day === undefined ? Number.NaN : Date.parse(`${day}T${time}${offset}`);
  return Number.isNaN(milliseconds) ? undefined : BigInt(milliseconds) * 1_000_000n + BigInt(fraction.padEnd(9, "0"));
}
