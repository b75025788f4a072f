/**
 * Prepares the models for running a protocol: the configuration that its definition and the command line select, and
 * variants of it with larger exploration bounds.
 */

import type { Diagnostic } from "../base/source/index.ts";
import { type Job, parseSettings, settingTexts } from "../checker/driver/index.ts";
import {
  validateByzantineImplementations,
  validateComparison,
  validateMatching,
  validateMessages,
} from "../conformance/compare/index.ts";
import {
  type ClusterSize,
  hasRules,
  type Models,
  type Simulator,
  simulatorOf,
  type ValidationSetup,
} from "../conformance/simulation/index.ts";
import { createLibrary, type Files } from "../host/files.ts";
import { configOf } from "../host/model-path.ts";
import { link, type Model } from "../language/ir/index.ts";
import { boundingParameters, growProblem } from "../traces/logs/index.ts";
import { describeDefinitionError } from "./comparison.ts";
import type { LoadedProtocol } from "./definition.ts";
import { designScopeOf, validateUnchecked } from "./design-check.ts";
import { suitedGrow, validateSequences } from "./inherited-settings.ts";
import { jobForCode, jobsOf, sourceOf, warningsOfJob } from "./jobs.ts";
import { resized, type Sizes, sizesIn } from "./node-count.ts";
import { objectOfProtocol } from "./objects.ts";
import { validationSettings } from "./validation-settings.ts";

export interface RunOptions {
  readonly config?: string;
  readonly set: readonly string[];
  /** Replaces the definition's `grow`. */
  readonly grow?: readonly string[] | undefined;
  /** See `ModelSource`. */
  readonly usesFlags?: boolean | undefined;
  readonly fault: readonly string[];
  /** The number of nodes, whichever parameter of the model controls it. */
  readonly nodes?: number;
  /** The number of nodes including singleton processes, if the user counted those too. */
  readonly nodesInAll?: number | undefined;
  /** The file to write a run's trace to. */
  readonly traceOut?: string;
  /** Set if runs are to be validated against the model. */
  readonly validation?: Pick<ValidationSetup, "checkpoint"> | undefined;
}

export interface ProtocolModels extends Models {
  readonly sizes: Sizes;
  /** Returns the model with further overrides. */
  withOverrides(set: ClusterSize["set"]): Model | { readonly diagnostics: readonly Diagnostic[] };
}

/** Returns a simulator for the protocol, or diagnostics that explain why it cannot be simulated. */
export function prepareRuns(
  definition: Pick<LoadedProtocol, "model" | "protocol"> & { readonly file?: string },
  options: RunOptions,
  files: Files,
):
  | { readonly simulator: Simulator; readonly model: Model; readonly models: ProtocolModels }
  | { readonly diagnostics: readonly Diagnostic[] } {
  const { processes, workload, goal } = definition.protocol;
  const models = protocolModels(definition, options, files);
  if ("diagnostics" in models) return models;
  const { model } = models;
  const usageError = (message: string, hint?: string) => ({
    diagnostics: [{ rule: "usage" as const, message, ...(hint === undefined ? {} : { hint }) }],
  });
  const problem =
    validateComparison(model, processes) ??
    validateByzantineImplementations(model, definition.protocol) ??
    validateMessages(model, definition.protocol) ??
    validateSequences(model, definition.protocol) ??
    validateMatching(model, definition.protocol);
  if (problem !== undefined) return usageError(problem);
  const loaded = objectOfProtocol(definition, files);
  if (loaded && !loaded.value) return { diagnostics: loaded.diagnostics };
  const isTraced = options.traceOut !== undefined;
  let simulator: Simulator;
  try {
    simulator = simulatorOf(definition.protocol, { ...models, specification: loaded?.value, isTraced });
  } catch (error) {
    return usageError(describeDefinitionError(error).problem);
  }
  const unreachable = simulator.isModelDriven ? validateComparison(model, processes, goal) : undefined;
  if (unreachable !== undefined) return usageError(unreachable);
  if (simulator.isModelDriven && workload)
    return usageError(
      `${model.name} has shared memory, or Byzantine processes without \`byzantine\`; only the model can simulate those, which is not possible with a \`workload\``,
      "remove `workload`, so that the model also drives the clients",
    );
  if (!simulator.isModelDriven && !isTraced && !hasRules(definition.protocol))
    return usageError(
      "these runs would check nothing: the definition has a `workload` but no properties",
      "add `object` (linearizability), `properties` (invariants), `output` (the final result) or `goal` (progress), or remove `workload` to check the code against the model",
    );
  return { simulator, model, models };
}

export function protocolModels(
  { model: path, protocol }: Pick<LoadedProtocol, "model" | "protocol">,
  { config = configOf(protocol), set, grow: named, usesFlags, fault, nodes, nodesInAll, validation }: RunOptions,
  files: Files,
): ProtocolModels | { readonly diagnostics: readonly Diagnostic[] } {
  const defined = { ...protocol.set, ...protocol.runs };
  const jobs = new WeakMap<Model, Job>();
  const lowered = (
    more: readonly string[],
    given = set,
    faults = fault,
  ): Model | { readonly diagnostics: readonly Diagnostic[] } => {
    const wanted = { config, set: defined, settings: [...given, ...more], faults };
    // Runs never pack model states, so sets may be large.
    const found = jobsOf(path, { ...wanted, largeSets: true, isForCode: true }, files);
    if ("diagnostics" in found) return found;
    const job = jobForCode(found.jobs, Object.keys(protocol.processes));
    // The purpose of `runs` is to replace the small values of a configuration.
    const warnings = warningsOfJob(job, { ...wanted, set: protocol.runs }, config !== configOf(protocol));
    const model = { ...job.model, warnings };
    jobs.set(model, job);
    return model;
  };
  // A setting may be valid only after resizing: three traitors need more than four generals.
  const first = lowered([], nodes === undefined ? set : []);
  if ("diagnostics" in first) return first;
  const program = link(path, createLibrary(files)).value;
  const unit = program?.units.find(({ name }) => name.text === first.name);
  const sizes = unit ? sizesIn(unit, first) : new Map<string, readonly string[]>();
  const system = { usual: first, sizes, processes: protocol.processes, given: set, lowered };
  const wanted = nodes === undefined ? { settings: [], model: first } : resized(system, nodes, nodesInAll);
  if ("diagnostics" in wanted) return wanted;
  const { settings: size, model } = wanted;
  // Parameters that the definition sets in `runs` are exact values, not exploration bounds.
  const own = Object.keys(protocol.runs ?? {});
  const grow = named ?? suitedGrow(protocol, path, files);
  const problem =
    growProblem(grow, model, sourceOf(jobs.get(model)!, grow)) ?? validateUnchecked(jobs.get(model)!, protocol);
  if (problem !== undefined) return { diagnostics: [{ rule: "usage", message: problem }] };
  // A number that `grow` does not list is a rule, so a trace has to record it.
  const rules = model.parameters.flatMap(({ name, shown }) =>
    grow && !grow.includes(name) && Number.isSafeInteger(Number(shown)) ? name : [],
  );
  const bounding = new Set(
    [...(unit ? boundingParameters(unit) : [])].filter((name) => ![...own, ...rules].includes(name)),
  );
  const validationSetup = (): ValidationSetup | undefined => {
    const selected = jobsOf(
      path,
      { config, set: defined, settings: [...set, ...size], faults: fault, largeSets: true, isForCode: true },
      files,
    );
    if (!program || !unit || "diagnostics" in selected) return undefined;
    const texts = settingTexts(defined);
    const overrides = parseSettings([...texts.set, ...texts.fault, ...set], fault).value ?? [];
    // A header omits these, although they do not grow.
    const pinned = model.parameters.flatMap(({ name, shown }) =>
      bounding.has(name) && (!grow || !Number.isSafeInteger(Number(shown))) ? name : [],
    );
    const settings = validationSettings(
      unit,
      model,
      [...selected.jobs[0].configuration.settings, ...overrides],
      pinned,
    );
    return { ...validation, program, unit, settings, usesFlags };
  };
  return {
    model,
    source: { ...sourceOf(jobs.get(model)!, grow), usesFlags },
    design: designScopeOf(jobs.get(model)!, protocol),
    bounding,
    grow,
    sizes,
    validation: validation && validationSetup(),
    withOverrides(overrides) {
      const texts = settingTexts(overrides);
      return lowered([...size, ...texts.set], set, [...fault, ...texts.fault]);
    },
    sized(counts) {
      const settings = [...counts].map(([kind, count]) => {
        const [name, ...others] = sizes.get(kind) ?? [];
        return name === undefined || others.length > 0 ? undefined : `${name}=${count}`;
      });
      if (settings.includes(undefined)) return undefined;
      const found = lowered([...size, ...settings.filter((setting) => setting !== undefined)]);
      return "diagnostics" in found ? undefined : found;
    },
  };
}
