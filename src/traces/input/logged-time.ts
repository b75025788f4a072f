/** Extracts the timestamp that a logger or container tool added to a record, from a field or from the line prefix. */
import type { Json } from "../../base/log/index.ts";
import { maxPrefixLength } from "./decoration.ts";
import { timeOfDay } from "./numbers.ts";
import type { JsonObject } from "./parse-json.ts";

/** The time fields of pino, winston, zap, slog, structlog and similar loggers. */
export const loggerTimeFields: readonly string[] = ["ts", "time", "timestamp", "@timestamp"];

export function timeInFields(record: JsonObject): Json | undefined {
  for (const name of loggerTimeFields) if (record[name] !== undefined && record[name] !== null) return record[name];
  return undefined;
}

/** ISO 8601, or with slashes as Go's `log` writes it. */
const timestamp = new RegExp(String.raw`\d{4}[-/]\d\d[-/]\d\d[T ]${timeOfDay}`);

/** Returns the first timestamp before the line's first brace, in ISO 8601 format. */
export function timeInPrefix(line: string): string | undefined {
  if (line.startsWith("{")) return undefined;
  const [prefix = ""] = line.slice(0, maxPrefixLength).split("{", 1);
  return timestamp.exec(prefix)?.[0].replaceAll("/", "-");
}
