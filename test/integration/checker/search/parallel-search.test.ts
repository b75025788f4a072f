/**
 * Tests the parallel search. Several workers must give the same statistics, verdict and trace as one, and a worker that
 * exits must cause an error instead of a hang.
 */
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import {
  type CompiledSearchOptions,
  type Report,
  type StartWorker,
  searchCompiled,
  type Task,
} from "../../../../src/checker/search/index.ts";
import { realTime, supervised } from "../../../supervised.ts";
import { type Toy, toyEngine, toyMachine } from "../../../unit/checker/engine/toy.ts";
import { bundleWorker, type WorkerBundle } from "../../../unit/checker/search/worker-bundle.ts";

let bundle: WorkerBundle;
beforeAll(async () => {
  bundle = await bundleWorker();
});
afterAll(() => bundle.end());

async function run(toy: Toy, workers: number, options: Partial<CompiledSearchOptions> = {}) {
  const result = await searchCompiled(toyMachine(toy), toyEngine(toy), {
    watch: supervised(realTime),
    memoryBytes: 2 ** 30,
    seed: 7,
    workers,
    startWorker: bundle.startWorker,
    spreadFrom: 200,
    ...options,
  });
  if (result.kind !== "done") throw new Error("crowded");
  return { ...result.outcome, statistics: { ...result.outcome.statistics, seconds: 0 } };
}

describe("several workers", () => {
  const large: Toy = { counters: 6, limit: 9 };
  it.each<[string, Toy]>([
    ["there is no violation", large],
    ["an invariant is violated", { ...large, badSum: 20 }],
    ["the last state is a deadlock", { counters: 4, limit: 9, terminal: false }],
    ["a step fails", { ...large, failingSum: 12 }],
    ["a `reachable` property is satisfied", { ...large, wantedSum: 30, maxSum: 40, cutSum: 35 }],
  ])("agree with one worker when %s", async (_name, toy) => {
    const alone = await run(toy, 1);
    for (const workers of [2, 3, 8]) expect(await run(toy, workers)).toEqual(alone);
  });

  it("respect the time limit while the trace to a violation is being reconstructed", async () => {
    // The clock is frozen until a violation is found, and then jumps past the limit.
    let found = false;
    let seconds = 10;
    const toy = { ...large, badSum: 20 };
    const now = () => {
      if (found) seconds += 1;
      return found ? 1000 * seconds : 0;
    };
    const start = bundle.startWorker;
    const startWorker: StartWorker = <Order, Sent>(task: Task) => {
      const worker = start<Order, Sent>(task);
      const onReport: typeof worker.onReport = (handler) =>
        worker.onReport((report) => {
          found ||= (report as Report).events.length > 0;
          handler(report);
        });
      return { ...worker, onReport };
    };
    const outcome = await run(toy, 2, { startWorker, watch: supervised({ ...realTime, now }, { maxTime: 5 }) });
    expect(outcome).toMatchObject({ kind: "inconclusive", limit: "time", found: ["Good"] });
  });

  it("stop when memory runs out", async () => {
    const outcome = await run({ counters: 7, limit: 9 }, 3, { memoryBytes: 8 * 2 ** 20 });
    expect(outcome).toMatchObject({ kind: "inconclusive", limit: "memory" });
  });

  it("stop at once when they are interrupted", async () => {
    let paused = 0;
    const toy = { counters: 8, limit: 9 };
    const options = {
      watch: supervised(realTime, { stopsIf: () => ++paused > 6 }),
      memoryBytes: 2 ** 31,
      seed: 1,
      workers: 2,
      startWorker: bundle.startWorker,
    };
    const result = await searchCompiled(toyMachine(toy), toyEngine(toy), options);
    expect(result).toMatchObject({ kind: "done", outcome: { kind: "inconclusive", limit: "interrupted" } });
    expect("outcome" in result && result.outcome.statistics.states, "of 10⁸").toBeLessThan(5e7);
  });

  it("fail the search when one of them exits", async () => {
    const start = bundle.startWorker;
    const dying: StartWorker = <Order, Sent>(task: Task) => {
      const worker = start<Order, Sent>(task);
      return {
        ...worker,
        onEnd: (handler: (reason: string) => void) => void setTimeout(() => handler("it was killed"), 50),
      };
    };
    await expect(run({ counters: 8, limit: 9 }, 2, { startWorker: dying })).rejects.toThrow(
      /a worker exited unexpectedly after the pool had found \d+ states.*killed/,
    );
    const failing: StartWorker = (task) => {
      if (task.kind !== "search") return start(task);
      const program = { ...task.assignment.program, seed: Number.NaN };
      return start({ ...task, assignment: { ...task.assignment, program } });
    };
    await expect(run(large, 2, { startWorker: failing })).rejects.toThrow(/a worker exited unexpectedly/);
  });
});
