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

/** A name of UTC, which an offset may follow. */
const utc = /^[ [\]()]{0,4}(?:UTC|GMT)([+-]\d\d(?::?\d\d)?)?(?![\w+-]|:\d)/;
/** Any other zone, or AM or PM, but no common word. Names are ambiguous: `CST` is used in Chicago and in China. */
const otherZone =
  /^[ [\]()]{0,4}(?!(?:[GSN]ET|[PO]UT|[PH]OST|[TR]EST|LIST|INIT|CRIT|ROOT|EXIT|WAIT|SENT)\b)(?:(?:UTC|GMT)[+-][\d:]+|[+-]\d\d:?[03]0|[A-Z]{2,3}T|[A-Z]{3}[SD]T|MES?Z|MSK|WIB|WITA|[AP]M|[ap]m|(?:Africa|America|Asia|Atlantic|Australia|Etc|Europe|Indian|Pacific|US)\/\w+)\b/;

/** Returns the first timestamp before the line's first brace. It is in ISO 8601 format unless its zone is unknown. */
export function timeInPrefix(line: string): string | undefined {
  if (line.startsWith("{")) return undefined;
  const [prefix = ""] = line.slice(0, maxPrefixLength).split("{", 1);
  const found = timestamp.exec(prefix);
  if (!found) return undefined;
  const rest = found[3] ? "" : prefix.slice(found.index + found[0].length);
  const zone = utc.exec(rest);
  return found[0].replaceAll("/", "-") + ((zone ? zone[1] : otherZone.exec(rest)?.[0]) ?? "");
}
