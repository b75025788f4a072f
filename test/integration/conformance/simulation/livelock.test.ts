/** Tests that a long run at one instant is a livelock only if a state repeats. */
import { simulate } from "lockstep";
import { expect, it } from "vitest";
import { simulatorOf } from "../../../unit/conformance/simulation/simulators.ts";

const later = { type: "next", after: 0 };

const worker = (next, start: object = { later }) => ({
  model: new URL("backlog.spec", import.meta.url),
  processes: {
    Worker: {
      matching: "inferred",
      recover: () => ({ done: 0 }),
      inputs: () => [],
      step: (state, input) => (input.type === "start" ? start : next(state, input)),
    },
  },
  waits: { brief: [0, 1] },
  properties: () => ({ Any: () => undefined }),
});

const counting = (items: number, then?: object) =>
  worker(({ done }) => (done < items ? { state: { done: done + 1 }, later } : then));

function outcomeOf(protocol) {
  const { violation, isCutShort, steps } = simulatorOf(protocol).run(1);
  return violation?.rule ?? (isCutShort ? "cut short" : steps);
}

it.each([2500, 25_000])("passes a backlog of %i items", { tags: "slow" }, (items) => {
  expect(outcomeOf(counting(items))).toBe(items + 2);
});

it("passes a backlog that is kept in the timers, while the state stays the same", () => {
  const chained = worker((_state, { item = 0 }) => (item < 2500 ? { later: { ...later, item: item + 1 } } : undefined));
  expect(outcomeOf(chained)).toBe(2502);
  const timers = Array.from({ length: 1100 }, (_, item) => ({ later: { ...later, item } }));
  expect(outcomeOf(worker(() => undefined, timers))).toBe(1101);
});

it("passes a node that polls after a backlog, if its delay may be longer than 0", () => {
  const simulator = simulatorOf(counting(1024, { later: { type: "next", after: "brief" } }));
  for (const seed of [1, 2, 3]) expect(simulator.run(seed).violation).toBeUndefined();
});

it.each([
  ["after a backlog", counting(2500, { later })],
  ["in a cycle of 3,000 states", worker(({ done }) => ({ state: { done: (done + 1) % 3000 }, later }))],
  ["of two timers", worker((_state, { type }) => ({ later: { type: type === "next" ? "other" : "next", after: 0 } }))],
])("reports a livelock %s", (_title, protocol) => {
  expect(outcomeOf(protocol)).toContain("worker repeats a state without time advancing");
});

it("is inconclusive if the steps neither end nor repeat a state", { tags: "slow" }, async () => {
  const error = await simulate(counting(Number.POSITIVE_INFINITY), { seed: 1, seeds: 1 }).catch((thrown) => thrown);
  expect(error.checks[0]).toMatchObject({
    verdict: "undecided",
    reason: expect.stringContaining("kept time from advancing, but no state repeated"),
  });
});
