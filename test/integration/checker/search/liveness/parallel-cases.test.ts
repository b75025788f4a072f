/**
 * Tests that searching the cases of a formula in parallel gives the same result as searching them in order on one
 * thread.
 */
import { expect, it } from "vitest";
import type { StartWorker } from "../../../../../src/checker/search/index.ts";
import { standardSample } from "../../../../sample.ts";
import { bundleWorker } from "../../../../unit/checker/search/worker-bundle.ts";
import { decided, parallelCaseTests } from "./parallel-cases.suite.ts";

/** Each level has so few states that the safety search starts no workers. */
const ring = `model Ring
state x: 0..49 = 0
action turn { x := (x + 1) mod 50 }
fair weak turn
property Everywhere: forall n in 1..5: always eventually x = n
property Rests: eventually always x = 3
property Returns: x = 7 ⇝ x = 0
`;

it("real threads give the same results", async () => {
  const { startWorker, end } = await bundleWorker();
  const found = await decided(ring, 2, startWorker);
  expect(found).toEqual(await decided(ring, 1, startWorker));
  expect(found.verdicts.map(([, verdict]) => verdict)).toEqual(["holds", "violated", "holds"]);
  end();
});

const silent = { send: () => {}, onReport: () => {}, onEnd: () => {}, end: async () => {} };

it("an interrupt terminates busy workers and leaves every verdict unknown", async () => {
  let [interrupt, ended] = [() => {}, 0];
  const onInterrupt = (handler: () => void) => {
    interrupt = handler;
    return () => {};
  };
  const start = () => ({ ...silent, send: () => interrupt(), end: async () => void ended++ });
  const { verdicts, limit } = await decided(ring, 2, start, { onInterrupt });
  expect([limit, ended]).toEqual(["interrupted", 2]);
  expect(verdicts.map(([, verdict]) => verdict)).toEqual(["unknown", "unknown", "unknown"]);
});

it("a worker that dies is an error, not a verdict", async () => {
  const start: StartWorker = () => ({ ...silent, onEnd: (handler) => setTimeout(handler, 0, "exit code 1") });
  await expect(decided(ring, 2, start)).rejects.toThrow("a worker exited unexpectedly: exit code 1");
});

it("a worker that runs out of memory leaves every verdict unknown", async () => {
  const start: StartWorker = () => ({ ...silent, onEnd: (handler) => setTimeout(handler, 0, "out of memory") });
  const { verdicts, limit } = await decided(ring, 2, start);
  expect([limit, ...verdicts.map(([, verdict]) => verdict)]).toEqual(["memory", "unknown", "unknown", "unknown"]);
});

parallelCaseTests(standardSample);
