/** One attempt at the search that the options select, with tables of its own. It ends with a verdict or with `Restart`. */
import type { Pausable, Stop } from "../../base/row-search/index.ts";
import type { Supervisor } from "../../base/support/index.ts";
import { type ModelFollower, modelAdvice, SlowModelSearch } from "../model/follower.ts";
import type { CoveredBound, ExploreOutcome, SavedFailure, TraceStep } from "../outcome/outcome.ts";
import { sourceOf } from "../outcome/violations.ts";
import { NodeError, Restart, type Runtime } from "../runtime/index.ts";
import type { Settings } from "../scenario/options.ts";
import { type Learned, makesWholeRuns, Replan, type SearchPlan } from "../scenario/search-plan.ts";
import type { StartTime } from "../scenario/start-time.ts";
import type { UserCode } from "../scenario/user-code.ts";
import type { UnexplorableError } from "../stores/index.ts";
import { isUnexplorable } from "../stores/index.ts";
import { CheckedSystem } from "../system/checked-system.ts";
import { repetitionIn } from "../trace/repetition.ts";
import { Run } from "../trace/run.ts";
import {
  formatFor,
  hasPlainHttpCalls,
  isFirstFormat,
  precedesFifthFormat,
  precedesFourthFormat,
  savedFailureOf,
} from "../trace/saved-failure.ts";
import { settleStatementLines } from "../trace/statement-trace.ts";
import { finalStateOf, traceOf } from "../trace/trace.ts";
import { ActivitySummary } from "./activity-summary.ts";
import { BudgetedSearch } from "./budgeted-search.ts";
import { DelaysFirst } from "./delays-first.ts";
import { endlessAdvice, unreturnedAdvice } from "./endless-runs.ts";
import { ExhaustiveSearch } from "./exhaustive-search.ts";
import {
  delaysOption,
  type Finding,
  formatCount,
  type Inconclusive,
  type Search,
  smallerSearchAdvice,
  type Violated,
} from "./findings.ts";
import { LongPolling } from "./long-polling.ts";
import { RandomRuns } from "./random-runs.ts";
import { Replay } from "./replay.ts";
import { SlowWaitsLast } from "./slow-waits-last.ts";

export interface AttemptInput {
  readonly settings: Settings;
  readonly follower: ModelFollower | undefined;
  readonly saved: SavedFailure | undefined;
  readonly mask?: (text: string) => string;
  readonly mode: ExploreOutcome["mode"];
  readonly code: UserCode;
  readonly plan: SearchPlan;
  readonly learned: Learned;
  readonly start: StartTime;
  /** Shared by all attempts. */
  readonly watch: Supervisor;
}

type OwnFields<Outcome> = Outcome extends unknown ? Omit<Outcome, Exclude<keyof ExploreOutcome, "verdict">> : never;

/** The part of an outcome that depends on its verdict. */
export type Verdict = OwnFields<ExploreOutcome>;

/** The number of steps that are shown of an endless run without a cycle. */
const lastSteps = 12;

export class SearchAttempt {
  readonly activity: ActivitySummary;
  search: Search | undefined;
  /** What the user's code threw, if that is the violation. */
  thrown: unknown;
  /** The error that has ended the attempt. */
  problem: NodeError | UnexplorableError | undefined;
  /** Whether it is inconclusive only because it had nothing to check. */
  isVacuous = false;
  readonly #input: AttemptInput;
  readonly #runtime: Runtime;
  readonly #follower: ModelFollower | undefined;
  /** The systems in use, which are not yet part of `activity`: that of the exhaustive search, and that of single runs. */
  #reduced: CheckedSystem | undefined;
  #exact: CheckedSystem | undefined;
  #hasSearchEnded = false;

  constructor(input: AttemptInput) {
    this.#input = input;
    this.#runtime = input.code.runtime;
    this.#follower = input.follower;
    this.#runtime.hosts.usesPlainCalls = hasPlainHttpCalls(input.saved);
    if (input.saved) this.#runtime.hosts.noteSavedSteps(input.saved.steps, input.settings.nodes.keys());
    this.activity = new ActivitySummary(input.settings, this.#runtime.hosts);
  }

  async decide(): Promise<Verdict> {
    const verdict = await this.#search().catch((problem: unknown) => this.#verdictOf(problem));
    // A package may have left one instance in a global, and that instance reaches its table.
    for (const checked of [this.#reduced, this.#exact])
      for (const { table } of checked?.system.nodes ?? []) table.dropInstances();
    // The error may come from state in a shared package.
    if (verdict.verdict === "error") this.#input.code.modules?.packages.stop();
    this.#input.code.modules?.packages.check();
    for (const system of [this.#reduced, this.#exact]) if (system) this.activity.add(system);
    // After a fix, the steps of a saved failure may rightly change nothing.
    const modelVacuity = this.#input.saved ? undefined : this.#follower?.vacuity;
    const vacuity = verdict.verdict === "holds" && (this.activity.vacuity(this.search!.counts) ?? modelVacuity);
    this.isVacuous = Boolean(vacuity && vacuity.cause !== "unfinishedRun");
    return vacuity ? { verdict: "inconclusive", ...vacuity } : verdict;
  }

  async #search(): Promise<Verdict> {
    const { code } = this.#input;
    const result = await this.#input.watch.run(this.#find(), this.#progress, (slice) =>
      this.#runtime.turn(() => this.#follower?.timed(slice) ?? slice()),
    );
    if ("stop" in result && this.search?.refusal) throw this.search.refusal;
    this.#hasSearchEnded = true;
    const found = "stop" in result ? (this.search?.found ?? this.#stopped(result.stop)) : result.value;
    const finding = found && "failure" in found ? await this.#finish(this.#confirm(found)) : found;
    for (const checked of [this.#reduced, this.#exact]) checked?.system.verify();
    code.verify();
    // A slow call must last longer if the code may have a deadline that no timer shows.
    if (!finding && Number.isFinite(this.#reduced?.system.clock.cutDelay))
      this.#reduced!.system.reductions.requireUnreadClock();
    if (!finding) return { verdict: "holds" };
    return this.#finish("cause" in finding ? this.#inconclusive(finding) : this.#violated(finding));
  }

  /** The covered bound comes first, because a narrow terminal truncates the line. */
  readonly #progress = (): string => {
    const { code, settings } = this.#input;
    const { counts, covered, found, refusal } = this.search ?? {};
    if (found) return "shortening a failure";
    if (refusal) return `a step was refused (${delaysOption(settings, 1)} shows it); looking for an earlier failure`;
    return [
      ...(covered
        ? [`delays ≤ ${covered.delays} covered (${delaysOption(settings, covered.delays)} stops there)`]
        : []),
      `${formatCount(counts?.states ?? 0)} states`,
      ...(code.servers.size > 0 ? [`${formatCount(code.serverRequests)} server requests`] : []),
    ].join(", ");
  };

  async #verdictOf(problem: unknown): Promise<Verdict> {
    if (problem instanceof SlowModelSearch) {
      const result = await this.#input.watch.run(problem.rest).catch((error: unknown) => ({ error }));
      if ("error" in result) return this.#verdictOf(result.error);
      if ("stop" in result) {
        const { cause, reason } = this.#stopped(result.stop);
        return { verdict: "inconclusive", cause, reason, advice: modelAdvice };
      }
    }
    const modelLimit = this.#follower?.limitBehind(problem);
    if (modelLimit) return { verdict: "inconclusive", ...modelLimit };
    if (!isUnexplorable(problem)) throw problem;
    this.#input.code.recoverFrom(problem);
    this.#reduced?.system.reductions.verify();
    if (problem instanceof NodeError && problem.reason === "merge")
      return { verdict: "inconclusive", ...this.#unsoundMerge(problem.message) };
    this.problem = problem;
    const steps = await this.#finish(this.#stepsBeforeError()).catch((other: unknown) => {
      if (isUnexplorable(other)) return [];
      throw other;
    });
    return { verdict: "error", message: problem.message, ...sourceOf(problem.site), steps };
  }

  *#find(): Pausable<Finding | undefined> {
    const { settings, saved, mode, code, plan, learned, watch } = this.#input;
    const nextSystem = (seed: number) => {
      this.#exact?.system.verify();
      if (this.#exact) this.activity.add(this.#exact);
      if (this.#exact && mode === "random") this.#follower?.forgetIds();
      this.#exact = this.#newSystem(seed, false, precedesFourthFormat(saved));
      return this.#exact;
    };
    if (saved)
      this.search = new Replay(nextSystem(saved.seed ?? 0), saved.steps, isFirstFormat(saved), this.#input.mask);
    else if (mode === "random") this.search = new RandomRuns(nextSystem, settings);
    else {
      this.#reduced = this.#newSystem(settings.staging?.seed ?? 0, true);
      const search =
        plan.opensWithRuns || plan.foldsPolls
          ? new DelaysFirst(this.#reduced, settings, watch)
          : new ExhaustiveSearch(this.#reduced, settings);
      const polling = new LongPolling(this.#reduced, settings);
      const budgeted = new BudgetedSearch(search, polling, settings, nextSystem, watch);
      this.search = mode === "bounded" ? search : new SlowWaitsLast(budgeted, this.#reduced, settings);
    }
    const finding = yield* this.search.run();
    this.#reduced?.system.reductions.verify();
    // The search of the pair tests the same code.
    if (!finding && !settings.staging?.isSerial && (makesWholeRuns(this.#input) || code.servers.size > 0))
      yield* this.#repeat((this.#reduced ?? this.#exact)!, learned.repeatedLengths);
    return finding;
  }

  /**
   * Tests the nodes for nondeterminism. Whole runs repeat few steps on the way, since each repetition is a start.
   * A node is left out if `lengths` shows that a history of at least the same length has been repeated.
   */
  *#repeat({ system }: CheckedSystem, lengths = new Map<string, number>()): Pausable<void> {
    for (const { name, table } of system.nodes) {
      lengths.set(name, table.repeatLongestHistory(lengths.get(name) ?? 0));
      yield;
    }
  }

  #newSystem(seed: number, isReduced: boolean, omitsAdded = false, findsLines = false): CheckedSystem {
    const { settings, code, plan, learned, saved } = this.#input;
    const options = {
      code,
      plan,
      learned,
      seed,
      isReduced,
      omitsAdded,
      findsLines,
      isTested: this.activity.nodeStates > 0,
      minDelay: isFirstFormat(saved) ? 0 : 1,
    };
    return new CheckedSystem(settings, options, this.#follower);
  }

  /** Takes the steps of a counterexample again, without merging, and finds the lines of its statements. */
  *#confirm(violated: Violated): Pausable<Finding> {
    const { run } = violated;
    const { seed, system, polling } = run.checked;
    // Code that counts its polls would be late only because some were skipped.
    if (violated.failure.kind === "atUntil" && polling.hasSkippedUserPolls) throw new Replan({ skipsUserPolls: false });
    if (!system.reductions.hasMerged && !system.hasServers && !makesWholeRuns(this.#input)) return violated;
    const finding = yield* new Replay(
      this.#newSystem(seed, false, system.omitsAdded, system.hasServers),
      run.labels,
    ).run();
    if (finding && "failure" in finding && finding.run.steps.length <= run.steps.length)
      return { ...violated, ...finding };
    yield* this.#repeat(run.checked);
    return this.#unsoundMerge("a failure that was found with merged states does not happen without merging");
  }

  /** A reduction that the user has not asked for is dropped instead. */
  #unsoundMerge(reason: string): Inconclusive {
    const { plan, learned, settings } = this.#input;
    const merging =
      this.#reduced?.system.servers.flatMap((server) => (server?.isExact === false ? server.search : [])) ?? [];
    for (const server of merging) server.isExact = true;
    if (merging.length > 0 || plan.mergesRequests === "now" || this.#reduced?.system.reductions.orders.hasMerged) {
      this.#input.code.notes.push(
        "states that looked equivalent were not, so the search was repeated without merging orders",
      );
      for (const store of settings.stores.keys()) learned.orderedStores.add(store);
      throw new Replan({ mergesRequests: "never" });
    }
    const advice = "explore without `mergeIdle`, or keep all of a node's state in the object that it returns";
    return { cause: "unsoundMerge", reason, advice };
  }

  *#violated({ failure: { thrown, ...violation }, run, seed, isShortest = false }: Violated): Pausable<Verdict> {
    const { inspector } = this.#runtime;
    const { settings, saved, start, code } = this.#input;
    const { now, dataTime } = start;
    const servers = [...code.servers.values()];
    const replayed = settings.staging?.replayed ?? saved;
    const isFifthFormat = !precedesFifthFormat(replayed);
    const wholeScans = servers.flatMap(({ name, hasWholeScans }) => (isFifthFormat && hasWholeScans ? name : []));
    this.thrown = thrown;
    yield* settleStatementLines(run);
    const counterexample = {
      violation,
      steps: yield* traceOf(run, inspector),
      isShortest,
      ...(seed === undefined ? {} : { seed }),
      finalState: finalStateOf(run, inspector),
      replay:
        isFirstFormat(saved) || hasPlainHttpCalls(saved)
          ? saved!
          : savedFailureOf(run.labels, run.checked.seed, {
              now,
              dataTime,
              wholeScans: wholeScans.length > 0 ? wholeScans : undefined,
              format: formatFor(run.labels, saved, replayed),
            }),
    };
    return { verdict: "violated", counterexample };
  }

  *#inconclusive(limit: Inconclusive): Pausable<Verdict> {
    const costly = (limit.cause === "maxTime" && this.#input.code.modules?.packages.costly) || [];
    const sharing = `each run of a node evaluates ${costly.join(", ")} again, which the option \`share\` avoids`;
    const { settings } = this.#input;
    const run = limit.cause.startsWith("max") ? this.search && (yield* this.search.current()) : undefined;
    const repetition = run && repetitionIn(run.steps);
    const unreturned =
      run && limit.cause === "maxDepth" ? unreturnedAdvice(run.checked.system, run.steps, settings) : undefined;
    const advice = unreturned ?? endlessAdvice(limit, repetition, run?.steps ?? [], settings);
    const { mayBeEndless: _mayBeEndless, ...shown } = limit;
    const finding = this.#withCovered({ ...shown, advice: costly.length > 0 ? `${advice}; ${sharing}` : advice });
    const isEndless = finding.cause === "maxDepth" && settings.maxDepth === undefined;
    const range = run && (repetition ?? (isEndless && { start: run.steps.length - lastSteps, end: run.steps.length }));
    if (!range) return { verdict: "inconclusive", ...finding };
    const steps = yield* traceOf(
      { checked: run.checked, steps: run.steps.slice(range.start, range.end) },
      this.#runtime.inspector,
    );
    return { verdict: "inconclusive", ...finding, repeating: { first: range.start + 1, steps } };
  }

  #withCovered(limit: Inconclusive): Inconclusive & { readonly covered?: CoveredBound } {
    const covered = this.search?.covered;
    if (!covered || limit.cause === "unsoundMerge") return limit;
    const stop = `${delaysOption(this.#input.settings, covered.delays)} stops at the covered bound`;
    return { ...limit, covered, advice: `${stop}; for more, ${limit.advice}` };
  }

  *#stepsBeforeError(): Pausable<readonly TraceStep[]> {
    const run = this.search && !this.#hasSearchEnded && (yield* this.search.current());
    if (!run) return [];
    return yield* traceOf(run.checked.system.hasServers ? yield* this.#withLines(run) : run, this.#runtime.inspector);
  }

  /** The same steps, with the user's line for each statement. The run itself if they cannot be taken again. */
  *#withLines(run: Run): Pausable<Run> {
    const again = new Run(this.#newSystem(run.checked.seed, false, run.checked.system.omitsAdded, true));
    try {
      for (const label of run.labels) {
        if (again.examine() || !again.takeLabelled(label)) return run;
        yield;
      }
      yield* settleStatementLines(again);
      return again;
    } catch (problem) {
      if (problem instanceof Restart || isUnexplorable(problem)) return run;
      throw problem;
    }
  }

  /** Describes a finding. No limit applies, so that one that was found in time is always reported. */
  async #finish<Result>(work: Pausable<Result>): Promise<Result> {
    const runtime = this.#runtime;
    for (;;) {
      const next = await runtime.turn(() => {
        const end = runtime.realNow() + 100;
        let step = work.next();
        while (!step.done && runtime.realNow() < end) step = work.next();
        return step;
      });
      if (next.done) return next.value;
    }
  }

  #stopped({ limit, isHeapFull }: Stop): Inconclusive {
    const { settings } = this.#input;
    const smaller = smallerSearchAdvice(settings);
    if (limit === "interrupted")
      return { cause: "interrupted", reason: "the search was interrupted", advice: "run it again" };
    if (limit === "time")
      return {
        cause: "maxTime",
        reason: `the time limit of ${settings.maxTime} s was reached`,
        advice: `raise ${settings.option("maxTime")}, ${smaller}`,
        mayBeEndless: true,
      };
    const raise = isHeapFull
      ? "give Node a larger heap (--max-old-space-size)"
      : `raise ${settings.option("maxMemory")}`;
    return {
      cause: "maxMemory",
      reason: "the memory limit was reached",
      advice: `${raise}, ${smaller}`,
      mayBeEndless: true,
    };
  }
}
