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

/** Returns the keys of `parts`, without those of which the same configuration warns. */
export function keysOfUsedParts(parts: readonly Span[], warnings: readonly Diagnostic[]): readonly string[] {
  const unused = new Set(warnings.filter(isAboutUnusedPart).map(({ span }) => span && spanKey(span)));
  return parts.map(spanKey).filter((key) => !unused.has(key));
}

/**
 * Searches `configurations` of the model of `job` until each of `parts` is in `used`, to which it adds what it finds.
 * Returns the limit that prevented an answer, if any. A configuration with an error or a violation shows nothing,
 * unless it expects to fail: without its properties, the search may run past the violation into a range error.
 */
export async function searchForUses(
  job: Job,
  configurations: readonly Configuration[],
  parts: readonly Span[],
  used: Set<string>,
  limits: SearchLimits,
  watch: CheckerSupervisor,
): Promise<UnfinishedTask["limit"] | undefined> {
  const missing = (): readonly string[] => parts.map(spanKey).filter((key) => !used.has(key));
  const { maxStates: mostStates = Infinity, maxDepth, maxMemory, exact = false, symmetry, reduce } = limits;
  let open: Iterable<Job> = jobsOf(job, likeliestFirst(configurations, job, parts), watch);
  let reached: UnfinishedTask["limit"] | undefined;
  try {
    for (let states = rounds.firstStates; ; states *= rounds.growth) {
      const maxStates = Math.min(states, mostStates);
      const larger: Job[] = [];
      for (const whole of open) {
        await watch.pauseOrThrow();
        const one = watch.cancellable(() => narrowedTo(missing(), whole));
        if (!one) continue;
        const request: JobRequest = {
          ...defaultRequest,
          ...{ maxStates, maxDepth, maxMemory, exact, symmetry, reduce, audit: "off", keepsMarksAtLimit: true },
          engine: limitsOf(one.model).length > 0 ? "interpreter" : (limits.engine ?? "compiled"),
          // Threads run ahead, and what they happen to see beyond the user's limit must not decide the verdict.
          workers: maxStates === mostStates ? 1 : limits.workers,
        };
        const verdict = await searchJob(one, request, watch.part(one.name));
        for (const key of watch.cancellable(() => partsUsedIn(one, verdict))) used.add(key);
        if (missing().length === 0) return undefined;
        if (verdict.findings.length > 0 || !isResumable(verdict.limit)) continue;
        if (verdict.limit === "states" && maxStates < mostStates) larger.push(whole);
        else reached ??= verdict.limit;
      }
      if (larger.length === 0) return watch.limit === "interrupted" ? watch.limit : reached;
      open = larger;
    }
  } catch (error) {
    const limit = limitOf(error);
    if (limit === undefined) throw error;
    return limit;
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

/** Lowers the configurations, and the members of families, as they are needed. */
function* jobsOf({ path, model, program }: Job, configurations: readonly Configuration[], watch: CheckerSupervisor) {
  const unit = program().models.get(model.name)!;
  const choice = { all: false, only: [], settings: [], families: true };
  for (const { name } of configurations)
    for (const check of watch.cancellable(() => selectModel(path, program(), unit, name, choice)).value ?? [])
      if (isJob(check)) yield check;
      else for (const member of check.members) yield* [watch.cancellable(() => check.jobOf(member)).value ?? []].flat();
}

const propertyNames = ({ properties, behaviours }: Model): readonly string[] =>
  [...properties, ...behaviours.properties].map(({ name }) => name);

/** Returns the job with only the properties that contain one of `parts`, or undefined if it can use none of those. */
function narrowedTo(parts: readonly string[], job: Job): Job | undefined {
  const marks = new Uint8Array(coverageMarksOf(job.model).count).fill(1);
  const statistics = { states: 0, transitions: 0, depth: 0, seconds: 0, cut: 0 };
  const machine = createMachine(job.model);
  const usableWith = (names: readonly string[]): number => {
    const properties = names.map((name) => ({ name, verdict: "holds" as const }));
    const { usedParts = [] } = vacuityOf(machine, { findings: [], properties, marks, statistics });
    const usable = keysOfUsedParts(usedParts, job.warnings);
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
