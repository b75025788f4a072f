/** Tests how a real system is waited for and stopped. */
// @module-tag node
import { expect, it, vi } from "vitest";
import { lockstep } from "../../../../src/index.ts";
import { counter, counterModel, definitionOf, failureOf, rejectionOf, toured } from "./systems.ts";

const fail = () => Promise.reject(new Error("broken"));

it.each([
  ["a difference", { add: Object }, {}, "differs"],
  ["an exception", { add: fail }, {}, "threw Error: broken"],
  ["an error in `shows`", {}, { shows: fail }, "after `start`, `shows` threw"],
  ["a wrong name", {}, { shows: () => ({}) }, "returned no `n`"],
])("stops each system once after %s", async (_what, actions, others, words) => {
  const events: string[] = [];
  const start = () => events.push("start") && { n: 0, max: 2 };
  const system = counter(actions, { ...others, start, stop: async () => events.push("stop") });
  expect((await failureOf(counterModel, system)).text).toContain(words);
  expect(events.join("")).toMatch(/^(startstop)+$/);
});

it("stops a system whose check is cancelled while it starts", async () => {
  const [controller, stop] = [new AbortController(), vi.fn()];
  const system = counter({}, { start: async () => controller.abort(new Error("enough")), stop });
  await expect(lockstep(definitionOf(counterModel, system), {}, { signal: controller.signal })).rejects.toThrow(
    "enough",
  );
  expect(stop).toHaveBeenCalledOnce();
});

it("does not let a failing `stop` pass, or hide a difference", async () => {
  expect((await failureOf(counterModel, counter({}, { stop: fail }))).text).toContain("`stop` threw");
  expect((await failureOf(counterModel, counter({ add: Object }, { stop: fail }))).checks[0].verdict).toBe("violated");
});

it("fails on a difference that does not repeat", async () => {
  let calls = 0;
  const { checks, text } = await failureOf(counterModel, counter({ clear: (s) => (s.n = calls++ === 1 ? 1 : 0) }));
  expect(checks[0].verdict).toBe("violated");
  expect(text).toContain("did not repeat");
});

/** Each value of `later` appears after one more call of `shows`, so that no result depends on timing. */
const late = (later: (n: number) => number[], settle: number) => ({
  start: () => ({ values: [0] }),
  actions: { add: ({ values }) => values.push(...later(values.at(-1))) },
  shows: ({ values }) => ({ n: values.length > 1 ? values.shift() : values[0] }),
  settle,
});
const once = "state n: 0..1 = 0\naction add when n = 0 { n := 1 }";

it("polls a system that settles late", async () => {
  await toured(
    once,
    late(() => [1], 50),
  );
  expect(
    (
      await failureOf(
        once,
        late(() => [1], 0),
      )
    ).replay,
  ).toHaveLength(1);
});

it("waits for a late effect of a disabled call, even a brief one", async () => {
  expect(
    (
      await failureOf(
        once,
        late((n) => (n ? [0, 1] : [1]), 50),
      )
    ).text,
  ).toContain("add is disabled");
});

it("waits for a second effect of the last call", async () => {
  expect(
    (
      await failureOf(
        once.replace("when", "bound"),
        late(() => [1, 2], 50),
      )
    ).text,
  ).toContain("n 2 1");
});

it("works while the system has a fake clock", async () => {
  const start = () => vi.useFakeTimers() && { n: 0, max: 2 };
  const system = counter({}, { start, stop: () => vi.useRealTimers(), settle: 2 });
  expect((await toured(counterModel, system)).pairs).toBe(3);
});

it("is inconclusive at the time limit", async () => {
  const definition = definitionOf(counterModel, counter({}, { settle: 600_000 }));
  expect((await rejectionOf(lockstep(definition, {}, { maxTime: 0.3 }))).checks[0].verdict).toBe("undecided");
});

it("sees a change that is undone, although the next call would hide that", async () => {
  const model = "state n: 0..1 = 0\naction add bound n = 0 { n := 1 }\naction clear bound n = 1 { n := 0 }";
  const actions = { add: (s) => (s.values = [1, 0]), clear: (s) => (s.values = [0]) };
  const system = { ...late(Object, 30), actions };
  expect((await failureOf(model, system)).system.calls).toBe(1);
});

it("lets `shows` throw until the system has settled", async () => {
  const system = counter(
    { clear: (s) => Object.assign(s, { n: 0, failures: 1 }) },
    { shows: (s) => (s.failures-- > 0 ? fail() : { n: s.n }) },
  );
  expect((await toured(counterModel, { ...system, settle: 5 })).pairs).toBe(3);
  expect((await failureOf(counterModel, system)).text).toContain("`shows` threw");
});

it("reports a failing `stop` at the time limit", async () => {
  const definition = definitionOf(counterModel, counter({}, { settle: 600_000, stop: fail }));
  expect((await rejectionOf(lockstep(definition, {}, { maxTime: 2 }))).text).toContain("`stop` threw");
});
