/**
 * Recognises times in seconds, microseconds or nanoseconds since 1970 by their size. A number that is no recent date in
 * any unit is in milliseconds or is a counter, and a counter may grow into the range of dates. So the times are
 * converted only after the last line, and only if all of them are dates.
 */

import { MappingError } from "./mapping-error.ts";

export type TimeUnit = "seconds" | "milliseconds" | "microseconds" | "nanoseconds";

const [earliest, latest] = [Date.UTC(2000, 0), Date.UTC(2100, 0)];
const units: readonly (readonly [TimeUnit, perMillisecond: number])[] = [
  ["milliseconds", 1],
  ["seconds", 1e-3],
  ["microseconds", 1e3],
  ["nanoseconds", 1e6],
];

const unitOf = (time: number): TimeUnit | undefined =>
  units.find(([, factor]) => earliest * factor <= time && time < latest * factor)?.[0];

/** A time that is a whole number of microseconds has the same result in every unit, although the number is rounded. */
export function inMilliseconds(time: number): number {
  const unit = unitOf(time);
  if (unit === "seconds") return Math.round(time * 1e6) / 1000;
  if (unit === "microseconds") return time / 1000;
  if (unit !== "nanoseconds") return time;
  const microseconds = Math.round(time / 1000);
  return microseconds * 1000 === time ? microseconds / 1000 : time / 1e6;
}

export class TimeUnits {
  /** The first time in each unit other than milliseconds, and the first that is no recent date. */
  readonly #first = new Map<TimeUnit, number>();
  #other: number | undefined;
  #firstUnit: TimeUnit | undefined;
  /** Whether the times are compared with a duration, a date, or times in another unit. */
  #needsUnit: boolean;

  /** `durations` are those of the mapping, in milliseconds. Without any, only the order of the times matters. */
  constructor(durations: readonly (number | undefined)[]) {
    this.#needsUnit = durations.some((duration = 0) => duration > 0 && duration < Infinity);
  }

  /** Records a time. A `Date` or an ISO 8601 time is in milliseconds. Throws if the units are unclear. */
  add(time: number, isDate: boolean): void {
    const unit = unitOf(time);
    this.#firstUnit ??= unit;
    this.#needsUnit ||= isDate || (unit !== undefined && unit !== this.#firstUnit);
    if (unit === undefined || (isDate && unit !== "milliseconds")) this.#other ??= time;
    else if (unit !== "milliseconds" && !this.#first.has(unit)) this.#first.set(unit, time);
    if (!this.#needsUnit || this.#other === undefined || this.#first.size === 0) return;
    const [name, example] = [...this.#first][0]!;
    throw new MappingError(
      `the unit of \`time\` is unclear: ${example} looks like ${name} since 1970, but ${this.#other} does not`,
      "return every `time` as `new Date(milliseconds)`",
    );
  }

  /** The units from which the times must be converted. Empty if they stay as they are. */
  get converted(): readonly TimeUnit[] {
    return this.#other === undefined ? [...this.#first.keys()] : [];
  }
}
