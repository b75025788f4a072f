/** Runs the search that the options select, and turns what it finds into an outcome. */
import type { Machine } from "../../checker/interpreter/index.ts";
import type { Pausable, Runner, Stop } from "../lockstep/index.ts";
import { ActivitySummary } from "./activity-summary.ts";
import { watchChecks } from "./check-scope.ts";
import { CheckedSystem } from "./checked-system.ts";
import { ExhaustiveSearch } from "./exhaustive-search.ts";
import { Counts, type Finding, type Inconclusive, loopAdvice, type Search, type Violated } from "./findings.ts";
import { ModelFollower } from "./model-follower.ts";
import type { Settings } from "./options.ts";
import type { Counterexample, ExploreOutcome, SavedFailure, TraceStep, ViolationKind } from "./outcome.ts";
import { RandomRuns } from "./random-runs.ts";
import { Replay } from "./replay.ts";
import { NodeError, type Runtime, withRuntime } from "./runtime/index.ts";
import { savedFailureOf } from "./saved-failure.ts";
import { AtomicCalls, StoreScope, UnexplorableError } from "./stores/index.ts";
import { finalStateOf, traceOf } from "./trace.ts";
import { sourceOf } from "./violations.ts";

export interface ExplorationInput {
  readonly settings: Settings;
  /** The loaded `model` and `replay` options. */
  readonly machine: Machine | undefined;
  readonly saved: SavedFailure | undefined;
  /** Called when the search begins, which may be after other searches in this thread have ended. */
  createRunner(): Runner;
}

export interface Explored {
  readonly outcome: ExploreOutcome;
  /** What the user's code threw, if that is the violation. */
  readonly thrown?: unknown;
}

type Verdict =
  | { readonly verdict: "holds" }
  | { readonly verdict: "violated"; readonly counterexample: Counterexample }
  | ({ readonly verdict: "inconclusive" } & Inconclusive)
  | Pick<Extract<ExploreOutcome, { verdict: "error" }>, "verdict" | "message" | "source" | "steps">;

export const exploreAsyncCode = (input: ExplorationInput): Promise<Explored> =>
  withRuntime((runtime) => new Exploration(input, runtime).run());

const isUnexplorable = (problem: unknown): problem is NodeError | UnexplorableError =>
  problem instanceof NodeError || problem instanceof UnexplorableError;

const unsoundMerge = (reason: string): Inconclusive => ({
  cause: "unsoundMerge",
  reason,
  advice: "explore without `mergeIdle`, or keep all of a node's state in the object that it returns",
});

class Exploration {
  readonly #input: ExplorationInput;
  readonly #runtime: Runtime;
  readonly #mode: ExploreOutcome["mode"];
  readonly #atomic: AtomicCalls;
  readonly #follower: ModelFollower | undefined;
  readonly #activity: ActivitySummary;
  readonly #scopes = new Map<string, StoreScope>();
  /** The system that the search is using. It is not yet part of `#activity`. */
  #system: CheckedSystem | undefined;
  #search: Search | undefined;
  #hasSearchEnded = false;
  #thrown: unknown;

  constructor(input: ExplorationInput, runtime: Runtime) {
    const { settings, saved, machine } = input;
    this.#input = input;
    this.#runtime = runtime;
    this.#mode = saved ? "replay" : settings.seeds === undefined ? "exhaustive" : "random";
    this.#atomic = new AtomicCalls(runtime);
    this.#follower = machine && new ModelFollower(machine);
    this.#activity = new ActivitySummary(settings);
  }

  async run(): Promise<Explored> {
    const began = this.#runtime.realNow();
    const verdict = await this.#decide(this.#input.createRunner());
    this.#retireSystem();
    const { stores, nodes, faults, stalls, until, ordered, always, atEnd, as } = this.#input.settings;
    const { runs, ...counts } = this.#search?.counts ?? new Counts();
    const requested = Object.entries({ always, atEnd, model: as }).flatMap(([kind, given]) => (given ? [kind] : []));
    const isPartlyInspected = this.#runtime.outerScopes.some(({ isPartial }) => isPartial);
    const outcome: ExploreOutcome = {
      ...verdict,
      mode: this.#mode,
      stores: [...stores.keys()],
      nodes: [...nodes.keys()],
      checked: [...(requested as ViolationKind[]), "exception", "unhandledRejection", "deadlock"],
      bounds: { faults, stalls, ...(Number.isFinite(until) ? { until } : {}), ordered },
      assumptions: verdict.verdict === "violated" ? [] : this.#activity.assumptions(isPartlyInspected),
      warnings: this.#activity.warnings(verdict.verdict === "holds" && this.#mode === "exhaustive"),
      statistics: { ...counts, nodeStates: this.#activity.nodeStates, ...(this.#mode === "random" ? { runs } : {}) },
      seconds: (this.#runtime.realNow() - began) / 1000,
    };
    return { outcome, thrown: this.#thrown };
  }

  async #decide(runner: Runner): Promise<Verdict> {
    const runtime = this.#runtime;
    const { stores, nodes, shows, always, atEnd, as } = this.#input.settings;
    try {
      const shown = Array.from(shows, ([name, show]) => [`shows.${name}`, show] as const);
      const own = { "(always)": always, "(atEnd)": atEnd, "(as)": as, "(call)": this.#atomic.main };
      runtime.prepare({ ...Object.fromEntries([...stores, ...nodes, ...shown]), ...own });
      for (const [name, store] of stores) this.#scopes.set(name, new StoreScope(runtime, name, store));
      const checkVariables = watchChecks(runtime, this.#input.settings);
      const progress = () => ({ states: this.#search?.counts.states ?? 0 });
      const result = await runner.run(this.#find(), progress, (slice) => runtime.turn(slice));
      this.#hasSearchEnded = true;
      for (const scope of this.#scopes.values()) scope.check();
      checkVariables();
      const finding =
        "stop" in result ? (this.#search?.found ?? this.#stopped(result.stop)) : (result.value ?? this.#vacuity());
      if (!finding) return { verdict: "holds" };
      return "cause" in finding ? { verdict: "inconclusive", ...finding } : await this.#finish(this.#violated(finding));
    } catch (problem) {
      if (!isUnexplorable(problem)) throw problem;
      const reason = problem instanceof NodeError ? problem.reason : undefined;
      if (reason === "merge") return { verdict: "inconclusive", ...unsoundMerge(problem.message) };
      const steps = await this.#finish(this.#stepsBeforeError()).catch((other: unknown) => {
        if (isUnexplorable(other)) return [];
        throw other;
      });
      return { verdict: "error", message: problem.message, ...sourceOf(problem.site), steps };
    }
  }

  *#find(): Pausable<Finding | undefined> {
    const { settings, saved } = this.#input;
    // A single run gains nothing from merging.
    const mergeIdle = settings.mergeIdle && this.#mode === "exhaustive";
    const nextSystem = (seed: number) => {
      this.#retireSystem();
      this.#system = this.#newSystem(seed, mergeIdle);
      return this.#system;
    };
    if (saved) this.#search = new Replay(nextSystem(saved.seed ?? 0), saved.steps);
    else if (this.#mode === "random") this.#search = new RandomRuns(nextSystem, settings);
    else this.#search = new ExhaustiveSearch(nextSystem(0), settings);
    const finding = yield* this.#search.run();
    return mergeIdle && finding && "failure" in finding ? yield* this.#confirm(finding) : finding;
  }

  #newSystem(seed: number, mergeIdle: boolean): CheckedSystem {
    const isTested = this.#activity.nodeStates > 0;
    const options = { isTested, runtime: this.#runtime, atomic: this.#atomic, scopes: this.#scopes, seed, mergeIdle };
    return new CheckedSystem(this.#input.settings, options, this.#follower);
  }

  #retireSystem(): void {
    if (this.#system) this.#activity.add(this.#system);
    this.#system = undefined;
  }

  #vacuity(): Inconclusive | undefined {
    this.#retireSystem();
    return this.#activity.vacuity(this.#search!.counts);
  }

  /** Takes the steps of a counterexample again without merging. */
  *#confirm({ run }: Violated): Pausable<Finding> {
    const finding = yield* new Replay(this.#newSystem(0, false), run.labels).run();
    if (finding && "failure" in finding && finding.run.steps.length <= run.steps.length) return finding;
    return unsoundMerge("a failure that was found with merged states does not happen without merging");
  }

  *#violated({ failure: { thrown, ...violation }, run, seed }: Violated): Pausable<Verdict> {
    const { inspector } = this.#runtime;
    this.#thrown = thrown;
    const counterexample = {
      violation,
      steps: yield* traceOf(run, inspector),
      isShortest: this.#mode === "exhaustive",
      ...(seed === undefined ? {} : { seed }),
      finalState: finalStateOf(run, inspector),
      replay: savedFailureOf(run.labels, run.checked.seed),
    };
    return { verdict: "violated", counterexample };
  }

  *#stepsBeforeError(): Pausable<readonly TraceStep[]> {
    const run = this.#search && !this.#hasSearchEnded && (yield* this.#search.current());
    return run ? yield* traceOf(run, this.#runtime.inspector) : [];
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
    const smaller = `${this.#mode === "exhaustive" ? "use fewer nodes or `faults`, or sample runs with `seeds`" : "or use fewer `seeds`"}; ${loopAdvice(settings)}`;
    if (limit === "interrupted")
      return { cause: "interrupted", reason: "the search was interrupted", advice: "run it again" };
    if (limit === "time")
      return {
        cause: "maxTime",
        reason: `the time limit of ${settings.maxTime} s was reached`,
        advice: `raise \`maxTime\`, ${smaller}`,
      };
    const raise = isHeapFull ? "give Node a larger heap (--max-old-space-size)" : "raise `maxMemory`";
    return { cause: "maxMemory", reason: "the memory limit was reached", advice: `${raise}, ${smaller}` };
  }
}
