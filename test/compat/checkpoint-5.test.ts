/**
 * Resumes a `--disk` folder in the format `lockstep/checkpoint/5`. It was written by
 * `check steps.spec --model Steps --disk data --max-states 7`.
 */
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { createSession } from "../e2e/docs/session.ts";

it("continues a search with a refined model", async () => {
  const folder = mkdtempSync(join(tmpdir(), "lockstep-checkpoint-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  cpSync("test/compat/checkpoint-5/data", folder, { recursive: true });
  const args = ["test/compat/checkpoint-5/steps.spec", "--model", "Steps", "--disk", folder, "--resume", "--json"];
  const [result] = JSON.parse((await createSession().run(args)).output).results;
  expect(result).toMatchObject({ verdict: "holds", states: 20, disk: { resumedFrom: 7 } });
});
