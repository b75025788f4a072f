/** Checks one target of a file, with the same result as the command line. */

import { againLine } from "../../../base/options/index.ts";
import { type Diagnostic, type Phase, reportableDiagnostics } from "../../../base/source/index.ts";
import { Supervisor } from "../../../base/support/index.ts";
import {
  type CheckerEnvironment,
  type CheckerSupervisor,
  declaredScenarios,
  isJob,
  type JobRequest,
  type JobResult,
  LimitReached,
  parseSettings,
  profile,
  replaySavedTrace,
  scenarioWarnings,
  selectScenario,
  sizeSetting,
  violatedTrial,
  withSettings,
} from "../../../checker/driver/index.ts";
import { link, lower } from "../../../language/ir/index.ts";
import { type FamilySummary, judgeWarnings, WarningCollector } from "../../../output/report/index.ts";
import {
  executeScenario,
  type LiveResult,
  liveFamily,
  liveResult,
  liveSavedTrace,
  type TextLibrary,
  withWarnings,
} from "../../../output/view/index.ts";
import {
  type CheckObserver,
  type CheckSelection,
  type CheckSettings,
  defaultCheckSettings,
  jobRequest,
  runCheck,
  selectChecks,
} from "../../../runs/check/index.ts";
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
  const { path, limits, trace } = order;
  if (trace && target?.kind === "trace") {
    const { value: subject, diagnostics } = replaySavedTrace(trace, path, library, {
      ...order.overrides,
      config: trace.config,
    });
    return { value: subject && { live: liveSavedTrace(trace.name, subject), subject }, diagnostics };
  }
  const { set = [], fault = [] } = order.overrides ?? {};
  const { value: given, diagnostics: invalid } = parseSettings(set, fault);
  if (!given) return { diagnostics: invalid };
  const names = { model: target && [target.model], config: target?.kind === "check" ? [target.name] : undefined };
  const settings = { ...defaultCheckSettings, ...limits, ...names };
  const watch = new Supervisor(world);
  try {
    // As on the command line, the settings of a scenario apply to its own configuration only.
    const overrides = target?.kind === "run" ? [] : given;
    const selection = selectChecks({ paths: [path], library, overrides, families: true }, settings, watch);
    const errors = [...selection.errors, ...selection.refusals];
    const diagnostics =
      errors.length > 0 ? errors : reportableDiagnostics(library.diagnostics, theoryErrors(path, library));
    const [job] = selection.checks;
    if (!job || diagnostics.length > 0) return { diagnostics };
    if (target?.kind !== "run" || !isJob(job))
      return await checkSelected(selection, settings, watch, (failed) => commandFor(failed, order, library));
    const scenario = selectScenario(job, declaredScenarios(job).find(({ name }) => name === target.name)!, given);
    if (!scenario.value) return { diagnostics: scenario.diagnostics };
    const { live, machine } = executeScenario(scenario.value);
    const own = new WarningCollector().add([job, scenario.value.job].flatMap(scenarioWarnings));
    const { warnings, failing } = judgeWarnings([], own, settings);
    return {
      value: { live: withWarnings(live, warnings, failing), subject: { job: scenario.value.job, machine } },
      diagnostics,
    };
  } finally {
    watch.end();
  }
}

/**
 * Returns the errors in the file's theories. Selecting a model skips them, but the command line would reject the file.
 */
function theoryErrors(path: string, library: TextLibrary): readonly Diagnostic[] {
  const program = link(path, library).value;
  return program?.units.flatMap((unit) => (unit.kind === "theory" ? lower(program, unit, []).diagnostics : [])) ?? [];
}

/**
 * Returns the command line for a result. Undefined if it would check another text, because a file has unsaved edits, or if
 * it has a control character, which a link could use to attack the terminal.
 */
function commandFor(
  {
    job: {
      path,
      model,
      member,
      configuration: { name },
    },
    growth,
  }: JobResult,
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
      set: withSettings([...member, ...set], violatedTrial(growth)?.raised.map(sizeSetting) ?? []),
      fault,
    },
    terminal?.shell,
  );
  return /\p{C}/u.test(line) ? undefined : line;
}

const isUnexpected = ({ expectation, verdict }: JobResult): boolean =>
  expectation ? expectation.met === false : verdict.findings.length > 0;

/** Checks one configuration, or one family, of which the first member with an unexpected result is shown. */
async function checkSelected(
  selection: CheckSelection,
  settings: CheckSettings,
  watch: CheckerSupervisor,
  againOf: (result: JobResult) => string | undefined,
): Promise<Phase<CheckedTarget>> {
  const found: { subject?: JobResult; family?: FamilySummary } = {};
  const observer: CheckObserver = {
    result(result) {
      if (result.job.member.length === 0 || isUnexpected(result)) found.subject ??= result;
    },
    family: (_, family) => void Object.assign(found, { family }),
    disagreement(error) {
      throw error;
    },
  };
  const runner = { warnings: new WarningCollector() };
  const { judged, errors, limits } = await runCheck(selection, settings, runner, observer, watch);
  if (errors.length > 0) return { diagnostics: errors };
  const [{ subject, family }, { checks, warnings, failing }] = [found, judged];
  const again = subject && againOf(subject);
  if (family) {
    const live = withWarnings(liveFamily(family, subject && liveResult(subject, { again })), warnings, failing);
    return { value: { live, subject }, diagnostics: [] };
  }
  if (!subject) throw new LimitReached([...limits][0] as LimitReached["limit"]);
  const liveOf = (result: JobResult): LiveResult =>
    withWarnings(liveResult(result, { again, checks, failedScenariosOnly: true }), warnings, failing);
  return { value: await withCounts(subject, liveOf, jobRequest(settings), watch.environment), diagnostics: [] };
}

async function withCounts(
  subject: JobResult,
  liveOf: (result: JobResult) => LiveResult,
  request: JobRequest,
  world: CheckerEnvironment,
): Promise<CheckedTarget> {
  const { machine, verdict } = subject;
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
  return { live, subject, count: isCountable && !isSmall ? count : undefined };
}
