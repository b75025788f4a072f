/** Describes the value of a store or of a node's result, and the differences between two such values. */

import { inspect, types } from "node:util";
import { shorten, tagOf } from "../../base/support/index.ts";
import { type Inspector, isModule } from "../../instrumentation/interception/index.ts";
import { describeValue, encode, isHttpApplication, NodeError } from "../runtime/index.ts";
import type { TraceChange } from "./outcome.ts";

const maxValueLength = 2000;
const maxChangeDepth = 6;
export const maxChanges = 20;

export function textOf(value: unknown, maxLength = maxValueLength): string {
  if (isHttpApplication(value)) return "[HTTP server]";
  try {
    return describeValue(encode(value), maxLength);
  } catch (problem) {
    if (!(problem instanceof NodeError)) throw problem;
    const options = { depth: 1, breakLength: Number.POSITIVE_INFINITY, showProxy: true, customInspect: false };
    return shorten(inspect(value, options).replace(/\s*\n\s*/g, " "), maxLength);
  }
}

/** The expression that selects a field: `.total` or `["first name"]`. */
export const accessorOf = (key: string): string =>
  /^#?[A-Za-z_$][\w$]*$/.test(key) ? `.${key}` : `[${JSON.stringify(key)}]`;

/** The parts of a value, by the expression that selects each. Undefined if it is shown as a whole. */
function partsOf(value: unknown, inspector: Inspector | undefined): ReadonlyMap<string, unknown> | undefined {
  if (typeof value !== "object" || value === null || types.isProxy(value) || isHttpApplication(value)) return undefined;
  if (types.isMap(value)) return new Map(Array.from(value, ([key, item]) => [`.get(${textOf(key)})`, item]));
  if (Array.isArray(value)) return new Map(value.map((item, at) => [`[${at}]`, item]));
  if (tagOf(value) !== "Object" && !isModule(value)) return undefined;
  const isInstance = (Object.getPrototypeOf(value)?.constructor?.name ?? "Object") !== "Object";
  const fields = [...Object.entries(value), ...((isInstance && inspector?.privateFieldsOf(value)) || [])];
  return new Map(
    fields
      .filter(([, item]) => typeof item !== "function" && !types.isProxy(item) && !types.isPromise(item))
      .map(([key, item]) => [accessorOf(key), item]),
  );
}

export function changesOf(
  name: string,
  before: unknown,
  after: unknown,
  inspector: Inspector | undefined,
): TraceChange[] {
  const changes: TraceChange[] = [];
  const seen = new Set<unknown>();
  const compare = (path: string, old: unknown, now: unknown, depth: number): void => {
    if (old === now || seen.has(now) || depth > maxChangeDepth) return;
    const [oldParts, parts] = [partsOf(old, inspector), partsOf(now, inspector)];
    if (!oldParts || !parts || Object.getPrototypeOf(old) !== Object.getPrototypeOf(now)) {
      const change = { path, before: textOf(old), after: textOf(now) };
      if (change.before !== change.after) changes.push(change);
      return;
    }
    seen.add(now);
    for (const [key, item] of oldParts) if (!parts.has(key)) changes.push({ path: path + key, before: textOf(item) });
    for (const [key, item] of parts)
      if (oldParts.has(key)) compare(path + key, oldParts.get(key), item, depth + 1);
      else changes.push({ path: path + key, after: textOf(item) });
  };
  compare(name, before, after, 0);
  return changes.slice(0, maxChanges);
}

/** A whole store or result on one line. Methods and handles are left out, and `#private` fields are included. */
export function summaryOf(value: unknown, inspector: Inspector | undefined): string {
  const parts = types.isMap(value) || Array.isArray(value) ? undefined : partsOf(value, inspector);
  if (!parts) return textOf(value);
  const name: unknown = Object.getPrototypeOf(value)?.constructor?.name ?? "Object";
  const fields = Array.from(parts, ([key, item]) => `${key.replace(/^[.[]|\]$/g, "")}: ${textOf(item)}`);
  return `${name === "Object" ? "" : `${name} `}${fields.length > 0 ? `{ ${fields.join(", ")} }` : "{}"}`;
}
