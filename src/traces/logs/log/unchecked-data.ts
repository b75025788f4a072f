/** Collects the names and fields of a log that were not compared with the model. Each becomes a warning. */

export interface Unchecked {
  /** What was not checked, followed by what to do about it. */
  readonly text: string;
  /** The first line that is affected, and the number of such lines. */
  readonly lines?: { readonly first: number; readonly count: number };
}

const maxTexts = 20;

export class UncheckedData {
  readonly #byText = new Map<string, Unchecked>();

  get all(): readonly Unchecked[] {
    return [...this.#byText.values()];
  }

  add(text: string, line?: number): void {
    const known = this.#byText.get(text);
    if (!known && this.#byText.size >= maxTexts) return;
    const { first = line, count = 0 } = known?.lines ?? {};
    this.#byText.set(text, first === undefined ? { text } : { text, lines: { first, count: count + 1 } });
  }
}
