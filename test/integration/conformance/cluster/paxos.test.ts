/** Runs a Paxos cluster in which each node is proposer, acceptor and learner. */
// @module-tag slow
import { afterEach, expect, it } from "vitest";
import paxos from "../../../../src/protocols/paxos/index.ts";
import { RunningSystem } from "../../../unit/conformance/cluster/running-system.ts";

let running: RunningSystem | undefined;
afterEach(() => running?.remove());

const moments = [0, 1, 2, 3, 5, 8, 13, 21];

it.each(moments)(
  "chooses one value when a node dies after %i effects, and the trace conforms to the model",
  async (done) => {
    running = await RunningSystem.start(paxos, "models/paxos.spec", { p2: done });
    const chosen = await running.ask("run");
    expect(chosen).toMatch(/^v\d$/m);
    await running.kill("p2");
    await running.begin("p2");
    expect(await running.ask("run")).toContain(chosen.slice(-2));
    expect(await running.verdict()).toBe("accepted");
  },
);
