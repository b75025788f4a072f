/** Gives equal JSON values the same text. */
import type { Json } from "../../../base/log/index.ts";
import { isObject } from "../../input/index.ts";

/** Serializes JSON with sorted keys, so that field order does not matter. */
export function canonical(json: Json): string {
  if (Array.isArray(json)) return `[${json.map(canonical).join(",")}]`;
  if (!isObject(json)) return JSON.stringify(json);
  const names = Object.keys(json).sort();
  return `{${names.map((name) => `${JSON.stringify(name)}:${canonical(json[name] ?? null)}`).join(",")}}`;
}
