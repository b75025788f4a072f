/** Tests that a process with a `detector` is notified of failed nodes, and only of those. */
import { lockstep, type Process, type Protocol } from "lockstep";
import { expect, it } from "vitest";
import { runToEnd } from "../../../../src/base/row-search/index.ts";
import { planForSeed } from "../../../../src/conformance/simulation/config.ts";
import { startRun } from "../../../../src/conformance/simulation/run.ts";
import { firstViolationOf, simulationConfigOf } from "./simulators.ts";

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

const withPartitions = (isPartial: boolean) =>
  simulationConfigOf({ ...watch, runs: { Nodes: 3, "partition.total": 1, "partition.partial": isPartial } });

it.each([true, false])("plans partial partitions only if the model has them: %s", (isPartial) => {
  const config = withPartitions(isPartial);
  const faults = Array.from({ length: 20 }, (_, seed) => planForSeed(config, seed).faults).flat();
  expect(faults.some(({ bridges }) => bridges?.length)).toBe(isPartial);
});

it("a partial partition misleads only the nodes on its two sides", () => {
  const config = withPartitions(true);
  const faults = [{ kind: "partition", at: 1, lasts: 500, whom: ["n1"], bridges: ["n3"] }] as const;
  const lines: { node?: string }[] = [];
  const write = (line: string) => void lines.push(JSON.parse(line));
  runToEnd(startRun(config, { seed: 1, plan: { ...planForSeed(config, 1), faults }, write }));
  expect(lines).toContainEqual({ fault: "partition", side: ["n1"], other: ["n2"] });
  expect(new Set(lines.flatMap(({ node }) => node ?? []))).toEqual(new Set(["n1", "n2"]));
});
