/** Accounts for every line of an input as used, skipped for a reason, or damaged. */

/** The reasons that all formats share. A reason is a noun phrase that follows a count. */
export const skipReasons = {
  blank: "blank",
  text: "plain text",
  otherJson: "unrelated JSON",
} as const;

export interface SkipCount {
  readonly reason: string;
  readonly lines: number;
  /** The number of records and text lines. Exceeds `lines` if several records share a line. */
  readonly entries: number;
  readonly firstLine: number;
}

/** `lines` is the sum of `used`, `skipped` and `damaged`. */
export interface InputSummary {
  readonly lines: number;
  readonly used: number;
  readonly skipped: number;
  readonly damaged: number;
  readonly reasons: readonly SkipCount[];
}

interface Tally {
  /** A line with several records is counted in the highest-ranked of their tallies. */
  readonly rank: number;
  lines: number;
}

/**
 * Lines are entered in ascending order. The last line entered may be entered again. The earlier parts of a split line
 * are not entered, and count with the next line.
 */
export class Ledger {
  readonly #used: Tally = { rank: 1, lines: 0 };
  readonly #damaged: Tally = { rank: 2, lines: 0 };
  readonly #skipped = new Map<string, Tally & { entries: number; readonly firstLine: number }>();
  #lastLine = 0;
  #lastTally: Tally = this.#damaged;

  /** The last line that was entered. */
  get lines(): number {
    return this.#lastLine;
  }

  use(first: number, last = first): void {
    this.#enter(this.#used, first, last);
  }

  reject(first: number, last = first): void {
    this.#enter(this.#damaged, first, last);
  }

  skip(reason: string, first: number, last = first): void {
    let tally = this.#skipped.get(reason);
    if (!tally) {
      tally = { rank: 0, lines: 0, entries: 0, firstLine: first };
      this.#skipped.set(reason, tally);
    }
    tally.entries += 1;
    this.#enter(tally, first, last);
  }

  summary(): InputSummary {
    const reasons = [...this.#skipped].map(([reason, { lines, entries, firstLine }]) => ({
      reason,
      lines,
      entries,
      firstLine,
    }));
    const skipped = reasons.reduce((sum, { lines }) => sum + lines, 0);
    return { lines: this.#lastLine, used: this.#used.lines, skipped, damaged: this.#damaged.lines, reasons };
  }

  #enter(tally: Tally, first: number, last: number): void {
    if (first <= this.#lastLine && last >= this.#lastLine && tally.rank > this.#lastTally.rank) {
      this.#lastTally.lines -= 1;
      tally.lines += 1;
      this.#lastTally = tally;
    }
    if (last <= this.#lastLine) return;
    tally.lines += last - this.#lastLine;
    this.#lastLine = last;
    this.#lastTally = tally;
  }
}
