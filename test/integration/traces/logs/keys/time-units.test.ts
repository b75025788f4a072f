/** Tests that times in seconds, microseconds and nanoseconds are recognised or refused. */
import { describe, expect, it } from "vitest";
import type { LogEvent, Mapping } from "../../../../../src/index.ts";
import { inMilliseconds } from "../../../../../src/traces/logs/keys/time-units.ts";
import { conformWithOfferedGrow } from "../../../../conform-result.ts";
import { orderModel } from "../../../../unit/traces/logs/keys/order-logs.ts";

const start = 1_772_359_200_101;

/** Checks an order whose `create`, `pay` and `ship` have these times, each in a file of its own. */
const check = (times: readonly unknown[], mapping: Mapping) =>
  conformWithOfferedGrow(
    orderModel,
    ["create", "pay", "ship"].map((action, at) => ({ lines: [{ action, at }] })),
    { mapping: { ...mapping, read: ({ action, at }) => ({ action, time: times[at] }) as LogEvent } },
  );

const notations: Record<string, (milliseconds: number) => unknown> = {
  seconds: (time) => time / 1000,
  "seconds as text": (time) => (time / 1000).toFixed(3),
  microseconds: (time) => time * 1000,
  nanoseconds: (time) => time * 1e6,
  "nanoseconds as text": (time) => `${time}000000`,
  "nanoseconds as a bigint": (time) => BigInt(time) * 1_000_000n,
  "nanoseconds as a large JSON integer": (time) => ({ "#bigint": `${time}000000` }),
};

describe.each(Object.entries(notations))("%s", (name, write) => {
  it("are compared with a lag in milliseconds", async () => {
    const shippedEarly = (by: number) => check([start, start + 90_000 + by, start + 90_000].map(write), { lag: 100 });
    expect((await shippedEarly(100)).verdict).toBe("accepted");
    const { report } = await shippedEarly(101);
    expect(report).toContain("With `lag: 101`");
    expect(report).toContain(`read times as ${name.split(" ")[0]} since 1970`);
  });

  it("are comparable with milliseconds and dates", async () => {
    expect((await check([start, write(start + 1), new Date(start + 2)], { lag: 0 })).verdict).toBe("accepted");
    expect((await check([start, write(start + 3), new Date(start + 2)], { lag: 0 })).verdict).toBe("rejected");
  });
});

it("converts to the microsecond, and keeps the order of finer times", () => {
  for (let step = 0; step < 2000; step++) {
    const microseconds = start * 1000 + step;
    const written = [Number(`${microseconds}e-6`), microseconds, Number(`${microseconds}000`)];
    expect(written.map(inMilliseconds)).toEqual(Array(3).fill(microseconds / 1000));
  }
  expect(inMilliseconds(start * 1e6 + 512)).toBeGreaterThan(inMilliseconds(start * 1e6));
});

it("keeps the order of a counter that grows through the dates", async () => {
  expect((await check([9e8, 2e9, 5e9], { lag: 0 })).verdict).toBe("accepted");
  const { verdict, report } = await check([9e8, 5e9, 2e9], { lag: 0, window: Infinity });
  expect([verdict, report.includes("read times as")]).toEqual(["rejected", false]);
});

it.each<[readonly unknown[], Mapping]>([
  [[9e8, 2e9, 3e9], { lag: 100 }],
  [[2e9, 3e9, 5e9], { lag: 0, window: 1000 }],
  [[9e8, 2e9, 3e9], { lag: 0, deadline: 1000 }],
  [[new Date(1e9), 2e9, 3e9], { lag: 0 }],
])("refuses %j with %j", async (times, mapping) => {
  await expect(check(times, mapping)).rejects.toThrow(/unit of `time` is unclear.*new Date\(milliseconds\)/s);
});

it("never converts a date", async () => {
  const times = [1e9, 1e9 + 100, 1e9 + 50].map((time) => new Date(time));
  expect((await check(times, { lag: 50 })).verdict).toBe("accepted");
});
