/**
 * Distributes the crashes and restarts that have no key. A process logs that it starts, but not which keys it was
 * working on, so such an event belongs to every key that has events before and after it.
 */

import type { Diagnostic } from "../../../base/source/index.ts";
import type { KeyEvent } from "./key-event.ts";
import type { LogFile } from "./log-lines.ts";

const inLineOrder = (one: KeyEvent, other: KeyEvent): number => one.entry - other.entry || one.part - other.part;

/** The order of lines decides without times, within a declared sequence, and between equal times in one file. */
function mayPrecede(one: KeyEvent, other: KeyEvent, lag: number): boolean {
  const isInSequence = one.sequence !== undefined && one.sequence === other.sequence;
  const isByLine = isInSequence || (one.file === other.file && one.time === other.time);
  return isByLine ? inLineOrder(one, other) < 0 : one.time! <= other.time! + lag;
}

/**
 * Adds the faults to the lists of `keys`, which stay in the order of `files` and their lines. If all events of a key
 * have versions, a fault gets one in between: 2.5 after version 2. Returns the number of faults that belong to no key.
 */
export function addSharedFaults(
  keys: Map<string, KeyEvent[]>,
  faults: readonly KeyEvent[],
  files: readonly LogFile[],
  lag: number,
): Diagnostic | number {
  const sample = faults[0]!;
  const isComparable = ({ time, file }: KeyEvent) =>
    sample.time === undefined ? time === undefined && file === sample.file : time !== undefined;
  const inFileOrder = (one: KeyEvent, other: KeyEvent) =>
    files.indexOf(one.file) - files.indexOf(other.file) || inLineOrder(one, other);
  for (const events of [faults, ...keys.values()]) {
    const other = events.find((event) => !isComparable(event));
    if (other)
      return {
        rule: "mapping",
        message: `nothing orders the event at ${other.file.path}:${other.line} and the fault without a key at ${sample.file.path}:${sample.line}`,
        hint: "give every event a `time`, or give the fault a `key`",
      };
  }
  const unused = new Set(faults);
  for (const [key, events] of keys) {
    const hasVersions = events.every(({ version }) => version !== undefined);
    const during = faults.flatMap((fault) => {
      if (!events.some((event) => mayPrecede(fault, event, lag))) return [];
      const before = events.filter((event) => mayPrecede(event, fault, 0));
      if (before.length === 0) return [];
      unused.delete(fault);
      if (!hasVersions) return fault;
      return { ...fault, version: before.reduce((most, { version }) => Math.max(most, version!), -Infinity) + 0.5 };
    });
    if (during.length > 0) keys.set(key, [...events, ...during].sort(inFileOrder));
  }
  return unused.size;
}
