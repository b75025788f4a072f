/**
 * Whether data are still what they were, without writing them out again. Arguments and answers of the code are looked at many
 * times, and nearly always everything in them stands where it stood.
 */
import { dataText, isPlain } from "../../protocol/runtime/index.ts";
import { exactText } from "../purity/exact-text.ts";

const [opens, closes, list, instance, hole] = [Symbol(), Symbol(), Symbol(), Symbol(), Symbol()];

const itemOf = (items: readonly unknown[], at: number): unknown => (at in items ? items[at] : hole);
const instanceText = (data: object): string => exactText(data, { aliases: false });

export class Imprint {
  readonly text: string;
  private readonly marks: unknown[] = [];

  /** `what` it is, for the complaint about what is no data. */
  constructor(data: unknown, what: string) {
    this.text = dataText(data, what);
    this.record(data);
  }

  /** Whether these data are the same, in the same order. */
  fits(data: unknown): boolean {
    return this.match(data, 0) >= 0;
  }

  /** Names, values and brackets, in the order in which they were written. */
  private record(data: unknown): void {
    const { marks } = this;
    if (typeof data !== "object" || data === null) marks.push(data);
    else if (Array.isArray(data)) {
      marks.push(list, data.length);
      for (let item = 0; item < data.length; item++) this.record(itemOf(data, item));
    } else if (!isPlain(data)) marks.push(instance, instanceText(data));
    else {
      marks.push(opens);
      for (const name in data) {
        marks.push(name);
        this.record(data[name as keyof object]);
      }
      marks.push(closes);
    }
  }

  /** Where the marks of these data end, if they begin at `from`; otherwise -1. */
  private match(data: unknown, from: number): number {
    const { marks } = this;
    let at = from + 1;
    if (typeof data !== "object" || data === null) return Object.is(marks[from], data) ? at : -1;
    if (Array.isArray(data)) {
      if (marks[from] !== list || marks[at++] !== data.length) return -1;
      for (let item = 0; item < data.length && at >= 0; item++) at = this.match(itemOf(data, item), at);
      return at;
    }
    if (!isPlain(data)) return marks[from] === instance && marks[at] === instanceText(data) ? at + 1 : -1;
    if (marks[from] !== opens) return -1;
    for (const name in data) {
      at = marks[at] === name ? this.match(data[name as keyof object], at + 1) : -1;
      if (at < 0) return -1;
    }
    return marks[at] === closes ? at + 1 : -1;
  }
}
