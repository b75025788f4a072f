/** Makes calls again: those of a failure that is being shrunk, and those of a saved test. */
import { createRandom } from "../simulation/index.ts";
import { type Call, type Calls, membersOf } from "./calls.ts";
import type { FailedRun, RunOptions, Script } from "./driver.ts";
import type { FaultPoints } from "./fault-points.ts";
import type { Move, Position, Positions } from "./positions.ts";
import { readSavedCalls } from "./saved-calls.ts";
import { repetitions } from "./shrink.ts";

export interface Replayed {
  /** `isAtEnd` is false if an earlier step than the test's last one has failed. */
  readonly failures: readonly { readonly run: FailedRun; readonly isAtEnd: boolean }[];
  /** Set if no run could make all the calls: the text of one that was impossible. */
  readonly stale?: string;
}

type Run = (script: Script, options: RunOptions) => Promise<FailedRun | undefined>;

export class Replays {
  readonly #positions: Positions;
  readonly #calls: Calls;
  readonly #points: FaultPoints;
  readonly #run: Run;
  readonly #random = createRandom(0);

  constructor(positions: Positions, calls: Calls, points: FaultPoints, run: Run) {
    this.#positions = positions;
    this.#calls = calls;
    this.#points = points;
    this.#run = run;
  }

  /** Skips the calls that have become impossible. */
  scriptOf(calls: readonly Call[]): Script {
    return scriptOf(calls.length, (at, position) => this.#moveOf(position, calls[at]!, false));
  }

  /**
   * Replays a saved test until it fails. If a call lacks an argument, because its action has got a new parameter, each
   * value of that is a *variant* of the test. With `findsAll`, the other variants go on after one has failed.
   */
  async run(texts: readonly string[], { findsAll = false } = {}): Promise<Replayed> {
    const { steps, runs: wanted = repetitions, ...settings } = readSavedCalls(texts, this.#calls);
    const failures: Replayed["failures"][number][] = [];
    let [variants, stale, isComplete] = [1, 0, false];
    for (let variant = 0; variant < variants && (findsAll || !failures[0]); variant++)
      // A system that makes random choices may take a path on which a call is impossible.
      for (
        let [runs, completed] = [0, 0];
        completed < wanted && runs < 4 * (completed > 0 ? wanted : repetitions);
        runs++
      ) {
        let [last, isSkipped, routes] = [0, false, 1];
        const script = scriptOf(steps.length, (at, position) => {
          const moves = steps[at]!.meaningsIn(position.candidates[0]!.state).flatMap(
            (call) => this.#moveOf(position, call, runs > 0) ?? [],
          );
          // A known failure is avoided after the call before it, so the last two calls get all pairs of values.
          const stride = findsAll && at === steps.length - 1 ? routes : 1;
          [variants, routes] = [Math.max(variants, stride * moves.length), moves.length || routes];
          if (moves[0]) last = at;
          else if (!isSkipped) [stale, isSkipped] = [at, true];
          // The calls may need different values, so every second run mixes them.
          const isMixed = runs % 2 === 1 && moves.length > 1 && !failures[0];
          return isMixed ? this.#random.pick(moves) : moves[Math.floor(variant / stride) % moves.length];
        });
        const run = await this.#run(script, settings);
        if (run) failures.push({ run, isAtEnd: run.calls.length > 0 && last === steps.length - 1 });
        if (run) break;
        if (!isSkipped) [completed, isComplete] = [completed + 1, true];
      }
    return isComplete || failures[0] ? { failures } : { failures, stale: steps[stale]!.text };
  }

  #moveOf(position: Position, call: Call, movesPoints: boolean): Move | undefined {
    if (membersOf(call).some((one) => one.killedAt && !this.#points.mayKill(one))) return undefined;
    const move = this.#positions.move(position, this.#points.varied(call, this.#random, movesPoints));
    return "call" in move ? move : undefined;
  }
}

const scriptOf = (length: number, moveAt: (at: number, position: Position) => Move | undefined): Script =>
  function* (start) {
    let position = start;
    for (let at = 0; at < length; at++) {
      const move = moveAt(at, position);
      if (move) position = yield move;
    }
  };
