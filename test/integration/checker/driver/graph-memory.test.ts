/** The size of a state graph is only estimated before it is built. An estimate that is too high must not refuse it. */
// @module-tag slow
import { expect, it } from "vitest";
import { checkResult as check } from "../../../check-result.ts";

const mebibytes = (count: number) => ({ workers: 1, maxMemory: count * 2 ** 20 });

it("builds a graph of orbits that is smaller than its estimate", async () => {
  const run = (memory: number) =>
    check("bench/models/two-phase-commit-live.spec", { set: { Managers: 12 }, ...mebibytes(memory) });
  expect(await run(12)).toMatchObject({ verdict: "holds" });
  expect(await run(4)).toMatchObject({ verdict: "inconclusive", limit: "memory" });
});

it("builds a graph in which many steps lead to the same state outside the constraints", async () => {
  const text = `model Spill
state x: 0..9999 = 0
state isOut: Bool = False
action next when x < 9999 and not isOut { x += 1 }
// lockstep-ignore never-enabled: every step leaves the constraint
action spill(way in 1..100) when not isOut { x := 0  isOut := True }
constraint not isOut
terminal when True
fair weak next
property Ends: eventually (x = 9999 or isOut)`;
  expect(await check({ file: "test.spec", text }, mebibytes(24))).toMatchObject({ verdict: "holds" });
});
