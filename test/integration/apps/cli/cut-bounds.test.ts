/** Tests that every way to search attributes cut steps to the same bounds. */
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { checkResult as check } from "../../../check-result.ts";
import { createSession } from "../../../e2e/docs/session.ts";

const text = `model Board
param Dials = 4
param Top = 9
param Turns = 20
param Unused = 99
process Dial as d[1..Dials] { durable x: 0..Top = 0  action up bound x < Unused ∧ x < Top { x += 1 } }
constraint sum(d.x for d in Dial) ≤ Turns`;
const model = { file: "dials.spec", text };

function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), "lockstep-cuts-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

/** The expected counts. `each` visits every state, or only those whose dials are sorted, which is one per orbit. */
function expected(each: "state" | "orbit", dials = 4) {
  let [top, turns] = [0, 0];
  const visit = (left: number, least: number, sum: number, full: number): void => {
    if (sum > 20) return;
    if (left === 0) {
      top += full;
      turns += sum === 20 ? dials - full : 0;
    } else for (let x = least; x <= 9; x++) visit(left - 1, each === "orbit" ? x : 0, sum + x, full + Number(x === 9));
  };
  visit(dials, 0, 0, 0);
  return [
    { bound: "Top = 9", parameters: ["Top"], steps: top },
    { bound: "Turns = 20", parameters: ["Turns"], steps: turns },
  ].sort((a, b) => b.steps - a.steps);
}

// With six dials, the last levels are large enough to be shared among the workers.
it.each([1, 2])("counts with %i workers", async (workers) => {
  expect((await check(model, { workers, symmetry: "off", set: { Dials: 6 } })).cutBy).toEqual(expected("state", 6));
});

it("counts once per orbit with symmetry", async () => {
  expect((await check(model, { symmetry: "auto" })).cutBy).toEqual(expected("orbit"));
});

it("keeps the counts in a checkpoint", { tags: "slow" }, async () => {
  const options = { disk: temporaryFolder(), symmetry: "off", workers: 2 } as const;
  expect((await check(model, { ...options, maxStates: 5_000 })).verdict).toBe("inconclusive");
  const { cutBy, disk } = await check(model, { ...options, resume: true });
  expect(disk?.resumedFrom).toBeGreaterThanOrEqual(5_000);
  expect(cutBy).toEqual(expected("state"));
});

it("names every candidate after resuming a checkpoint without counts", { tags: "slow" }, async () => {
  const folder = temporaryFolder();
  cpSync("test/compat/fixtures/39a60717/bundled-checkpoints/raft", folder, { recursive: true });
  const args = ["models/raft.spec", "--config", "two", "-s", "MaxLog=2", "--disk", folder, "--resume"];
  expect((await createSession().run(args)).output).toMatch(
    /steps beyond MaxTerm = 2 or MaxElections = 2 or MaxLog = 2/,
  );
});
