/**
 * Resumes searches of a FIFO network with symmetry reduction. With three clients, the fingerprints hash the network as a
 * whole. With six, the stored states are representatives from colour refinement. Release 39a60717 wrote each folder
 * with `check queues.spec --symmetry auto --disk data --max-states 150`.
 */
// @module-tag slow
import { cpSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { createSession } from "../e2e/docs/session.ts";
import { newFolder } from "./fixtures.ts";

describe.each([
  {
    root: "test/compat/fixtures/39a60717/checkpoint-fifo",
    saved: 300,
    counts: { states: 644, transitions: 2950, depth: 11 },
  },
  {
    root: "test/compat/fixtures/39a60717/checkpoint-colours",
    saved: 331,
    counts: { states: 750, transitions: 4849, depth: 11 },
  },
])("$root", ({ root, saved, counts }) => {
  it.each(["the release", "this build"])("continues a search that %s started, with a further stop", async (writer) => {
    const folder = newFolder();
    const search = async (...options: string[]) => {
      const args = [`${root}/queues.spec`, "--symmetry", "auto", "--disk", folder, "--json", ...options];
      return JSON.parse((await createSession().run(args)).output).results[0];
    };
    if (writer === "the release") cpSync(`${root}/data`, folder, { recursive: true });
    else await search("--max-states", "150");
    const stopped = await search("--resume", "--max-states", "350");
    expect(stopped).toMatchObject({ verdict: "inconclusive", disk: { resumedFrom: saved } });
    expect(await search("--resume")).toMatchObject({
      verdict: "holds",
      ...counts,
      disk: { resumedFrom: stopped.states },
    });
  });
});
