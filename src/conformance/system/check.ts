/** Checks a real system against a model by tours, by walks, or by replaying saved calls. */

import { Cancelled, millisecondsBetweenPauses, type Stop, type Supervisor } from "../../base/support/index.ts";
import type { Property } from "../../language/ir/index.ts";
import type { Values } from "../compare/index.ts";
import type { System, SystemCoverage } from "../protocol/definition/index.ts";
import { createRandom } from "../simulation/index.ts";
import { SetupError } from "./binding.ts";
import { type Call, Calls, savedCall } from "./calls.ts";
import { AbandonedCall, type Cause, Driver, type FailedRun, type Script } from "./driver.ts";
import { explainFailure, type SystemFailure } from "./explanation.ts";
import type { CallGuard } from "./guarded-call.ts";
import { type Move, type Outcome, type Positions, TooManyCandidates } from "./positions.ts";
import { repetitions, shrink } from "./shrink.ts";
import { Tally } from "./tally.ts";
import { Tours } from "./tours.ts";
import { walkScript } from "./walks.ts";

export type Method =
  | { readonly kind: "tours"; readonly seed: number; readonly maxPositions: number | undefined }
  /** Without `seeds`, the walks go on until the time limit. */
  | { readonly kind: "walks"; readonly seed: number; readonly seeds: number | undefined }
  | { readonly kind: "replay"; readonly calls: readonly string[] };

export interface SystemCheckInput {
  readonly system: System;
  readonly positions: Positions;
  readonly values: Values;
  readonly method: Method;
  /** The properties to evaluate at each step of the model. */
  readonly properties: readonly Property[];
  readonly guard: CallGuard;
  readonly supervisor: Supervisor;
}

/** Why a check without a failure is not finished. */
export type Unfinished =
  | { readonly kind: "stop"; readonly stop: Stop }
  /** `unreachable`: the system no longer gets to the positions with untried pairs. */
  | { readonly kind: "maxStates" | "maxMatchStates" | "unreachable" }
  | { readonly kind: "stale"; readonly call: string };

export interface SystemOutcome {
  readonly coverage: SystemCoverage;
  readonly tally: Tally;
  readonly unfinished?: Unfinished | undefined;
  /** The actions with outcomes that the tours never saw. */
  readonly partlySeen?: readonly string[] | undefined;
  /** Set if the system could not be stopped after a limit. */
  readonly stopError?: string | undefined;
  readonly failure?: SystemFailure;
  readonly savedCalls?: readonly string[];
}

const defaultRandomCalls = 2000;
const shrinkMilliseconds = 30_000;

/** Throws `SetupError`. */
export const checkSystem = (input: SystemCheckInput): Promise<SystemOutcome> => new SystemCheck(input).run();

class SystemCheck {
  readonly #input: SystemCheckInput;
  readonly #driver: Driver;
  readonly #calls: Calls;
  readonly #tally: Tally;
  #tours: Tours | undefined;
  #seed: number;
  #shownAt = 0;

  constructor(input: SystemCheckInput) {
    const { system, positions, values, guard, supervisor, method } = input;
    this.#input = input;
    this.#driver = new Driver(system, positions, values, guard, supervisor);
    this.#calls = new Calls(positions.machine, positions.binding.handled);
    this.#tally = new Tally(positions.machine);
    this.#seed = "seed" in method ? method.seed : 0;
  }

  async run(): Promise<SystemOutcome> {
    const { method, positions, system } = this.#input;
    const ending = await this.#search().catch((error: unknown): Unfinished => {
      if (error instanceof Cancelled) return { kind: "stop", stop: { limit: error.limit, isForced: false } };
      if (error instanceof TooManyCandidates) return { kind: "maxMatchStates" };
      throw error;
    });
    const tally = this.#tally;
    const coverage: SystemCoverage = {
      ...{ method: method.kind, seed: this.#seed, runs: tally.runs, calls: tally.calls },
      answered: [...new Set(positions.binding.handled.flatMap(({ answer, handler }) => (answer ? handler : [])))],
      ...(this.#tours && { tours: this.#tours.coverage }),
    };
    if (!ending || "kind" in ending)
      return {
        coverage,
        tally,
        unfinished: ending,
        partlySeen: this.#tours?.partlySeen,
        stopError: this.#driver.stopError,
      };
    const shrunk =
      method.kind === "replay"
        ? { run: ending, repeats: 0, failures: 0, isFinished: true }
        : await this.#shrink(ending);
    const savedCalls = shrunk.run.calls.map(({ call }) => savedCall(call));
    return { coverage, tally, failure: explainFailure(shrunk, positions, system), savedCalls };
  }

  #search(): Promise<FailedRun | Unfinished | undefined> {
    const { method } = this.#input;
    if (method.kind === "tours") return this.#tour(method.maxPositions);
    return method.kind === "walks" ? this.#walk(method.seeds) : this.#replay(method.calls);
  }

  async #tour(maxPositions = Infinity): Promise<FailedRun | Unfinished | undefined> {
    const { positions, system, supervisor } = this.#input;
    const random = createRandom(this.#seed);
    const tours = new Tours(positions, this.#calls, this.#tally, random);
    this.#tours = tours;
    while (tours.needsRun) {
      const failed = await this.#run(tours.script);
      if (failed) return failed;
      if (tours.coverage.positions > maxPositions) return { kind: "maxStates" };
      if (supervisor.memory?.exceeded()) return { kind: "stop", stop: { limit: "memory", isForced: false } };
    }
    const tally = this.#tally;
    // A model may allow only short runs, and a start costs more than a call.
    for (let left = system.randomCalls ?? defaultRandomCalls; left > 0; ) {
      const before = tally.calls;
      const failed = await this.#run(walkScript(positions, this.#calls, random, { maxLength: left }));
      if (failed) return failed;
      left -= Math.max(20, tally.calls - before);
    }
    return tours.coverage.untried > 0 ? { kind: "unreachable" } : undefined;
  }

  async #walk(seeds = Infinity): Promise<FailedRun | undefined> {
    for (let seed = this.#seed; seed < this.#seed + seeds; seed++) {
      const script = walkScript(this.#input.positions, this.#calls, createRandom(seed), { onCut: this.#tally.addCut });
      try {
        const failed = await this.#run(script);
        if (!failed) continue;
        this.#seed = seed;
        return failed;
      } catch (error) {
        if (error instanceof AbandonedCall || this.#driver.stopError) throw error;
        if (error instanceof Cancelled && error.limit === "time" && seeds === Infinity && seed > this.#seed) break;
        throw error;
      }
    }
    return undefined;
  }

  async #replay(texts: readonly string[]): Promise<FailedRun | Unfinished | undefined> {
    const calls = texts.map((text) => this.#calls.parse(text));
    let [completed, stale] = [0, 0];
    // A system that makes random choices may take a path on which a call is impossible.
    for (let runs = 0; completed < repetitions && runs < 4 * repetitions; runs++) {
      const skipped: number[] = [];
      const failed = await this.#run(this.#scriptOf(calls, skipped));
      if (failed) return failed;
      if (skipped[0] === undefined) completed++;
      else stale = skipped[0];
    }
    return completed > 0 ? undefined : { kind: "stale", call: texts[stale]! };
  }

  /** Makes the first possible call of each list. If there is none, it adds the index to `skipped`. */
  #scriptOf(calls: readonly (readonly Call[])[], skipped: number[] = []): Script {
    const { positions } = this.#input;
    return function* (start) {
      let position = start;
      for (const [at, meanings] of calls.entries()) {
        const move = meanings.map((call) => positions.move(position, call)).find((one): one is Move => "call" in one);
        if (move) position = yield move;
        else skipped.push(at);
      }
    };
  }

  async #run(script: Script): Promise<FailedRun | undefined> {
    this.#tally.runs++;
    try {
      const failed = await this.#driver.run(script, (outcome, last) => {
        this.#tally.add(outcome, last);
        this.#showProgress();
        return this.#violationIn(outcome);
      });
      if (failed) await this.#driver.ruleOutInterrupt();
      if (failed?.calls.length) this.#tally.calls++;
      return failed;
    } catch (error) {
      if (error instanceof SetupError) await this.#driver.ruleOutInterrupt();
      throw error;
    }
  }

  #shrink(failed: FailedRun): ReturnType<typeof shrink> {
    const { guard, supervisor } = this.#input;
    const end = guard.now() + shrinkMilliseconds;
    return shrink(failed, async (calls) => {
      if (guard.now() > end) throw new Cancelled("time");
      supervisor.show(`shrinking a failure, ${calls.length} calls`);
      const script = this.#scriptOf(calls.map((call) => [call]));
      const again = await this.#driver.run(script, (outcome) => this.#violationIn(outcome));
      if (again && again.cause.kind !== "difference") await this.#driver.ruleOutInterrupt();
      return again;
    });
  }

  #violationIn({ candidates }: Outcome): Cause | undefined {
    const { properties, positions } = this.#input;
    for (const property of properties)
      for (const candidate of candidates) {
        const states = [candidate.previous!.state, ...candidate.steps.map(({ target }) => target)];
        const includesStart = !candidate.previous!.previous && property.kind !== "step invariant";
        for (let at = includesStart ? 0 : 1; at < states.length; at++) {
          const result = positions.machine.property(property, states[at]!, states[at - 1]);
          if ("failure" in result) return { kind: "model", failure: result.failure };
          if (!result.value) return { kind: "property", property, candidate };
        }
      }
    return undefined;
  }

  #showProgress(): void {
    const { guard, supervisor } = this.#input;
    if (guard.now() - this.#shownAt < millisecondsBetweenPauses) return;
    this.#shownAt = guard.now();
    const { calls, runs } = this.#tally;
    const tours = this.#tours?.coverage;
    supervisor.showCounts({ calls, runs, ...(tours && { positions: tours.positions, "pairs left": tours.untried }) });
  }
}
