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
  const runs = { Nodes: 3, "crash.total": 0, "partition.total": 1, "partition.partial": true };
  const simulator = simulatorOf({ ...watch, runs });
  const nodes = ["n1", "n2", "n3"];
  let noticesBesideBridge = 0;
  for (let seed = 0; seed < 20; seed++) {
    const separated = new Set<string>();
    simulator.run(seed, (line) => {
      const { fault, side, other, node, action } = JSON.parse(line);
      if (fault === "partition") for (const one of other ? [...side, ...other] : nodes) separated.add(one);
      if (action !== "notice") return;
      expect(separated).toContain(node);
      if (separated.size < nodes.length) noticesBesideBridge++;
    });
  }
  expect(noticesBesideBridge).toBeGreaterThan(0);
});
