/** Checks one target of a file, with the same result as the command line. */

import { againLine } from "../../../base/options/index.ts";
import { type Diagnostic, type Phase, reportableDiagnostics } from "../../../base/source/index.ts";
import { Supervisor, type TimeLimit } from "../../../base/support/index.ts";
import {
  type CheckerEnvironment,
  checkJob,
  checkMembers,
  declaredScenarios,
  defaultRequest,
  type Family,
  isJob,
  type Job,
  type JobRequest,
  type JobResult,
  parseSettings,
  profile,
  RunWarnings,
  replaySavedTrace,
  selectJobs,
  selectScenario,
  unsupportedFeaturesOfJobs,
  warningsOfSingleRun,
} from "../../../checker/driver/index.ts";
import { link, lower } from "../../../language/ir/index.ts";
import { FamilySummary } from "../../../output/report/index.ts";
import {
  executeScenario,
  type LiveResult,
  liveFamily,
  liveResult,
  liveSavedTrace,
  type TextLibrary,
  withWarnings,
} from "../../../output/view/index.ts";
import type { CheckRequest, Target } from "./protocol.ts";

export interface CheckedTarget {
  readonly live: LiveResult;
  /** The job and machine that produced the traces. */
  readonly subject?: Pick<JobResult, "job" | "machine">;
  /** Computes the same result with step counts per action. Returns undefined if counting is stopped. */
  readonly count?: () => Promise<LiveResult | undefined>;
}

/**
 * Counting steps revisits all states without symmetry reduction. It is done before the verdict is shown for up to
 * `atOnce` states, and afterwards for up to `afterwards` states, within `limits`.
 */
const counting = { atOnce: 20_000, afterwards: 5_000_000, limits: { maxTime: 15, maxMemory: 256 * 2 ** 20 } };

/** Returns neither a value nor diagnostics if the file has only theories. */
export async function checkTarget(
  order: CheckRequest,
  target: Target | undefined,
  library: TextLibrary,
  world: CheckerEnvironment,
): Promise<Phase<CheckedTarget>> {
  const { path, limits, overrides = {}, trace } = order;
  if (trace && target?.kind === "trace") {
    const { value: subject, diagnostics } = replaySavedTrace(trace, path, library, {
      ...overrides,
      config: trace.config,
    });
    return { value: subject && { live: liveSavedTrace(trace.name, subject), subject }, diagnostics };
  }
  const config = target?.kind === "check" ? target.name : undefined;
  const { set = [], fault = [] } = overrides;
  const { value: settings, diagnostics: invalid } = parseSettings(set, fault);
  if (!settings) return { diagnostics: invalid };
  const choice = { model: target?.model, config, all: false, only: [], settings, families: true };
  const selected = selectJobs(path, library, choice);
  const diagnostics = reportableDiagnostics(
    library.diagnostics,
    selected.diagnostics.length > 0 ? selected.diagnostics : theoryErrors(path, library),
  );
  const job = selected.value?.checks[0];
  if (!job || diagnostics.length > 0) return { diagnostics };
  const request = { ...defaultRequest, ...limits };
  const againOf = (failed: Job) => commandFor(failed, order, library);
  if (!isJob(job)) return checkWholeFamily(job, request, world, againOf);
  if (target?.kind !== "run") return checkConfiguration(job, request, world, againOf(job));
  const scenario = selectScenario(job, declaredScenarios(job).find(({ name }) => name === target.name)!, settings);
  if (!scenario.value) return { diagnostics: scenario.diagnostics };
  const { live, machine } = executeScenario(scenario.value);
  return {
    value: { live: withWarnings(live, job.warnings), subject: { job: scenario.value.job, machine } },
    diagnostics,
  };
}

/**
 * Returns the errors in the file's theories. Selecting a model skips them, but the command line would reject the file.
 */
function theoryErrors(path: string, library: TextLibrary): readonly Diagnostic[] {
  const program = link(path, library).value;
  return program?.units.flatMap((unit) => (unit.kind === "theory" ? lower(program, unit, []).diagnostics : [])) ?? [];
}

/**
 * Returns the command line for a job. Undefined if it would check another text, because a file has unsaved edits, or if
 * it has a control character, which a link could use to attack the terminal.
 */
function commandFor(
  { path, model, member, configuration: { name } }: Job,
  { terminal, overrides: { set = [], fault = [] } = {} }: CheckRequest,
  library: TextLibrary,
): string | undefined {
  if (terminal && [...library.texts.keys()].some((file) => !terminal.saved.has(file))) return undefined;
  const models = link(path, library).value?.units.filter(({ kind }) => kind === "model") ?? [];
  const file = terminal?.saved.get(path) ?? path;
  const line = againLine(
    terminal?.command ?? "npx lockstep",
    "check",
    [file],
    {
      model: models.length > 1 ? model.name : undefined,
      config: name === "default" ? undefined : name,
      set: [...member, ...set],
      fault,
    },
    terminal?.shell,
  );
  return /\p{C}/u.test(line) ? undefined : line;
}

async function checkConfiguration(
  job: Job,
  request: JobRequest & TimeLimit,
  world: CheckerEnvironment,
  again: string | undefined,
): Promise<Phase<CheckedTarget>> {
  const diagnostics = unsupportedFeaturesOfJobs([job]);
  if (diagnostics.length > 0) return { diagnostics };
  const watch = new Supervisor(world, request);
  const subject = await checkJob(job, request, watch).finally(watch.end);
  const { machine, verdict } = subject;
  const liveOf = (result: JobResult): LiveResult =>
    withWarnings(liveResult(result, { again, failedScenariosOnly: true }), warningsOfSingleRun(result));
  async function count() {
    const asked = { ...request, ...counting.limits, deadlock: false, stepsOnly: true };
    const later = new Supervisor(world, asked);
    const counted = await profile(machine, verdict, asked, later).finally(later.end);
    return counted.limit ? undefined : liveOf({ ...subject, profile: counted });
  }
  const { states } = verdict.statistics;
  const isCountable =
    states <= counting.afterwards &&
    !verdict.limit &&
    !verdict.partialOrder &&
    verdict.findings.every(({ kind }) => kind === "unreached");
  const isSmall = states <= counting.atOnce && !verdict.symmetry?.types.length && !verdict.reduced;
  const live = (isCountable && isSmall && (await count())) || liveOf(subject);
  return { value: { live, subject, count: isCountable && !isSmall ? count : undefined }, diagnostics };
}

const isUnexpected = ({ expectation, verdict }: JobResult): boolean =>
  expectation ? expectation.met === false : verdict.findings.length > 0;

async function checkWholeFamily(
  family: Family,
  request: JobRequest & TimeLimit,
  world: CheckerEnvironment,
  againOf: (member: Job) => string | undefined,
): Promise<Phase<CheckedTarget>> {
  const summary = new FamilySummary(family);
  const run = new RunWarnings([family]);
  const watch = new Supervisor(world, request);
  let subject: JobResult | undefined;
  try {
    const members = checkMembers(family, { ...request, compares: true }, watch, !summary.listsEach);
    for await (const { value: result, diagnostics } of members) {
      if (!result) return { diagnostics };
      summary.add(result);
      run.observe(result);
      if (isUnexpected(result)) subject ??= result;
    }
    summary.end(watch.seconds, watch.limit);
  } finally {
    watch.end();
  }
  const shown = subject && liveResult(subject, { again: againOf(subject.job) });
  const warnings = [...summary.warnings, ...run.finish()];
  return { value: { live: withWarnings(liveFamily(summary, shown), warnings), subject }, diagnostics: [] };
}
