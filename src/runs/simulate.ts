/** The plan of `simulate`: how many runs there are, at which sizes, and what they decide. Every entry point presents its result. */

import { type InputMode, type OptionSyntax, optionErrors } from "../base/options/index.ts";
import type { Diagnostic } from "../base/source/index.ts";
import { type CheckerSupervisor, parseSettings } from "../checker/driver/index.ts";
import type { Protocol } from "../conformance/protocol/definition/index.ts";
import {
  type Campaign,
  type CampaignResult,
  endPrograms,
  runSeeds,
  type Simulator,
  unstartedPrograms,
  type ValidationMode,
} from "../conformance/simulation/index.ts";
import type { Files } from "../host/files.ts";
import { settingName } from "../language/ir/index.ts";
import {
  checksWithDetails,
  runsRecord,
  type SimulatedRuns,
  simulatedChecks,
  simulatedRunsText,
  totalOfSizes,
  walksRecord,
} from "../output/report/conformance/index.ts";
import { fileStyle } from "../output/report/index.ts";
import { type CodeVerdict, MessageJudge, type VerdictOptions } from "./code-verdict.ts";
import { inputModeOf, judgeSearch } from "./compare.ts";
import type { ComparisonRequest, NotCompared } from "./comparison-outcome.ts";
import { type Definition, type LoadedProtocol, type LoadedSystem, withSettings } from "./definition.ts";
import { usesFlags } from "./inherited-settings.ts";
import { maskedCampaign, maskedLogLine, maskFor } from "./masking.ts";
import type { RunOptions } from "./protocol-runs.ts";
import { comparisonOf } from "./searches.ts";
import { type CampaignOptions, prepareCampaign } from "./simulation.ts";
import { type ComparedSize, walkSizes } from "./system-walks.ts";

export interface SimulationOptions extends RunOptions, VerdictOptions, Pick<Protocol, "sizes"> {
  readonly seed?: number;
  readonly seeds?: number;
  readonly maxTime?: number;
  readonly validate?: ValidationMode;
  readonly continue?: boolean;
}

/** What changes in the options to repeat a failure. */
export interface Repetition {
  /** Absent if all runs must be made again. */
  readonly seed?: number;
  /** The parameters and fault budgets of its size, apart from those that the options have. */
  readonly size: NonNullable<Protocol["set"]>;
}

export interface SimulateContext extends Pick<ComparisonRequest, "onFailure"> {
  readonly files: Files;
  readonly runner: CheckerSupervisor;
  readonly syntax: OptionSyntax;
  /** Words a repetition as a command or as a call. */
  readonly again: (repetition: Repetition) => string;
  /** Makes the runs of `processes` somewhere else than in this process. */
  readonly runSeeds?: (
    simulator: Simulator,
    campaign: Campaign & { readonly runner: CheckerSupervisor },
    options: CampaignOptions,
  ) => Promise<CampaignResult | { readonly diagnostics: readonly Diagnostic[] }>;
}

export interface ProtocolRuns extends CodeVerdict<ReturnType<typeof runsRecord>> {
  readonly kind: "protocol";
  readonly runs: SimulatedRuns;
  /** With `traceOut`, the lines of the run's log. A run that was stopped has none. */
  readonly trace: readonly string[];
}

export interface SystemWalks extends CodeVerdict<ReturnType<typeof walksRecord>> {
  readonly kind: "system";
  readonly walked: readonly ComparedSize[];
}

interface Extent {
  readonly from: number;
  /** Undefined if only the time limit ends the runs. */
  readonly seeds: number | undefined;
  /** Whether one particular run was asked for. */
  readonly isOneRun: boolean;
}

const defaultSeeds = 100;

export async function runSimulate(
  given: Definition,
  options: SimulationOptions,
  context: SimulateContext,
): Promise<ProtocolRuns | SystemWalks | NotCompared> {
  const { seed, seeds = options.maxTime === undefined ? defaultSeeds : undefined } = options;
  const extent = { from: seed ?? 1, seeds, isOneRun: seed !== undefined && seeds === 1 };
  const diagnostics = conflictsIn(inputModeOf(given), options, context);
  if (diagnostics.length > 0) return { diagnostics };
  const definition = withSettings(given, { sizes: options.sizes });
  const judge = new MessageJudge(definition, options, context.syntax);
  return definition.kind === "system"
    ? walkSystem(definition, options, extent, judge, context)
    : simulateProtocol(definition, options, extent, judge, context).finally(() => endPrograms(definition.protocol));
}

const conflictsIn = (
  input: InputMode,
  options: SimulationOptions,
  { syntax }: SimulateContext,
): readonly Diagnostic[] => optionErrors("simulate", options, { input, syntax });

async function walkSystem(
  definition: LoadedSystem,
  options: SimulationOptions,
  extent: Extent,
  judge: MessageJudge,
  { files, runner, syntax, again, onFailure }: SimulateContext,
): Promise<SystemWalks | NotCompared> {
  const sizes = await walkSizes({ ...comparisonOf(definition, options), files, runner, syntax, onFailure }, extent);
  if (!("length" in sizes)) return sizes;
  const given = parseSettings(options.set, options.fault).value?.map(settingName) ?? [];
  const walked = sizes.map((one) => {
    const { seed, overlaps } = one.result.system!.coverage;
    const size = Object.fromEntries(Object.entries(one.set).filter(([name]) => !given.includes(name)));
    // Once calls overlap, a walk depends on those before it, and its timings on chance.
    const result = { ...one.result, again: again({ size, ...(!overlaps && !options.continue && { seed }) }) };
    return judgeSearch({ ...one, result }, judge);
  });
  const checks = [...walked.flatMap(({ result }) => checksWithDetails(result)), ...totalOfSizes(walked).ownChecks];
  const warnings = walked.flatMap(({ all }) => all);
  return { kind: "system", walked, ...judge.verdict(walksRecord(walked, extent.from, options), checks, warnings) };
}

async function simulateProtocol(
  definition: LoadedProtocol,
  options: SimulationOptions,
  { from, seeds, isOneRun }: Extent,
  judge: MessageJudge,
  context: SimulateContext,
): Promise<ProtocolRuns | NotCompared> {
  const { files, runner, syntax } = context;
  const campaignOptions = { ...options, isOneRun, usesFlags: usesFlags(definition.file, syntax), watch: runner };
  const prepared = runner.runBriefly(() => prepareCampaign(definition, campaignOptions, files));
  if ("stop" in prepared) return prepared.stop;
  if ("diagnostics" in prepared.value) return prepared.value;
  const { simulator, model, sizes, validate } = prepared.value;
  const { missing, isModelDriven } = simulator;
  const diagnostics = [
    ...conflictsIn(isOneRun ? "on a single run" : "on several runs", options, context),
    ...(isModelDriven ? conflictsIn("on runs that the model drives", options, context) : []),
  ];
  if (diagnostics.length > 0) return { diagnostics };

  const began = runner.environment.now();
  const lines: string[] = [];
  const write = options.traceOut === undefined ? undefined : (line: string) => lines.push(line);
  const campaign = { from, seeds, runner, sizes, validate, write };
  const found = await (context.runSeeds ?? runSeeds)(simulator, campaign, campaignOptions);
  if ("diagnostics" in found) return found;
  const unstarted = unstartedPrograms(definition.protocol);
  if (unstarted.length > 0) return { diagnostics: unstarted };

  const { name: code, file } = definition;
  const mask = maskFor(model, code, file);
  const result = maskedCampaign(found, mask);
  const { failure } = result;
  const facts = { code, file, model, from, result, missing, isModelDriven, syntax };
  const checks = simulatedChecks(facts);
  const { ofCode, warnings, failing } = judge.judge({
    ofCode: result.warnings,
    ofModel: model.warnings,
    suite: checks[0]!,
  });
  const runs: SimulatedRuns = {
    ...{ ...facts, result: { ...result, warnings: ofCode }, failing },
    seconds: (runner.environment.now() - began) / 1000,
    again: context.again({ seed: failure?.seed ?? from, size: failure?.size?.set ?? {} }),
  };
  const details = () => simulatedRunsText(runs, fileStyle);
  const detailed = checks.map((check, at) => ({ ...check, details, ...(at === 0 && { seconds: runs.seconds }) }));
  return {
    ...{ kind: "protocol", runs, ...judge.verdict(runsRecord(runs, options), detailed, warnings) },
    // The first line is the header, which has nothing from the code.
    trace: (failure?.trace ?? lines).map((line, at) => (at === 0 ? line : maskedLogLine(line, mask))),
  };
}
