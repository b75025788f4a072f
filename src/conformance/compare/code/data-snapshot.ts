/**
 * A snapshot of plain data, for checking quickly that the data is unchanged without serializing it again. The arguments
 * and results of calls are checked many times and almost never change.
 */
import { isPlainObject } from "../../../base/support/index.ts";
import { canonicalText } from "../../protocol/runtime/index.ts";
import { exactText } from "../purity/exact-text.ts";

const [opens, closes, list, instance, hole] = [Symbol(), Symbol(), Symbol(), Symbol(), Symbol()];

const itemOf = (items: readonly unknown[], at: number): unknown => (at in items ? items[at] : hole);
const instanceText = (data: object): string => exactText(data, { aliases: false });

/** Data that is nested deeper than this may be cyclic, which `canonicalText` decides. */
const usualDepth = 20;

export class DataSnapshot {
  readonly #marks: unknown[];
  /** Set at once unless the marks describe the data completely. */
  #text: string | undefined;

  /** `what` describes the data in the error if it is not plain. */
  constructor(data: unknown, what: string) {
    const marks: unknown[] = [];
    record(data, marks, 0, () => {
      this.#text ??= canonicalText(data, what);
    });
    // Copying drops the spare capacity of the array.
    this.#marks = marks.slice();
  }

  /** The canonical text of the data as it was. Only error messages need it. */
  get text(): string {
    this.#text ??= canonicalText(restore(this.#marks.values()), "a snapshot");
    return this.#text;
  }

  /** Whether the data equals the snapshot, including the order of keys. */
  matches(data: unknown): boolean {
    return this.#match(data, 0) >= 0;
  }

  /** Matches data against the marks starting at `from`. Returns the index after its marks, or -1 on a mismatch. */
  #match(data: unknown, from: number): number {
    const marks = this.#marks;
    let at = from + 1;
    if (typeof data !== "object" || data === null) return Object.is(marks[from], data) ? at : -1;
    if (Array.isArray(data)) {
      if (marks[from] !== list || marks[at++] !== data.length) return -1;
      for (let item = 0; item < data.length && at >= 0; item++) at = this.#match(itemOf(data, item), at);
      return at;
    }
    if (!isPlainObject(data)) return marks[from] === instance && marks[at] === instanceText(data) ? at + 1 : -1;
    if (marks[from] !== opens) return -1;
    for (const name in data) {
      at = marks[at] === name ? this.#match(data[name as keyof object], at + 1) : -1;
      if (at < 0) return -1;
    }
    return marks[at] === closes ? at + 1 : -1;
  }
}

/**
 * Appends the data's keys, values and brackets to `marks`, in order. It calls `onUnusual` before it records anything
 * that `restore` cannot rebuild, or that may not be plain data.
 */
function record(data: unknown, marks: unknown[], depth: number, onUnusual: () => void): void {
  if (depth === usualDepth || typeof data === "function" || typeof data === "symbol") onUnusual();
  if (typeof data !== "object" || data === null) marks.push(data);
  else if (Array.isArray(data)) {
    marks.push(list, data.length);
    for (let item = 0; item < data.length; item++) record(itemOf(data, item), marks, depth + 1, onUnusual);
  } else if (!isPlainObject(data)) {
    onUnusual();
    marks.push(instance, instanceText(data));
  } else {
    marks.push(opens);
    for (const name in data) {
      marks.push(name);
      record(data[name as keyof object], marks, depth + 1, onUnusual);
    }
    marks.push(closes);
  }
}

/** Rebuilds arrays, plain objects and primitives from their marks. */
function restore(marks: Iterator<unknown>): unknown {
  const mark: unknown = marks.next().value;
  if (mark === list) return Array.from({ length: marks.next().value }, () => restore(marks));
  if (mark !== opens) return mark;
  const fields: [string, unknown][] = [];
  for (let name = marks.next().value; name !== closes; name = marks.next().value) fields.push([name, restore(marks)]);
  return Object.fromEntries(fields);
}
