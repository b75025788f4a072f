/** Runs one search of `compare` on a worker, with the functions that a local run uses. */

import { assert } from "../../../base/support/index.ts";
import { type CheckerEnvironment, memoryFor } from "../../../checker/driver/index.ts";
import type { DivergenceExplanation } from "../../../conformance/compare/index.ts";
import type { CoverageRecorder } from "../../../host/coverage/recorder.ts";
import { MemoryGuard } from "../../../host/memory-guard.ts";
import { codeSupervisor } from "../../../runs/code-supervisor.ts";
import { type ComparedFile, prepareComparison } from "../../../runs/comparison.ts";
import { comparisonOf, questionsOf } from "../../../runs/searches.ts";
import { encodeGraph } from "./object-graph.ts";
import { type ProtocolResult, type SearchBatch, searchJobSchema } from "./protocol-jobs.ts";
import { portablePath, type WorkerProtocol } from "./protocol-reference.ts";

export async function runSearchJob(
  given: unknown,
  batch: SearchBatch,
  { definition, files }: WorkerProtocol,
  recorder: CoverageRecorder | undefined,
  environment: CheckerEnvironment,
): Promise<ProtocolResult> {
  const { search, maxTime = batch.maxTime } = searchJobSchema.parse(given);
  const runner = codeSupervisor(environment, { maxTime });
  const shared = { ...comparisonOf(definition, batch.options), files, runner, onCalls: recorder?.add };
  const question = questionsOf(shared, batch.names)[search];
  if (!question) throw new Error("the batch has no such search");
  const prepared = prepareComparison(question);
  if ("limit" in prepared) return { graph: encodeGraph({ outcome: prepared, coverage: [] }) };
  if (!("run" in prepared))
    throw new Error("problem" in prepared ? prepared.problem : prepared.diagnostics[0]?.message);
  runner.memory = new MemoryGuard(memoryFor(batch.options, environment));
  const started = environment.now();
  const found = await prepared.run().finally(runner.end);
  const outcome = "result" in found ? asData(found, (environment.now() - started) / 1000) : found;
  const measured = recorder?.measure(Object.values(definition.protocol.processes), definition.file) ?? [];
  const coverage = measured.map(({ source, functions }) => ({
    portablePath: portablePath(source.path, definition),
    text: source.text,
    functions,
  }));
  const isViolated = "result" in outcome && ["violated", "error"].includes(outcome.result.kind);
  return { graph: encodeGraph({ outcome, coverage }, prepared.job), isViolated };
}

const withoutCourse = (explanation: DivergenceExplanation | undefined) =>
  explanation && { ...explanation, course: undefined };

/** Drops the product states behind a result. Its checks and explanations say everything about them that is reported. */
function asData({ result, divergenceContext: _context, ...compared }: ComparedFile, seconds: number): ComparedFile {
  assert(!result.system, "a worker runs only `processes`");
  const { divergence: _divergence, divergenceContext: _same, goal, firstCut, ...statistics } = result.statistics;
  const explanation = withoutCourse(result.explanation);
  return {
    ...compared,
    result: {
      ...result,
      seconds,
      explanation,
      statistics: {
        ...statistics,
        goal: { ...goal, givenUp: undefined },
        firstCut: firstCut && { bound: firstCut.bound },
        explanation,
        undecidedStep: withoutCourse(statistics.undecidedStep),
        undecidedGoalExplanation: withoutCourse(statistics.undecidedGoalExplanation),
      },
    },
  };
}
