/** Shortens the long values of a difference to the parts that explain it. */
import { truncate, without } from "../../base/support/index.ts";
import type { OutcomeDifference } from "./outcome.ts";
import { fieldText, isFields, List, type Tree, textOf } from "./trees.ts";

/** A value, and its masked form, whose parts are in the same order. */
export interface ComparedValue {
  readonly value: Tree;
  readonly masked: Tree;
  /** Equal for masked trees of the two outcomes that agree. */
  readonly keyOf: (masked: Tree) => string;
}

interface Part extends ComparedValue {
  /** Undefined for an item of a list. */
  readonly name: string | undefined;
  /** Identifies a field in both outcomes. It is empty for an item. */
  readonly place: string;
  readonly key: string;
}

type Excerpt = Pick<OutcomeDifference, "excerpt">;

/** A longer value is cropped in a report. */
export const maxValueLength = 160;
/** Two values up to this length are easy to compare by eye. */
const maxWholeLength = 80;
const maxColumnLength = 40;

export const cropped = (text: string): string => truncate(text, maxValueLength);

function partsOf({ value, masked, keyOf }: ComparedValue): readonly Part[] {
  const part = (name: string | undefined, place: string, value: Tree, masked: Tree): Part => ({
    name,
    place,
    value,
    masked,
    keyOf,
    key: `${place}:${keyOf(masked)}`,
  });
  if (value instanceof List && masked instanceof List)
    return value.items.map((item, at) => part(undefined, "", item, masked.items[at]!));
  if (!isFields(value) || !isFields(masked) || value.size !== masked.size) return [];
  const fields = [...value];
  return Array.from(masked, ([key, field], at) => part(fields[at]![0], keyOf(key), fields[at]![1], field));
}

const partKey = ({ key }: Part): string => key;

/** The parts that each value has and the other lacks. If only their order differs, those that are out of place. */
function differingParts(one: readonly Part[], other: readonly Part[]): readonly (readonly Part[])[] {
  const surplus = [without(one, other, partKey), without(other, one, partKey)];
  if (surplus.some((parts) => parts.length > 0)) return surplus;
  return [one, other].map((parts) => parts.filter((_, at) => one[at]!.key !== other[at]!.key));
}

const enclosed = (value: Tree, texts: readonly string[]): string =>
  value instanceof List ? `[${texts.join(", ")}]` : `{ ${texts.join(", ")} }`;

const partText = ({ name }: Part, text: string): string => (name === undefined ? text : fieldText(name, text));

const areAlike = (one: ComparedValue, other: ComparedValue): boolean =>
  (isFields(one.value) && isFields(other.value)) || (one.value instanceof List && other.value instanceof List);

const areShort = (...values: readonly ComparedValue[]): boolean =>
  values.every(({ value }) => textOf(value).length <= maxWholeLength);

/** The text of `one`, with an ellipsis for the parts that `other` has too. */
function textBeside(one: ComparedValue, other: ComparedValue): string {
  if (!areAlike(one, other) || areShort(one, other)) return textOf(one.value);
  const all = partsOf(one);
  const [own, others] = differingParts(all, partsOf(other)) as [Part[], Part[]];
  if (all.length === 0) return textOf(one.value);
  const texts = own.map((part) => {
    const [twin, ...more] = others.filter(({ place }) => place === part.place);
    const hasTwin = twin && more.length === 0 && (part.name !== undefined || own.length === 1);
    return partText(part, hasTwin ? textBeside(part, twin) : textOf(part.value));
  });
  return enclosed(one.value, own.length < all.length ? ["…", ...texts] : texts);
}

/** For two long objects or lists. If only one has parts of its own, the excerpt has only that side. */
export function excerptOfPair(actual: ComparedValue, serial: ComparedValue): Excerpt {
  if (!areAlike(actual, serial) || areShort(actual, serial)) return {};
  const [extra, missing] = differingParts(partsOf(actual), partsOf(serial)) as [Part[], Part[]];
  if (extra.length > 0 && missing.length > 0)
    return { excerpt: { actual: textBeside(actual, serial), serial: textBeside(serial, actual) } };
  const texts = [...extra, ...missing].map((part) => partText(part, textOf(part.value)));
  if (texts.length === 0) return {};
  const text = actual.value instanceof List ? texts.join(", ") : enclosed(actual.value, texts);
  return { excerpt: extra.length > 0 ? { actual: text } : { serial: text } };
}

/** For a wide row that only one outcome has: leaves out its nulls and generated times, and crops its long columns. */
export function excerptOfRow(
  side: "actual" | "serial",
  row: ComparedValue,
  isTime: (masked: Tree) => boolean,
): Excerpt {
  if (!isFields(row.value) || textOf(row.value).length <= maxValueLength) return {};
  const all = partsOf(row);
  const kept = all.filter(({ value, masked }) => value !== null && !isTime(masked));
  const textWith = (length: number) => {
    const texts = kept.map((part) => partText(part, truncate(textOf(part.value), length)));
    return enclosed(row.value, kept.length < all.length ? [...texts, "…"] : texts);
  };
  if (kept.length === 0) return {};
  const whole = textWith(Number.POSITIVE_INFINITY);
  return {
    excerpt: { [side]: whole.length <= maxValueLength || kept.length === 1 ? whole : textWith(maxColumnLength) },
  };
}
