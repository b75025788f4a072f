/** Tests the registry's `metrics` against scripted servers whose leader changes, or whose links drop probes. */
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

/** Returns the line about connections, for two servers whose link loses this many probes. */
function connectionsWith(lostProbes: number) {
  let [now, probes] = [0, 0];
  const lines: string[] = [];
  const run = metrics.run([], {
    nodes: { Server: ["s1", "s2"] },
    nextOperation: () => 1,
    random: () => 0,
    now: () => now,
    print: (line) => lines.push(line),
  });
  let next = run.next();
  while (lines.length < 2) {
    const { to: from, request, within } = next.value;
    if (!request) now += within;
    if (request?.type === "probe") probes++;
    const links = { s2: probes > lostProbes ? "Healthy" : "Broken" };
    next = run.next(request && { type: request.type === "probe" ? "probing" : "pong", from, links });
  }
  return lines[1];
}

it("counts a link that drops the first probe while it reconnects, but not one that stays broken", () => {
  expect([0, 1, Number.POSITIVE_INFINITY].map(connectionsWith)).toEqual(
    [1, 1, 0].map((up) => `connections: ${up} of 1 up`),
  );
});
