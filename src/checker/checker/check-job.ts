/**
 * Everything that is asked about one configuration: its verdict, from all states or from random walks; then, as far as there is
 * time, its scenarios, what it says less than it seems to, measurements, and whether the file expects what was found.
 */

import type { Diagnostic } from "../../base/source/index.ts";
import {
  type Coverage,
  type Finding,
  type RunResult,
  runScenario,
  type Verdict,
  verdictKind,
  warningsOf,
} from "../counterexample/index.ts";
import { limitsOf } from "../engine/index.ts";
import { Ended, type Profile } from "../explore/index.ts";
import { createMachine, type Machine } from "../interpreter/index.ts";
import { checkModel } from "./check-model.ts";
import { measureCoverage } from "./coverage.ts";
import { checkExpectation, type Expectation, miscount, missingViolation, withoutCounts } from "./expectation.ts";
import type { Counterexamples } from "./families/counterexamples.ts";
import { profile } from "./profile.ts";
import type { JobRequest } from "./request.ts";
import { type Job, looksFor } from "./selection.ts";
import { type Simulation, simulateModel } from "./simulate.ts";
import { planSymmetry } from "./symmetry.ts";
import { Watch } from "./watch.ts";
import type { World } from "./world.ts";

export interface JobResult {
  readonly job: Job;
  readonly machine: Machine;
  readonly verdict: Verdict;
  readonly runs: readonly RunResult[];
  readonly profile?: Profile;
  readonly coverage?: Coverage;
  /** What holds and says less than it seems to. */
  readonly warnings: readonly Diagnostic[];
  /** Where the verdict was to be held against what the file expects, and it expects something. */
  readonly expectation?: Expectation;
  /** Where it was not: what the file expects, if the result contradicts it and has no violation that says more. */
  readonly mismatch?: Expectation;
  /** Absent when every state was visited. */
  readonly simulation?: Simulation;
  /** What was to follow the search, and was ended by a limit. */
  readonly unfinished: readonly UnfinishedTask[];
}

interface UnfinishedTask {
  readonly task: "scenarios" | "warnings" | "profile" | "coverage";
  readonly limit: "time" | "interrupted";
}

/** The behaviours that show what is `possible`. */
export const witnessesOf = ({ job, verdict }: JobResult): readonly Finding[] =>
  verdict.properties.flatMap(({ name, witness }): readonly Finding[] => {
    const property = witness && job.model.behaviours.properties.find((item) => item.name === name);
    return property ? [{ kind: "liveness", property, trace: witness }] : [];
  });

export async function checkJob(job: Job, request: JobRequest, world: World): Promise<JobResult> {
  const watch = new Watch(world, request);
  try {
    const result = await examineJob(job, request, world, watch);
    if (!isExpectedViolationAbsent(result, request)) return result;
    // The search looked for the expected violation only, and there is none: the other properties have not been checked yet.
    const whole = watch.endable(() => job.withAllProperties?.());
    if (!whole || (request.engine === "compiled" && limitsOfJobs([whole]).length > 0)) return result;
    const maxTime = request.maxTime && Math.max(0, request.maxTime - watch.seconds);
    const second = await examineJob(whole, { ...request, maxTime }, world, watch);
    return second.verdict.findings.length > 0 ? second : { ...second, mismatch: result.mismatch };
  } finally {
    watch.end();
  }
}

/** Random walks cannot show that the expectation is stale, but they can still find another violation. */
function isExpectedViolationAbsent({ mismatch, verdict }: JobResult, { simulate, compares }: JobRequest): boolean {
  if (!simulate) return mismatch !== undefined && verdictKind(verdict) === "holds";
  return !compares && verdict.findings.length === 0 && verdict.limit !== "time" && verdict.limit !== "interrupted";
}

/** A member of a family that expects one violation, where a known counterexample shows it. */
export function refuteJob(job: Job, known: Counterexamples): JobResult | undefined {
  const machine = createMachine(job.model);
  const verdict = known.tryOn(machine);
  const expectation = verdict && checkExpectation(job.configuration.outcomes, verdict);
  return verdict && expectation?.met === true
    ? { job, machine, verdict, expectation, runs: [], warnings: job.warnings, unfinished: [] }
    : undefined;
}

async function examineJob(job: Job, request: JobRequest, world: World, watch: Watch): Promise<JobResult> {
  const machine = watch.endable(() => createMachine(job.model));
  const renaming = watch.endable(() => planSymmetry(job, request));
  const { outcomes } = job.configuration;
  // `expect violates A, violates B`: the first that is found is not the end.
  const expectsSeveral = request.compares && withoutCounts(outcomes).length > 1;
  const asked = {
    ...request,
    continue: request.continue || expectsSeveral,
    deadlock: looksFor("deadlock", job),
    renaming,
  };
  const { verdict, simulation }: Pick<JobResult, "verdict" | "simulation"> = request.simulate
    ? await simulateModel(machine, asked, world)
    : { verdict: await checkModel(machine, asked, world) };
  /** What is left of the time, for what comes after the verdict. */
  const rest = () => {
    const { maxTime } = asked;
    return { ...asked, ...(maxTime === undefined ? {} : { maxTime: Math.max(0, maxTime - watch.seconds) }) };
  };
  const unfinished: UnfinishedTask[] = [];
  /** Runs a task that follows the search. If a limit ends it, the search's verdict stands and the task is listed as unfinished. */
  const inTime = async <T>(task: UnfinishedTask["task"], work: () => T | Promise<T>): Promise<T | undefined> => {
    try {
      if (verdict.limit === "interrupted" || watch.limit === "interrupted") throw new Ended("interrupted");
      return await work();
    } catch (error) {
      if (!(error instanceof Ended)) throw error;
      unfinished.push({ task, limit: error.limit });
      return undefined;
    }
  };
  const profiled = request.profile
    ? await inTime("profile", () => profile(machine, verdict, rest(), world))
    : undefined;
  if (profiled?.limit === "time" || profiled?.limit === "interrupted")
    unfinished.push({ task: "profile", limit: profiled.limit });
  const measured = request.coverage
    ? await inTime("coverage", () => measureCoverage(job.model, rest(), world))
    : undefined;
  if (measured?.limit) unfinished.push({ task: "coverage", limit: measured.limit });
  const runs =
    job.withRuns && job.model.runs.length > 0
      ? await inTime("scenarios", () => watch.endable(() => job.model.runs.map((run) => runScenario(machine, run))))
      : [];
  const warnings = await inTime("warnings", () => watch.endable(() => warningsOf(machine, verdict)));
  const comparable = job.isAsWritten ? outcomes : withoutCounts(outcomes);
  const isOwn = job.isAsWritten && !request.compares && !job.isNarrowedByUser;
  // A violation ends the search at its level, and another choice of properties at another.
  const isCounted =
    job.isAsWritten && !request.compares && (verdict.findings.length === 0 || !(request.continue || job.wanted));
  return {
    job,
    machine,
    // Scenarios that there was no time for leave it open whether they can happen.
    verdict: runs ? verdict : { ...verdict, limit: verdict.limit ?? "time" },
    simulation,
    runs: runs ?? [],
    profile: profiled,
    coverage: measured,
    warnings: [...job.warnings, ...(warnings ?? [])],
    unfinished,
    expectation: request.compares && comparable.length > 0 ? checkExpectation(comparable, verdict) : undefined,
    mismatch:
      (isOwn ? missingViolation(outcomes, verdict) : undefined) ??
      (isCounted ? miscount(outcomes, verdict) : undefined),
  };
}

/** What the engine cannot do with the models, each thing once. */
export function limitsOfJobs(jobs: readonly Job[]): readonly Diagnostic[] {
  const all = new Map<string, Diagnostic>();
  for (const limit of jobs.flatMap(({ model }) => limitsOf(model))) {
    const name = `${limit.span?.start} ${limit.message}`;
    if (!all.has(name)) all.set(name, limit);
  }
  return [...all.values()];
}
