/**
 * Resumes a `--disk` folder in the format `lockstep/checkpoint/4`. It was written by
 * `check grid.spec --disk data --max-states 35`.
 */
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { createSession } from "../e2e/docs/session.ts";

it("continues to count the cut steps by bound", async () => {
  const folder = mkdtempSync(join(tmpdir(), "lockstep-checkpoint-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  cpSync("test/compat/checkpoint-4/data", folder, { recursive: true });
  const args = ["test/compat/checkpoint-4/grid.spec", "--disk", folder, "--resume", "--json"];
  const [result] = JSON.parse((await createSession().run(args)).output).results;
  const cutBy = [
    { bound: "Height = 4", steps: 10 },
    { bound: "Width = 9", steps: 5 },
  ];
  expect(result).toMatchObject({ verdict: "holds", states: 50, cutBy, disk: { resumedFrom: 35 } });
});
