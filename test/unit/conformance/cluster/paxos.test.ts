/** Nodes that are several processes of their model each: proposer, acceptor and learner in one. */
import { afterEach, expect, it } from "vitest";
import paxos from "../../../../src/protocols/paxos/index.ts";
import { isSampled } from "../../../sample.ts";
import { RunningSystem } from "./running-system.ts";

let running: RunningSystem | undefined;
afterEach(() => running?.remove());

const moments = [0, 1, 2, 3, 5, 8, 13, 21].filter((_, at) => isSampled(at, 4));

it.each(moments)("choose one value when one of them dies after %i things, and their traces say how", async (done) => {
  running = await RunningSystem.start(paxos, "models/paxos.spec", { p2: done });
  const chosen = await running.ask("run");
  expect(chosen).toMatch(/^v\d$/m);
  await running.kill("p2");
  await running.begin("p2");
  expect(await running.ask("run")).toContain(chosen.slice(-2));
  expect(await running.verdict()).toBe("accepted");
});
