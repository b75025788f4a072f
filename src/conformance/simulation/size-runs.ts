/** The runs of a campaign at one cluster size: their totals, and the validation of a sample of them. */

import type { Pausable } from "../../base/row-search/index.ts";
import { type DeclinedRequests, sumOfDeclined } from "../compare/index.ts";
import type { Attempt, Simulator, TraceWriter } from "./simulator.ts";
import { type Candidate, type Choice, ValidationSample, validationOverhead } from "./validation-sample.ts";

/** Which runs are validated against the model. */
export const validationModes = ["sample", "all", "none"] as const;
export type ValidationMode = (typeof validationModes)[number];

export interface RunTotals {
  /** The number of completed runs. */
  runs: number;
  /** The number of calls into the implementation. */
  steps: number;
  /** The number of client operations. */
  operations: number;
  /** The number of times that `join` or `leave` succeeded. */
  changes: number;
  /** The number of operations that observe the `object`, and how many of them got a result. */
  reads: number;
  readResults: number;
  /** Seeds for which the linearizability check reached its limit. */
  undecidedSeeds: number[];
  /** Seeds whose runs were abandoned at `maxRunSteps`, or at `matchLimit`. */
  cutShortSeeds: number[];
  /** Seeds whose output was not checked, because a client was still waiting at the end of the run. */
  unfinishedSeeds: number[];
  /** Describes the limit on matching, or the limit of the model, that left a model-driven run undecided. */
  matchLimit?: string | undefined;
  /** This flag and the next three are true if they are true for any run. */
  isStalled?: boolean;
  isActive: boolean;
  expectsAnswer: boolean;
  isAnswered: boolean;
  readonly validated: ValidationTotals;
}

interface ValidationTotals {
  /** The seeds whose traces the model accepted. */
  readonly seeds: number[];
  /** The number of events in those traces. */
  events: number;
  /** The runs for which the search reached a limit. */
  readonly undecided: SeedWithReason[];
  /** The runs whose traces cannot be compared with the model. */
  readonly inapplicable: SeedWithReason[];
}

interface SeedWithReason {
  readonly seed: number;
  readonly reason: string;
}

export const emptyTotals = (): RunTotals => ({
  ...{ runs: 0, steps: 0, operations: 0, changes: 0, undecidedSeeds: [], cutShortSeeds: [], unfinishedSeeds: [] },
  ...{ isActive: false, expectsAnswer: false, isAnswered: false, reads: 0, readResults: 0 },
  validated: { seeds: [], events: 0, undecided: [], inapplicable: [] },
});

/** A run that is cut short takes seconds, and after the first one the campaign can no longer pass. */
const maxRunsCutShort = 3;
/** Faults can keep correct code from making progress in one run, but are very unlikely to do so in this many. */
const minRunsForActivity = 20;

type Failure = Attempt["failure"];

export class SizeRuns {
  readonly simulator: Simulator;
  readonly totals: RunTotals = emptyTotals();
  /** The keys of the model's actions that the runs took. */
  readonly taken = new Set<string>();
  readonly nameUses = new Set<string>();
  /** The inferred matches, by their text. */
  readonly sequences = new Map<string, readonly string[]>();
  declined: readonly DeclinedRequests[] = [];
  /** The run in progress, for the report of a campaign that had to be terminated. */
  current: { readonly seed: number; readonly isValidation: boolean } | undefined;
  /** The limits of the model that have cut a run. */
  readonly cutBy: Set<string> = new Set();
  readonly #from: number;
  readonly #mode: ValidationMode;
  readonly #validatesAtOnce: boolean;
  readonly #sample = new ValidationSample();
  /** The passing runs since the last validation. */
  #candidates: Candidate[] = [];
  /** The unspent parts of the budgets. They are negative after a run that cost more than was left. */
  #stepsLeft = 0;
  #validationWorkLeft = 0;

  /** With `validatesAtOnce`, a run is counted only after its validation. */
  constructor(simulator: Simulator, from: number, mode: ValidationMode, validatesAtOnce = false) {
    this.simulator = simulator;
    this.#from = from;
    this.#mode = simulator.validate ? mode : "none";
    this.#validatesAtOnce = validatesAtOnce;
  }

  get isAbandoned(): boolean {
    return this.totals.cutShortSeeds.length >= maxRunsCutShort;
  }

  /** Runs the next seeds, until one fails or either limit is reached. */
  *run(maxRuns: number, maxSteps: number, write?: TraceWriter): Pausable<Failure> {
    const { totals } = this;
    this.#stepsLeft += maxSteps;
    for (let runs = 0; runs < maxRuns && this.#stepsLeft > 0 && !this.isAbandoned; runs++) {
      yield;
      const seed = this.#from + totals.runs;
      this.current = { seed, isValidation: false };
      const attempt = yield* this.simulator.start(seed, write);
      this.current = undefined;
      if (this.#mode !== "none" && attempt.summary && !attempt.failure && !attempt.isCutShort)
        this.#candidates.push({ seed, ...attempt.summary() });
      const failure = attempt.failure ?? (this.#validatesAtOnce ? yield* this.validate(0) : undefined);
      totals.runs++;
      totals.steps += attempt.steps;
      totals.operations += attempt.operations;
      totals.changes += attempt.changes ?? 0;
      totals.reads += attempt.reads ?? 0;
      totals.readResults += attempt.readResults ?? 0;
      this.#stepsLeft -= attempt.steps;
      if (attempt.isUndecided) totals.undecidedSeeds.push(seed);
      if (attempt.isCutShort) totals.cutShortSeeds.push(seed);
      if (attempt.isUnfinished) totals.unfinishedSeeds.push(seed);
      if (attempt.isStalled) totals.isStalled = true;
      totals.matchLimit ??= attempt.matchLimit;
      this.#addActivity(attempt);
      for (const limit of attempt.cutBy ?? []) this.cutBy.add(limit);
      for (const key of attempt.taken) this.taken.add(key);
      for (const use of attempt.nameUses ?? []) this.nameUses.add(use);
      for (const items of attempt.sequences ?? []) this.sequences.set(items.join(), items);
      if (attempt.declined) this.declined = sumOfDeclined([...this.declined, ...attempt.declined]);
      if (failure) return failure;
    }
    return undefined;
  }

  /** Validates the runs since the last call: all of them, or a sample that takes about `work` checkpoints. */
  *validate(work: number): Pausable<Failure> {
    const candidates = this.#candidates;
    this.#candidates = [];
    if (this.#mode === "all") {
      for (const { seed } of candidates) {
        const failure = yield* this.#validateRun({ seed, events: Number.POSITIVE_INFINITY });
        if (failure) return failure;
      }
      return undefined;
    }
    this.#sample.offer(candidates);
    this.#validationWorkLeft += work;
    while (this.#validationWorkLeft > 0) {
      const choice = this.#sample.take(this.#validationWorkLeft);
      if (!choice) break;
      const failure = yield* this.#validateRun(choice);
      if (failure) return failure;
    }
    return undefined;
  }

  /** Runs extra seeds to distinguish a small, unlucky campaign from code that does nothing. They count for nothing else. */
  *confirmInactivity(): Pausable<void> {
    for (let { runs } = this.totals; runs < minRunsForActivity && this.isActivityInDoubt; runs++) {
      const attempt = yield* this.simulator.start(this.#from + runs);
      this.#addActivity(attempt);
      if (attempt.isCutShort) break;
    }
  }

  *#validateRun({ seed, events }: Choice): Pausable<Failure> {
    const { validated } = this.totals;
    for (;;) {
      yield;
      this.current = { seed, isValidation: true };
      const { verdict, work, failure } = yield* this.simulator.validate!(seed, events);
      this.current = undefined;
      // The time limit was reached, so the runner ends the campaign at the next `yield`.
      if (verdict.kind === "stopped") continue;
      this.#validationWorkLeft -= validationOverhead + work;
      if (verdict.kind === "accepted") {
        validated.seeds.push(seed);
        validated.events += verdict.events;
        for (const items of verdict.sequences ?? []) this.sequences.set(items.join(), items);
        for (const key of verdict.taken) this.taken.add(key);
      } else if (verdict.kind !== "violated") validated[verdict.kind].push({ seed, reason: verdict.reason });
      return failure;
    }
  }

  #addActivity({ isActive, expectsAnswer = false, isAnswered = false }: Attempt): void {
    this.totals.isActive ||= isActive;
    this.totals.expectsAnswer ||= expectsAnswer;
    this.totals.isAnswered ||= isAnswered;
  }

  get isActivityInDoubt(): boolean {
    const { cutShortSeeds, isActive, isAnswered, expectsAnswer, operations } = this.totals;
    const isUnanswered = this.simulator.scope.hasWorkload && !isAnswered && (expectsAnswer || operations === 0);
    return cutShortSeeds.length === 0 && (!isActive || isUnanswered);
  }
}
