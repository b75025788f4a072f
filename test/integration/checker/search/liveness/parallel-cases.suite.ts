/** Checks on random models that the order in which workers finish does not change a result. */
import { setTimeout as sleep } from "node:timers/promises";
import { expect, it } from "vitest";
import { Supervisor } from "../../../../../src/base/support/index.ts";
import type { CheckerEnvironment } from "../../../../../src/checker/driver/request/environment.ts";
import { checkModel } from "../../../../../src/checker/driver/search/check-model.ts";
import { createMachine } from "../../../../../src/checker/interpreter/index.ts";
import { createTaskHandler, type StartWorker } from "../../../../../src/checker/search/index.ts";
import { modelIn } from "../../../../fuzz/soundness/examine.ts";
import type { Sample } from "../../../../sample.ts";
import { createFakeHost } from "../../../../unit/apps/cli/fake-host.ts";
import { allSymmetry } from "../../../../unit/checker/engine/symmetry/behaviours.ts";
import { usualRequest } from "../../../../unit/checker/search/liveness/check.ts";
import { symmetricModel } from "../../engine/symmetry/random-symmetric-models.ts";

export async function decided(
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
  const { properties, findings, limit } = await checkModel(machine, request, new Supervisor(environment));
  const traces = findings.map((one) => "trace" in one && one.trace?.steps.map(({ target }) => machine.key(target)));
  return { verdicts: properties.map(({ name, verdict, heldUp }) => [name, verdict, heldUp]), traces, limit };
}

export function parallelCaseTests(sample: Sample): void {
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
    const models = sample.isExtended ? 50 : 3;
    for (let run = 0; run < models; run++) {
      const text = symmetricModel(sample.seed(5), run);
      expect(await decided(text, 3, inThisThread), text).toEqual(await decided(text, 1, inThisThread));
    }
    expect(started).toBeGreaterThan(models / 2);
  });
}
