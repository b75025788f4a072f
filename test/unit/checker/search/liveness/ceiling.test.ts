/** Tests the advice for a state graph that is too large. The search is small, and its counts are then replaced. */
import { expect, it } from "vitest";
import { Supervisor } from "../../../../../src/base/support/index.ts";
import type { JobResult } from "../../../../../src/checker/driver/index.ts";
import { checkLiveness } from "../../../../../src/checker/driver/search/liveness.ts";
import { checkSafety } from "../../../../../src/checker/driver/search/safety.ts";
import { createMachine } from "../../../../../src/checker/interpreter/index.ts";
import { stepClasses } from "../../../../../src/language/ir/index.ts";
import { memoryAdvice } from "../../../../../src/output/report/index.ts";
import { modelIn } from "../../../../fuzz/soundness/examine.ts";
import { createFakeHost } from "../../../apps/cli/fake-host.ts";
import { usualRequest } from "./check.ts";

const machine = createMachine(
  modelIn(`model Counter
state count: 0..3 = 0
action up when count < 3 { count += 1 }
property Ends: ◇ (count = 3)`),
);

async function adviceFor(states: number, stepsPerState: number, { exact = false, maxMemory = 2 ** 28 } = {}) {
  const request = { ...usualRequest, exact, maxMemory };
  const watch = new Supervisor(createFakeHost(new Map()));
  const { verdict: small } = await checkSafety(machine, request, watch);
  const large = { ...small, statistics: { ...small.statistics, states, transitions: states * stepsPerState } };
  const verdict = await checkLiveness(machine, large, undefined, stepClasses(machine.model), request, watch);
  expect(verdict).toMatchObject({ limit: "memory", properties: [{ name: "Ends", verdict: "unknown" }] });
  return memoryAdvice({ verdict } as JobResult, request);
}

it.each([2 ** 28, 2 ** 40])("states the ceiling instead of advising more than %d bytes", async (maxMemory) => {
  const advice = await adviceFor(176_160_724, 7, { maxMemory });
  expect(advice).toContain("at most 176,160,723 states, with any amount of memory");
  expect(advice).not.toContain("--max-memory");
});

it("has a lower ceiling with --exact, which also stores the states", async () => {
  expect(await adviceFor(160e6, 1, { exact: true })).toMatch(/at most 149,\d{3},\d{3} states/);
});

it("advises more memory up to the ceiling, and where the search itself could then record the graph", async () => {
  expect(await adviceFor(176_160_723, 7)).toContain("--max-memory");
  expect(await adviceFor(200e6, 2)).toContain("--max-memory");
});
