/**
 * Follows the explored runs in a model. `as` projects the stores and nodes to some of the model's variables, either once
 * or for each key. A row holds the number of a position, which has an instance of the model for each key.
 */

import { Interner, type Pausable } from "../../base/row-search/index.ts";
import { cached } from "../../base/support/index.ts";
import { type FittedMachine, ModelLimit, Refitted, triedInVainText } from "../../traces/logs/index.ts";
import { NodeError, Restart } from "../runtime/index.ts";
import { ModelCoverage } from "./coverage.ts";
import { type Instance, InstanceFollower, NearestStatesFailed, type Transition } from "./instance.ts";
import { allowingMachine, firstAllowing } from "./larger-machine.ts";
import { noKey, type Observation, ProjectionReader } from "./projections.ts";
import type { ExploredModel, ModelInconclusive, ModelViolation } from "./results.ts";
import { declaredSequence, oneStep, type Rule } from "./rules.ts";

interface Position {
  readonly instances: ReadonlyMap<string, Instance>;
  /** By observation: the next position, or why there is none. */
  readonly next: Map<number, number | ModelViolation>;
}

/** Everything that refers to the states and variables of the current machine. */
interface Tables {
  readonly reader: ProjectionReader;
  readonly followers: Map<FittedMachine, InstanceFollower>;
  readonly positions: Interner<Position>;
  /** By instance and projection. */
  readonly changes: Map<string, Instance | "ended" | ModelViolation>;
  /** The changes that a limit left undecided. Other schedules meet them again. */
  readonly limits: Map<string, ModelLimit>;
  /** The transition by which each instance was first reached. */
  readonly origins: Map<Instance, Transition>;
  /** The violations that larger sizes do not avoid, with the values that were tried. */
  readonly confirmed: Map<ModelViolation, ReadonlyMap<string, number>>;
}

/** The time for which the model may be searched within one turn. The watchdog of the user's code counts it too. */
const maxMillisecondsPerTurn = 3000;

export const modelAdvice =
  "the search of the model did not finish; let `as` return more of its variables, or change its size with `config` or `set`";

/** Ends an attempt, so that `rest` can run outside the watchdog. The next attempt finds its result in the tables. */
export class SlowModelSearch extends Restart {
  readonly rest: Pausable<unknown>;

  constructor(rest: Pausable<unknown>) {
    super();
    this.rest = rest;
  }
}

export class ModelFollower {
  readonly #fitted: FittedMachine;
  /** The keys that have their own sizes, because those that all keys share at first could decide their verdict. */
  readonly #byKey = new Map<string, FittedMachine>();
  /** By key: the machines that larger ones have replaced, latest first. */
  readonly #replaced = new Map<string, readonly FittedMachine[]>();
  /** The keys that have returned to a replaced machine and keep it, with the larger values that failed. */
  readonly #reverted = new Map<string, ReadonlyMap<string, number>>();
  readonly #rules: readonly Rule[];
  readonly #now: () => number;
  readonly #coverage = new ModelCoverage();
  #tables: Tables;
  #findsAll = false;
  #hasChanged = false;
  /** After a `SlowModelSearch`, the tables must be kept, or the next attempt would repeat it. */
  #hasPaused = false;
  #millisecondsLeft = Number.POSITIVE_INFINITY;
  /** It stays set if the watchdog terminates the work, because termination skips `finally`. */
  #isEvaluating = false;

  /** `now` returns the real time in milliseconds. */
  constructor(fitted: FittedMachine, sequences: readonly (readonly string[])[], now: () => number) {
    this.#fitted = fitted;
    this.#rules = [oneStep, ...sequences.map(declaredSequence)];
    this.#now = now;
    this.#tables = this.#newTables();
  }

  get summary(): ExploredModel {
    const summary = this.#coverage.summary(this.#fitted);
    const lifted = new Map(summary.lifted.map((one) => [one.name, one]));
    for (const { name, from, to } of [...this.#byKey.values()].flatMap((own) => own.lifted))
      if (to > (lifted.get(name)?.to ?? from)) lifted.set(name, { name, from, to });
    return { ...summary, lifted: [...lifted.values()] };
  }

  get hasInvariants(): boolean {
    return this.#fitted.machine.model.properties.some(({ kind }) => kind === "invariant" || kind === "step invariant");
  }

  /** Why a search without a violation has not checked anything against the model. */
  get vacuity(): ModelInconclusive | undefined {
    if (this.#coverage.hasSteps) return undefined;
    return {
      cause: "projectionNeverChanges",
      reason: `${this.#hasChanged ? "`as` changed only in which keys or variables it shows" : "the values that `as` returns never changed"}, so ${this.#fitted.machine.model.name} took no step`,
      advice: "make sure that `as` reads what the code writes, and that the nodes get as far as writing it",
    };
  }

  /** Why a search without a violation may have checked less than the model says. */
  get weakening(): ModelInconclusive | undefined {
    const [first] = this.#fitted.weakenings;
    return first && { cause: "weakenedModel", reason: first.reason, advice: first.advice };
  }

  /** Describes an error that a limit of the model has caused. Undefined for any other error. */
  limitBehind(problem: unknown): ModelInconclusive | undefined {
    const isTerminated = problem instanceof NodeError && problem.reason === "endless" && this.#isEvaluating;
    if (!isTerminated && !(problem instanceof ModelLimit)) return undefined;
    if (problem instanceof ModelLimit && problem.isSize) {
      const [reason, ...advice] = problem.message.split("; ");
      return { cause: "exceededSize", reason: reason!, advice: advice.join("; ") };
    }
    const { name } = this.#fitted.machine.model;
    return {
      cause: "modelBudget",
      reason: isTerminated ? `one action or invariant of ${name} took too long to evaluate` : problem.message,
      advice: modelAdvice,
    };
  }

  /** Runs one turn of the search, during which `after` may throw `SlowModelSearch`. */
  timed<Result>(turn: () => Result, maxMilliseconds = maxMillisecondsPerTurn): Result {
    this.#millisecondsLeft = maxMilliseconds;
    try {
      return turn();
    } finally {
      this.#millisecondsLeft = Number.POSITIVE_INFINITY;
    }
  }

  /**
   * Frees the members that stand for ids. Each seed generates other ids, which would otherwise keep enlarging the model.
   * Earlier positions and observations must not be used afterwards.
   */
  forgetIds(): void {
    if (this.#hasPaused) return;
    const hadIds = [this.#fitted, ...this.#byKey.values()].map((fitted) => fitted.forgetMembers());
    if (hadIds.includes(true)) this.#tables = this.#newTables();
  }

  observationOf(data: unknown): Observation {
    return this.#evaluate(() => this.#tables.reader.observationOf(data));
  }

  /** The position after a step with this observation, or why the model cannot follow. Position 0 precedes the first row. */
  after(position: number, observation: Observation): number | ModelViolation {
    const known = this.#tables.positions.values[position]!.next.get(observation.id);
    if (known !== undefined) return known;
    const work = this.#evaluated(this.#follow(position, observation));
    const deadline = this.#now() + this.#millisecondsLeft;
    for (;;) {
      const step = work.next();
      this.#millisecondsLeft = deadline - this.#now();
      if (step.done) return step.value;
      if (this.#millisecondsLeft >= 0) continue;
      this.#hasPaused = true;
      throw new SlowModelSearch(work);
    }
  }

  *#follow(position: number, observation: Observation): Pausable<number | ModelViolation> {
    const { instances, next } = this.#tables.positions.values[position]!;
    const result = yield* this.#followKeys(new Map(instances), observation, position === 0);
    this.#coverage.addObservation(observation, position === 0);
    next.set(observation.id, result);
    return result;
  }

  *#followKeys(
    instances: Map<string, Instance>,
    observation: Observation,
    isFirst: boolean,
  ): Pausable<number | ModelViolation> {
    for (const key of new Set([...observation.instances.keys(), ...instances.keys()])) {
      const [before, projection] = [instances.get(key), observation.instances.get(key)];
      if (before?.projection === projection) continue;
      this.#hasChanged ||= !isFirst;
      if (!before && key !== noKey && !this.#byKey.has(key) && this.#fitted.dependsOnGrowth)
        this.#byKey.set(key, this.#fitted.restarted()!);
      const transition: Transition = { before: isFirst ? "start" : before, projection };
      const after = yield* this.#followKey(key, transition);
      if (after === "ended") instances.delete(key);
      else if ("states" in after) instances.set(key, after);
      else {
        const tried = yield* this.#tryOtherSizes(key, transition, after);
        const message = tried.size > 0 ? `${after.message}\n${triedInVainText(tried)}` : after.message;
        return key === noKey ? { ...after, message } : { ...after, key, message: `key ${key}: ${message}` };
      }
    }
    const lines = Array.from(instances, ([key, { id }]) => `${id} ${key}`);
    return this.#tables.positions.idOf(lines.sort().join("\n"), () => ({ instances, next: new Map() }));
  }

  /**
   * Returns the values tried if neither the set sizes nor larger ones avoid a violation. Otherwise the key gets its own.
   *
   * Larger sizes are tested on a run without its cycles. If a counter resets at `Max = 2`, then `Max = 4` seems to explain
   * 1, 2, 0, 1, 2, 3, and goes on to reject the legal 1, 2, 0. The key then returns to the sizes that allow this prefix.
   */
  *#tryOtherSizes(
    key: string,
    transition: Transition,
    violation: ModelViolation,
  ): Pausable<ReadonlyMap<string, number>> {
    const { origins, confirmed } = this.#tables;
    const own = this.#byKey.get(key);
    const isKeyed = key !== noKey;
    const restarted = isKeyed && !own ? this.#fitted.restarted() : undefined;
    if (restarted) this.#refit(key, restarted);
    const known = this.#reverted.get(key) ?? confirmed.get(violation);
    if (known) return known;
    const fitted = own ?? this.#fitted;
    const context = { origins, rules: this.#rules, isKeyed };
    const replaced = this.#replaced.get(key) ?? [];
    const larger = yield* allowingMachine(fitted, transition, context);
    if ("machine" in larger) {
      this.#replaced.set(key, [fitted.copy(), ...replaced]);
      this.#refit(key, larger);
    }
    const earlier = yield* firstAllowing(replaced, transition, context);
    if (earlier) {
      this.#reverted.set(key, new Map(fitted.lifted.map(({ name, to }) => [name, to])));
      this.#refit(key, earlier);
    }
    confirmed.set(violation, larger);
    return larger;
  }

  #refit(key: string, fitted: FittedMachine): never {
    this.#byKey.set(key, fitted);
    throw new Refitted();
  }

  *#followKey(key: string, transition: Transition): Pausable<Instance | "ended" | ModelViolation> {
    const { before, projection } = transition;
    const { followers, changes, limits, origins } = this.#tables;
    const fitted = this.#byKey.get(key) ?? this.#fitted;
    const instances = cached(
      followers,
      fitted,
      () => new InstanceFollower(fitted, this.#rules, this.#coverage, this.#findsAll),
    );
    const change = `${before === "start" ? before : before?.id} ${projection?.id} ${this.#byKey.has(key) ? key : ""}`;
    let after = changes.get(change);
    if (after) return after;
    if (limits.has(change)) throw limits.get(change);
    try {
      after = yield* instances.follow(transition, key !== noKey);
    } catch (problem) {
      if (problem instanceof ModelLimit) limits.set(change, problem);
      throw problem;
    }
    changes.set(change, after);
    if (after !== "ended" && "states" in after && !origins.has(after)) origins.set(after, transition);
    return after;
  }

  *#evaluated<Result>(work: Pausable<Result>): Pausable<Result> {
    for (;;) {
      const step = this.#evaluate(() => work.next());
      if (step.done) return step.value;
      yield;
    }
  }

  /** Runs work on the model, and restarts the exploration if the work makes the tables stale. */
  #evaluate<Result>(work: () => Result): Result {
    this.#isEvaluating = true;
    try {
      return work();
    } catch (problem) {
      if (problem instanceof NearestStatesFailed) this.#findsAll = true;
      else if (!(problem instanceof Refitted)) throw problem;
      this.#tables = this.#newTables();
      throw new Restart();
    } finally {
      this.#isEvaluating = false;
    }
  }

  #newTables(): Tables {
    const positions = new Interner<Position>();
    positions.idOf("start", () => ({ instances: new Map(), next: new Map() }));
    return {
      reader: new ProjectionReader(this.#fitted, this.#byKey),
      followers: new Map(),
      positions,
      changes: new Map(),
      limits: new Map(),
      origins: new Map(),
      confirmed: new Map(),
    };
  }
}
