/** Tests `WorkerPool` with fake workers that respond only when the test says so. */
import { describe, expect, it } from "vitest";
import { Cancelled } from "../../../../src/base/support/index.ts";
import type { Worker } from "../../../../src/checker/search/generic/worker.ts";
import { type PollResult, WorkerPool } from "../../../../src/checker/search/generic/worker-pool.ts";

class FakeWorker implements Worker<number, string> {
  readonly requests: number[] = [];
  isTerminated = false;
  respond: (response: string) => void = () => {};
  exit: (reason: string) => void = () => {};

  send(request: number): void {
    this.requests.push(request);
  }

  onReport(handler: (response: string) => void): void {
    this.respond = handler;
  }

  onEnd(handler: (reason: string) => void): void {
    this.exit = handler;
  }

  async end(): Promise<void> {
    this.isTerminated = true;
  }
}

function setUp() {
  const workers = [new FakeWorker(), new FakeWorker()] as const;
  const pool = new WorkerPool(2, (index) => workers[index]!);
  const responses: string[] = [];
  const broadcast = (poll: (done: Promise<unknown>) => Promise<PollResult>) =>
    pool.broadcast({
      request: (index) => 10 + index,
      onResponse: (response, index) => void responses.push(`${index}: ${response}`),
      poll,
    });
  return { workers, pool, responses, broadcast };
}

describe("a worker pool", () => {
  it("sends each request to the least busy worker", async () => {
    const { workers, pool } = setUp();
    pool.ask(1);
    const second = pool.ask(2);
    workers[1].respond("two");
    pool.ask(3);
    expect(await second).toBe("two");
    expect(workers.map(({ requests }) => requests)).toEqual([[1], [2, 3]]);
  });

  it("broadcasts to every worker and passes on the responses as they arrive", async () => {
    const { workers, responses, broadcast } = setUp();
    const finished = broadcast((done) => done.then(() => "continue"));
    workers[1].respond("b");
    workers[0].respond("a");
    await finished;
    expect(workers.map(({ requests }) => requests)).toEqual([[10], [11]]);
    expect(responses).toEqual(["1: b", "0: a"]);
  });

  it("rejects the broadcast and later requests when a worker exits", async () => {
    const { workers, pool, broadcast } = setUp();
    const finished = broadcast(async () => "continue");
    workers[0].exit("killed");
    await expect(finished).rejects.toThrow("a worker exited unexpectedly: killed");
    await expect(pool.ask(1)).rejects.toThrow("a worker exited unexpectedly: killed");
  });

  it("gives up on workers that ignore a request to stop", async () => {
    await expect(setUp().broadcast(async () => "stopping")).rejects.toBeInstanceOf(Cancelled);
  });

  it("terminates the workers without waiting for responses", async () => {
    const { workers, broadcast } = setUp();
    await broadcast(async () => "terminate");
    expect(workers.map(({ isTerminated }) => isTerminated)).toEqual([true, true]);
  });
});
