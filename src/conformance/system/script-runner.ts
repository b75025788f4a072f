/** Runs the scripts of a check on the driver. It counts their calls, and evaluates the properties at each step. */
import { millisecondsBetweenPauses } from "../../base/support/index.ts";
import type { Random } from "../simulation/index.ts";
import { SetupError } from "./binding.ts";
import type { Call, Calls } from "./calls.ts";
import type { SystemCheckInput } from "./check-input.ts";
import { type Cause, Driver, type FailedRun, type RunListener, type RunOptions, type Script } from "./driver.ts";
import { FaultPoints } from "./fault-points.ts";
import type { Outcome } from "./positions.ts";
import { Replays } from "./replays.ts";
import { withSuccessions } from "./successions.ts";
import { Tally } from "./tally.ts";
import type { Tours } from "./tours.ts";
import { type Candidate, pathTo } from "./transitions.ts";
import { failsAtUnknown, repeatUnknown, unknownOutcomeRule } from "./unknown-outcomes.ts";

export class ScriptRunner {
  readonly input: SystemCheckInput;
  readonly driver: Driver;
  readonly replays: Replays;
  tally: Tally;
  hasSkippedShows = false;
  readonly #points: FaultPoints;
  readonly #currentTours: () => Tours | undefined;
  #shownAt = 0;

  constructor(input: SystemCheckInput, calls: Calls, currentTours: () => Tours | undefined) {
    const { positions, server } = input;
    this.input = input;
    this.#currentTours = currentTours;
    this.driver = new Driver(input);
    this.tally = new Tally(positions.transitions);
    this.#points = new FaultPoints(positions, this.driver.handlers, server);
    this.replays = new Replays(positions, calls, this.#points, (script, options) => this.run(script, options));
  }

  get maySkipShows(): boolean {
    return this.input.system.skipShows !== false && this.input.positions.binding.compared.length > 0;
  }

  /** Leaves out `shows` after half of the calls and half of the starts, because a read may repair or warm the system. */
  async randomRun(planned: Script, random: Random): Promise<FailedRun | undefined> {
    const { system, positions } = this.input;
    const script = this.#points.addTo(planned, random);
    // With `settle`, an effect may come after its call has returned.
    const joining = (one: Script): Script =>
      system.skipShows === false || system.settle ? one : withSuccessions(one, positions);
    if (!this.maySkipShows) return this.run(joining(script));
    const skipping: Script = function* (start) {
      const moves = script(start);
      for (let next = moves.next(); !next.done; ) {
        const move = next.value;
        next = moves.next(yield random.chance(0.5) ? { ...move, call: { ...move.call, skipsShows: true } } : move);
      }
    };
    const failed = await this.run(joining(skipping), { skipsFirstShows: random.chance(0.5), endsWithShows: true });
    // If nothing was shown before the failure, the system may have been wrong from its start.
    const isBlind = failed?.skipsFirstShows && failed.calls.slice(0, -1).every(({ isUnshown }) => isUnshown);
    return (isBlind && !failed.stopError && !failed.runningCall && (await this.#repeat([], () => undefined))) || failed;
  }

  async run(script: Script, options: RunOptions = {}): Promise<FailedRun | undefined> {
    const { system, accepted } = this.input;
    const needsKnownOutcomes = options.needsKnownOutcomes !== false && !accepted.includes(unknownOutcomeRule);
    const findUnknown = needsKnownOutcomes && system.unknown && failsAtUnknown();
    /** The calls up to the first unknown outcome that no fault explains. */
    const suspects: Call[] = [];
    let isSuspect = false;
    this.tally.runs++;
    try {
      const listener: RunListener = (outcome, last) => {
        this.tally.add(outcome, last);
        this.#showProgress();
        if (last?.isUnshown || last?.call.partners) this.hasSkippedShows = true;
        if (findUnknown && last && !isSuspect) {
          suspects.push(last.call);
          isSuspect = findUnknown(outcome, last) !== undefined;
        }
        return this.#violationIn(outcome);
      };
      const failed = await this.driver.run(script, listener, { ...options, needsKnownOutcomes });
      if (failed) await this.driver.ruleOutInterrupt();
      if (failed?.calls[0] && failed.cause.kind !== "property" && failed.cause.kind !== "unknown")
        this.tally.addCalls(failed.calls.at(-1)!);
      if (failed || !isSuspect) return failed;
      return await repeatUnknown(suspects, (calls, fails) => this.#repeat(calls, fails, options));
    } catch (error) {
      if (error instanceof SetupError) await this.driver.ruleOutInterrupt();
      throw error;
    }
  }

  /** Makes calls again, without counting them. */
  async #repeat(calls: readonly Call[], fails: RunListener, options?: RunOptions): Promise<FailedRun | undefined> {
    const script = this.replays.scriptOf(calls);
    const listener: RunListener = (outcome, last) => this.#violationIn(outcome) ?? fails(outcome, last);
    const again = await this.driver.run(script, listener, options);
    if (again && again.cause.kind !== "difference") await this.driver.ruleOutInterrupt();
    return again;
  }

  /** Unknown outcomes fail the repetition only if they have failed the original. */
  repeatLike({ cause }: FailedRun, calls: readonly Call[], options: RunOptions): Promise<FailedRun | undefined> {
    const needsKnownOutcomes = cause.kind === "unknown" && cause.outlastsFault !== undefined;
    const fails = cause.kind === "unknown" && !needsKnownOutcomes ? failsAtUnknown() : () => undefined;
    return this.#repeat(calls, fails, { ...options, needsKnownOutcomes });
  }

  #violationIn({ candidates }: Outcome): Cause | undefined {
    const { properties, positions } = this.input;
    for (const property of properties)
      for (const candidate of candidates) {
        const states = [candidate.previous!.state, ...candidate.steps.map(({ target }) => target)];
        const includesStart = !candidate.previous!.previous && property.kind !== "step invariant";
        for (let at = includesStart ? 0 : 1; at < states.length; at++) {
          const result = positions.transitions.evaluate(property, states[at]!, states[at - 1]);
          if (("value" in result && result.value) || isOutsideModel(candidate)) continue;
          if ("failure" in result) return { kind: "model", failure: result.failure };
          return { kind: "property", property, candidate };
        }
      }
    return undefined;
  }

  #showProgress(): void {
    const { guard, supervisor } = this.input;
    if (guard.now() - this.#shownAt < millisecondsBetweenPauses) return;
    this.#shownAt = guard.now();
    const { calls, runs } = this.tally;
    const tours = this.#currentTours()?.coverage;
    supervisor.showCounts({ calls, runs, ...(tours && { positions: tours.positions, "pairs left": tours.untried }) });
  }
}

/** The model's properties need not hold after a step that a process took while it was down. */
const isOutsideModel = (candidate: Candidate): boolean =>
  pathTo(candidate).some(({ effects }) => effects.some(({ step, isForced }) => step && isForced));
