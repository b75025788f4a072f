/**
 * A snapshot of plain data, for checking quickly that the data is unchanged without serializing it again. The arguments
 * and results of calls are checked many times and almost never change.
 */
import { canonicalText, isPlain } from "../../protocol/runtime/index.ts";
import { exactText } from "../purity/exact-text.ts";

const [opens, closes, list, instance, hole] = [Symbol(), Symbol(), Symbol(), Symbol(), Symbol()];

const itemOf = (items: readonly unknown[], at: number): unknown => (at in items ? items[at] : hole);
const instanceText = (data: object): string => exactText(data, { aliases: false });

export class DataSnapshot {
  readonly text: string;
  readonly #marks: unknown[] = [];

  /** `what` describes the data in the error if it is not plain. */
  constructor(data: unknown, what: string) {
    this.text = canonicalText(data, what);
    this.#record(data);
  }

  /** Whether the data equals the snapshot, including the order of keys. */
  matches(data: unknown): boolean {
    return this.#match(data, 0) >= 0;
  }

  /** Appends the data's keys, values and brackets to `marks`, in order. */
  #record(data: unknown): void {
    const marks = this.#marks;
    if (typeof data !== "object" || data === null) marks.push(data);
    else if (Array.isArray(data)) {
      marks.push(list, data.length);
      for (let item = 0; item < data.length; item++) this.#record(itemOf(data, item));
    } else if (!isPlain(data)) marks.push(instance, instanceText(data));
    else {
      marks.push(opens);
      for (const name in data) {
        marks.push(name);
        this.#record(data[name as keyof object]);
      }
      marks.push(closes);
    }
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
    if (!isPlain(data)) return marks[from] === instance && marks[at] === instanceText(data) ? at + 1 : -1;
    if (marks[from] !== opens) return -1;
    for (const name in data) {
      at = marks[at] === name ? this.#match(data[name as keyof object], at + 1) : -1;
      if (at < 0) return -1;
    }
    return marks[at] === closes ? at + 1 : -1;
  }
}
