/**
 * Whether data are still what they were, without writing them out again. Arguments and answers of the code are looked at many
 * times, and nearly always everything in them stands where it stood.
 */
import { dataText, isPlain } from "../../runtime/index.ts";

const [opens, closes, instance] = [Symbol(), Symbol(), Symbol()];
type Mark = (mark: unknown) => boolean;

export class Imprint {
  readonly text: string;
  private readonly what: string;
  private readonly marks: unknown[] = [];

  /** `what` it is, for the complaint about what is no data. */
  constructor(data: unknown, what: string) {
    this.what = what;
    this.text = dataText(data, what);
    this.everyMark(data, (mark) => this.marks.push(mark) > 0);
  }

  /** Whether these data have the same text. */
  fits(data: unknown): boolean {
    const { marks } = this;
    let at = 0;
    return this.everyMark(data, (mark) => mark === marks[at++]) || dataText(data, this.what) === this.text;
  }

  /** Names, values and brackets, in the order in which they were written. */
  private everyMark(data: unknown, take: Mark): boolean {
    if (typeof data !== "object" || data === null) return take(data);
    if (Array.isArray(data)) {
      if (!take(opens) || !take(data.length)) return false;
      for (const item of data) if (!this.everyMark(item, take)) return false;
      return true;
    }
    if (!isPlain(data)) return take(instance) && take(dataText(data, this.what));
    if (!take(opens)) return false;
    for (const name in data) if (!take(name) || !this.everyMark(data[name as keyof object], take)) return false;
    return take(closes);
  }
}
