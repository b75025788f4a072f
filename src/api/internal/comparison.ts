/** Checks a protocol's code against a model file. Shared by the `lockstep` function and the `compare` command. */

import type { Diagnostic } from "../../base/source/index.ts";
import {
  type ComparisonInput,
  compareWithModel,
  type DivergenceContext,
  type Stop,
  validateComparison,
  validateMessages,
} from "../../conformance/lockstep/index.ts";
import type { Protocol } from "../../conformance/protocol/definition/index.ts";
import { ImplementationError } from "../../conformance/protocol/runtime/index.ts";
import type { Files } from "../../node/files.ts";
import { configOf } from "../../node/model-path.ts";
import { type ComparisonResult, comparisonResult } from "../../output/report/conform/index.ts";
import { enlarged, jobsOf, type ModelChoice } from "./jobs.ts";

export interface ComparisonRequest extends Pick<ComparisonInput, "runner" | "legacy"> {
  readonly protocol: Protocol;
  /** The path of the model. */
  readonly path: string;
  /** Model settings that override the protocol's own. */
  readonly choice?: ModelChoice;
  readonly files: Files;
  /** The name of the implementation in reports. */
  readonly name?: string;
  /** A saved trace to replay instead of searching. */
  readonly replay?: readonly string[] | undefined;
  /** The hint to show when the limit on product states is reached. */
  readonly stateLimitHint: string;
}

export interface ComparedFile {
  readonly result: ComparisonResult;
  readonly isComplete: boolean;
  /** Warnings about the deprecated forms in the model. */
  readonly deprecations: readonly Diagnostic[];
  /** The trace to a violation, in the format of `replay`. */
  readonly replaySteps?: readonly string[] | undefined;
  readonly divergenceContext?: DivergenceContext | undefined;
}

/** Describes an error that a function of the definition raised before the first step. Any other error is rethrown. */
export function describeDefinitionError(error: unknown): { readonly problem: string } {
  if (!(error instanceof ImplementationError)) throw error;
  return { problem: [error.message, ...error.details.map((line) => line.replace(/\s+/g, " "))].join("; ") };
}

export async function compareFile(request: ComparisonRequest): Promise<
  | { readonly diagnostics: readonly Diagnostic[] }
  /** Why this code cannot be checked against this model, in one sentence. */
  | { readonly problem: string }
  /** A limit was reached before the search began. */
  | Stop
  | ComparedFile
> {
  const { protocol, path, choice, files, name, replay, runner, legacy, stateLimitHint } = request;
  const { set, processes, contract = {}, goal, partial } = protocol;
  const selection = { config: configOf(protocol), set, ...choice };
  const selected = runner.runBriefly(() => jobsOf(path, selection, files));
  if ("stop" in selected) return selected.stop;
  if ("diagnostics" in selected.value) return selected.value;
  const [job] = selected.value.jobs;
  const { model } = job;
  const problem = validateComparison(model, processes, goal) ?? validateMessages(model, protocol);
  if (problem !== undefined) return { problem };
  const larger = () => enlarged(job, selection, files);
  const outcome = await compareWithModel({ protocol, model, larger, replay, runner, legacy }).catch(
    describeDefinitionError,
  );
  if ("limit" in outcome || "problem" in outcome) return outcome;
  const { explanation, isComplete, replaySteps, divergenceContext } = outcome;
  const result = comparisonResult({
    code: name ?? Object.keys(processes).join(", "),
    model,
    name: job.name,
    file: path,
    configuration: job.configuration.name,
    statistics: outcome,
    explanation,
    asked: {
      contractRules: Object.keys(contract).length,
      hasGoal: goal !== undefined,
      isPartial: Boolean(partial),
      isReplay: replay !== undefined,
      progress: legacy?.progress,
      stateLimitHint,
    },
  });
  return { result, isComplete, replaySteps, divergenceContext, deprecations: model.deprecations };
}
