/** Describes which parts of a value are generated, from two values that the same code has produced in different runs. */
import { isoTime, meaningsOf } from "../stores/index.ts";
import { type Sequence, sequenceWithShift } from "./sequences.ts";

/** A generated part. `pattern` matches it, and has no capturing group. */
export type Hole = { readonly pattern: string } & (
  | { readonly reason: "id"; readonly sequence: Sequence }
  /**
   * `unit` is the number of milliseconds in 1. Absent for a date and time in ISO format. A time `isRough` if it has not moved
   * exactly with the clock, because it is rounded or has a random part.
   */
  | { readonly reason: "time"; readonly unit?: number; readonly isRough?: boolean }
  | { readonly reason: "random" }
);

export class Template {
  /** Has a `*` for each hole. */
  readonly text: string;
  readonly holes: readonly Hole[];
  /** Equal for templates that mask the same values. */
  readonly key: string;
  readonly #parts: readonly (string | Hole)[];
  readonly #pattern: RegExp;

  constructor(parts: readonly (string | Hole)[]) {
    const source = parts.map((part) => (typeof part === "string" ? part.replace(/\W/g, "\\$&") : `(${part.pattern})`));
    this.#parts = parts;
    this.#pattern = new RegExp(`^${source.join("")}$`, "s");
    this.holes = parts.filter((part) => typeof part !== "string");
    this.text = parts.map((part) => (typeof part === "string" ? part : "*")).join("");
    this.key = JSON.stringify(parts);
  }

  matches(value: string): boolean {
    return this.#pattern.test(value);
  }

  /** Empty if the value does not match. */
  partsOf(value: string, reason: Hole["reason"]): readonly string[] {
    const parts = this.#pattern.exec(value)?.slice(1) ?? [];
    return parts.filter((_, at) => this.holes[at]!.reason === reason);
  }

  /** Replaces the generated parts of a value that matches. */
  fill(value: string, replace: (hole: Hole, part: string) => string): string {
    const found = this.#pattern.exec(value)!.slice(1);
    return this.#parts.map((part) => (typeof part === "string" ? part : replace(part, found.shift()!))).join("");
  }
}

export const hasRandomHole = ({ holes }: Template): boolean => holes.some(({ reason }) => reason === "random");

/** How much later the clock starts in a run that looks for generated values. Seconds change, and little expires. */
export const timeShift = 1111;

const uuid = String.raw`[\da-fA-F]{8}(?:-[\da-fA-F]{4}){3}-[\da-fA-F]{12}`;
const decimal = String.raw`\d+(?:\.\d+)?`;
const hexadecimal = String.raw`[\da-fA-F]+`;
const word = new RegExp(String.raw`${isoTime}|${uuid}|[A-Za-z\d]+|.`, "gs");

export const isoTimeHole: Hole = { reason: "time", pattern: isoTime };
export const randomHole: Hole = { reason: "random", pattern: ".+" };
const separator = /([,;|\n])/;
const itemHole: Hole = { reason: "random", pattern: "[^,;|\\n]+" };
export const idHoleOf = (sequence: Sequence): Hole => ({ reason: "id", sequence, pattern: String.raw`\d+` });

/** In milliseconds since 1970. A time without a zone is taken as UTC, which keeps its distance from others. */
export const timeOf = (text: string, unit: number | undefined): number =>
  unit === undefined ? meaningsOf(text)[0]! : Number(text) * unit;

function timeHoleOf(one: string, other: string, unit?: number): Hole {
  const isRough = Math.abs(timeOf(other, unit) - timeOf(one, unit) - timeShift) > 2;
  return {
    ...(unit === undefined ? isoTimeHole : { reason: "time", unit, pattern: decimal }),
    ...(isRough && { isRough }),
  };
}

const areBoth = (pattern: string, ...texts: readonly string[]): boolean =>
  texts.every((text) => new RegExp(`^(?:${pattern})$`).test(text));

/** The hole for two different words, if their form shows where such a value ends. */
function holeOf(one: string, other: string, sequences: readonly Sequence[]): Hole | undefined {
  if (areBoth(isoTime, one, other)) return timeHoleOf(one, other);
  if (areBoth(uuid, one, other)) return { reason: "random", pattern: uuid };
  if (areBoth(decimal, one, other)) {
    const shift = Number(other) - Number(one);
    const sequence = Number.isInteger(shift) && sequenceWithShift(sequences, shift);
    if (sequence) return idHoleOf(sequence);
    const isTimeIn = (unit: number) => Number(one) * unit > 1e11 && Math.abs(shift * unit - timeShift) < 1000;
    const unit = [1000, 1, 0.001].find(isTimeIn);
    if (unit !== undefined) return timeHoleOf(one, other, unit);
  }
  return areBoth(hexadecimal, one, other) ? { reason: "random", pattern: hexadecimal } : undefined;
}

export const wordsOf = (text: string): readonly string[] => text.match(word) ?? [];

/** `sequences` are those that were shifted in the run of `other`. */
export function templateOf(one: string | number, other: string | number, sequences: readonly Sequence[]): Template {
  if (typeof one === "number" || areBoth(decimal, one, String(other))) {
    const hole = holeOf(String(one), String(other), sequences);
    return new Template([hole && hole.reason !== "random" ? hole : randomHole]);
  }
  const [ones, others] = [one.split(separator), String(other).split(separator)];
  const whole = partsByWord(one, String(other), sequences);
  if (whole || ones.length !== others.length) return new Template(whole ?? partsAround(randomHole, one, String(other)));
  // A hole must not swallow an item of a list.
  return new Template(
    ones.flatMap((item, at) => partsByWord(item, others[at]!, sequences) ?? partsAround(itemHole, item, others[at]!)),
  );
}

/** Undefined unless the texts have the same form, and each word that differs has a hole. */
function partsByWord(one: string, other: string, sequences: readonly Sequence[]): (string | Hole)[] | undefined {
  const [ones, others] = [wordsOf(one), wordsOf(other)];
  if (ones.length !== others.length) return undefined;
  const parts = ones.map((part, at) => (part === others[at] ? part : holeOf(part, others[at]!, sequences)));
  return parts.every((part) => part !== undefined) ? parts : undefined;
}

/** A token may contain any punctuation, so all that lies between the common beginning and the common end is one hole. */
function partsAround(hole: Hole, one: string, other: string): (string | Hole)[] {
  const [ones, others] = [wordsOf(one), wordsOf(other)];
  const shorter = Math.min(ones.length, others.length) - 1;
  let [head, tail] = [0, 0];
  while (head < shorter && ones[head] === others[head]) head++;
  while (head + tail < shorter && ones.at(-1 - tail) === others.at(-1 - tail)) tail++;
  return [...ones.slice(0, head), hole, ...ones.slice(ones.length - tail)];
}
