/** Finds the values in some data that could be points in time. */
import { types } from "node:util";
import { variablesOf } from "../../instrumentation/interception/index.ts";
import { type AnyFunction, encodeData, heapReader, type Runtime } from "../runtime/index.ts";

const maxValues = 200_000;
/** An ISO date with a time, or a number of seconds or milliseconds, anywhere in a text such as JSON. */
const timeInText = /\b\d{4}-\d\d-\d\d[T ]\d\d:\d\d[\d:.]*(?:Z|[-+]\d\d:\d\d)?|(?<![\w.-])\d{10}(?:\d{3})?\b/g;

/** Replaces each time in a text with `T`, so that two heartbeats compare equal. */
export const withoutTimes = (text: string): string => text.replace(timeInText, "T");

/** Whether two values differ in more than timestamps. A timestamp counts like no value, as for a marker with an expiry. */
export function isMoreThanTime(change: { readonly before?: string; readonly after?: string }): boolean {
  const [before, after] = [change.before, change.after].map((text = "") => withoutTimes(text).replace(/^"?T"?$/, ""));
  return before !== after;
}

/** Milliseconds since 1970, if a number could be those or seconds. */
const timeOfNumber = (value: number): number[] =>
  value >= 1e9 && value < 1e13 ? [value < 1e10 ? value * 1000 : value] : [];

export const timesInText = (text: string): readonly number[] =>
  (text.match(timeInText) ?? []).flatMap((one) => timeOfNumber(one.includes("-") ? Date.parse(one) : Number(one)));

/** Returns milliseconds since 1970. It follows closures and private fields, but not prototypes. */
export function timesIn(runtime: Runtime, root: unknown, followsClosures: boolean): readonly number[] {
  const times: number[] = [];
  const contentsOf = heapReader(runtime);
  const values = new Set([root]);
  for (const value of values) {
    if (typeof value === "number" || typeof value === "bigint") times.push(...timeOfNumber(Number(value)));
    else if (typeof value === "string") for (const time of timesInText(value)) times.push(time);
    else if (Object(value) === value && !types.isProxy(value) && values.size < maxValues) {
      if (
        typeof value === "function" &&
        (!followsClosures || runtime.sharedScopes.some((scope) => scope.reaches(value)))
      )
        continue;
      if (/^\[object Temporal/.test(Object.prototype.toString.call(value))) values.add(String(value));
      const prototype = Object.getPrototypeOf(value);
      for (const part of contentsOf(value as object)?.[1] ?? []) if (part !== prototype) values.add(part);
    }
  }
  runtime.inspector?.releaseObjects();
  return times;
}

/** The times in the plain data that a function, or one that it calls directly, uses as a variable. */
export function timesNamedBy(
  runtime: Runtime,
  fn: unknown,
  depth = 1,
): (readonly [name: string, times: readonly number[]])[] {
  if (typeof fn !== "function" || !runtime.inspector) return [];
  const { scopes } = runtime.inspector.internalsOf(fn as AnyFunction);
  return variablesOf(fn as AnyFunction, scopes).flatMap(({ name, value }) => {
    if (typeof value === "function") return depth > 0 ? timesNamedBy(runtime, value, depth - 1) : [];
    return types.isProxy(value) || encodeData(value) === undefined
      ? []
      : [[name, timesIn(runtime, value, false)] as const];
  });
}
