/**
 * Everything that is asked about one configuration: its verdict, from all states or from random walks; then, as far as there is
 * time, its scenarios, what it says less than it seems to, measurements, and whether the file expects what was found.
 */
import { limitsOf } from "../engine/index.ts";
import { Ended, type Profile } from "../explore/index.ts";
import { createMachine, type Machine } from "../interpreter/index.ts";
import type { Diagnostic } from "../source/index.ts";
import { type Coverage, type Finding, type RunResult, runScenario, type Verdict, warningsOf } from "../trace/index.ts";
import { checkModel } from "./check-model.ts";
import { measureCoverage } from "./coverage.ts";
import { checkExpectation, type Expectation, miscount, withoutCounts } from "./expectation.ts";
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
  /** Where it was not: the counts that the file expects, if others were found. */
  readonly miscount?: Expectation;
  /** Absent when every state was visited. */
  readonly simulation?: Simulation;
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
    return await examineJob(job, request, world, watch);
  } finally {
    watch.end();
  }
}

/** A member of a family that expects one violation, where a known counterexample shows it. */
export function refuteJob(job: Job, known: Counterexamples): JobResult | undefined {
  const machine = createMachine(job.model);
  const verdict = known.tryOn(machine);
  const expectation = verdict && checkExpectation(job.configuration.outcomes, verdict);
  return verdict && expectation?.met === true
    ? { job, machine, verdict, expectation, runs: [], warnings: job.warnings }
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
  const goesOn = verdict.limit !== "interrupted";
  /** What is left of the time, for what comes after the verdict. */
  const rest = () => {
    const { maxTime } = asked;
    return { ...asked, ...(maxTime === undefined ? {} : { maxTime: Math.max(0, maxTime - watch.seconds) }) };
  };
  /** The verdict is known: when time is up, what comes after it is left out. */
  const inTime = async <T>(work: () => T | Promise<T>): Promise<T | undefined> => {
    try {
      return await work();
    } catch (error) {
      if (error instanceof Ended) return undefined;
      throw error;
    }
  };
  const profiles = request.profile && goesOn;
  const profiled = profiles ? await inTime(() => profile(machine, verdict, rest(), world)) : undefined;
  const measures = request.coverage && goesOn;
  const coverage = measures ? await inTime(() => measureCoverage(job.model, rest(), world)) : undefined;
  const tried =
    job.withRuns && goesOn
      ? await inTime(() => watch.endable(() => job.model.runs.map((run) => runScenario(machine, run))))
      : [];
  const comparable = job.isAsWritten ? outcomes : withoutCounts(outcomes);
  // A violation ends the search at its level, and another choice of properties at another.
  const isCounted =
    job.isAsWritten && !request.compares && (verdict.findings.length === 0 || !(request.continue || job.wanted));
  return {
    job,
    machine,
    // Scenarios that there was no time for leave it open whether they can happen.
    verdict: tried ? verdict : { ...verdict, limit: verdict.limit ?? "time" },
    simulation,
    runs: tried ?? [],
    profile: profiled,
    coverage,
    warnings: [...job.warnings, ...((await inTime(() => watch.endable(() => warningsOf(machine, verdict)))) ?? [])],
    expectation: request.compares && comparable.length > 0 ? checkExpectation(comparable, verdict) : undefined,
    miscount: isCounted ? miscount(outcomes, verdict) : undefined,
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
