/**
 * Explores one pair or one retry, and has each of its outcomes compared with the serial ones. Runs that only an
 * unexplained outcome calls for are made when the search meets one, and the search then starts again.
 */

import { distinct } from "../../base/support/index.ts";
import type { ExploreOutcome, SavedFailure, Violation } from "../outcome/outcome.ts";
import { asNote, withRemarks } from "../outcome/remarks.ts";
import { headlineOf } from "../outcome/violations.ts";
import type { RunEnd } from "../scenario/staging.ts";
import type { Explored } from "../search/exploration.ts";
import type { CaseSubject, IgnoredData, OperationCase, Race } from "./outcome.ts";
import { MissingRuns, RaceFinder } from "./race-finder.ts";
import { violationOf } from "./race-text.ts";
import type { RunOutcome } from "./run-outcome.ts";
import { type Order, SerialFailure, type SerialInput, SerialRuns, SharedRuns } from "./serial-runs.ts";
import { ignoredKeyOf } from "./summary.ts";

export interface CaseInput extends SerialInput {
  readonly subject: CaseSubject;
  readonly isAccepted: boolean;
  /** A failure to replay, and the order of its serial run if it happened in one. */
  readonly saved: (SavedFailure & { readonly serialOrder?: Order | undefined }) | undefined;
}

export interface ExploredCase {
  readonly found: Omit<OperationCase, "seconds">;
  /** What the user's code threw, if that is the violation. */
  readonly thrown?: unknown;
}

interface CaseResult extends Explored {
  /** Set if the outcome is that of a serial run. */
  readonly serialOrder?: Order;
  readonly race?: Race;
}

/** Ends a search at an outcome that cannot be judged yet. */
class OpenOutcome {
  readonly actual: RunOutcome;

  constructor(actual: RunOutcome) {
    this.actual = actual;
  }
}

function failedSerialRun(thrown: unknown): CaseResult {
  if (thrown instanceof SerialFailure) return { ...thrown.explored, serialOrder: thrown.order };
  throw thrown;
}

const renewalAssumption =
  "an outcome that a serial run has only with a fault in each operation is no race; to rule one out, let the compared results show whether an operation has failed, as with `bodies: true`";

export class CaseSearch {
  readonly #input: CaseInput;
  /** The nodes of the operations. */
  readonly #nodes: readonly string[];
  readonly #isRetry: boolean;
  readonly #serial: SerialRuns;
  readonly #finder: RaceFinder;

  constructor(input: CaseInput) {
    const { subject, systems, reader } = input;
    const [first, second] = subject.operations as [string, string?];
    this.#input = input;
    this.#nodes = first === second ? [first, systems.twins.get(first)!] : subject.operations;
    this.#isRetry = subject.kind === "retry";
    this.#serial = new SerialRuns(input, this.#nodes, this.#isRetry);
    this.#finder = new RaceFinder(this.#serial, reader, systems.twins);
  }

  async run(): Promise<ExploredCase> {
    const { subject, isAccepted, systems, reader } = this.#input;
    const starts = systems.beginCase();
    const late = await this.#search().catch(failedSerialRun);
    const { outcome, thrown, serialOrder, race } = (await this.#earlyResult(late)) ?? late;
    const unreadable = Array.from(reader.unreadable, (path): IgnoredData => ({ path, reason: "unreadable" }));
    const found = {
      ...subject,
      outcome: this.#withSerialNotes({ ...outcome, statistics: { ...outcome.statistics, ...starts.statistics } }),
      ...(serialOrder && { serialOrder }),
      ...(race && { race }),
      isAccepted,
      ignored: distinct([...this.#finder.ignored, ...unreadable], ignoredKeyOf),
      usedIgnores: [...reader.usedIgnores],
      longestRun: reader.longestRun,
      serialResults: this.#serial.results,
    };
    return { found, thrown };
  }

  /** The work of an endless timer can erase a race, so a pair that has passed is searched again with runs that end before it. */
  async #earlyResult({ outcome }: CaseResult): Promise<CaseResult | undefined> {
    const { systems, saved, isAccepted } = this.#input;
    const hasPassed = outcome.verdict === "holds" || ("cause" in outcome && outcome.cause === "staleReplay");
    if (!hasPassed || this.#isRetry || isAccepted || saved?.serialOrder || !Number.isFinite(systems.lateWorkTime))
      return undefined;
    systems.ending = "early";
    try {
      const early = await new CaseSearch({ ...this.#input, shared: new SharedRuns() }).#search().catch(failedSerialRun);
      return early.race || (early.outcome.verdict === "inconclusive" && !saved) ? early : undefined;
    } finally {
      systems.ending = "late";
    }
  }

  /** Whether a run that was to end early has lasted so long that an endless timer may have done work in it. */
  #isTooLong({ time }: Pick<RunOutcome, "time">): boolean {
    const { ending, lateWorkTime } = this.#input.systems;
    return ending === "early" && time >= lateWorkTime;
  }

  #violationOf(race: Race): Violation {
    return violationOf(this.#input.subject, race, this.#input.systems.ending === "early");
  }

  async #search(): Promise<CaseResult> {
    const { subject, systems, saved } = this.#input;
    const isForRetry = this.#isRetry;
    if (saved?.serialOrder) {
      const { serialOrder } = saved;
      const replayed = await systems.explore({
        kind: "serial",
        nodes: serialOrder,
        isForRetry,
        saved,
        judge: () => undefined,
      });
      return { ...replayed, serialOrder };
    }
    await this.#serial.begin();
    if (this.#serial.outcomes.some((one) => this.#isTooLong(one))) return this.#serial.first;
    const [{ failure } = {}] = isForRetry ? this.#serial.results : [];
    if (failure) return this.#unretried(failure);
    // Times are compared, so a replay starts when the serial runs do.
    const replay = saved && { ...saved, now: this.#serial.first.outcome.bounds.now, dataTime: undefined };
    const first = await this.#searchConcurrent(replay);
    if (saved || !first.race || !this.#finder.resultRaces.has(first.race)) return first;
    // A harmless difference in a status must not hide a race that damages the data.
    this.#finder.resultRace = first.race;
    const second = await this.#searchConcurrent(undefined).catch(failedSerialRun);
    if (second.race) return second;
    const { outcome } = second;
    if (outcome.verdict === "holds") return first;
    const reason =
      outcome.verdict === "violated"
        ? outcome.counterexample.violation.message
        : outcome.verdict === "error"
          ? outcome.message
          : outcome.reason;
    const note = asNote(
      `in ${subject.name}, the search for a difference in data has ended early: ${headlineOf(reason)}`,
    );
    return { ...first, outcome: withRemarks(first.outcome, [...first.outcome.remarks, note]) };
  }

  /**
   * A likely race ends the search as a violation, with its trace. If the missing runs then confirm it, the schedules
   * before it need not be run again.
   */
  async #searchConcurrent(saved: SavedFailure | undefined): Promise<CaseResult> {
    const { subject, systems, reader, isAccepted } = this.#input;
    const [nodes, isForRetry] = [this.#nodes, this.#isRetry];
    /** By the message of its violation. */
    const racing = new Map<string, RunOutcome>();
    const judge = (end: RunEnd): Violation | undefined => {
      if (isAccepted || this.#isTooLong(end)) return undefined;
      for (const path of end.serversWithExpiredKeys) this.#finder.ignored.push({ path, reason: "expired" });
      const actual = reader.read(end, nodes, !isForRetry);
      const race = this.#likelyRaceOf(actual);
      const violation = race && this.#violationOf(race);
      if (violation) racing.set(violation.message, actual);
      return violation;
    };
    for (;;) {
      const explored = await systems
        .explore({ kind: subject.kind, nodes, isForRetry, saved, judge })
        .catch(async (thrown: unknown) => {
          if (!(thrown instanceof OpenOutcome)) throw thrown;
          await this.#certainRaceOf(thrown.actual);
        });
      if (!explored) continue;
      const { outcome } = explored;
      const actual = outcome.verdict === "violated" && racing.get(outcome.counterexample.violation.message);
      if (!actual) return explored;
      const race = await this.#certainRaceOf(actual);
      if (!race) continue;
      const counterexample = { ...outcome.counterexample, violation: this.#violationOf(race) };
      return { outcome: { ...outcome, counterexample }, race };
    }
  }

  /** Throws `OpenOutcome` if the serial runs so far do not even suggest an answer. */
  #likelyRaceOf(actual: RunOutcome): Race | undefined {
    try {
      return this.#finder.raceOf(actual);
    } catch (thrown) {
      if (!(thrown instanceof MissingRuns)) throw thrown;
      if (!thrown.likelyRace) throw new OpenOutcome(actual);
      return thrown.likelyRace;
    }
  }

  /** Makes serial runs until the outcome can be judged. */
  async #certainRaceOf(actual: RunOutcome): Promise<Race | undefined> {
    for (;;)
      try {
        return this.#finder.raceOf(actual);
      } catch (thrown) {
        if (!(thrown instanceof MissingRuns)) throw thrown;
        await thrown.make();
      }
  }

  #unretried(failure: string): CaseResult {
    const undecided = {
      verdict: "inconclusive",
      cause: "allRejected",
      reason: `without a retry, ${this.#nodes[0]} ${failure}`,
      advice: "create what the operation needs in `prepare`, or in the `setup` of a store",
    } as const;
    return { outcome: { ...this.#serial.first.outcome, ...undecided }, serialOrder: this.#nodes };
  }

  #withSerialNotes(outcome: ExploreOutcome): ExploreOutcome {
    const remarks = [...outcome.remarks, ...(outcome.verdict === "violated" ? this.#serial.notes.map(asNote) : [])];
    const renewal = this.#finder.hasUsedRenewedFaults ? [renewalAssumption] : [];
    if (!this.#isRetry) return { ...withRemarks(outcome, remarks), assumptions: [...outcome.assumptions, ...renewal] };
    // The faults and the retries are Lockstep's own, so advice about them does not apply.
    const { omissions = [], ...rest } = withRemarks(
      outcome,
      remarks.filter(({ kind }) => kind !== "fault"),
    );
    const own = omissions.filter(({ kind }) => kind === "downtime" && this.#input.systems.hasOneService);
    const kept = omissions.filter((one) => !own.includes(one));
    return {
      ...rest,
      ...(kept.length > 0 && { omissions: kept }),
      assumptions: outcome.assumptions.filter((text) => !own.some(({ message }) => message === text)),
    };
  }
}
