/** `--resume` trusts a search with the earlier rule for deadlocks if `isDeadlockFree` says so, which must never be wrong. */
// @module-tag slow
import fc from "fast-check";
import { expect, it } from "vitest";
import { isDeadlockFree, selectJobs } from "../../../../src/checker/driver/index.ts";
import { textLibrary } from "../../../../src/output/view/index.ts";
import { checkResult as check } from "../../../check-result.ts";

const action = fc
  .tuple(
    fc.constantFrom("", "", "(q in P)", "(k in 1..x)"),
    fc.constantFrom("", "when x = 0", "when x > 0", "when x < 2", "when seen", "when not seen", "when sent(Ping)"),
    fc.constantFrom("bound x < 2", "bound x < 1"),
    fc.constantFrom("x += 1", "x += 1; require not seen", "pick k in 1..x; x := k", "x += 1; broadcast Ping"),
  )
  .map(([parameters, guard, bound, body]) => `${parameters} ${guard} ${bound} { ${body} }`);

const model = fc
  .tuple(
    fc.array(action, { minLength: 1, maxLength: 3 }),
    fc.constantFrom("set", "set", "unordered capacity 1 overflow block", "unordered capacity 1 overflow bound"),
    fc.constantFrom("", "", "fault crash { total: 2 }", "fault pause { total: 2 }", "fault byzantine { atOnce: 1 }"),
    fc.constantFrom("", "terminal when forall a in P: a.x = 2", "terminal when forall a in P: 2 div (2 - a.x) > 0"),
  )
  .map(
    ([actions, network, fault, terminal]) => `model M
message Ping from P to P
network ${network}
process P as p[1..2] {
  durable x: 0..2 = 0
  durable seen: Bool = False
  on Ping { seen := True }
${actions.map((text, at) => `  action a${at}${text}`).join("\n")}
}
${fault}
${terminal}
`,
  );

it("finds no deadlock in a model that is said to have none", async () => {
  const counts = { free: 0, other: 0 };
  for (const text of fc.sample(model, 100)) {
    const library = textLibrary(() => text);
    const job = selectJobs("m.spec", library, { all: false, only: [], settings: [] }).value?.jobs[0];
    if (!job || library.diagnostics.length > 0) continue;
    const isFree = isDeadlockFree(job.model);
    counts[isFree ? "free" : "other"]++;
    if (!isFree) continue;
    const { verdict } = await check({ file: "m.spec", text }, { grow: [], workers: 1 });
    expect(verdict, text).not.toMatch(/deadlock|error/);
  }
  expect(Math.min(counts.free, counts.other)).toBeGreaterThan(5);
});
