/** Formats the result of one configuration as text or JSON. */

import { againLine, type OptionValues } from "../../../base/options/index.ts";
import type { Finding } from "../../../checker/counterexample/index.ts";
import {
  type Family,
  isJob,
  type Job,
  type JobResult,
  type Simulation,
  settingTexts,
  withSettings,
  witnessesOf,
} from "../../../checker/driver/index.ts";
import { defaultSampleAbove, expectsFailure, withSampling } from "../../../language/ir/index.ts";
import {
  coverageText,
  diagnosticText,
  fixedHeadline,
  type JudgedWarnings,
  type ModelRecord,
  markOf,
  type NextStep,
  omitsTraces,
  profileText,
  type ResultWording,
  resultEvidence,
  resultRecord,
  sizesToGrow,
  summarizeResult,
  unselectedConfigurations,
} from "../../../output/report/index.ts";
import { checksAll } from "../../../runs/check/index.ts";
import type { CommandContext } from "../invocation/context.ts";
import { printAsRun } from "./as-run.ts";
import { requestOfTrial } from "./grow.ts";
import type { CheckRequest } from "./requests.ts";
import { traceDocument } from "./trace-document.ts";

/** The result with its traces in ITF. */
export function jsonOfResult(
  result: JobResult,
  judged: JudgedWarnings,
  request: CheckRequest,
  command: string,
): ModelRecord {
  const documents = (findings: readonly Finding[]) =>
    omitsTraces(result) ? [] : findings.flatMap((finding) => traceDocument(finding, result.job, request));
  const [[trace, ...furtherTraces], witnesses] = [documents(result.verdict.findings), documents(witnessesOf(result))];
  return {
    ...resultRecord(result, withUnselected(judged, result.job, request), wordingOf(result, request, command, false)),
    ...(trace && { trace }),
    ...(witnesses.length > 0 && { witnesses }),
    ...(furtherTraces.length > 0 && { furtherTraces }),
  };
}

/** Prints a result as text. `saves` is true if `--trace-out` saves this result's first counterexample. */
export function printResult(
  result: JobResult,
  judged: JudgedWarnings,
  request: CheckRequest,
  context: CommandContext,
  saves: boolean,
  printedRuns: Set<string>,
): void {
  const { job, machine, verdict, runs, expectation, profile, coverage } = result;
  const { paint, print, width, verdicts } = context;
  const measurements = [
    profile && profileText(job.model, profile, paint, width),
    coverage && coverageText(coverage, paint, width),
  ].flatMap((text) => text ?? []);
  const wording = wordingOf(
    result,
    request,
    context.host.command,
    saves && verdict.findings.some((one) => "trace" in one && one.trace),
  );
  const summary = summarizeResult(result, withUnselected(judged, job, request).checks, wording);
  const fixed = fixedHeadline({ ...result, warnings: judged.warnings });
  if (fixed && !request.asRun) print(`${markOf(fixed.tone, paint)} ${fixed.title}\n`);
  if (request.asRun) {
    const named = job.isNarrowedByUser ? witnessesOf(result) : [];
    for (const finding of [...verdict.findings, ...named]) printAsRun(finding, job, machine, printedRuns, context);
    if (verdict.findings.length > 0) {
      context.printDiagnostics(runs.flatMap(({ failure }) => failure ?? []));
      context.printWarnings(result.warnings);
      for (const text of measurements) print(text);
      if (result.growth) verdicts.print(context, summary);
      return;
    }
  }
  const messages = result.warnings.map((warning) => diagnosticText(warning, paint, width, "warning"));
  const shown =
    request.asRun || expectation?.met === true
      ? []
      : [...verdict.findings, ...(request.quiet ? [] : witnessesOf(result))];
  if (request.quiet && summary.tone === "good") for (const text of messages) print(text);
  else verdicts.print(context, summary, { ...resultEvidence(result, shown, { ...request, paint, width }), messages });
  for (const text of measurements) print(`\n${text}`);
}

/** Adds the configurations that were not selected. With `--all`, the total of the run lists those. */
export const withUnselected = (judged: JudgedWarnings, check: Job | Family, request: CheckRequest): JudgedWarnings =>
  checksAll(request) || (isJob(check) && check.member.length > 0)
    ? judged
    : { ...judged, checks: [...judged.checks, ...unselectedConfigurations(check)] };

function wordingOf(result: JobResult, request: CheckRequest, command: string, saved: boolean): ResultWording {
  const { job } = result;
  const grow = checksAll(request) ? undefined : growCommand(result, request, command);
  return {
    ...request,
    again: reproduceCommand(result, request, command, saved),
    smaller: smallerCommand(result, request, command),
    ofTrial: (trial) => commandOfJob(trial.job ?? job, requestOfTrial(trial, request), command),
    afterPass: [
      ...(job.member.length === 0 ? otherConfigurationSteps(job, request, command) : []),
      ...(grow ? [{ text: "check larger sizes", paste: grow }] : []),
    ],
  };
}

/** Says how to check the configurations that were not selected. */
export function otherConfigurationSteps(
  check: Job | Family,
  request: CheckRequest,
  program: string,
): readonly NextStep[] {
  const others = check.otherConfigurations;
  if (checksAll(request) || others.length === 0) return [];
  const quick = others.filter(({ isDeep }) => !isDeep).length;
  const command = againLine(program, "check", [check.path], { model: modelOf(check, request) });
  return [{ text: "check more configurations", paste: `${command} ${quick > 0 ? "--all" : "--config deep"}` }];
}

const withoutWalks = { simulate: false, guided: undefined, walks: undefined, depth: undefined, sampleAbove: undefined };

/** Returns the command that reproduces a result. It replays the trace file if this counterexample was saved. */
export function reproduceCommand(
  { job, verdict, guidedWalks, expectation }: JobResult,
  request: CheckRequest,
  command: string,
  saved: boolean,
): string {
  // The replay of a violation that its configuration expects would pass.
  if (saved && request.traceOut !== undefined && !expectsFailure(job.configuration))
    return againLine(command, "check", [], { replay: request.traceOut });
  // Without `--all`, a model that holds passes, whatever its configuration expects.
  if (expectation?.met === false && verdict.findings.length === 0 && expectsFailure(job.configuration))
    return `${commandOfJob(job, request, command)} --all`;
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
