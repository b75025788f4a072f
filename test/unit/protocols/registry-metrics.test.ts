/** Tests the registry's `metrics` against a scripted server whose leader changes. */
import { expect, it } from "vitest";
import { metrics } from "../../../src/protocols/registry/monitor.ts";
import { lease } from "../../../src/protocols/registry/timing.ts";

/** Runs `metrics` with one dead agent. A leader is elected at each of these times, and notices the death two leases later. */
function metricsWith(elections: readonly number[]) {
  let now = 0;
  const answerTo = ({ type, client, sequence }) => {
    const past = elections.filter((time) => time <= now);
    if (type === "ping") return { type: "pong", from: "s1", leadsIn: past.length };
    const a1 = { generation: 1, service: "web", failed: now - past.at(-1)! >= 2 * lease };
    return { client, sequence, result: { members: { a1 } } };
  };
  const run = metrics.run([], {
    ...{ nodes: { Server: ["s1"] }, session: "c", nextOperation: () => 1, random: () => 0, now: () => now, print() {} },
    fail(message) {
      throw new Error(message);
    },
  });
  let next = run.next();
  while (!next.done) {
    const { request, within } = next.value;
    if (!request) now += within;
    next = run.next(request && answerTo(request));
  }
  return next.value;
}

it("does not count a dead agent whose lease a new leader has started again", () => {
  expect(metricsWith([0])).toContain("members: 0 of 1 up");
  expect(metricsWith([0, 1.5 * lease])).toContain("members: 0 of 1 up");
});

it("fails if the leader keeps changing", () => {
  const elections = Array.from({ length: 100 }, (_, at) => at * lease);
  expect(() => metricsWith(elections)).toThrow("the leader keeps changing");
});
