/**
 * Looks for a use of some parts of a model in its other configurations. The searches take turns, with a limit on states
 * that grows in each round, so a large configuration does not delay a small one, and none has to finish. They evaluate
 * only the properties that the parts belong to.
 */
import {
  type Diagnostic,
  isAboutUnusedPart,
  namesAt,
  type Span,
  spanKey,
  spanText,
} from "../../../base/source/index.ts";
import {
  type Configuration,
  coverageMarksOf,
  expectsFailure,
  type Model,
  settingName,
} from "../../../language/ir/index.ts";
import { type Verdict, vacuityOf } from "../../counterexample/index.ts";
import { limitsOf } from "../../engine/index.ts";
import { createMachine } from "../../interpreter/index.ts";
import type { UnfinishedTask } from "../job/job-result.ts";
import { searchJob } from "../job/search-job.ts";
import type { CheckerSupervisor } from "../request/environment.ts";
import { defaultRequest, type JobRequest } from "../request/request.ts";
import { limitOf } from "../request/stopped.ts";
import { isResumable } from "../request/storage-folder.ts";
import { mayBeLarger, valuesOf } from "../selection/own-configuration.ts";
import { isJob, type Job, restrict, selectModel } from "../selection/selection.ts";

export type SearchLimits = Partial<
  Pick<JobRequest, "maxStates" | "maxDepth" | "maxMemory" | "workers" | "engine" | "exact" | "symmetry" | "reduce">
>;

const rounds = { firstStates: 10_000, growth: 8 };
/** The states that all searches for one result may visit together. A limit in time would make the verdict depend on the machine. */
export const fixedBudget = 1_000_000;
/** In states of the compiled engine: a compilation, and a state of the interpreter. */
const costs = { search: 10_000, interpreted: 50 };

/** What may have kept a search from finding a use. */
export interface SearchEnding {
  readonly limit?: UnfinishedTask["limit"] | undefined;
  readonly isOverBudget?: boolean;
  readonly hasError?: boolean;
}

/** Returns the keys of `parts`, without those of which the same configuration warns. */
export function keysOfUsedParts(parts: readonly Span[], warnings: readonly Diagnostic[]): readonly string[] {
  const unused = new Set(warnings.filter(isAboutUnusedPart).map(({ span }) => span && spanKey(span)));
  return parts.map(spanKey).filter((key) => !unused.has(key));
}

/**
 * Searches `jobs` until each of `parts` is in `used`, to which it adds what it finds. A configuration with an error or a
 * violation shows nothing, unless it expects to fail: without its properties, the search may run past the violation into
 * a range error.
 */
export async function searchForUses(
  jobs: Iterable<Job>,
  parts: readonly Span[],
  used: Set<string>,
  limits: SearchLimits & { readonly budget: number },
  watch: CheckerSupervisor,
): Promise<SearchEnding> {
  const missing = (): readonly string[] => parts.map(spanKey).filter((key) => !used.has(key));
  const { maxStates: mostStates = Infinity, maxDepth, maxMemory, exact = false, symmetry, reduce } = limits;
  let [open, left, hasError] = [jobs, limits.budget, false];
  let reached: UnfinishedTask["limit"] | undefined;
  try {
    for (let states = rounds.firstStates; ; states *= rounds.growth) {
      const larger: Job[] = [];
      for (const whole of open) {
        await watch.pauseOrThrow();
        const one = watch.cancellable(() => narrowedTo(missing(), whole));
        left -= costs.search;
        if (left <= 0) return { limit: reached, isOverBudget: true };
        if (!one) continue;
        const engine = limitsOf(one.model).length > 0 ? "interpreter" : (limits.engine ?? "compiled");
        const cost = engine === "interpreter" ? costs.interpreted : 1;
        const maxStates = Math.min(states, mostStates, Math.ceil(left / cost));
        const request: JobRequest = {
          ...defaultRequest,
          ...{ engine, maxStates, maxDepth, maxMemory, exact, symmetry, reduce, audit: "off", keepsMarksAtLimit: true },
          // Threads run ahead, and what they happen to see beyond a limit must not decide the verdict.
          workers: maxStates === mostStates || Number.isFinite(left) ? 1 : limits.workers,
        };
        const verdict = await searchJob(one, request, watch.part(one.name));
        for (const key of watch.cancellable(() => partsUsedIn(one, verdict))) used.add(key);
        if (missing().length === 0) return {};
        left -= cost * Math.min(verdict.statistics.states, maxStates);
        hasError ||= verdict.findings.length > 0;
        if (verdict.findings.length > 0 || !isResumable(verdict.limit)) continue;
        if (verdict.limit === "states" && maxStates < mostStates) larger.push(whole);
        else reached ??= verdict.limit;
      }
      if (larger.length === 0) return { limit: watch.limit === "interrupted" ? watch.limit : reached, hasError };
      open = larger;
    }
  } catch (error) {
    const limit = limitOf(error);
    if (limit === undefined) throw error;
    return { limit };
  }
}

/**
 * Orders configurations by their chance to use what `job` does not, since each costs a compilation. First come those that
 * raise a parameter in the text of a part, then those with more processes, then those that raise anything else.
 */
function likeliestFirst(configurations: readonly Configuration[], job: Job, parts: readonly Span[]) {
  const values = valuesOf(job);
  const { declarations } = job.program().models.get(job.model.name)!;
  const ranges = declarations.flatMap((node) => (node.kind === "process" && node.range?.span) || []);
  const groups = [parts, ranges].map((spans) => new Set(spans.flatMap((span) => namesAt(span))));
  const rankOf = ({ settings }: Configuration): number => {
    const raised = settings
      .filter((one) => mayBeLarger(spanText(one.value.span), values.get(settingName(one)) ?? "0"))
      .map(settingName);
    const group = groups.findIndex((words) => raised.some((name) => words.has(name)));
    return group >= 0 ? group : groups.length + (raised.length > 0 ? 0 : 1);
  };
  return configurations.toSorted((one, other) => rankOf(one) - rankOf(other));
}

/** Lowers configurations of the model of `job`, and the members of families, as the search for `parts` needs them. */
export function* jobsToSearch(
  job: Job,
  configurations: readonly Configuration[],
  parts: readonly Span[],
  watch: CheckerSupervisor,
): Generator<Job> {
  const { path, model, program } = job;
  const unit = program().models.get(model.name)!;
  const choice = { all: false, only: [], settings: [], families: true };
  for (const { name } of likeliestFirst(configurations, job, parts))
    for (const check of watch.cancellable(() => selectModel(path, program(), unit, name, choice)).value ?? [])
      if (isJob(check)) yield check;
      else for (const member of check.members) yield* [watch.cancellable(() => check.jobOf(member)).value ?? []].flat();
}

const propertyNames = ({ properties, behaviours }: Model): readonly string[] =>
  [...properties, ...behaviours.properties].map(({ name }) => name);

/** Returns the keys of the parts that a search with the properties `names` could use. */
export function partsOf(
  job: Job,
  names = propertyNames(job.model),
  machine = createMachine(job.model),
): readonly string[] {
  const marks = new Uint8Array(coverageMarksOf(job.model).count).fill(1);
  const statistics = { states: 0, transitions: 0, depth: 0, seconds: 0, cut: 0 };
  const properties = names.map((name) => ({ name, verdict: "holds" as const }));
  const { usedParts = [] } = vacuityOf(machine, { findings: [], properties, marks, statistics });
  return keysOfUsedParts(usedParts, job.warnings);
}

/** Returns the job with only the properties that contain one of `parts`, or undefined if it can use none of those. */
function narrowedTo(parts: readonly string[], job: Job): Job | undefined {
  const machine = createMachine(job.model);
  const usableWith = (names: readonly string[]): number => {
    const usable = partsOf(job, names, machine);
    return parts.filter((key) => usable.includes(key)).length;
  };
  const withoutProperties = usableWith([]);
  const wanted = (expectsFailure(job.configuration) ? [] : propertyNames(job.model)).filter(
    (name) => usableWith([name]) > withoutProperties,
  );
  if (withoutProperties + wanted.length === 0) return undefined;
  return { ...job, model: restrict(job.model, wanted), wanted, isAsWritten: false };
}

/** An invariant has used its premise once a state has needed it, whether or not the search has finished. */
function partsUsedIn({ model, configuration, warnings }: Job, verdict: Verdict): readonly string[] {
  const properties = verdict.properties.map((one) =>
    model.properties.some(({ name }) => name === one.name) ? { ...one, verdict: "holds" as const } : one,
  );
  const findings = expectsFailure(configuration) ? [] : verdict.findings;
  const { usedParts = [] } = vacuityOf(createMachine(model), { ...verdict, findings, properties });
  return keysOfUsedParts(usedParts, warnings);
}
