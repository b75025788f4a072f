/**
 * Distributes the crashes and restarts that have no key. A process logs that it starts, but not which keys it was working
 * on, so such an event belongs to every key that has events before and after it.
 */

import type { Diagnostic } from "../../../base/source/index.ts";
import type { LogFile, Position } from "./log-lines.ts";

type Event = Position & { readonly file: LogFile; readonly time: number | undefined };

/** Each list of `keys` stays in the order of `files` and their lines. Times up to `lag` outside a key's life count. */
export function addSharedFaults<Logged extends Event>(
  keys: Map<string, Logged[]>,
  faults: readonly Logged[],
  files: readonly LogFile[],
  lag: number,
): Diagnostic | undefined {
  const fault = faults[0]!;
  const hasTimes = fault.time !== undefined;
  const isComparable = ({ time, file }: Event) =>
    hasTimes ? time !== undefined : time === undefined && file === fault.file;
  const rankOf = ({ time, entry }: Event) => time ?? entry;
  const margin = hasTimes ? lag : 0;
  for (const [key, events] of keys) {
    const other = [...faults, ...events].find((event) => !isComparable(event));
    if (other)
      return {
        rule: "mapping",
        message: `nothing orders the event at ${other.file.path}:${other.line} and the fault without a key at ${fault.file.path}:${fault.line}`,
        hint: "give every event a `time`, or give the fault a `key`",
      };
    const first = events.reduce((least, event) => Math.min(least, rankOf(event)), Infinity);
    const last = events.reduce((most, event) => Math.max(most, rankOf(event)), -Infinity);
    const during = faults.filter((one) => first - margin <= rankOf(one) && rankOf(one) <= last + margin);
    if (during.length === 0) continue;
    const inFileOrder = (one: Event, other: Event) =>
      files.indexOf(one.file) - files.indexOf(other.file) || one.entry - other.entry;
    keys.set(key, [...events, ...during].sort(inFileOrder));
  }
  return undefined;
}
