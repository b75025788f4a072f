/** Samples schedules: each seed selects one run. A run that fails is shortened before it is reported. */
import { sfc32 } from "../../base/random/index.ts";
import type { Pausable } from "../lockstep/index.ts";
import type { CheckedSystem } from "./checked-system.ts";
import {
  Counts,
  defaultMaxDepth,
  depthLimit,
  type Finding,
  formatCount,
  type Search,
  type Violated,
} from "./findings.ts";
import type { Move } from "./node-column.ts";
import type { Settings } from "./options.ts";
import { Run } from "./run.ts";

/** Runs share their tables until the nodes have this many states. */
const maxSharedStates = 20_000;
/** The number of steps that shortening a run may take. */
const shrinkBudget = 50_000;

/**
 * Chooses the moves of one run. Each run has its own rate of faults, so that they fall both early and late, and its own
 * speed for each pair of node and target, because many bugs need one party to be much slower than the others.
 */
class Scheduler {
  readonly #next: () => number;
  readonly #faultRate: number;
  readonly #speeds = new Map<string, number>();
  readonly #skew: number;

  constructor(seed: number) {
    this.#next = sfc32([seed, Math.floor(seed / 2 ** 32), 0x6a09e667], 12);
    this.#faultRate = 2 ** -(1 + this.below(6));
    this.#skew = [1, 4, 16][this.below(3)]!;
  }

  readonly below = (count: number): number => Math.floor(this.#fraction() * count);

  /** Undefined if the run ends. A fault may still follow when nothing else is left to do. */
  choose({ moves, regularCount }: Run): Move | undefined {
    const faults = moves.slice(regularCount);
    if (faults.length > 0 && this.#fraction() < this.#faultRate) return faults[this.below(faults.length)];
    const weights = moves.slice(0, regularCount).map((move) => this.#speedOf(move));
    let left = this.#fraction() * weights.reduce((sum, weight) => sum + weight, 0);
    for (const [at, weight] of weights.entries()) {
      left -= weight;
      if (left < 0) return moves[at];
    }
    return moves[regularCount - 1];
  }

  #speedOf({ owner, call }: Move): number {
    const key = `${owner?.index} ${call?.target} ${call !== undefined && call.call < 0}`;
    if (!this.#speeds.has(key)) this.#speeds.set(key, this.#skew ** this.below(3));
    return this.#speeds.get(key)!;
  }

  #fraction(): number {
    return this.#next() / 2 ** 32;
  }
}

export class RandomRuns implements Search {
  readonly counts = new Counts();
  found: Violated | undefined;
  readonly #settings: Settings;
  readonly #newSystem: (seed: number) => CheckedSystem;
  #run: Run | undefined;

  constructor(newSystem: (seed: number) => CheckedSystem, settings: Settings) {
    this.#newSystem = newSystem;
    this.#settings = settings;
  }

  *run(): Pausable<Finding | undefined> {
    const seeds = this.#settings.seeds!;
    const count = typeof seeds === "number" ? seeds : seeds.length;
    let unfinished: Finding | undefined;
    for (let at = 0; at < count; at++) {
      const seed = typeof seeds === "number" ? at + 1 : seeds[at]!;
      this.counts.runs++;
      const finding = yield* this.#runSeed(seed);
      if (finding && "failure" in finding) {
        this.found = { ...finding, seed };
        return { ...(yield* shrink(finding)), seed };
      }
      // A later run may still fail, unless the runs are too long to try them all.
      if (finding && (finding.cause !== "maxDepth" || this.#settings.maxDepth === undefined)) return finding;
      unfinished ??= finding;
    }
    return unfinished;
  }

  *current(): Pausable<Run | undefined> {
    yield;
    return this.#run;
  }

  /** A seed also selects the nodes' random values, so tables are shared only while the code has used none. */
  *#runSeed(seed: number): Pausable<Finding | undefined> {
    const last = this.#run?.checked;
    const states = last?.system.nodes.reduce((sum, { table }) => sum + table.statistics.states, 0) ?? 0;
    const usesRandom = () => this.#run!.checked.system.nodes.some(({ hasUsedRandom }) => hasUsedRandom);
    if (last && states < maxSharedStates && !usesRandom()) {
      const before = { ...this.counts };
      const finding = yield* this.#walk(last, seed);
      if (!usesRandom()) return finding;
      Object.assign(this.counts, before);
    }
    return yield* this.#walk(this.#newSystem(seed), seed);
  }

  *#walk(checked: CheckedSystem, seed: number): Pausable<Finding | undefined> {
    const { counts } = this;
    const { maxDepth = defaultMaxDepth, maxStates = Number.POSITIVE_INFINITY } = this.#settings;
    const scheduler = new Scheduler(seed);
    const run = new Run(checked);
    this.#run = run;
    for (;;) {
      if (counts.states >= maxStates)
        return {
          cause: "maxStates",
          reason: `the runs pass more than ${formatCount(maxStates)} states`,
          advice: "raise `maxStates`, or use fewer `seeds`",
        };
      counts.states++;
      counts.depth = Math.max(counts.depth, run.steps.length);
      const failure = run.examine();
      if (failure) return { failure, run };
      counts.addProgress(checked);
      const move = scheduler.choose(run);
      if (!move) return undefined;
      if (run.steps.length >= maxDepth) return depthLimit(this.#settings, maxDepth);
      run.take(move, scheduler.below);
      counts.transitions++;
      yield;
    }
  }
}

/** Leaves out one step after the other, together with the steps that need it, as long as the run fails in the same way. */
function* shrink(violated: Violated): Pausable<Violated> {
  let best = violated;
  let budget = shrinkBudget;
  const { kind, node, source } = violated.failure;
  for (let omitted = best.run.steps.length - 1; omitted >= 0 && budget > 0; omitted--) {
    const run = new Run(best.run.checked);
    let failure = run.examine();
    for (const [at, label] of best.run.labels.entries()) {
      budget--;
      if (failure) break;
      if (at !== omitted && run.takeLabelled(label)) failure = run.examine();
      yield;
    }
    if (failure?.kind !== kind || failure.node !== node || failure.source?.line !== source?.line) continue;
    best = { failure, run };
    omitted = Math.min(omitted, run.steps.length);
  }
  return best;
}
