/** Validates the options of `explore`, loads the files that they name, and runs the search. */

import { relative, resolve } from "node:path";
import type { OptionSyntax } from "../base/options/index.ts";
import type { Diagnostic } from "../base/source/index.ts";
import { isUrl, recordVariables } from "../base/support/index.ts";
import { type CheckerEnvironment, type CheckerSupervisor, memoryFor } from "../checker/driver/index.ts";
import { releaseServers } from "../explore/databases/index.ts";
import {
  exploreAsyncCode,
  type ModuleTools,
  readSavedFailure,
  type SavedFailure,
  type ScenarioSource,
  type Settings,
  settingsOf,
} from "../explore/index.ts";
import type { CaseSubject, FinishedCase, OperationSuite, SystemOutcome } from "../explore/operations/index.ts";
import { type Files, readSource, withTexts } from "../host/files.ts";
import { MemoryGuard } from "../host/memory-guard.ts";
import { pathOfModel } from "../host/model-path.ts";
import { replayMask, secretMask } from "../host/secrets.ts";
import type { Model } from "../language/ir/index.ts";
import { withSettledParts } from "../output/report/explore/index.ts";
import { quorumOmissions, roughDuration } from "../output/report/index.ts";
import { actionName, FittedMachine, growProblem } from "../traces/logs/index.ts";
import { sequencesProblem } from "../traces/matching/index.ts";
import { settledParts } from "./account.ts";
import { codeSupervisor } from "./code-supervisor.ts";
import { jobsOf, sourceOf } from "./jobs.ts";
import { ownFields, textsOfModel } from "./masking.ts";

/** A case of `operations` whose turn has come. */
export interface DueCase {
  readonly subjects: readonly CaseSubject[];
  readonly index: number;
  readonly runner: CheckerSupervisor;
  explore(): Promise<FinishedCase>;
}

interface Searched {
  readonly outcome: SystemOutcome;
  /** What the user's code threw, if that is the violation. */
  readonly thrown?: unknown;
}

export interface SearchedSystem extends Searched {
  readonly model?: Model | undefined;
  readonly modelWarnings: readonly Diagnostic[];
}

export interface SearchHost {
  /** The file that gives the options. Relative paths are resolved from there, and then from the working directory. */
  readonly file?: string | undefined;
  /** Set if each node should evaluate its own copy of the module that has the options. */
  readonly scenario?: ScenarioSource;
  /** What `Date.now()` returned just after the options were built (default: now). */
  readonly realTime?: number;
  /** The reading of the clock from which `maxTime` counts (default: the start of the search). */
  readonly started?: number;
  /** Covers the loading of the model. */
  readonly cancellable?: <T>(work: () => T) => T;
  /** How advice names options (default: `options`). */
  readonly syntax?: OptionSyntax;
  /** Lets a command report each case, or take its result from a worker. */
  readonly runCase?: (due: DueCase) => Promise<FinishedCase>;
  /** The number of cases that `runCase` has given to workers. */
  readonly countTakenCases?: () => number;
  readonly files: Files;
  readonly environment: CheckerEnvironment;
}

/** Masks before a report lays the values out, which may cut them into pieces. */
type Masking = <T extends { readonly thrown?: unknown }>(found: T) => Omit<T, "thrown"> & { readonly thrown: unknown };

export type Invalid = { readonly problem: string } | { readonly diagnostics: readonly Diagnostic[] };

export async function searchSystem(options: unknown, host: SearchHost): Promise<SearchedSystem | Invalid> {
  const { scenario, started, realTime = Date.now(), cancellable = (work) => work() } = host;
  const settings = settingsOf(options, host.syntax ?? "options");
  if ("problem" in settings) return settings;
  recordVariables(settings.env ?? {});
  const loaded = settings.replay === undefined ? undefined : loadSavedFailure(settings.replay, host);
  if (loaded && "problem" in loaded) return loaded;
  // A step names its method, which the code may have computed from a secret.
  const saved = loaded && { ...loaded, steps: loaded.steps.map(secretMask().restored) };
  const { model } = settings;
  const followed = model === undefined ? undefined : cancellable(() => loadModel(model, settings, host));
  if (followed && !("machine" in followed)) return followed;
  const { machine, warnings: modelWarnings = [] } = followed ?? {};
  const onInterrupt = (handler: () => void) => {
    const release = host.environment.onInterrupt(handler);
    if (settings.signal?.aborted) handler();
    settings.signal?.addEventListener("abort", handler);
    return () => {
      release();
      settings.signal?.removeEventListener("abort", handler);
    };
  };
  let runner: CheckerSupervisor | undefined;
  // All searches of `operations` share the time limit.
  const createRunner = () => {
    runner ??= codeSupervisor({ ...host.environment, onInterrupt }, { maxTime: settings.maxTime, started });
    runner.memory = new MemoryGuard(memoryFor(settings, host.environment));
    return runner;
  };
  const file = host.file ?? resolve("explore.js");
  // They also share the tools, and with those the files that have been found and read.
  let tools: Promise<ModuleTools> | undefined;
  const loadTools = () => {
    tools ??= import("../host/module-tools.ts").then(({ moduleTools }) => moduleTools(file));
    return tools;
  };
  const end = () => {
    runner?.end();
    return releaseServers(settings.stores.values());
  };
  const source = { file, scenario, loadTools };
  const input = { settings, source, realTime, saved, mask: replayMask(), machine, createRunner };
  const withModel = (explored: Searched): SearchedSystem => {
    const model = machine?.machine.model;
    if (!model || explored.outcome.verdict !== "holds") return { ...explored, model, modelWarnings };
    const quorums = quorumOmissions(model).map(([, note]) => note);
    const assumptions = [...new Set([...explored.outcome.assumptions, ...quorums])];
    return { ...explored, model, modelWarnings, outcome: { ...explored.outcome, assumptions } };
  };
  const withAccount = async (searched: SearchedSystem): Promise<SearchedSystem> => {
    const { outcome, model } = searched;
    if (!outcome.parts) return searched;
    const parts = await settledParts(
      [{ parts: outcome.parts, model, nameOf: actionName }],
      settings.accept,
      createRunner(),
    );
    return { ...searched, outcome: withSettledParts(outcome, parts, settings.accept, (path) => relative(".", path)) };
  };
  const names = [file, ...settings.nodes.keys(), ...settings.stores.keys(), ...Object.keys(settings.operations ?? {})];
  const masked: Masking = ({ thrown, ...found }) => {
    const mask = secretMask(process.env, [...names, ...(machine ? textsOfModel(machine.machine.model) : [])]);
    return { ...mask.data(found, ownFields), thrown: mask.data(thrown) };
  };
  if (!settings.operations) {
    if (saved?.case) return { problem: "the saved failure is from a system with `operations`, and this one has none" };
    return exploreAsyncCode(input).then(masked).then(withModel).then(withAccount).finally(end);
  }
  const suite = (await import("../explore/operations/index.ts")).operationSuiteOf(input);
  return "problem" in suite
    ? suite
    : exploreCases(suite, createRunner(), masked, host).then(withModel).then(withAccount).finally(end);
}

/** Goes on after a failure, up to an interrupt or the time limit. */
async function exploreCases(
  suite: OperationSuite,
  runner: CheckerSupervisor,
  masked: Masking,
  { environment, runCase = (due) => due.explore(), countTakenCases = () => 0 }: SearchHost,
): Promise<Searched> {
  const { subjects } = suite;
  const began = environment.now();
  const finished: FinishedCase[] = [];
  for (const [index, subject] of subjects.entries()) {
    const seconds = finished.map(({ found }) => found.seconds);
    const rest =
      index > 0 ? `, about ${roughDuration(secondsLeft(seconds, subjects.length, countTakenCases()))} left` : "";
    runner.heading = `${subject.name} (${index + 1} of ${subjects.length}${rest})`;
    finished.push(await runCase({ subjects, index, runner, explore: () => suite.explore(subject).then(masked) }));
    const { outcome } = finished.at(-1)!.found;
    if ("cause" in outcome && (outcome.cause === "interrupted" || outcome.cause === "maxTime")) break;
  }
  return {
    outcome: suite.summarize(
      finished.map(({ found }) => found),
      (environment.now() - began) / 1000,
    ),
    thrown: finished.find(({ found }) => found.outcome.verdict === "violated")?.thrown,
  };
}

/**
 * Estimates the time for the rest of `total` cases from the `seconds` of the finished ones. The first case also compiles
 * the code, so it counts only while it is the only one. Workers are expected to go on taking their share.
 */
function secondsLeft(seconds: readonly number[], total: number, taken: number): number {
  const typical = seconds.length > 1 ? seconds.slice(1) : seconds;
  const mean = typical.reduce((sum, one) => sum + one) / typical.length;
  const done = seconds.length + taken;
  return (mean * Math.max(1, total - done) * seconds.length) / done;
}

function loadSavedFailure(replay: unknown, { file, files }: SearchHost): SavedFailure | { readonly problem: string } {
  if (typeof replay !== "string" && !isUrl(replay)) return readSavedFailure(replay, "`replay`");
  const given = String(replay);
  // `traceOut` writes relative to the working directory, so a file there is the most recent one.
  const path = pathOfModel(given, undefined, files) ?? pathOfModel(given, file, files);
  const read = path === undefined ? undefined : readSource(files, path);
  if (!read) return { problem: `cannot read the saved failure \`${given}\`` };
  if ("diagnostic" in read) return { problem: read.diagnostic.message };
  try {
    return readSavedFailure(JSON.parse(read.source.text), `\`${path}\``);
  } catch (problem) {
    return { problem: `\`${path}\` is not a saved failure of \`explore\`: ${(problem as Error).message}` };
  }
}

function loadModel(
  model: NonNullable<Settings["model"]>,
  { config: named, set, grow, sequences = [] }: Settings,
  { file, files }: SearchHost,
): { readonly machine: FittedMachine; readonly warnings: readonly Diagnostic[] } | Invalid {
  const { file: given = model, text, config: own } = Object(model);
  const config: string | undefined = named ?? own;
  const path = text === undefined ? pathOfModel(String(given), file, files) : String(given);
  if (path === undefined)
    return { problem: `cannot find the model \`${given}\` next to the calling file or in ${resolve(".")}` };
  const sources = text === undefined ? files : withTexts(files, new Map([[resolve(path), text]]));
  const found = jobsOf(path, { config, set }, sources);
  if ("diagnostics" in found) return found;
  const [job, ...others] = found.jobs;
  const problem =
    others.length > 0
      ? `\`${path}\` has several models; keep one`
      : (sequencesProblem(sequences, job.model) ?? growProblem(grow, job.model, sourceOf(job, grow)));
  return problem === undefined
    ? { machine: new FittedMachine(sourceOf(job, grow)), warnings: job.model.warnings }
    : { problem };
}
