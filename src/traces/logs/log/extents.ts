/** Measures logged values without knowing their types, to estimate the bounds that a log needs. */
import type { Json } from "../../../base/log/index.ts";
import { isObject } from "./parse-line.ts";

/** Returns an integer itself, the length of a list, or the length that a sequence has after a delta. Otherwise 0. */
export function extentOf(value: Json | undefined): number {
  if (typeof value === "number") return value;
  if (Array.isArray(value)) return value.length;
  return value && isObject(value) ? extentOf(value["#keep"]) + extentOf(value["#append"]) : 0;
}
