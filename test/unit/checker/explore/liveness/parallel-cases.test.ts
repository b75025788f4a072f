/**
 * Tests that searching the cases of a formula in parallel gives the same result as searching them in order on one
 * thread.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { expect, it } from "vitest";
import { checkModel } from "../../../../../src/checker/checker/check-model.ts";
import type { CheckerEnvironment } from "../../../../../src/checker/checker/environment.ts";
import { createTaskHandler, type StartWorker } from "../../../../../src/checker/explore/index.ts";
import { createMachine } from "../../../../../src/checker/interpreter/index.ts";
import { modelIn } from "../../../../fuzz/soundness/examine.ts";
import { isFull } from "../../../../sample.ts";
import { createFakeHost } from "../../../apps/cli/fake-host.ts";
import { allSymmetry } from "../../engine/symmetry/behaviours.ts";
import { symmetricModel } from "../../engine/symmetry/random-symmetric-models.ts";
import { bundleWorker } from "../worker-bundle.ts";
import { usualRequest } from "./check.ts";

/** Each level has so few states that the safety search starts no workers. */
const ring = `model Ring
state x: 0..49 = 0
action turn { x := (x + 1) mod 50 }
fair weak turn
property Everywhere: forall n in 1..5: always eventually x = n
property Rests: eventually always x = 3
property Returns: x = 7 ⇝ x = 0
`;

async function decided(
  text: string,
  workers: number,
  startWorker: StartWorker,
  more: Partial<CheckerEnvironment> = {},
) {
  const machine = createMachine(modelIn(text));
  const computer = {
    cores: 2,
    freeMemory: () => 2 ** 30,
    cpuSeconds: () => 0,
    peakMemory: () => 0,
    sleep,
    startWorker,
  };
  // Exact mode runs the safety search on one thread.
  const request = { ...usualRequest, workers, exact: true, spreadFrom: 10, renaming: allSymmetry(machine.model) };
  const environment = { ...createFakeHost(new Map()), computer, ...more };
  const { properties, findings, limit } = await checkModel(machine, request, environment);
  const traces = findings.map((one) => "trace" in one && one.trace?.steps.map(({ target }) => machine.key(target)));
  return { verdicts: properties.map(({ name, verdict, heldUp }) => [name, verdict, heldUp]), traces, limit };
}

it("random models give the same results when later cases finish first, also with symmetry reduction", async () => {
  let started = 0;
  const inThisThread: StartWorker = (task) => {
    const handle = createTaskHandler(structuredClone(task));
    const delay = task.kind === "cases" ? 3 * (++started % 2) : 0;
    let report: (found: never) => void;
    return {
      send: async (order) => {
        await sleep(delay);
        report(structuredClone(await handle(structuredClone(order))) as never);
      },
      onReport: (handler) => {
        report = handler;
      },
      onEnd: () => {},
      end: async () => {},
    };
  };
  const models = isFull ? 50 : 3;
  for (let run = 0; run < models; run++) {
    const text = symmetricModel(5, run);
    expect(await decided(text, 3, inThisThread), text).toEqual(await decided(text, 1, inThisThread));
  }
  expect(started).toBeGreaterThan(models / 2);
});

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
  const start: StartWorker = () => ({ ...silent, onEnd: (handler) => setTimeout(handler, 0, "out of memory") });
  await expect(decided(ring, 2, start)).rejects.toThrow("a worker exited unexpectedly: out of memory");
});
