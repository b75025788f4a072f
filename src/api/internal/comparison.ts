/** Checks a protocol's code against a model file. Shared by the `lockstep` function and the `compare` command. */

import type { OptionSyntax } from "../../base/options/index.ts";
import type { Diagnostic } from "../../base/source/index.ts";
import { type CheckerSupervisor, type Job, settingTexts } from "../../checker/driver/index.ts";
import {
  type ComparisonInput,
  compareWithModel,
  type RaisedSettings,
  StrictRules,
  validateComparison,
  validateMessages,
} from "../../conformance/compare/index.ts";
import { type Options, type Protocol, type Search, withSearch } from "../../conformance/protocol/definition/index.ts";
import { ImplementationError } from "../../conformance/protocol/runtime/index.ts";
import type { Files } from "../../host/files.ts";
import { configOf } from "../../host/model-path.ts";
import { comparisonResult, type NamedSearch } from "../../output/report/conformance/index.ts";
import type { ComparedFile, NotCompared } from "./comparison-outcome.ts";
import { validateUnchecked, withDesignCheck } from "./design-check.ts";
import { emptySearchOf, mayModelReach } from "./empty-search.ts";
import { hasAdaptedDesign, validateSequences, withSuitedSettings } from "./inherited-settings.ts";
import { enlarged, jobForCode, jobsOf, type ModelChoice, overriddenSettings } from "./jobs.ts";
import { compareRelaxed } from "./relaxed-comparison.ts";

export interface ComparisonRequest extends Pick<ComparisonInput, "legacy" | "onCalls"> {
  readonly runner: CheckerSupervisor;
  readonly protocol: Protocol;
  /** The named search to run, instead of one with the definition's own settings. */
  readonly search?: NamedSearch | undefined;
  /** Settings that override those of the definition and of the named search. */
  readonly overrides?: Search;
  readonly engine?: Options["engine"];
  /** The path of the model. */
  readonly path: string;
  /** Model settings that override the protocol's own. */
  readonly choice?: ModelChoice;
  readonly files: Files;
  /** The name of the implementation in reports. */
  readonly name?: string;
  /** A saved trace to replay instead of searching. */
  readonly replay?: readonly string[] | undefined;
  /** How the user gives settings, for advice (default: `flags`). */
  readonly syntax?: OptionSyntax;
}

export type { ComparedFile, NotCompared };

/** Describes an error that a function of the definition raised before the first step. Any other error is rethrown. */
export function describeDefinitionError(error: unknown): { readonly problem: string } {
  if (!(error instanceof ImplementationError)) throw error;
  return { problem: [error.message, ...error.details.map((line) => line.replace(/\s+/g, " "))].join("; ") };
}

/** A search whose model is loaded and suits the code. */
export interface PreparedComparison {
  readonly job: Job;
  run(): Promise<NotCompared | ComparedFile>;
}

export async function compareFile(request: ComparisonRequest): Promise<NotCompared | ComparedFile> {
  const prepared = prepareComparison(request);
  return "run" in prepared ? prepared.run() : prepared;
}

export function prepareComparison(request: ComparisonRequest): NotCompared | PreparedComparison {
  const { path, choice, files, runner, search, overrides = {} } = request;
  const named = search && request.protocol.searches?.[search.name];
  const suited = runner.runBriefly(() => withSuitedSettings(request.protocol, path, files));
  if ("stop" in suited) return suited.stop;
  const protocol = withSearch(withSearch(suited.value, named ?? {}), overrides);
  const { set, processes, goal } = protocol;
  const selection = { config: configOf(protocol), set, ...choice, needsClaims: true };
  const selected = runner.runBriefly(() => jobsOf(path, selection, files));
  if ("stop" in selected) return selected.stop;
  if ("diagnostics" in selected.value) return selected.value;
  const job = jobForCode(selected.value.jobs, Object.keys(processes));
  const { model } = job;
  const problem =
    validateComparison(model, processes, goal) ??
    validateMessages(model, protocol) ??
    validateUnchecked(job, protocol) ??
    validateSequences(model, protocol);
  if (problem !== undefined) return { problem };
  const run = (rules: StrictRules, isOverBudget?: () => boolean) =>
    compare({ ...request, protocol, rules, isOverBudget }, job, selection);
  return {
    job,
    async run() {
      const compared = await (protocol.strict ? run(new StrictRules()) : compareRelaxed(run, runner));
      if (!("result" in compared) || compared.result.kind !== "holds") return compared;
      const isAdapted = hasAdaptedDesign(protocol, path, selection, files);
      const result = await withDesignCheck(compared.result, job, protocol, runner, isAdapted);
      return { ...compared, result, deprecations: [...compared.deprecations, ...configurationWarnings(job, request)] };
    },
  };
}

/** Applies `overriddenSettings` if the caller or a named search selects another configuration than the definition's. */
function configurationWarnings(
  job: Job,
  { protocol, search, overrides, choice }: ComparisonRequest,
): readonly Diagnostic[] {
  const named = search && protocol.searches?.[search.name];
  const config = choice?.config ?? overrides?.config ?? named?.config;
  if (config === undefined || config === configOf(protocol)) return [];
  return overriddenSettings(job, { ...choice, set: { ...named?.set, ...overrides?.set } });
}

async function compare(
  request: ComparisonRequest & Pick<ComparisonInput, "rules" | "isOverBudget">,
  job: Job,
  selection: ModelChoice,
): ReturnType<PreparedComparison["run"]> {
  const { protocol, path, name, search, replay, runner, legacy } = request;
  const { processes, contract = {}, goal, partial } = protocol;
  const { model } = job;
  const larger = () => enlarged(job, selection, request.files);
  const outcome = await compareWithModel({
    protocol,
    model,
    larger,
    replay,
    runner,
    legacy,
    rules: request.rules,
    isOverBudget: request.isOverBudget,
    engine: request.engine,
    onCalls: request.onCalls,
    mayModelReach: (claims) => mayModelReach(model, claims, runner),
  }).catch(describeDefinitionError);
  if ("limit" in outcome || "problem" in outcome || "diagnostics" in outcome) return outcome;
  const { explanation, isComplete, replaySteps, divergenceContext } = outcome;
  const modelWith = (raised: RaisedSettings) => {
    const { set, fault } = settingTexts(raised);
    const { settings = [], faults = [] } = selection;
    const choice = { ...selection, settings: [...settings, ...set], faults: [...faults, ...fault] };
    const loaded = jobsOf(path, choice, request.files);
    return "jobs" in loaded ? loaded.jobs[0].model : undefined;
  };
  const empty = replay ? undefined : emptySearchOf(outcome, model, modelWith, runner);
  const result = comparisonResult({
    code: name ?? Object.keys(processes).join(", "),
    model,
    name: job.name,
    file: path,
    search,
    configuration: job.configuration.name,
    statistics: outcome,
    explanation,
    empty,
    asked: {
      contractRules: Object.keys(contract).length,
      hasGoal: goal !== undefined,
      outputChecks: Object.keys(protocol.output ?? {}),
      isPartial: Boolean(partial),
      isReplay: replay !== undefined,
      progress: legacy?.progress,
      syntax: request.syntax ?? "flags",
    },
  });
  return { result, isComplete, replaySteps, divergenceContext, deprecations: model.deprecations };
}
