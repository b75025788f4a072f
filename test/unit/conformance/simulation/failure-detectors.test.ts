/** A process with a `detector` is told who has failed, and of nobody else. */
import { lockstep, type Process, type Protocol } from "lockstep";
import { expect, it } from "vitest";
import { broken } from "./simulators.ts";

const node: Process = {
  recover: () => ({ alone: false }),
  inputs: () => [],
  detector: (peer) => ({ type: "notice", peer }),
  step: (_state, { type }) => (type === "notice" ? { state: { alone: true } } : undefined),
};
const watch: Protocol = { model: "watch.spec", processes: { Node: node } };
const contract: Protocol["contract"] = { quiet: ({ after }) => (after.alone ? "told" : undefined) };

it("comes in lock-step beside the code's own inputs", async () => {
  expect((await lockstep(watch)).never).toEqual([]);
});

it.each([
  ["tells of crashes", {}, "quiet: told"],
  ["is not deceived by pauses and late messages", { "crash.total": 0 }, "nothing was found"],
  ["is deceived by the model's partitions", { "crash.total": 0, "partition.total": 1 }, "quiet: told"],
])("%s", (_what, runs, found) => {
  expect(broken({ ...watch, contract, runs }, 10)).toBe(found);
});
