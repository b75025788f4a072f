/** Checks a definition with `system` against a loaded model, for `compare`, `simulate` and their library functions. */

import type { Diagnostic } from "../base/source/index.ts";
import { recordVariables } from "../base/support/index.ts";
import type { Job } from "../checker/driver/index.ts";
import { createMachine } from "../checker/interpreter/index.ts";
import { Values } from "../conformance/compare/index.ts";
import { isProgramSystem, type System, serverPlanOf } from "../conformance/protocol/definition/index.ts";
import {
  bindSystem,
  checkSystem,
  defaultTimeout,
  type KnownResult,
  LifecycleError,
  type Method,
  Positions,
  ProgramRunner,
  requireAnswers,
  SetupError,
  statisticsOf,
  TooManyCandidates,
} from "../conformance/system/index.ts";
import { NodeCallGuard } from "../host/call-guard.ts";
import { createLibrary, type Files } from "../host/files.ts";
import { secretMask } from "../host/secrets.ts";
import { ServerRunner } from "../host/server/server-runner.ts";
import { link, settingName } from "../language/ir/index.ts";
import { comparisonResult } from "../output/report/conformance/index.ts";
import type { ComparedFile, ComparisonRequest, NotCompared, PreparedComparison } from "./comparison-outcome.ts";
import type { LoadedSystem } from "./definition.ts";
import { selectProperties, withDesignCheck } from "./design-check.ts";
import { type KnownTest, readKnownTests } from "./known-failures.ts";
import { maskedComparison, maskFor, ownFields } from "./masking.ts";

const defaultMaxCandidates = 10_000;

/** Replays a known failure with the settings of its own test. */
export type SavedReplay = (test: KnownTest) => Promise<NotCompared | ComparedFile>;

interface Subject {
  readonly system: System;
  readonly server: ServerRunner | undefined;
  readonly positions: Positions;
  readonly known: readonly KnownTest[];
}

/** The request's definition must have the settings of its search already. `warnings` are those about the model. */
export function prepareSystemComparison(
  request: ComparisonRequest<LoadedSystem>,
  job: Job,
  warnings: readonly Diagnostic[],
  replayAsSaved: SavedReplay,
): NotCompared | PreparedComparison {
  const { definition, files, runner } = request;
  const { system: given, settings } = definition;
  try {
    const program = isProgramSystem(given) ? new ProgramRunner(given, job.model, runner.cancellable) : undefined;
    const plan = serverPlanOf(given);
    // Saved calls are restored before a server starts.
    recordVariables(plan?.env ?? {});
    const server = plan && new ServerRunner(given as System, plan, job.model, files.packageFolder);
    const system = (program ?? server)?.system ?? (given as System);
    // A known failure that runs as a test must fail. Any other saved test has no use for the list.
    const known = readKnownTests(definition, files).filter(
      ({ calls }) => !request.replay || calls.join("\n") === request.replay.map(secretMask().restored).join("\n"),
    );
    const binding = bindSystem(job.model, system, declaredFaults(job, files));
    // A saved test repeats a known failure, which needs no more than its definition compared then.
    if (!request.replay) requireAnswers(job.model, system, binding);
    const limit = settings.maxMatchStates ?? defaultMaxCandidates;
    const positions = runner.runBriefly(() => new Positions(createMachine(job.model), binding, limit));
    if ("stop" in positions) return positions.stop;
    const run = () =>
      compare(request, job, { system, server, known, positions: positions.value }, replayAsSaved)
        .then((compared) => ({ ...compared, warnings }))
        .catch((error) => describeSetupError(error, program, server))
        .finally(() => program?.end());
    return { job, run };
  } catch (error) {
    return describeSetupError(error);
  }
}

function describeSetupError(error: unknown, program?: ProgramRunner, server?: ServerRunner): NotCompared {
  const output = error instanceof LifecycleError &&
    server?.output[0] !== undefined && { found: server.output.join("\n"), isFoundList: true };
  if (error instanceof SetupError)
    return { diagnostics: [program?.setupFailure ?? { ...error.diagnostic, ...output }] };
  if (!(error instanceof TooManyCandidates)) throw error;
  return { problem: "the model has too many initial states; make it smaller, or raise `maxMatchStates`" };
}

function declaredFaults({ path, model }: Job, files: Files): readonly string[] {
  const unit = link(path, createLibrary(files)).value?.units.find(({ name }) => name.text === model.name);
  return unit?.declarations.flatMap((one) => (one.kind === "fault" ? one.fault.text : [])) ?? [];
}

function methodOf({ replay, walks, seed = 1, definition }: ComparisonRequest<LoadedSystem>): Method {
  if (replay) return { kind: "replay", calls: replay.map(secretMask().restored) };
  return walks
    ? { kind: "walks", seed, seeds: walks.seeds }
    : { kind: "tours", seed, maxPositions: definition.settings.maxStates };
}

/** Tours are followed by a search of the design. The model of a walk is too large for that, so each step is checked instead. */
async function compare(
  request: ComparisonRequest<LoadedSystem>,
  job: Job,
  { system, server, positions, known }: Subject,
  replayAsSaved: SavedReplay,
): Promise<Omit<ComparedFile, "warnings">> {
  const { definition, runner, search } = request;
  const { settings, model: path } = definition;
  const method = methodOf(request);
  const { model: checked, ...scope } = selectProperties(job, settings.unchecked ?? []);
  const guard = new NodeCallGuard(system.timeout ?? defaultTimeout, runner);
  const found = await checkSystem({
    ...{ system, server, positions, method, guard, supervisor: runner },
    knownFailures: known,
    continues: request.continues === true,
    onFailure({ explanation }, seed) {
      runner.clear();
      return request.onFailure?.(maskFor(job.model, definition.name).data(explanation, ownFields), seed) ?? (() => {});
    },
    values: new Values(settings.values),
    accepted: [...(settings.accept ?? []), ...(request.accept ?? [])],
    properties: method.kind === "tours" ? [] : checked.properties,
  })
    .finally(() => server?.end())
    .finally(() => guard.close());
  const isSettled = method.kind === "replay" || found.failure || found.unfinished;
  const outcome = isSettled ? found : { ...found, known: await withSavedSettings(found.known, known, replayAsSaved) };
  const statistics = statisticsOf(outcome, positions);
  let result = comparisonResult(
    maskedComparison({
      ...{ code: definition.name, model: job.model, name: job.name, file: path, search },
      configuration: job.configuration.name,
      settings: job.settings.map(settingName),
      statistics,
      system: outcome,
      explanation: outcome.failure?.explanation,
      asked: { isReplay: method.kind === "replay", syntax: request.syntax ?? "flags" },
    }),
  );
  if (result.kind === "holds")
    result =
      method.kind === "tours"
        ? await withDesignCheck(result, job, settings, runner)
        : comparisonResult({ ...result, design: { ...scope, mayBeUnfinished: false, isSampled: true } });
  const { isComplete } = statistics;
  return { result, isComplete, replaySteps: outcome.findings[0]?.savedCalls };
}

/** Whether a known failure is fixed is decided at the sizes at which it was saved, which this search may not have. */
async function withSavedSettings(
  results: readonly KnownResult[],
  tests: readonly KnownTest[],
  replayAsSaved: SavedReplay,
): Promise<readonly KnownResult[]> {
  const settled: KnownResult[] = [];
  for (const [at, one] of results.entries()) {
    const { search, config, set } = tests[at]!.options;
    const again = one.result === "fails" && !(search ?? config ?? set) ? undefined : await replayAsSaved(tests[at]!);
    const [own] = (again && "result" in again && again.result.system?.known) || [];
    settled.push({ ...one, result: own?.result ?? one.result });
  }
  return settled;
}
