/**
 * The two ways in which a random run chooses its moves. Their constants spread the runs over several orders of magnitude,
 * and affect only how soon a bug is found.
 */
import { sfc32 } from "../../base/random/index.ts";
import { cached } from "../../base/support/index.ts";
import type { NodeMove } from "../system/node-column.ts";
import type { Run } from "../trace/run.ts";

export abstract class Scheduler {
  readonly #next: () => number;

  constructor(seed: number) {
    // The low and high words of the seed and an arbitrary constant, mixed for 12 rounds so that adjacent seeds diverge.
    this.#next = sfc32([seed, Math.floor(seed / 2 ** 32), 0x6a09e667], 12);
  }

  readonly below = (count: number): number => Math.floor(this.fraction() * count);

  /** Undefined if the run ends. A fault may still follow when nothing else is left to do. */
  abstract choose(run: Run): NodeMove | undefined;

  protected fraction(): number {
    return this.#next() / 2 ** 32;
  }
}

/**
 * The scheduler of `seeds`. Each run has its own rate of faults, so that they fall both early and late, and its own speed
 * for each pair of node and target, because many bugs need one party to be much slower than the others.
 */
export class WeightedScheduler extends Scheduler {
  /** The chance of a fault at each step: 1/2, 1/4, … or 1/64. */
  readonly #faultRate = 2 ** -(1 + this.below(6));
  /** Each speed is 1, this factor or its square. So all parties are equally fast, or differ by up to 16 or 256 times. */
  readonly #skew = [1, 4, 16][this.below(3)]!;
  readonly #speeds = new Map<string, number>();
  #isHolding = false;

  choose({ moves, regularCount, checked }: Run): NodeMove | undefined {
    const faults = moves.slice(regularCount);
    const extension = faults.find((move) => checked.system.clock.extendsDelay(move));
    // A delayed call may stay slow for many timers, which independent choices would hardly ever produce.
    // So half of the chances to extend a delay begin a hold, which lasts four times the mean distance between faults.
    if (!this.#isHolding && extension) this.#isHolding = this.fraction() < 0.5;
    if (this.#isHolding) {
      const other = moves.slice(0, regularCount).filter(({ call, kind }) => !call?.delay && kind !== "advance");
      const held = extension ?? other[this.below(other.length)];
      this.#isHolding = held !== undefined && this.fraction() >= this.#faultRate / 4;
      if (this.#isHolding) return held;
    }
    if (faults.length > 0 && this.fraction() < this.#faultRate) return faults[this.below(faults.length)];
    const weights = moves.slice(0, regularCount).map((move) => this.#speedOf(move));
    let left = this.fraction() * weights.reduce((sum, weight) => sum + weight, 0);
    for (const [at, weight] of weights.entries()) {
      left -= weight;
      if (left < 0) return moves[at];
    }
    return moves[regularCount - 1];
  }

  #speedOf({ owner, call }: NodeMove): number {
    const key = `${owner?.index} ${call?.target} ${call !== undefined && call.call < 0}`;
    return cached(this.#speeds, key, () => this.#skew ** this.below(3));
  }
}

/**
 * Probabilistic concurrency testing (PCT). Each chain of steps has a random priority, and the highest one runs. At a few
 * random steps, the running chain drops below all others. A bug that needs only a few events in a certain order is then
 * far more likely to be hit than by uniform choices.
 *
 * The algorithm is from Burckhardt, Kothari, Musuvathi and Nagarakatte, "A Randomized Scheduler with Probabilistic
 * Guarantees of Finding Bugs", ASPLOS 2010. With n threads, k steps and d - 1 change points, one of its runs finds a bug that
 * needs d ordering constraints with a probability of at least 1 / (n * k^(d - 1)). That bound is not claimed here: chains
 * take the place of threads, k is estimated from the previous run, and faults and slow calls are added.
 */
export class PriorityScheduler extends Scheduler {
  readonly #priorities = new Map<number, number>();
  readonly #changePoints: readonly number[];
  /** The steps from which a fault is injected, in descending order. */
  readonly #faultPoints: number[];
  /** The number of further timers that delayed work outlasts: 0, 1, 3, 7, … or 511. */
  #patience = 2 ** this.below(10) - 1;

  /** `length` estimates the number of steps, and `faults` is the sum of the budgets. */
  constructor(seed: number, length: number, faults: number) {
    super(seed);
    const points = (count: number) => Array.from({ length: count }, () => this.below(length));
    // The depth of a bug is unknown, so successive runs have 0 to 3 change points, for the depths 1 to 4.
    this.#changePoints = points(seed % 4);
    this.#faultPoints = points(this.below(faults + 1)).sort((one, other) => other - one);
  }

  choose(run: Run): NodeMove | undefined {
    const { moves, regularCount, steps, checked } = run;
    const faults = moves.slice(regularCount);
    const extension = faults.find((move) => checked.system.clock.extendsDelay(move));
    if (extension && this.#patience-- > 0) return extension;
    if (faults.length > 0 && this.#faultPoints.at(-1)! <= steps.length) {
      this.#faultPoints.pop();
      return faults[this.below(faults.length)];
    }
    const priorities = moves
      .slice(0, regularCount)
      .map((move) =>
        move.call?.delay
          ? Number.NEGATIVE_INFINITY
          : cached(this.#priorities, run.chainOf(move), () => this.fraction()),
      );
    const highest = Math.max(...priorities);
    const best = moves.filter((_, at) => priorities[at] === highest);
    const move = best[this.below(best.length)];
    if (move && this.#changePoints.includes(steps.length)) this.#priorities.set(run.chainOf(move), -1 - steps.length);
    return move;
  }
}
