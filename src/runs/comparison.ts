/** Checks a protocol's code against a model file. Shared by the `lockstep` function and the `compare` command. */

import type { Diagnostic } from "../base/source/index.ts";
import { type Job, settingTexts } from "../checker/driver/index.ts";
import {
  compareWithModel,
  type RaisedSettings,
  validateComparison,
  validateMatching,
  validateMessages,
} from "../conformance/compare/index.ts";
import { realSystemOf, withSearch } from "../conformance/protocol/definition/index.ts";
import { ImplementationError } from "../conformance/protocol/runtime/index.ts";
import { configOf } from "../host/model-path.ts";
import { secretMask } from "../host/secrets.ts";
import { comparisonResult } from "../output/report/conformance/index.ts";
import { growProblem } from "../traces/logs/index.ts";
import type { ComparedFile, ComparisonRequest, NotCompared, PreparedComparison } from "./comparison-outcome.ts";
import { validateUnchecked, withDesignCheck } from "./design-check.ts";
import { emptySearchOf, mayModelReach } from "./empty-search.ts";
import { hasAdaptedDesign, suitedGrow, validateSequences } from "./inherited-settings.ts";
import { jobForCode, jobsOf, type ModelChoice, overriddenSettings, sourceOf } from "./jobs.ts";
import { maskedComparison, maskFor } from "./masking.ts";
import { prepareSystemComparison } from "./system-comparison.ts";

export type { ComparedFile, ComparisonRequest, NotCompared, PreparedComparison };

/** Describes an error that a function of the definition raised before the first step. Any other error is rethrown. */
export function describeDefinitionError(error: unknown): { readonly problem: string } {
  if (!(error instanceof ImplementationError)) throw error;
  const lines = secretMask().data([error.message, ...error.details]);
  return { problem: lines.map((line, at) => (at === 0 ? line : line.replace(/\s+/g, " "))).join("; ") };
}

export async function compareFile(request: ComparisonRequest): Promise<NotCompared | ComparedFile> {
  const prepared = prepareComparison(request);
  return "run" in prepared ? prepared.run() : prepared;
}

export function prepareComparison(request: ComparisonRequest): NotCompared | PreparedComparison {
  const { path, choice, files, runner, search, overrides = {} } = request;
  const named = search && request.protocol.searches?.[search.name];
  const protocol = withSearch(withSearch(request.protocol, named ?? {}), overrides);
  const { set, processes, goal } = protocol;
  const selection = { config: configOf(protocol), set, ...choice, needsClaims: true };
  const selected = runner.runBriefly(() => jobsOf(path, selection, files));
  if ("stop" in selected) return selected.stop;
  if ("diagnostics" in selected.value) return selected.value;
  const job = jobForCode(selected.value.jobs, Object.keys(processes));
  const { model } = job;
  if (realSystemOf(protocol)) {
    const problem = validateUnchecked(job, protocol);
    if (problem !== undefined) return { problem };
    const warnings = [...model.warnings, ...configurationWarnings(job, request)];
    return prepareSystemComparison({ ...request, protocol }, { ...job, model: { ...model, warnings } });
  }
  const problem =
    validateComparison(model, processes, goal) ??
    validateMessages(model, protocol) ??
    validateUnchecked(job, protocol) ??
    validateMatching(model, protocol) ??
    validateSequences(model, protocol) ??
    growProblem(suitedGrow(protocol, path, files), model, sourceOf(job, undefined));
  if (problem !== undefined) return { problem };
  return {
    job,
    async run() {
      const compared = await compare({ ...request, protocol }, job, selection);
      if (!("result" in compared) || compared.result.kind !== "holds") return compared;
      const isAdapted = hasAdaptedDesign(protocol, path, selection, files);
      const result = await withDesignCheck(compared.result, job, protocol, runner, isAdapted);
      return { ...compared, result, warnings: [...compared.warnings, ...configurationWarnings(job, request)] };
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
  request: ComparisonRequest,
  job: Job,
  selection: ModelChoice,
): ReturnType<PreparedComparison["run"]> {
  const { protocol, path, name, search, replay, runner } = request;
  const { processes, contract = {}, goal, partial } = protocol;
  const { model } = job;
  const outcome = await compareWithModel({
    protocol,
    model,
    source: sourceOf(job, suitedGrow(protocol, path, request.files)),
    replay: replay && { steps: replay, mask: secretMask().text },
    runner,
    engine: request.engine,
    onCalls: request.onCalls,
    mayModelReach: (claims) => mayModelReach(model, claims, runner),
  }).catch(describeDefinitionError);
  if ("limit" in outcome || "problem" in outcome || "diagnostics" in outcome) return outcome;
  const { explanation, isComplete, divergenceContext } = outcome;
  const replaySteps = outcome.replaySteps?.map(maskFor(model).text);
  const modelWith = (raised: RaisedSettings) => {
    const { set, fault } = settingTexts(raised);
    const { settings = [], faults = [] } = selection;
    const choice = { ...selection, settings: [...settings, ...set], faults: [...faults, ...fault] };
    const loaded = jobsOf(path, choice, request.files);
    return "jobs" in loaded ? loaded.jobs[0].model : undefined;
  };
  const empty = replay ? undefined : emptySearchOf(outcome, model, modelWith, runner);
  const result = comparisonResult(
    maskedComparison({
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
        syntax: request.syntax ?? "flags",
      },
    }),
  );
  return { result, isComplete, replaySteps, divergenceContext, warnings: model.warnings };
}
