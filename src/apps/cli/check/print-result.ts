/** Formats the result of one configuration as text or JSON. */

import { againLine, type OptionValues } from "../../../base/options/index.ts";
import { explainFinding, type Finding, verdictKind } from "../../../checker/counterexample/index.ts";
import {
  type Family,
  type GrowthTrial,
  isJob,
  type Job,
  type JobResult,
  type Simulation,
  settingTexts,
  withSettings,
  witnessesOf,
} from "../../../checker/driver/index.ts";
import { defaultSampleAbove, withSampling } from "../../../language/ir/index.ts";
import {
  againLines,
  allHold,
  type Checked,
  causeJson,
  checksAfterSearch,
  coverageJson,
  coverageText,
  diagnosticText,
  diskJson,
  expectationOf,
  fixedHeadline,
  footnoteLines,
  footnotesOf,
  formatCounterexample,
  growthFields,
  growthLines,
  imageJson,
  type JsonResult,
  jsonResult,
  memoryAdvice,
  otherConfigurationLines,
  type PassOptions,
  passLines,
  profileJson,
  profileText,
  scenarioJson,
  shortestOption,
  simulationJson,
  sizesToGrow,
  smallerViolationOf,
  statisticsText,
  undecidedCheckLines,
  verdictLine,
  verdictMark,
} from "../../../output/report/index.ts";
import { checksAll } from "../../../runs/check/index.ts";
import type { CommandContext } from "../invocation/context.ts";
import { printAsRun } from "./as-run.ts";
import { requestOfTrial } from "./grow.ts";
import type { CheckRequest } from "./requests.ts";
import { traceDocument } from "./trace-document.ts";

export function jsonOfResult(result: JobResult, request: CheckRequest, command: string): JsonResult {
  const { job, machine, verdict, runs } = result;
  const [first] = verdict.findings;
  const isRefinement = first !== undefined && "property" in first && first.property?.kind === "refinement";
  // Omit expected traces of family members: hundreds of them would bury an unexpected one.
  const isBrief = job.member.length > 0 && result.expectation?.met === true;
  const documents = (findings: readonly Finding[]) =>
    isBrief ? [] : findings.flatMap((finding) => traceDocument(finding, job, request));
  const traces = documents(verdict.findings);
  const explanation = first && (isRefinement || !isBrief) ? explainFinding(first, machine) : undefined;
  const smaller = smallerCommand(result, request, command);
  const json = jsonResult(job.model, verdict, {
    file: job.path,
    config: job.configuration.name,
    member: job.member,
    otherConfigurations: job.otherConfigurations.map(({ name }) => name),
    proofsNotRun: job.proofsNotRun,
    cannotFail: result.cannotFail,
    trace: traces[0],
    again: traces.slice(1),
    witnesses: documents(witnessesOf(result)),
    expected: expectationOf(result),
    profile: result.profile && profileJson(job.model, result.profile),
    coverage: result.coverage && coverageJson(result.coverage),
    simulation: result.simulation && simulationJson(job.model, result.simulation, smaller),
    guidedWalks: result.guidedWalks && simulationJson(job.model, result.guidedWalks, smaller),
    disk: result.disk && diskJson(result.disk),
    hint: verdict.limit === "memory" ? memoryAdvice(result, request) : undefined,
    image: explanation && imageJson(explanation),
    cause: explanation && causeJson(explanation),
    runs: runs.map(scenarioJson),
  });
  return { ...json, ...growthFields(result) };
}

/** Prints a result as text. `saves` is true if `--trace-out` saves this result's first counterexample. */
export function printResult(
  result: JobResult,
  checks: readonly Checked[],
  request: CheckRequest,
  context: CommandContext,
  saves: boolean,
  printedRuns: Set<string>,
): void {
  const { job, machine, verdict, runs, expectation } = result;
  const { paint, print, width } = context;
  const asExpected = expectation?.met === true;
  const fixed = fixedHeadline(result);
  if (fixed && !request.asRun)
    print(`${fixed.tone === "good" ? paint.good("✓") : paint.warning("?")} ${fixed.title}\n`);
  if (request.asRun) {
    const named = job.isNarrowedByUser ? witnessesOf(result) : [];
    for (const finding of [...verdict.findings, ...named]) printAsRun(finding, job, machine, printedRuns, context);
    if (verdict.findings.length > 0) {
      context.printDiagnostics(runs.flatMap(({ failure }) => failure ?? []));
      context.printWarnings(result.warnings);
      for (const text of [...measurementTexts(result, context), ...growthTexts(result, request, context)]) print(text);
      return;
    }
  } else if (!asExpected) {
    const kept = saves ? verdict.findings.find((finding) => "trace" in finding && finding.trace) : undefined;
    for (const finding of [...verdict.findings, ...(request.quiet ? [] : witnessesOf(result))])
      print(`${formatFinding(finding, result, request, context, finding === kept)}\n`);
  }
  for (const { failure } of runs) if (failure) print(diagnosticText(failure, paint, width));
  const comparison = expectationOf(result);
  const missed = asExpected ? undefined : comparison;
  const violated = verdict.findings.length > 0;
  const isPass = verdictKind(verdict) === "holds";
  if (!request.quiet || !allHold(checks)) {
    if (asExpected && violated)
      print(
        `${verdictMark(checks, paint)} ${job.name} ${comparison?.found}, as expected  ${paint.faint(statisticsText(verdict.statistics, verdict))}`,
      );
    else if (isPass) {
      const options = {
        ...passOptions(request, context),
        growCommand: growCommand(result, request, context.host.command),
      };
      for (const line of passLines(result, checks, options)) print(line);
    } else print(verdictLine(job.name, job.model, verdict, checks, paint, width, request.verbose));
    const { detail } = passOptions(request, context);
    for (const line of footnoteLines(footnotesOf(result, request, detail, isPass), paint, width)) print(line);
    if (smallerViolationOf(result))
      for (const line of againLines(smallerCommand(result, request, context.host.command), paint)) print(line);
    for (const line of undecidedCheckLines(checksAfterSearch(result), paint, width)) print(line);
    if (isPass && job.member.length === 0) printOtherConfigurations(job, request, context);
  }
  for (const warning of result.warnings) print(diagnosticText(warning, paint, width, "warning"));
  if (missed) {
    const word = missed.met === "unchecked" ? paint.warning("undecided") : paint.bad("mismatch");
    print(`  ${word}  expected ${missed.expected}; found ${missed.found}    ${paint.faint(locationOf(job))}`);
  }
  for (const text of measurementTexts(result, context)) print(`\n${text}`);
  if (!request.quiet || !allHold(checks)) for (const line of growthTexts(result, request, context)) print(line);
}

function growthTexts(
  result: JobResult,
  request: CheckRequest,
  { host, paint, width }: CommandContext,
): readonly string[] {
  const again = (trial: GrowthTrial): string =>
    commandOfJob(trial.job ?? result.job, requestOfTrial(trial, request), host.command);
  return growthLines(result, { paint, width, again, withoutWalks: '--grow ""' });
}

const measurementTexts = (
  { job, profile, coverage }: JobResult,
  { paint, width }: CommandContext,
): readonly string[] => [
  ...(profile ? [profileText(job.model, profile, paint, width)] : []),
  ...(coverage ? [coverageText(coverage, paint, width)] : []),
];

const passOptions = (request: CheckRequest, { paint, width }: CommandContext): PassOptions => ({
  paint,
  width,
  detail: request.verbose ? "full" : checksAll(request) ? "brief" : "normal",
});

/**
 * Prints the configurations that were not checked, and how to check them. With `--all`, the final summary does that.
 */
export function printOtherConfigurations(check: Job | Family, request: CheckRequest, context: CommandContext): void {
  if (checksAll(request)) return;
  const command = againLine(context.host.command, "check", [check.path], { model: modelOf(check, request) });
  for (const line of otherConfigurationLines(check, command, passOptions(request, context))) context.print(line);
}

const locationOf = (job: Job) => {
  const { source, start } = job.configuration.span;
  return `${source.path}:${source.text.slice(0, start).split("\n").length}`;
};

function formatFinding(
  finding: Finding,
  result: JobResult,
  request: CheckRequest,
  { host, paint, width }: CommandContext,
  saved: boolean,
): string {
  const { job, machine } = result;
  return formatCounterexample(explainFinding(finding, machine), {
    width,
    paint,
    trace: request.trace,
    shortest: shortestOption(result),
    path: job.path,
    again: reproduceCommand(result, request, host.command, saved),
  });
}

const withoutWalks = { simulate: false, guided: undefined, walks: undefined, depth: undefined, sampleAbove: undefined };

/** Returns the command that reproduces a result. It replays the trace file if this counterexample was saved. */
export function reproduceCommand(
  { job, verdict, guidedWalks }: JobResult,
  request: CheckRequest,
  command: string,
  saved: boolean,
): string {
  if (saved && request.traceOut !== undefined) return againLine(command, "check", [], { replay: request.traceOut });
  // Any inconclusive search is followed by the scenarios.
  if (verdict.fromScenario) return commandOfJob(job, { ...request, ...withoutWalks }, command, { maxStates: 1 });
  const again = verdict.partialGraph?.again;
  const { maxDepth, symmetry, seed } = request;
  return commandOfJob(job, request, command, {
    ...(again && { maxDepth, symmetry, seed, ...again }),
    ...(guidedWalks?.found && optionsOfWalks(job, guidedWalks, request)),
  });
}

/** Returns the command that checks this job alone, with further options. */
const commandOfJob = (job: Job, request: CheckRequest, command: string, more: OptionValues<"check"> = {}): string =>
  againLine(command, "check", [job.path], {
    ...request,
    model: modelOf(job, request),
    only: onlyOf(job),
    config: configOf(job),
    set: withSettings(job.member, request.set),
    seed: request.simulate ? request.seed : undefined,
    replay: undefined,
    // These matter only to a violation in a part of the state graph.
    maxStates: undefined,
    maxDepth: undefined,
    symmetry: undefined,
    engine: undefined,
    ...more,
  });

/** Protocols rarely finish at a larger size, so the suggested command has a time limit. */
const secondsToGrow = 60;

/** Returns the command that grows the sizes that a pass has left unraised, if there are any. */
function growCommand(result: JobResult, { set, fault }: CheckRequest, command: string): string | undefined {
  const { job } = result;
  const grow = result.growth ? [] : sizesToGrow(result);
  if (grow.length === 0) return undefined;
  // Another model of the file may not have these sizes.
  const hasOthers = job.program().units.filter(({ kind }) => kind === "model").length > 1;
  const selection = { model: hasOthers ? job.model.name : undefined, config: configOf(job), only: onlyOf(job) };
  const line = againLine(command, "check", [job.path], { ...selection, set: [...job.member, ...set], fault, grow });
  return `${line} --max-time ${secondsToGrow}`;
}

/** Of the names that the user gave, a command for one result repeats those that concern it. */
const modelOf = (check: Job | Family, { model }: CheckRequest): string | undefined =>
  model && (isJob(check) ? check.model.name : check.modelName);
const onlyOf = ({ isNarrowedByUser, wanted }: Job): Job["wanted"] => (isNarrowedByUser ? wanted : undefined);
const configOf = ({ configuration: { name } }: Job) => (name === "default" ? undefined : name);

/** Returns the exhaustive check that finds the violation of a smaller configuration, if the walks met one. */
function smallerCommand(result: JobResult, request: CheckRequest, command: string): string | undefined {
  const { job } = result;
  const smaller = (result.simulation ?? result.guidedWalks)?.smaller;
  if (!smaller) return undefined;
  const { set, fault } = settingTexts(smaller.set);
  // A later setting takes precedence, so leaving out a replaced one only shortens the command.
  const isKept = (text: string) => !Object.hasOwn(smaller.set, text.replace(/=\d+$/, ""));
  return againLine(command, "check", [job.path], {
    model: modelOf(job, request),
    config: configOf(job),
    set: [...[...job.member, ...request.set].filter(isKept), ...set],
    fault: [...request.fault.filter(isKept), ...fault],
    only: smaller.only,
  });
}

/** The options that repeat the guided walks of an exhaustive check. */
function optionsOfWalks(job: Job, { seed, depth, walks }: Simulation, request: CheckRequest) {
  // The walks depend on the properties, which `--continue` and `--all` select differently.
  const only =
    request.continue || request.all
      ? (job.wanted ?? [...job.model.properties.map(({ name }) => name), "deadlock"])
      : onlyOf(job);
  // The walks of a search sample no range.
  const sampleAbove = withSampling(job.model, defaultSampleAbove).sampling && Number.MAX_SAFE_INTEGER;
  return {
    simulate: true,
    guided: true,
    seed,
    depth,
    walks,
    sampleAbove,
    only,
    reduce: undefined,
    continue: undefined,
  };
}
