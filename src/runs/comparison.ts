/** Prepares and runs one search, which checks the code of a definition against its model. */

import type { Diagnostic } from "../base/source/index.ts";
import { type Job, settingTexts } from "../checker/driver/index.ts";
import {
  compareWithModel,
  type RaisedSettings,
  validateComparison,
  validateMatching,
  validateMessages,
} from "../conformance/compare/index.ts";
import { type SharedSettings, withSearch } from "../conformance/protocol/definition/index.ts";
import { ImplementationError } from "../conformance/protocol/runtime/index.ts";
import { configOf } from "../host/model-path.ts";
import { replayMask, secretMask } from "../host/secrets.ts";
import { settingName } from "../language/ir/index.ts";
import { comparisonResult } from "../output/report/conformance/index.ts";
import { growProblem } from "../traces/logs/index.ts";
import type { ComparedFile, ComparisonRequest, NotCompared, PreparedComparison } from "./comparison-outcome.ts";
import { cutShortOf } from "./cut-short.ts";
import { type LoadedProtocol, settingsOf } from "./definition.ts";
import { validateUnchecked, withDesignCheck } from "./design-check.ts";
import { suitedGrow, suitedPartialDesign, usesFlags, validateSequences } from "./inherited-settings.ts";
import { jobForCode, jobsOf, type ModelChoice, sourceOf, warningsOfJob } from "./jobs.ts";
import { maskedComparison, maskFor } from "./masking.ts";
import { prepareSystemComparison, type SavedReplay } from "./system-comparison.ts";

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
  const { definition, choice, files, runner, search, overrides = {} } = request;
  const { model: path } = definition;
  const named = search && settingsOf(definition).searches?.[search.name];
  const ofSearch = <Settings extends SharedSettings>(own: Settings): Settings =>
    withSearch(withSearch(own, named ?? {}), overrides);
  const settings = ofSearch(settingsOf(definition));
  const selection = { config: configOf(settings), set: settings.set, ...choice, needsClaims: true, isForCode: true };
  const selected = runner.runBriefly(() => jobsOf(path, selection, files));
  if ("stop" in selected) return selected.stop;
  if ("diagnostics" in selected.value) return selected.value;
  const kinds = definition.kind === "system" ? [] : Object.keys(definition.protocol.processes);
  const job = jobForCode(selected.value.jobs, kinds);
  const { model } = job;
  const warnings = warningsOfSearch(job, request);
  if (definition.kind === "system") {
    const problem = validateUnchecked(job, settings);
    if (problem !== undefined) return { problem };
    const replayAsSaved: SavedReplay = ({ calls, options: { search: name, config, set = {} } }) => {
      const { set: texts, fault } = settingTexts(set);
      return compareFile({
        ...{ files, runner, replay: calls, definition: request.unsized ?? definition, accept: request.accept },
        search: typeof name === "string" ? { name, isOneOfSeveral: false } : undefined,
        choice: { ...(config !== undefined && { config }), settings: texts, faults: fault },
      });
    };
    return prepareSystemComparison(
      { ...request, definition: { ...definition, settings } },
      job,
      warnings,
      replayAsSaved,
    );
  }
  const protocol = ofSearch(definition.protocol);
  const { processes, goal } = protocol;
  const problem =
    validateComparison(model, processes, goal) ??
    validateMessages(model, protocol) ??
    validateUnchecked(job, protocol) ??
    validateSequences(model, protocol) ??
    validateMatching(model, protocol) ??
    growProblem(suitedGrow(protocol, path, files), model, sourceOf(job, undefined));
  if (problem !== undefined) return { problem };
  return {
    job,
    async run() {
      const compared = await compare({ ...request, definition: { ...definition, protocol } }, job, selection, warnings);
      if (!("result" in compared) || compared.result.kind !== "holds" || request.soughtClaims) return compared;
      const design = { ...protocol, partialDesign: suitedPartialDesign(protocol, path, selection, files) };
      // The design is checked with the ghost fields of its messages, which the code does not have.
      const whole = model.messages.some(({ omittedFields }) => omittedFields)
        ? jobsOf(path, { ...selection, isForCode: false }, files)
        : selected.value;
      if ("diagnostics" in whole) return whole;
      return { ...compared, result: await withDesignCheck(compared.result, whole.jobs[0], design, runner) };
    },
  };
}

function warningsOfSearch(job: Job, { definition, search, choice }: ComparisonRequest): readonly Diagnostic[] {
  const settings = settingsOf(definition);
  const named = search && settings.searches?.[search.name];
  const config = choice?.config ?? named?.config;
  return warningsOfJob(job, { ...choice, set: named?.set }, config !== undefined && config !== configOf(settings));
}

async function compare(
  request: ComparisonRequest<LoadedProtocol>,
  job: Job,
  selection: ModelChoice,
  warnings: readonly Diagnostic[],
): ReturnType<PreparedComparison["run"]> {
  const { definition, search, replay, runner } = request;
  const { protocol, model: path } = definition;
  const { contract = {}, goal, partial } = protocol;
  const { model } = job;
  const outcome = await compareWithModel({
    protocol,
    model,
    source: {
      ...sourceOf(job, suitedGrow(protocol, path, request.files)),
      usesFlags: usesFlags(definition.file, request.syntax),
    },
    replay: replay && { steps: replay, mask: replayMask() },
    runner,
    engine: request.engine,
    onCalls: request.onCalls,
    soughtClaims: request.soughtClaims,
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
  const { isActive, never, claims } = outcome;
  // One of several searches is not meant to do everything.
  const lacksParts =
    !search?.isOneOfSeveral && [never, claims?.unreached, claims?.undecided].some((names) => names?.length);
  const cutShort = !replay && (!isActive || lacksParts) ? cutShortOf(outcome, model, modelWith, runner) : undefined;
  const result = comparisonResult(
    maskedComparison({
      code: definition.name,
      model,
      name: job.name,
      file: path,
      search,
      configuration: job.configuration.name,
      settings: job.settings.map(settingName),
      statistics: outcome,
      explanation,
      cutShort,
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
  return { result, isComplete, replaySteps, divergenceContext, warnings };
}
