/**
 * Finds the values in some data that could be points in time, and tells timestamps from counts.
 *
 * A timestamp is recognized by how it moves with the virtual clock. Its form is not enough, because a count of bytes
 * can look like a Unix time.
 */

import { types } from "node:util";
import { tagOf } from "../../base/support/index.ts";
import { variablesOf } from "../../instrumentation/interception/index.ts";
import { type AnyFunction, dateAt, encodeData, heapReader, type Runtime } from "../runtime/index.ts";

type Change = { readonly before?: string; readonly after?: string };

const maxValues = 200_000;
/** A time counts as near a clock within this distance, which includes an expiry after a year. */
export const nearby: number = 400 * 24 * 3_600_000;

export const isoTime: string = String.raw`\d{4}-\d\d-\d\d[T ]\d\d:\d\d(?::\d\d(?:\.\d+)?)?(?:Z|[+-]\d\d(?::?\d\d)?)?`;
/** A number of seconds or milliseconds, anywhere in a text such as JSON. */
const unixTime = /(?<![\w.-])\d{10}(?:\d{3})?\b/g;
const timeInText = new RegExp(String.raw`\b${isoTime}|${unixTime.source}`, "g");

/** Milliseconds since 1970, if a number could be those or seconds. */
const timeOfNumber = (value: number): number[] =>
  value >= 1e9 && value < 1e13 ? [value < 1e10 ? value * 1000 : value] : [];

/**
 * The times that an ISO text may mean. Without a zone, the first is in UTC, like the clock of a server. The second is
 * local, as a driver writes it to a `timestamp` column, unless it has microseconds, which only a server's clock shows.
 */
export function meaningsOf(text: string): readonly number[] {
  // `Date.parse` accepts an offset such as +09 only after a space.
  const spaced = text.replace("T", " ");
  if (/:.*[Z+-]/.test(text)) return [Date.parse(spaced)];
  return [Date.parse(`${spaced}Z`), ...(/\.\d{3}0*[1-9]/.test(text) ? [] : [Date.parse(spaced)])];
}

/** How far the local time is ahead of UTC at a virtual time, in milliseconds. */
export const zoneOffsetAt = (time: number): number => -60_000 * new Date(dateAt(time)).getTimezoneOffset();

const timesOfWord = (word: string): readonly number[] =>
  (word.includes("-") ? meaningsOf(word) : [Number(word)]).flatMap(timeOfNumber);

/** Whether a match of `timeInText` is a date, or a number near the virtual clock. */
export const mayBeTime = (word: string): boolean =>
  word.includes("-") || timesOfWord(word).some((time) => Math.abs(time - dateAt(0)) < nearby);

/** Replaces each time in a text with `T`, so that two heartbeats compare equal. */
export const withoutTimes = (text: string, isTime: (word: string) => boolean = () => true): string =>
  text.replace(timeInText, (word) => (isTime(word) ? "T" : word));

/** Like `withoutTimes`, but it keeps all numbers. */
export const withoutDates = (text: string): string => withoutTimes(text, (word) => word.includes("-"));

/**
 * The numbers that a write at a virtual time has added and that may be times, each with its distance from the clock.
 * A heartbeat or the renewal of a lease has the same distance in each round, and a count does not.
 */
export function clockOffsetsOf({ before = "", after = "" }: Change, now: number): ReadonlyMap<string, number> {
  const old = new Set(before.match(unixTime));
  const added = (after.match(unixTime) ?? []).filter((word) => !old.has(word));
  return new Map(added.map((word) => [word, Number(word) - Math.floor(dateAt(now) / (word.length > 10 ? 1 : 1000))]));
}

/** Whether a text has a time after a virtual one. Of two meanings, the nearer one counts. */
export const hasTimeAfter = (text: string, now: number): boolean =>
  (text.match(timeInText) ?? []).filter(mayBeTime).some((word) => {
    const distances = timesOfWord(word).map((time) => time - dateAt(now));
    return distances.sort((one, other) => Math.abs(one) - Math.abs(other))[0]! > 1;
  });

/** Whether two values differ in more than timestamps. A timestamp counts like no value, as for a marker with an expiry. */
export function isMoreThanTime({ before = "", after = "" }: Change, isTime?: (word: string) => boolean): boolean {
  const restOf = (text: string) => withoutTimes(text, isTime).replace(/^"?T"?$/, "");
  return restOf(before) !== restOf(after);
}

/** Returns milliseconds since 1970. It follows closures and private fields, but not prototypes. */
export function timesIn(runtime: Runtime, root: unknown, followsClosures: boolean): readonly number[] {
  const times: number[] = [];
  const contentsOf = heapReader(runtime);
  const values = new Set([root]);
  for (const value of values) {
    if (typeof value === "number" || typeof value === "bigint") times.push(...timeOfNumber(Number(value)));
    else if (typeof value === "string")
      for (const word of value.match(timeInText) ?? []) times.push(...timesOfWord(word));
    else if (Object(value) === value && !types.isProxy(value) && values.size < maxValues) {
      if (
        typeof value === "function" &&
        (!followsClosures || runtime.sharedScopes.some((scope) => scope.reaches(value)))
      )
        continue;
      if (tagOf(value).startsWith("Temporal")) values.add(String(value));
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
