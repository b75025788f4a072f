/** Checks a definition with `system` against a loaded model, for `compare`, `simulate` and their library functions. */

import type { Job } from "../checker/driver/index.ts";
import { createMachine } from "../checker/interpreter/index.ts";
import { Values } from "../conformance/compare/index.ts";
import { isProgramSystem, realSystemOf, type System } from "../conformance/protocol/definition/index.ts";
import {
  bindSystem,
  checkSystem,
  defaultTimeout,
  type Method,
  Positions,
  ProgramRunner,
  SetupError,
  statisticsOf,
  TooManyCandidates,
} from "../conformance/system/index.ts";
import { NodeCallGuard } from "../host/call-guard.ts";
import { createLibrary, type Files } from "../host/files.ts";
import { secretMask } from "../host/secrets.ts";
import { link } from "../language/ir/index.ts";
import { comparisonResult } from "../output/report/conformance/index.ts";
import type { ComparedFile, ComparisonRequest, NotCompared, PreparedComparison } from "./comparison-outcome.ts";
import { selectProperties, withDesignCheck } from "./design-check.ts";
import { maskedComparison } from "./masking.ts";

const defaultMaxCandidates = 10_000;

/** The request's `protocol` must have the settings of its search already. */
export function prepareSystemComparison(request: ComparisonRequest, job: Job): NotCompared | PreparedComparison {
  const { protocol, files, runner } = request;
  try {
    const given = realSystemOf(protocol)!;
    const program = isProgramSystem(given) ? new ProgramRunner(given, job.model, runner.cancellable) : undefined;
    const system = program?.system ?? (given as System);
    const binding = bindSystem(job.model, system, declaredFaults(job, files));
    const limit = protocol.maxMatchStates ?? defaultMaxCandidates;
    const positions = runner.runBriefly(() => new Positions(createMachine(job.model), binding, limit));
    if ("stop" in positions) return positions.stop;
    const run = () =>
      compare(request, job, positions.value, system)
        .catch((error) => describeSetupError(error, program))
        .finally(() => program?.end());
    return { job, run };
  } catch (error) {
    return describeSetupError(error);
  }
}

function describeSetupError(error: unknown, program?: ProgramRunner): NotCompared {
  if (error instanceof SetupError) return { diagnostics: [program?.setupFailure ?? error.diagnostic] };
  if (!(error instanceof TooManyCandidates)) throw error;
  return { problem: "the model has too many initial states; make it smaller, or raise `maxMatchStates`" };
}

function declaredFaults({ path, model }: Job, files: Files): readonly string[] {
  const unit = link(path, createLibrary(files)).value?.units.find(({ name }) => name.text === model.name);
  return unit?.declarations.flatMap((one) => (one.kind === "fault" ? one.fault.text : [])) ?? [];
}

function methodOf({ replay, walks, seed = 1, protocol }: ComparisonRequest): Method {
  if (replay) return { kind: "replay", calls: replay.map(secretMask().restored) };
  return walks
    ? { kind: "walks", seed, seeds: walks.seeds }
    : { kind: "tours", seed, maxPositions: protocol.maxStates };
}

/** Tours are followed by a search of the design. The model of a walk is too large for that, so each step is checked instead. */
async function compare(
  request: ComparisonRequest,
  job: Job,
  positions: Positions,
  system: System,
): Promise<ComparedFile> {
  const { protocol, runner, path, search } = request;
  const method = methodOf(request);
  const { model: checked, ...scope } = selectProperties(job, protocol.unchecked ?? []);
  const guard = new NodeCallGuard(system.timeout ?? defaultTimeout, runner);
  const outcome = await checkSystem({
    ...{ system, positions, method, guard, supervisor: runner },
    values: new Values(protocol.values),
    properties: method.kind === "tours" ? [] : checked.properties,
  }).finally(() => guard.close());
  const statistics = statisticsOf(outcome, positions);
  let result = comparisonResult(
    maskedComparison({
      ...{ code: request.name ?? "the system", model: job.model, name: job.name, file: path, search },
      configuration: job.configuration.name,
      statistics,
      system: outcome,
      explanation: outcome.failure?.explanation,
      asked: {
        ...{ contractRules: 0, hasGoal: false, outputChecks: [], isPartial: false },
        isReplay: method.kind === "replay",
        syntax: request.syntax ?? "flags",
      },
    }),
  );
  if (result.kind === "holds")
    result =
      method.kind === "tours"
        ? await withDesignCheck(result, job, protocol, runner, false)
        : comparisonResult({ ...result, design: { ...scope, mayBeUnfinished: false, isSampled: true } });
  const { isComplete } = statistics;
  return { result, isComplete, replaySteps: outcome.savedCalls, warnings: job.model.warnings };
}
