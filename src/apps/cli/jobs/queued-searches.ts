/** The client's side of `compare --queue`: each named search is a job, and the results are taken in their order. */
import { isDeepStrictEqual } from "node:util";
import * as z from "zod/v4";
import { sumOfCoverage } from "../../../host/coverage/sum.ts";
import type { Host } from "../../../host/host.ts";
import { type CoveredFile, shownTraceOf } from "../../../output/report/conformance/index.ts";
import { codeSupervisor } from "../../../runs/code-supervisor.ts";
import {
  type ComparedFile,
  type ComparisonRequest,
  compareFile,
  type PreparedComparison,
} from "../../../runs/comparison.ts";
import { compareSearches, type SearchesRequest, type SearchOptions } from "../../../runs/searches.ts";
import type { RecordedProtocol } from "../invocation/load-code.ts";
import { decodeGraph } from "./object-graph.ts";
import type { OrderedBatch } from "./ordered-batch.ts";
import { protocolResultSchema, searchBatchSchema } from "./protocol-jobs.ts";
import { localPath, referToProtocol, validateQueuedProtocol } from "./protocol-reference.ts";
import { withQueue } from "./session.ts";

export interface QueuedSearchOptions extends SearchOptions {
  readonly queue: string;
  readonly uncompared?: readonly string[];
  readonly measuresCoverage: boolean;
  /** Whether counterexamples will be drawn, which needs the states behind them. */
  readonly isDrawn: boolean;
}

interface SearchJobResult {
  readonly outcome: Awaited<ReturnType<PreparedComparison["run"]>>;
  readonly coverage: readonly (Pick<CoveredFile, "functions"> & { portablePath: string; text: string })[];
}

const resultOutline = z.object({
  outcome: z.union([
    z.object({ limit: z.enum(["time", "memory"]) }),
    z.object({ problem: z.string() }),
    z.object({
      result: z.object({ checks: z.array(z.unknown()).min(1), statistics: z.object({ pairs: z.number() }) }),
    }),
  ]),
  coverage: z.array(z.unknown()),
});

/** A worker starts its clock later than the client. This is how long to wait for what it had found at the time limit. */
const graceSeconds = 3;

/** Like `compareSearches`, with the searches running on workers. Also returns their coverage, if that was asked for. */
export async function compareInQueue(
  definition: RecordedProtocol,
  request: SearchesRequest,
  options: QueuedSearchOptions,
  host: Host,
) {
  const diagnostic = validateQueuedProtocol(definition);
  if (diagnostic) return { diagnostic };
  const { reference, refusalOf, localize } = referToProtocol(definition, options.uncompared, host);
  const { names, runner } = request;
  const coverage: CoveredFile[] = [];
  return withQueue(options.queue, host, runner.secondsLeft, async (session) => {
    let batch: OrderedBatch | undefined;
    const submit = () => {
      const { measuresCoverage } = options;
      const maxTime = runner.secondsLeft;
      const shared = searchBatchSchema.parse({
        kind: "searches",
        protocol: reference,
        names,
        measuresCoverage,
        maxTime,
        options,
      });
      const size = Math.max(1, names.length);
      const jobs = Array.from({ length: size }, (_, search) => [String(search), { search }] as const);
      return session.submit({ shared, jobs, size, refusalOf, isLast: (result) => Object(result).isViolated === true });
    };
    const runSearch: SearchesRequest["runSearch"] = async ({ job }, question, at) => {
      const decode = (json: unknown) => {
        const { graph, warnings } = localize(protocolResultSchema.parse(json));
        const decoded = decodeGraph(graph, job) as SearchJobResult;
        resultOutline.parse(decoded);
        if ("result" in decoded.outcome && warnings.length > 0) {
          const { statistics } = decoded.outcome.result;
          Object.assign(statistics, { warnings: [...(statistics.warnings ?? []), ...warnings] });
        }
        return decoded;
      };
      const name = [definition.name, ...(question.search ? [`search ${question.search.name}`] : [])].join(", ");
      batch ??= submit();
      const jobs = batch;
      const waited = await runner.attempt((watch) => jobs.take(String(at), name, watch, decode), { graceSeconds });
      if ("stop" in waited) return waited.stop;
      const { outcome } = waited.value;
      for (const { portablePath, text, functions } of waited.value.coverage)
        coverage.push({ source: { path: localPath(portablePath, definition), text }, functions });
      if (!("result" in outcome)) return outcome;
      return options.isDrawn ? withCourse(outcome, question, host) : outcome;
    };
    const searched = await compareSearches({ ...request, runSearch });
    return { searched, coverage: sumOfCoverage(coverage) };
  });
}

/**
 * Adds the states behind a worker's counterexample by replaying it here. If the replay takes another path, the search is
 * repeated instead. The verdict stands in any case.
 */
async function withCourse(compared: ComparedFile, question: ComparisonRequest, host: Host): Promise<ComparedFile> {
  const wanted = shownTraceOf(compared.result);
  if (!wanted) return compared;
  const runner = codeSupervisor(host);
  try {
    for (const replay of new Set([compared.replaySteps, undefined])) {
      const again = await compareFile({ ...question, replay, runner });
      const found = "result" in again ? shownTraceOf(again.result) : undefined;
      if (!found || found.title !== wanted.title || !isDeepStrictEqual(found.rows, wanted.rows)) continue;
      Object.assign(wanted, { course: found.course });
      break;
    }
  } finally {
    runner.end();
  }
  return compared;
}
