/**
 * Resumes a `--disk` folder that release e7064343 wrote with
 * `check checkpoint-1/relay.spec -s Most=5 --disk data --max-states 1000`. Its files span several checksum blocks.
 */
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { createSession } from "../e2e/docs/session.ts";

it("continues the search from its checkpoint, and finds the counts of that release", async () => {
  const folder = mkdtempSync(join(tmpdir(), "lockstep-checkpoint-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  cpSync("test/compat/checkpoint-e7064343/data", folder, { recursive: true });
  const args = ["test/compat/checkpoint-1/relay.spec", "-s", "Most=5", "--disk", folder, "--resume", "--json"];
  const [result] = JSON.parse((await createSession().run(args)).output).results;
  expect(result).toMatchObject({ verdict: "holds", states: 18_302, transitions: 61_479, depth: 17 });
  expect(result.disk.resumedFrom).toBeGreaterThan(1000);
});
