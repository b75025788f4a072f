/**
 * Reproduces what examples/async/README.md says about each library without Lockstep: one fixed schedule, with fake
 * timers. This shows that the findings are not artefacts of `explore`.
 */
import { CircuitState, ConsecutiveBreaker, ConstantBackoff, circuitBreaker, handleAll, retry } from "cockatiel";
import PQueue from "p-queue";
import Redlock from "redlock";
import { afterEach, beforeEach, expect, it, vi } from "vitest";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const sleep = (ms, value) => new Promise((resolve) => setTimeout(resolve, ms, value));
const failAfter = (ms) => sleep(ms).then(() => Promise.reject(new Error("connection reset")));
const pass = (ms) => vi.advanceTimersByTimeAsync(ms);

it("p-queue starts the next job while one that has timed out still runs", async () => {
  const queue = new PQueue({ concurrency: 1, timeout: 50 });
  const events = [];
  const job = (name, ms) => async () => events.push(`${name} starts`) && events.push(await sleep(ms, `${name} ends`));
  const results = Promise.allSettled([queue.add(job("a", 100)), queue.add(job("b", 10))]);
  await pass(100);
  expect(events).toEqual(["a starts", "b starts", "b ends", "a ends"]);
  expect((await results).map(({ status }) => status)).toEqual(["rejected", "fulfilled"]);
});

it("cockatiel's retry repeats a call that failed after its effect", async () => {
  let sent = 0;
  const policy = retry(handleAll, { maxAttempts: 2, backoff: new ConstantBackoff(100) });
  const done = policy.execute(() => (++sent === 1 ? failAfter(1) : undefined));
  await pass(101);
  await done;
  expect(sent).toBe(2);
});

it("cockatiel's breaker starts a second trial if an older call fails during the first", async () => {
  const breaker = circuitBreaker(handleAll, { halfOpenAfter: 100, breaker: new ConsecutiveBreaker(1) });
  const call = (work) => void breaker.execute(work).catch(() => {});
  let trials = 0;
  breaker.onHalfOpen(() => trials++);
  call(() => failAfter(150));
  call(() => failAfter(1));
  await pass(110);
  call(() => sleep(1000));
  expect([breaker.state, trials]).toEqual([CircuitState.HalfOpen, 1]);
  await pass(150);
  call(() => sleep(1000));
  expect([breaker.state, trials]).toEqual([CircuitState.HalfOpen, 2]);
});

it("redlock's acquire never settles on a tie", async () => {
  const settled = vi.fn();
  const servers = [{ evalsha: async () => 1 }, { evalsha: async () => 0 }];
  new Redlock(servers, { retryCount: 0 }).acquire(["x"], 1000).then(settled, settled);
  await pass(60_000);
  expect([settled.mock.calls, vi.getTimerCount()]).toEqual([[], 0]);
});

it("redlock's acquire resolves with an expired lock", async () => {
  const lock = new Redlock([{ evalsha: () => sleep(1000, 1) }]).acquire(["x"], 1000);
  await pass(1000);
  expect((await lock).expiration).toBeLessThan(Date.now());
});

it("redlock's using leaves a timer behind if the routine ends during an extension", async () => {
  // The extension starts after 488 ms and takes 10.
  const used = new Redlock([{ evalsha: () => sleep(10, 1) }]).using(["x"], 1000, (signal) => sleep(480, signal));
  await pass(600);
  const signal = await used;
  expect([signal.aborted, vi.getTimerCount()]).toEqual([false, 1]);
  await pass(1000);
  expect(signal.aborted).toBe(true);
});
