/** Generates load: many concurrent clients, each performing random operations one at a time. */
import { setImmediate as nextTurn } from "node:timers/promises";
import { RefusedError } from "./attempts.ts";
import type { LoadArguments } from "./load-arguments.ts";
import type { Worker } from "./worker.ts";

export interface LoadResult {
  readonly done: number;
  /** The milliseconds that each answered operation took, including its retries. */
  readonly latencies: readonly number[];
  /** Operations that timed out. They may have taken effect. */
  readonly unknown: number;
  /** For each operation that the workload ended with `client.fail`, its reason. */
  readonly failures: readonly string[];
  /** Operations that a node refused, and that had no effect. */
  readonly refused: number;
  /** The last refusal, in words. */
  readonly refusal: string | undefined;
  /** Operations that the workload skipped. */
  readonly passed: number;
  /** Operations that were never started. */
  readonly left: number;
  /**
   * True if they were not started because no operation completed while another one timed out or failed; false if the
   * clients ran out.
   */
  readonly isUnresponsive: boolean;
}

/** Summarizes latencies by their median, 99th percentile (both by nearest rank) and maximum. */
export function describeLatencies(latencies: readonly number[]): string {
  const sorted = Float64Array.from(latencies).sort();
  const at = (share: number) => `${sorted[Math.ceil(share * sorted.length) - 1]?.toFixed(1)} ms`;
  return `latency: median ${at(0.5)}, 99th percentile ${at(0.99)}, maximum ${at(1)}`;
}

/** A workload may end an operation without a request. Its client must then still let signals be handled. */
const operationsPerTurn = 100;

/** `addWorker` supplies a replacement for a client that got no answer. */
export async function runLoad(
  { operations, shape }: LoadArguments,
  workers: readonly Worker[],
  addWorker: () => Worker | undefined,
): Promise<LoadResult> {
  let [left, done, unknown, skipped, isUnresponsive] = [operations, 0, 0, 0, false];
  let refused = 0;
  let refusal: string | undefined;
  const latencies: number[] = [];
  const failures: string[] = [];
  const work = async (first: Worker) => {
    let count = 0;
    for (let worker: Worker | undefined = first; worker && left > 0 && !isUnresponsive; ) {
      worker.isReserved = true;
      left--;
      const before = done;
      const from = performance.now();
      const result = await worker.perform(undefined, shape).catch((problem: unknown) => {
        if (!(problem instanceof RefusedError)) throw problem;
        [refusal] = problem.lines;
        return problem.isDefinite ? problem : undefined;
      });
      if (result instanceof RefusedError) refused++;
      else if (result !== undefined) done = latencies.push(performance.now() - from);
      else if (worker.isRetired) {
        if (worker.failure === undefined) unknown++;
        else failures.push(worker.failure);
        isUnresponsive ||= done === before;
      } else skipped++;
      if (++count % operationsPerTurn === 0) await nextTurn();
      worker.isReserved = false;
      if (worker.isRetired && left > 0 && !isUnresponsive) worker = addWorker();
    }
  };
  const ends = await Promise.allSettled(
    workers.map((worker) =>
      work(worker).catch((problem) => {
        // An error in the workload affects all clients, so stop them all.
        isUnresponsive = true;
        throw problem;
      }),
    ),
  );
  for (const end of ends) if (end.status === "rejected") throw end.reason;
  return { done, latencies, unknown, failures, refused, refusal, passed: skipped, left, isUnresponsive };
}
