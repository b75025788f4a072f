/** Tests that the search behind the state chart can be stopped, even if the worker does not respond. */
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { ChartBuilder } from "../../../../src/apps/web/space/chart-builder.ts";
import { RemoteSpace } from "../../../../src/apps/web/space/remote.ts";
import { spaceOf } from "../../output/view/space-models.ts";

beforeEach(() => vi.useFakeTimers());
afterEach(() => vi.useRealTimers());

/** Starts a search in which each response takes `milliseconds`. */
function searching(milliseconds: number) {
  const { space } = spaceOf("model Counter state x: 0..999 = 0 action up when x < 999 { x += 1 }");
  const [remote, abandon] = [new RemoteSpace(), vi.fn()];
  remote.connection.value = {
    ask: (method, ...args) =>
      new Promise((resolve) => setTimeout(() => resolve(Reflect.apply(space[method], space, args)), milliseconds)),
    abandon,
  };
  const builder = new ChartBuilder(remote);
  builder.search(60);
  return { surveyor: builder, remote, abandon };
}

it("stops with a partial chart, and resumes from there", async () => {
  const { surveyor: builder, abandon } = searching(100);
  await vi.advanceTimersByTimeAsync(550);
  expect(builder.progress.value).toMatch(/^searching/);
  builder.stop();
  await vi.runAllTimersAsync();
  expect(builder.chart.value?.extent).toMatchObject({ end: undefined });
  builder.search(60);
  await vi.runAllTimersAsync();
  expect(builder.chart.value?.extent).toMatchObject({ states: 1000, end: "complete" });
  expect(abandon).not.toHaveBeenCalled();
});

it("abandons a worker that does not stop", async () => {
  const { surveyor: builder, abandon } = searching(1e6);
  builder.stop();
  await vi.advanceTimersByTimeAsync(2000);
  expect(abandon).toHaveBeenCalled();
});

it("ignores responses for a model that was closed", async () => {
  const { surveyor: builder, remote } = searching(100);
  remote.connection.value = undefined;
  await vi.runAllTimersAsync();
  expect([builder.chart.value, remote.failure.value]).toEqual([undefined, undefined]);
});
