/** Lets a random run outlast a long idle stretch. Up to the default depth limit, it changes no step that a seed selects. */

import type { Pausable } from "../../base/row-search/index.ts";
import type { Settings } from "../scenario/options.ts";
import type { NodeMove } from "../system/node-column.ts";
import type { Run } from "../trace/run.ts";
import { defaultMaxDepth } from "./findings.ts";
import { firstStretch, stretchAfter } from "./idle-rounds.ts";
import { skipFrom, uncountedSteps } from "./poll-skips.ts";
import { unrefSkipFrom } from "./unref-skips.ts";

/** Rounds are examined only from this step on, since most runs are much shorter. */
const firstWatchedStep = defaultMaxDepth / 2;

export class IdleWatch {
  readonly #run: Run;
  readonly #settings: Settings;
  #stretch = firstStretch;
  /** The index of the first step of the running round. */
  #start = 0;

  constructor(run: Run, settings: Settings) {
    this.#run = run;
    this.#settings = settings;
  }

  get uncountedSteps(): number {
    return uncountedSteps(this.#settings, this.#stretch);
  }

  /** Call it before each move. Returns whether the run has skipped polls instead, so that it must be examined again. */
  *skipsBefore(move: NodeMove): Pausable<boolean> {
    const run = this.#run;
    const { checked, steps } = run;
    if (move !== checked.system.clock.advance) return false;
    if (steps.length >= firstWatchedStep && this.#start < steps.length)
      this.#stretch = stretchAfter(checked.system, this.#stretch, steps.slice(this.#start));
    this.#start = steps.length;
    if (steps.length < defaultMaxDepth || this.#settings.reduce === false || this.uncountedSteps === 0) return false;
    const toEnd = yield* unrefSkipFrom(checked, this.#settings, run.row, this.#stretch);
    const { moves, stretch } =
      toEnd.length > 0
        ? { moves: toEnd, stretch: this.#stretch }
        : skipFrom(checked, this.#settings, run.row, this.#stretch);
    for (const one of moves) run.take(one);
    [this.#stretch, this.#start] = [stretch, steps.length];
    return moves.length > 0;
  }
}
