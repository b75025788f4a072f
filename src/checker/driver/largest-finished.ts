/**
 * Finds a smaller configuration whose search finishes, to suggest it when a limit stops a search. It lowers all sizes
 * together, by bisection, and then restores as many of them as it can. With `Servers=5, MaxTerm=4, Batch=64`:
 *
 *     2, 2, 8     finishes          3, 2, 64    finishes: `Batch` does not matter
 *     3, 3, 23    too large         5, 2, 64    too large
 *     3, 2, 13    finishes          3, 4, 64    too large, so suggest `--set Servers=3 --set MaxTerm=2`
 */
import type { Verdict } from "../counterexample/index.ts";
import { createMachine } from "../interpreter/index.ts";
import { Backlog } from "./backlog.ts";
import type { CheckerSupervisor } from "./environment.ts";
import { type JobRequest, memoryFor, type SearchRequest } from "./request.ts";
import { checkSafety } from "./safety.ts";
import type { Job } from "./selection.ts";
import { countInitialBatches, maxInitialBatches, SmallerModels } from "./smaller-models.ts";
import { limitOf } from "./stopped.ts";
import { planSymmetry } from "./symmetry.ts";

type Request = JobRequest & SearchRequest;
type Finished = NonNullable<Verdict["largestFinished"]>;

/** Each search may have `share` of the states of the one that was stopped, within these limits, but never more than it. */
const statesOfEach = { share: 1 / 16, min: 120_000, max: 1_000_000, interpreted: 2000 };
/** All searches together may have `share` of those states, or else `min`. */
const statesOfAll = { share: 1 / 2, min: 250_000 };
const maxSearches = 12;
const bisections = 4;
/** The limit of states is tested between levels. A level may have this many times the transitions of the whole search. */
const maxOvershoot = 4;
/** If a search cannot finish in time, this work starts when `startsAt` of its time has passed, and gets `time` of it. */
const share = { startsAt: 0.7, time: 0.1, memory: 0.25 };

/** Calls `search`, and adds `largestFinished` to its verdict if a limit stopped it without a finding. */
export async function withLargestFinished<Result extends { readonly verdict: Verdict }>(
  job: Job,
  request: Request,
  watch: CheckerSupervisor,
  search: (request: Request) => Promise<Result>,
): Promise<Result> {
  if (
    job.member.length > 0 ||
    !job.modelWith ||
    request.simulate ||
    request.isAuxiliary ||
    request.omitsLargestFinished
  )
    return search(request);
  const clock = watch.child();
  const allowed = clock.secondsLeft;
  const backlog = new Backlog();
  let early: Promise<Finished | undefined> | undefined;
  const meanwhile: SearchRequest["meanwhile"] = async (statistics) => {
    const isHopeless = backlog.secondsFor(statistics) > clock.secondsLeft!;
    if (early || !isHopeless || !clock.hasUsed(share.startsAt)) return;
    const maxMemory = share.memory * memoryFor(request, watch.environment);
    const part = watch.child({ maxTime: share.time * allowed! });
    early = new SizeSearch(job, { ...request, maxMemory }, statistics, part).run();
    await early;
  };
  const result = await search(allowed ? { ...request, meanwhile } : request);
  const { limit, findings, found, statistics, fallback, isAllocationRefused } = result.verdict;
  if (findings.length > 0 || found || fallback || isAllocationRefused) return result;
  const isTooLarge = limit === "states" || limit === "depth" || limit === "memory";
  if (!isTooLarge && limit !== "time" && limit !== "interrupted") return result;
  const later = isTooLarge ? await new SizeSearch(job, request, statistics, watch.child()).run() : undefined;
  const largestFinished = later ?? (await early);
  const stopped = watch.limit === "interrupted" ? watch.limit : limit;
  return { ...result, verdict: { ...result.verdict, limit: stopped, ...(largestFinished && { largestFinished }) } };
}

class SizeSearch {
  readonly #job: Job;
  readonly #request: Request;
  readonly #watch: CheckerSupervisor;
  readonly #models: SmallerModels;
  readonly #limits: { readonly maxStates: number; readonly maxTransitions: number };
  readonly #outcomes = new Map<string, "finished" | "too large" | "invalid">();
  readonly #left: { states: number; searches: number };
  #best: { readonly values: readonly number[]; readonly finished: Finished } | undefined;

  constructor(
    job: Job,
    request: Request,
    { states, transitions }: Pick<Verdict["statistics"], "states" | "transitions">,
    watch: CheckerSupervisor,
  ) {
    this.#job = job;
    this.#request = request;
    this.#watch = watch;
    this.#models = new SmallerModels(job, watch);
    const { share: part, min, max, interpreted } = statesOfEach;
    const most = request.engine === "interpreter" ? interpreted : max;
    const maxStates = Math.floor(Math.min(request.maxStates ?? states, states, most, Math.max(min, part * states)));
    this.#limits = {
      maxStates,
      maxTransitions: (maxOvershoot * maxStates * transitions) / Math.max(1, states) + 10_000,
    };
    const inAll = Math.max(statesOfAll.share * states, statesOfAll.min);
    this.#left = { states: inAll, searches: maxSearches };
  }

  /** Returns the best configuration so far if a limit ends the work. */
  async run(): Promise<Finished | undefined> {
    this.#watch.enter("looking for a smaller configuration");
    try {
      while (!this.#models.isProbed) {
        await this.#watch.pauseOrThrow();
        this.#models.probeNext();
      }
      this.#outcomes.set(this.#valuesAt(1).join(), "too large");
      const values = await this.#bisect();
      this.#left.states = Math.max(this.#left.states, this.#limits.maxStates);
      if (values) await this.#restore(values);
      // If those values fail, smaller ones that pass are still the best.
      if (this.#best) await this.#restore(this.#best.values);
    } catch (error) {
      if (limitOf(error) === undefined) throw error;
    } finally {
      this.#watch.end();
    }
    return this.#best?.finished;
  }

  /** Returns the values at this fraction of the way from the least to the job's own, on a logarithmic scale. */
  #valuesAt(fraction: number): readonly number[] {
    return this.#models.dimensions.map(({ least, own }) => {
      const shift = least === 0 ? 1 : 0;
      return Math.round((least + shift) * ((own + shift) / (least + shift)) ** fraction) - shift;
    });
  }

  /** Returns the largest values on that way whose search has finished. */
  async #bisect(): Promise<readonly number[] | undefined> {
    let finished: readonly number[] | undefined;
    let [low, high] = [0, 1];
    for (let step = 0; step < bisections; step++) {
      // While nothing has finished, descend faster: each search that is too large uses up much of the budget.
      const fraction = finished || low > 0 || step === 0 ? (low + high) / 2 : step === 1 ? high / 2 : 0;
      const values = this.#valid(this.#valuesAt(fraction));
      const outcome = await this.#search(values);
      if (outcome === "finished") finished = values;
      if (outcome === "too large") high = fraction;
      else low = fraction;
    }
    return finished;
  }

  /** Raises the values that an error blames, such as `Servers` after `assume Servers > 2`, until the model is valid. */
  #valid(values: readonly number[]): readonly number[] {
    for (let tries = 0; tries < bisections && !this.#outcomes.has(values.join()); tries++) {
      const { blamed } = this.#models.modelWith(values);
      if (blamed.length === 0) break;
      values = this.#models.dimensions.map((one, at) =>
        blamed.includes(one) ? Math.min(one.own, one.raise(values[at]!)) : values[at]!,
      );
    }
    return values;
  }

  /** Gives each dimension the job's own value if the search still finishes. Large values are the least likely to matter. */
  async #restore(start: readonly number[]): Promise<void> {
    const dimensions = [...this.#models.dimensions.entries()].sort(([, one], [, other]) => other.own - one.own);
    let values = start;
    for (const [at, { own }] of dimensions)
      if ((await this.#search(values.with(at, own))) === "finished") values = values.with(at, own);
  }

  async #search(values: readonly number[]): Promise<"finished" | "too large" | "invalid"> {
    const left = this.#left;
    const known = this.#outcomes.get(values.join());
    if (known || left.states <= 0 || left.searches <= 0) return known ?? "too large";
    await this.#watch.pauseOrThrow();
    const { set, model } = this.#models.modelWith(values);
    const verdict = model && (await this.#check({ ...this.#job, model, isAsWritten: false }));
    const outcome = !verdict || verdict.statistics.states === 0 ? "invalid" : verdict.limit ? "too large" : "finished";
    this.#outcomes.set(values.join(), outcome);
    left.searches -= 1;
    left.states -= verdict?.statistics.states ?? 0;
    if (verdict && outcome === "finished") {
      const { states } = verdict.statistics;
      const fails = verdict.findings.length > 0;
      const best = this.#best?.finished;
      // A configuration that passes is more useful than a larger one that fails. Of equal ones, the later has fewer flags.
      if (!best || (fails === (best.fails === true) ? states >= best.states : !fails))
        this.#best = { values, finished: { set, states, ...(fails && { fails }) } };
    }
    return outcome;
  }

  /** Searches beyond any violation, so that the number of states grows with the values. */
  async #check(job: Job): Promise<Verdict | undefined> {
    const watch = this.#watch;
    const machine = watch.cancellable(() => createMachine(job.model));
    if (watch.cancellable(() => countInitialBatches(machine)) > maxInitialBatches) return undefined;
    const request = {
      ...this.#request,
      ...this.#limits,
      continue: true,
      workers: 1,
      renaming: watch.cancellable(() => planSymmetry(job, this.#request)),
      partialOrder: undefined,
    };
    return (await checkSafety(machine, request, watch.part("searching"))).verdict;
  }
}
