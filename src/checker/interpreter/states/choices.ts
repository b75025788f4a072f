/**
 * Implements nondeterminism by re-execution. A body runs as if it were deterministic, and calls `choose` whenever there
 * are several alternatives. `forEachBranch` runs it once for every sequence of answers, in lexicographic order.
 * Statements therefore need neither continuations nor a copy of the state at each choice.
 */
import { assert } from "../../../base/support/index.ts";

export class Choices {
  readonly #taken: { at: number; readonly of: number; readonly alternatives?: readonly unknown[] }[] = [];
  #position = 0;
  /** The position of the first choice that differs from the previous run. Everything before it repeats that run. */
  #changed = 0;

  /** Returns the index of one of `of` alternatives. */
  choose(of: number): number {
    assert(of > 0, "a choice needs at least one alternative");
    if (of === 1) return 0;
    if (this.#position === this.#taken.length) this.#taken.push({ at: 0, of });
    const choice = this.#taken[this.#position++]!;
    assert(choice.of === of, "re-running a body must repeat the same choices");
    return choice.at;
  }

  /**
   * Returns one of the alternatives from `list`, or undefined if there are none. The list is computed once and reused
   * by later runs.
   */
  among<T>(list: () => readonly T[]): T | undefined {
    const known = this.#taken[this.#position]?.alternatives as readonly T[] | undefined;
    if (known) return known[this.#taken[this.#position++]!.at];
    const alternatives = list();
    if (alternatives.length > 0) this.#position = this.#taken.push({ at: 0, of: alternatives.length, alternatives });
    return alternatives[0];
  }

  /** Whether this run has diverged from the previous one. */
  get fresh(): boolean {
    return this.#position >= this.#changed;
  }

  /** Moves to the next sequence of answers. Returns false if there is none. */
  advance(): boolean {
    let last = this.#taken.pop();
    while (last && last.at === last.of - 1) last = this.#taken.pop();
    if (!last) return false;
    this.#taken.push({ ...last, at: last.at + 1 });
    this.#changed = this.#taken.length;
    this.#position = 0;
    return true;
  }
}

/** Calls `run` once for every sequence of choices, or until `isDone`. */
export function forEachBranch(run: (choices: Choices) => void, isDone?: () => boolean): void {
  const choices = new Choices();
  do run(choices);
  while (!isDone?.() && choices.advance());
}
