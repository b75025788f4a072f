/**
 * Tests the parallel search. Several workers must give the same statistics, verdict and trace as one, and a worker that
 * exits must cause an error instead of a hang.
 */
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from "vitest";
import { Explorer } from "../../../../src/checker/search/compiled/explorer.ts";
import {
  type CompiledSearchOptions,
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
afterEach(() => void vi.restoreAllMocks());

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
  ])("agree with one worker when %s", { tags: "slow" }, async (_name, toy) => {
    const alone = await run(toy, 1);
    for (const workers of [2, 3, 8]) expect(await run(toy, workers)).toEqual(alone);
  });

  it("find the trace in one search, of which the helpers do a part", async () => {
    const merge = vi.spyOn(Explorer.prototype, "merge");
    const startLevel = vi.spyOn(Explorer.prototype, "startLevel");
    expect(await run({ ...large, badSum: 20 }, 2)).toMatchObject({ violations: [{ depth: 21 }] });
    expect(startLevel).toHaveBeenCalledTimes(21);
    expect(merge).toHaveBeenCalled();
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

  it("fail the search when one of them exits after it has done a part", async () => {
    let exit: (reason: string) => void;
    const startWorker: StartWorker = <Order, Sent>(task: Task) => ({
      ...bundle.startWorker<Order, Sent>(task),
      onEnd(handler) {
        exit = handler;
      },
    });
    const merge = vi.spyOn(Explorer.prototype, "merge");
    // The exit of a thread is an event, so it arrives when the search yields.
    const yieldToEventLoop = async () => {
      if (merge.mock.calls.length > 0) exit("it was killed");
    };
    const watch = supervised({ ...realTime, yieldToEventLoop });
    await expect(run({ counters: 8, limit: 9 }, 2, { startWorker, watch })).rejects.toThrow(
      /a worker exited unexpectedly.*killed/,
    );
  });

  it("fail the search when one of them exits as it starts", async () => {
    const start = bundle.startWorker;
    const failing: StartWorker = (task) => {
      if (task.kind !== "search") return start(task);
      const program = { ...task.assignment.program, seed: Number.NaN };
      return start({ ...task, assignment: { ...task.assignment, program } });
    };
    await expect(run(large, 2, { startWorker: failing })).rejects.toThrow(/a worker exited unexpectedly/);
  });
});
