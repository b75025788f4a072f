/** Prepares the user's code, makes attempts at the search until one has a verdict, and turns that into an outcome. */

import { excusing, type Supervisor, type WrittenPart } from "../../base/support/index.ts";
import type { FittedMachine } from "../../traces/logs/index.ts";
import { maxStepSeconds, serverOf } from "../databases/index.ts";
import { ModelFollower } from "../model/follower.ts";
import type { ExploreOutcome, Remark, SavedFailure, ViolationKind } from "../outcome/outcome.ts";
import { asAdvice, asNote, assumptionFields, asWarning, withRemarks } from "../outcome/remarks.ts";
import { sourceOf } from "../outcome/violations.ts";
import {
  epoch,
  NodeError,
  Restart,
  type Runtime,
  setStartTime,
  strayRefusal,
  testNodeInternals,
  withRuntime,
} from "../runtime/index.ts";
import { lateFaultNotes } from "../scenario/conditions.ts";
import type { Settings } from "../scenario/options.ts";
import { firstPlan, Learned, Replan, type SearchPlan } from "../scenario/search-plan.ts";
import { type StartTime, startTimesOf } from "../scenario/start-time.ts";
import { type CodeSource, UserCode } from "../scenario/user-code.ts";
import { sharedConnection, sharedWithCheck } from "../sharing/shared-state.ts";
import { isUnexplorable, keepsIterationFunction } from "../stores/index.ts";
import { elapseLabel, precedesFifthFormat } from "../trace/saved-failure.ts";
import { Counts } from "./findings.ts";
import { clientTimeNotes } from "./omissions.ts";
import { actionParts, listenerParts } from "./own-parts.ts";
import { SearchAttempt, type Verdict } from "./search-attempt.ts";
import { unfinishedScanAdvice } from "./unfinished-scans.ts";

export interface ExplorationInput {
  readonly settings: Settings;
  readonly source: CodeSource;
  /** The loaded `model` and `replay` options. */
  readonly machine: FittedMachine | undefined;
  readonly saved: SavedFailure | undefined;
  /** Masks secrets, as in the steps of a saved failure. */
  readonly mask?: (text: string) => string;
  /** What `Date.now()` returned just after the options were built. */
  readonly realTime: number;
  /** Called when the search begins, which may be after other searches in this thread have ended. */
  createRunner(): Supervisor;
}

export interface Explored {
  readonly outcome: ExploreOutcome;
  /** What the user's code threw, if that is the violation. */
  readonly thrown?: unknown;
}

export function exploreAsyncCode(input: ExplorationInput): Promise<Explored> {
  // A turn includes the time that servers take.
  const { stores, stalls } = input.settings;
  const options = {
    ...([...stores.values()].some(serverOf) && { turnTimeout: 1500 * maxStepSeconds }),
    hasStalls: stalls.length > 0,
  };
  return withRuntime((runtime) => new Exploration(input, runtime).run(), options);
}

const quoted = (names: readonly string[]): string => names.map((name) => `\`${name}\``).join(", ");

function searchModeOf({ seeds, delays }: Settings): ExploreOutcome["mode"] {
  if (seeds !== undefined) return "random";
  return delays === undefined ? "exhaustive" : "bounded";
}

class Exploration {
  readonly #input: ExplorationInput;
  readonly #runtime: Runtime;
  readonly #mode: ExploreOutcome["mode"];
  readonly #code: UserCode;
  readonly #learned = new Learned();
  readonly #follower: ModelFollower | undefined;
  readonly #began: number;
  #plan: SearchPlan;
  #start: StartTime = {};
  #attempt: SearchAttempt | undefined;
  /** The packages whose state the nodes share and change, although `share` does not list them. */
  #sharedPackages: readonly string[] = [];

  constructor(input: ExplorationInput, runtime: Runtime) {
    const { settings, saved, source } = input;
    this.#input = input;
    this.#runtime = runtime;
    this.#mode = saved ? "replay" : searchModeOf(settings);
    this.#code = new UserCode(runtime, settings, source);
    this.#plan = firstPlan(settings, this.#code.servers.size > 0);
    const replayed = settings.staging?.replayed ?? saved;
    const isOlder = precedesFifthFormat(replayed);
    for (const search of this.#code.servers.values()) {
      search.allowsInexactSettings = isOlder;
      search.hasWholeScans = replayed
        ? isOlder || !!replayed.wholeScans?.includes(search.name)
        : search.server.hasWholeScans;
    }
    this.#follower =
      input.machine && new ModelFollower(input.machine, settings.sequences ?? [], () => runtime.realNow());
    this.#began = runtime.realNow();
  }

  async run(): Promise<Explored> {
    const verdict = await this.#decide(this.#input.createRunner().child())
      .then((found) => {
        const refusal = strayRefusal();
        if (refusal && found.verdict !== "error") throw refusal;
        return found;
      })
      .catch((problem: unknown): Verdict => {
        if (!isUnexplorable(problem)) throw problem;
        return { verdict: "error", message: problem.message, ...sourceOf(problem.site), steps: [] };
      })
      .finally(() => this.#code.close());
    const { settings } = this.#input;
    const { stores, nodes, faults, delays, stalls, until, maxPause, ordered, always, atEnd, atUntil, as } = settings;
    const { search, activity, thrown } = this.#attempt ?? {};
    const { runs, ...counts } = search?.counts ?? new Counts();
    const { now } = this.#start;
    const invariant = this.#follower?.hasInvariants;
    const requested = Object.entries({ always, atEnd, atUntil, model: as, invariant }).flatMap(([kind, given]) =>
      given ? [kind] : [],
    );
    const omissions = verdict.verdict === "violated" ? [] : (activity?.omissions(this.#code) ?? []);
    const parts = verdict.verdict === "holds" && this.#mode !== "replay" ? this.#parts() : [];
    const outcome = {
      ...verdict,
      mode: this.#mode,
      stores: [...stores.keys()],
      nodes: [...nodes.keys()],
      checked: [...requested, "exception", "unhandledRejection", "deadlock"] as ViolationKind[],
      ...(this.#follower && { model: this.#follower.summary }),
      bounds: {
        faults,
        ...(faults.pause ? { maxPause } : {}),
        ...(delays === undefined ? {} : { delays }),
        stalls,
        ...(Number.isFinite(until) ? { until } : {}),
        ...(Number.isFinite(settings.faultsUntil) ? { faultsUntil: settings.faultsUntil } : {}),
        ordered,
        ...(now === undefined ? {} : { now }),
      },
      ...assumptionFields(
        verdict.verdict === "violated"
          ? []
          : [
              ...omissions.map(({ message }) => message),
              ...(activity?.assumptions(this.#code) ?? []),
              ...this.#code.assumptions,
              ...this.#runtime.assumptions,
            ],
      ),
      ...(omissions.length > 0 && { omissions }),
      ...(parts.length > 0 && { parts }),
      ...(verdict.verdict !== "error" && activity?.traffic(this.#code)),
      statistics: {
        ...counts,
        nodeStates: activity?.nodeStates ?? 0,
        ...this.#code.starts.statistics,
        ...(this.#code.servers.size > 0 ? { serverRequests: this.#code.serverRequests } : {}),
        ...(this.#mode === "random" ? { runs } : {}),
        ...(this.#mode === "bounded" ? { schedules: runs } : {}),
        ...(search?.priorityRuns ? { priorityRuns: search.priorityRuns } : {}),
      },
      seconds: (this.#runtime.realNow() - this.#began) / 1000,
    };
    return {
      outcome: withRemarks(outcome, this.#remarks(verdict)),
      thrown: verdict.verdict === "violated" ? thrown : undefined,
    };
  }

  /** Random runs are a sample, which does not fail for what it has not reached. */
  #parts(): readonly WrittenPart[] {
    const actions = this.#follower ? actionParts(this.#follower.summary) : [];
    const parts = [...this.#attempt!.activity.timers, ...listenerParts(this.#code), ...actions];
    return excusing(parts, () => this.#mode === "random");
  }

  #remarks(verdict: Verdict): readonly Remark[] {
    const { settings } = this.#input;
    const [code, packages] = [this.#code, this.#sharedPackages];
    const { now, holder } = this.#start;
    const servers = [...code.servers.values()];
    const sharing = `the nodes share state in ${packages.join(", ")}, which has changed and which a crash does not reset; get the code with \`load\` to give each node its own`;
    const notes = [
      ...code.notes,
      ...servers.flatMap(({ name, needs: { unmergeable } }) =>
        unmergeable ? `the states of ${name} were not merged, which is slow, because of ${unmergeable}` : [],
      ),
      ...(verdict.verdict === "violated"
        ? [...servers.flatMap(clientTimeNotes), ...lateFaultNotes(verdict.counterexample, settings)]
        : []),
      ...(holder === undefined
        ? []
        : [
            `the clock starts at the real time, ${new Date(now!).toISOString()}, because \`${holder}\` holds a time near it; set \`now\` to choose the start`,
          ]),
    ];
    return [
      ...(this.#attempt?.activity.remarks({ verdict: verdict.verdict, mode: this.#mode }, code) ?? []),
      ...(packages.length > 0 ? [asWarning(sharing, "share", [...(settings.share ?? []), ...packages])] : []),
      ...code.topLevelWarnings,
      ...(verdict.verdict === "holds" && this.#mode !== "replay" ? code.unusedStandIns : []),
      ...(code.modules?.packages.advice ?? []).map((message) => asAdvice(message)),
      ...notes.map(asNote),
      ...(verdict.verdict === "violated" ? unfinishedScanAdvice(verdict.counterexample.steps) : []),
    ];
  }

  async #decide(runner: Supervisor): Promise<Verdict> {
    const { settings, saved } = this.#input;
    await testNodeInternals(this.#runtime);
    await this.#code.prepare();
    const observers = [...settings.stores.values(), settings.always, settings.atEnd, settings.atUntil, settings.as];
    if (this.#runtime.outerScopes.some((scope) => keepsIterationFunction(scope, observers)))
      for (const store of settings.stores.keys()) this.#learned.orderedStores.add(store);
    for (const server of this.#code.servers.values()) await server.begin(settings.now ?? server.server.now ?? epoch);
    const verdict = await this.#search(runner);
    const mayNeedSharing = saved && this.#code.copiesScenario && this.#runtime.disk.isAwaitedByScenario;
    return mayNeedSharing && !this.#isReproduced(verdict) ? this.#replayShared(runner, verdict) : verdict;
  }

  /**
   * In earlier releases, the nodes shared the first evaluation of a scenario that reads files asynchronously. So a saved
   * failure may lack the timers and random values of its top level. The `first` verdict stays unless sharing fits better.
   */
  async #replayShared(runner: Supervisor, first: Verdict): Promise<Verdict> {
    const [attempt, start, noteCount] = [this.#attempt, this.#start, this.#code.notes.length];
    this.#code.useFirstEvaluation("the saved failure fits only in that way");
    const verdict = await this.#search(runner);
    if (
      this.#isReproduced(verdict) ||
      (verdict.verdict === "holds" && "cause" in first && first.cause === "staleReplay")
    )
      return verdict;
    [this.#attempt, this.#start, this.#code.notes.length] = [attempt, start, noteCount];
    return first;
  }

  #isReproduced(verdict: Verdict): boolean {
    return (
      verdict.verdict === "violated" && verdict.counterexample.replay.steps.length === this.#input.saved?.steps.length
    );
  }

  async #search(runner: Supervisor): Promise<Verdict> {
    const { settings, saved, realTime } = this.#input;
    const [first, second] = await this.#retrying(() =>
      this.#runtime.turn(() => startTimesOf(this.#code, settings, saved, realTime)),
    );
    if (saved?.steps.includes(elapseLabel)) for (const server of this.#code.servers.values()) server.takesTime = true;
    let verdict = await this.#searchFrom(first!, runner);
    if (second && !this.#isReproduced(verdict)) verdict = await this.#searchFrom(second, runner);
    if (saved && verdict.verdict !== "violated") verdict = (await this.#replayWithCoarseClocks(runner)) ?? verdict;
    if (!saved && verdict.verdict === "holds") verdict = (await this.#searchWithElapsedTime(runner)) ?? verdict;
    verdict = this.#checkSharedState(verdict);
    const weakening = verdict.verdict === "holds" && this.#follower?.weakening;
    return weakening ? { verdict: "inconclusive", ...weakening } : verdict;
  }

  /**
   * A row that was stamped with `now()` satisfies `run_at <= new Date()` only from the next millisecond, and a real request
   * may or may not last until then. If the search has made such a comparison, this repeats it with requests that do.
   * Returns undefined if that finds nothing.
   */
  async #searchWithElapsedTime(runner: Supervisor): Promise<Verdict | undefined> {
    const servers = [...this.#code.servers.values()];
    if (!servers.some(({ omissions }) => omissions.has("clientTime"))) return undefined;
    const { onLeftOut } = this.#input.settings.staging ?? {};
    if (onLeftOut) return void onLeftOut();
    const attempt = this.#attempt;
    for (const server of servers) server.takesTime = true;
    this.#learned.opening = undefined;
    const verdict = await this.#searchFrom(this.#start, runner);
    // The later timers may fall after `until`, so that only the first search reaches `atEnd`.
    if (verdict.verdict !== "holds" && !this.#attempt!.isVacuous) return verdict;
    if (verdict.verdict === "inconclusive")
      this.#code.notes.push(`if requests to the database take 1 ms, ${verdict.reason}`);
    this.#attempt = attempt;
    return undefined;
  }

  /**
   * A failure that was saved when `now()` had no microseconds may need a new row to satisfy `run_at <= new Date()`.
   * If the replay has made such a comparison, this tries that clock, and returns the failure if it occurs again.
   */
  async #replayWithCoarseClocks(runner: Supervisor): Promise<Verdict | undefined> {
    const servers = [...this.#code.servers.values()].filter(({ omissions }) => omissions.has("clientTime"));
    if (servers.length === 0) return undefined;
    const [start, attempt] = [this.#start, this.#attempt];
    for (const server of servers) server.hasCoarseClock = true;
    // The times that `setup` has stored keep their microseconds, and must be in the past.
    const verdict = await this.#searchFrom({ ...start, now: (start.now ?? epoch) + 1 }, runner);
    if (this.#isReproduced(verdict)) return verdict;
    [this.#start, this.#attempt] = [start, attempt];
    return undefined;
  }

  async #searchFrom(wanted: StartTime, runner: Supervisor): Promise<Verdict> {
    const code = this.#code;
    const shared = { ...this.#input, mode: this.#mode, code, learned: this.#learned, follower: this.#follower };
    return this.#retrying(async () => {
      let start = wanted;
      while ([...code.servers.values()].some(({ needs }) => needs.earlyStarts.includes(start.now ?? epoch)))
        start = { ...start, now: (start.now ?? epoch) + 1 };
      this.#start = start;
      setStartTime(start.now ?? epoch);
      for (const server of code.servers.values()) await server.begin(start.now ?? epoch);
      this.#attempt = new SearchAttempt({ ...shared, plan: this.#plan, start, watch: runner });
      return this.#attempt.decide();
    });
  }

  async #retrying<Result>(work: () => Promise<Result>): Promise<Result> {
    for (;;) {
      await this.#code.prepareAttempt();
      try {
        return await work();
      } catch (problem) {
        if (!(problem instanceof Restart)) throw problem;
        if (problem instanceof Replan) this.#plan = { ...this.#plan, ...problem.changes };
        await problem.prepare();
      }
    }
  }

  /** State that the nodes share can hide a failure, invent one, or make a replay differ. */
  #checkSharedState(verdict: Verdict): Verdict {
    const { problem } = this.#attempt!;
    // Most drivers write in a later tick, so the refusal has no line of the user's.
    if (verdict.verdict === "error" && problem instanceof NodeError && problem.isOutsideSocket) {
      const { connected } = this.#code.sharedState.variables();
      if (connected.length > 0)
        return { ...verdict, message: `${verdict.message} The nodes reach a connection through ${quoted(connected)}.` };
    }
    const isNondeterministic = problem instanceof NodeError && problem.reason === "nondeterminism";
    if ((problem && !isNondeterministic) || ("cause" in verdict && verdict.cause === "interrupted")) return verdict;
    const { sharedState } = this.#code;
    const { stores, always, atEnd, atUntil, as } = this.#input.settings;
    sharedState.look("inherited");
    sharedState.look("find");
    const variables = sharedState.variables();
    const { read, written, changed, callbackLists, opaque, packages } = variables;
    const hidden = [...written, ...Array.from(sharedState.nodeGlobals, String)];
    for (const [name, check] of hidden.length > 0
      ? Object.entries({ ...Object.fromEntries(stores), always, atEnd, atUntil, as })
      : []) {
      const variable = check && sharedState.variables(check).read.find((one) => hidden.includes(one));
      if (variable) return { verdict: "error", message: sharedWithCheck(name, variable), steps: [] };
    }
    this.#sharedPackages = packages.filter((name) => !this.#input.settings.share?.includes(name));
    const names = read.length === 0 && isNondeterministic && packages.length === 0 ? written : read;
    if (names.length === 0 && callbackLists.length > 0 && verdict.verdict === "holds")
      return {
        verdict: "inconclusive",
        cause: "sharedState",
        reason: `a node leaves a function in ${quoted(callbackLists)}, where code outside the search can call it`,
        advice: "get the module that calls it with the node's `load`, or create the collection inside the node",
      };
    if (names.length === 0) {
      // The text of the code shows no read, which does not prove that there is none.
      const { assumptions } = this.#runtime;
      if (changed.length > 0)
        assumptions.add(`the nodes share and change ${quoted(changed)}, which is assumed not to affect what they do`);
      if (opaque.length > 0)
        assumptions.add(
          `the nodes share ${quoted(opaque)}, whose state cannot be inspected and is assumed not to affect what they do`,
        );
      return verdict;
    }
    sharedState.remember();
    // A client may change before it writes to its socket, which would be refused.
    const client = variables.connected.find((name) => names.includes(name));
    if (client) return { verdict: "error", message: sharedConnection(client), steps: [] };
    return {
      verdict: "inconclusive",
      cause: "sharedState",
      reason: `the nodes write and read ${quoted(names.slice(0, 5))}, which all of them share and a crash does not reset`,
      advice:
        'let each node get its own copy of the module with `load`, as in `({ load, db }) => load("./app.js").run(db)`; or create the state inside the node, or keep it in a store',
    };
  }
}
