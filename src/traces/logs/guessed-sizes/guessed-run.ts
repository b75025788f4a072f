/** Applies a `GuessTest` to the witness of one log or key, as it arrives. */
import type { State } from "../../../checker/interpreter/index.ts";
import type { WitnessMove, WitnessStart } from "../witness/witness.ts";
import type { GuessTest, GuessWarning, Trial } from "./guess-test.ts";

/** The least sizes are known only at the end, so their test needs the witness. A longer one is not kept. */
export const maxKeptMoves = 20_000;

export class GuessedRun {
  /** Whether the run is too long for the test of the least sizes. */
  #isTooLong = false;
  readonly #test: GuessTest;
  readonly #start: WitnessStart;
  readonly #moves: WitnessMove[] = [];
  #trial: Trial;

  constructor(test: GuessTest, start: WitnessStart) {
    this.#test = test;
    this.#start = start;
    this.#trial = test.start(start);
  }

  follow(move: WitnessMove): void {
    this.#trial = this.#test.follow(this.#trial, move);
    if (this.#test.counted.length === 0 || this.#isTooLong) return;
    this.#isTooLong = this.#moves.push(move) > maxKeptMoves;
    if (this.#isTooLong) this.#moves.length = 0;
  }

  /** `last` is the state at the end of the run. */
  finish(last: State): GuessWarning | undefined {
    return (
      this.#trial.warning ?? (this.#isTooLong ? undefined : this.#test.leastWarning(this.#start, this.#moves, last))
    );
  }
}
