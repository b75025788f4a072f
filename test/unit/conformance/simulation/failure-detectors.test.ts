/** Tests that a process with a `detector` is notified of failed nodes, and only of those. */
import { lockstep, type Process, type Protocol } from "lockstep";
import { expect, it } from "vitest";
import { firstViolationOf, simulatorOf } from "./simulators.ts";

const node: Process = {
  recover: () => ({ alone: false }),
  inputs: () => [],
  detector: (peer) => ({ type: "notice", peer }),
  step: (_state, { type }) => (type === "notice" ? { state: { alone: true } } : undefined),
};
const watch: Protocol = { model: "watch.spec", processes: { Node: node } };
const contract: Protocol["contract"] = { quiet: ({ after }) => (after.alone ? "told" : undefined) };

it("lock-step adds detector inputs to the code's own inputs", async () => {
  expect((await lockstep(watch)).never).toEqual([]);
});

it.each([
  ["reports crashes", {}, "quiet: told"],
  ["does not mistake pauses and late messages for crashes", { "crash.total": 0 }, "nothing was found"],
  ["mistakes the model's partitions for crashes", { "crash.total": 0, "partition.total": 1 }, "quiet: told"],
])("%s", (_what, runs, found) => {
  expect(firstViolationOf({ ...watch, contract, runs }, 10)).toBe(found);
});

it("a partial partition misleads only the nodes on its two sides", () => {
  const partitionsOf = (partial: boolean) => {
    const runs = { Nodes: 3, "crash.total": 0, "partition.total": 1, "partition.partial": partial };
    const simulator = simulatorOf({ ...watch, runs });
    return Array.from({ length: 40 }, (_, seed) => {
      const lines: { fault?: string; side?: string[]; other?: string[]; node?: string }[] = [];
      simulator.run(seed, (line) => lines.push(JSON.parse(line)));
      const told = new Set(lines.flatMap(({ node }) => node ?? []));
      return { told, partitions: lines.filter(({ fault }) => fault === "partition") };
    });
  };
  expect(partitionsOf(false).flatMap(({ partitions }) => partitions.filter(({ other }) => other))).toEqual([]);
  const single = partitionsOf(true).filter(
    ({ partitions, told }) => partitions.length === 1 && partitions[0]!.other && told.size > 0,
  );
  expect(single).not.toEqual([]);
  for (const { told, partitions } of single)
    expect(told).toEqual(new Set([...partitions[0]!.side!, ...partitions[0]!.other!]));
});
