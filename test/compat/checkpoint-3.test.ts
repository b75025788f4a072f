/**
 * Resumes a `--disk` folder in the format `lockstep/checkpoint/3`. It was written by
 * `check late.spec --disk data --max-states 1`.
 */
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { createSession } from "../e2e/docs/session.ts";

it("continues to sample the search, and so begins to remove dead data", { timeout: 120_000 }, async () => {
  const folder = mkdtempSync(join(tmpdir(), "lockstep-checkpoint-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  cpSync("test/compat/checkpoint-3/data", folder, { recursive: true });
  const args = ["test/compat/checkpoint-3/late.spec", "--disk", folder, "--resume", "--json", "--workers", "1"];
  const [result] = JSON.parse((await createSession().run(args)).output).results;
  expect(result).toMatchObject({ verdict: "holds", states: 103_945, reduced: { variables: ["Worker.item"] } });
});
