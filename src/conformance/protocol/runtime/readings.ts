/** Resolves the `readings` of a process for one node, and takes them from a running node's clock and random source. */
import type { Reading, Readings } from "./reading-types.ts";

export type DeclaredReadings = Readings | ((me: never) => Readings);

/** The values of the readings of one input, by field. */
export interface ReadingValues {
  readonly [field: string]: unknown;
}

export type FieldReadings = readonly (readonly [field: string, reading: Reading])[];

/** The key under which the readings of every input are declared. */
export const everyInput = "*";

export const resolveReadings = (declared: DeclaredReadings | undefined, me: object): Readings =>
  typeof declared === "function" ? declared(me as never) : (declared ?? {});

const none: FieldReadings = [];

/** Returns a function from the type of an input to its readings. */
export function readingsByInput(readings: Readings): (type: string) => FieldReadings {
  const common = readings[everyInput];
  const own = new Map(
    Object.entries(readings).map(([type, fields]) => [type, Object.entries({ ...common, ...fields })]),
  );
  const others = own.get(everyInput) ?? none;
  return (type) => own.get(type) ?? others;
}

/** The clock and the random source of a running node. */
export interface Sources {
  /** Returns the time in whole milliseconds. It never decreases. */
  now(): number;
  /** Returns a number in [0, 1) with at least 32 random bits. */
  random(): number;
}

/** Takes the readings of one input. All of its clock fields get the same time. */
export function takeReadings(fields: FieldReadings, sources: Sources): ReadingValues {
  const now = sources.now();
  const below = (limit: number) => Math.floor(sources.random() * limit);
  const take = (reading: Reading): unknown => {
    if ("clock" in reading) return now;
    if ("oneOf" in reading) return reading.oneOf[below(reading.oneOf.length)];
    if ("integer" in reading) return reading.integer[0]! + below(reading.integer[1]! - reading.integer[0]! + 1);
    if ("fraction" in reading) return sources.random();
    return Array.from({ length: 4 }, () =>
      below(2 ** 32)
        .toString(16)
        .padStart(8, "0"),
    ).join("");
  };
  return Object.fromEntries(fields.map(([field, reading]) => [field, take(reading)]));
}
