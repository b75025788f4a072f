/**
 * Resumes a search of a FIFO network with symmetry reduction, whose fingerprints hash the network as a whole. Release
 * 39a60717 wrote the folder with `check queues.spec --symmetry auto --disk data --max-states 150`.
 */
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { createSession } from "../e2e/docs/session.ts";

const root = "test/compat/fifo-39a60717";

it.each(["the release", "this build"])("continues a search that %s started, with a further stop", async (writer) => {
  const folder = mkdtempSync(join(tmpdir(), "lockstep-checkpoint-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const search = async (...options: string[]) => {
    const args = [`${root}/queues.spec`, "--symmetry", "auto", "--disk", folder, "--json", ...options];
    return JSON.parse((await createSession().run(args)).output).results[0];
  };
  if (writer === "the release") cpSync(`${root}/data`, folder, { recursive: true });
  else await search("--max-states", "150");
  const stopped = await search("--resume", "--max-states", "350");
  expect(stopped).toMatchObject({ verdict: "inconclusive", disk: { resumedFrom: 300 } });
  const counts = { states: 644, transitions: 2950, depth: 11 };
  expect(await search("--resume")).toMatchObject({
    verdict: "holds",
    ...counts,
    disk: { resumedFrom: stopped.states },
  });
});
