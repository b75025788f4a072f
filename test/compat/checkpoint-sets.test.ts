/**
 * Resumes a search whose loops scan all of a set of variants. Release 39a60717 wrote the folder with
 * `check notes.spec --disk data --max-states 100`.
 */
// @module-tag slow
import { cpSync } from "node:fs";
import { expect, it } from "vitest";
import { createSession } from "../e2e/docs/session.ts";
import { newFolder } from "./fixtures.ts";

const root = "test/compat/fixtures/39a60717/checkpoint-sets";

it.each(["the release", "this build"])("continues a search that %s started, with a further stop", async (writer) => {
  const folder = newFolder();
  const search = async (...options: string[]) => {
    const args = [`${root}/notes.spec`, "--disk", folder, "--json", ...options];
    return JSON.parse((await createSession().run(args)).output).results[0];
  };
  if (writer === "the release") cpSync(`${root}/data`, folder, { recursive: true });
  else await search("--max-states", "100");
  const stopped = await search("--resume", "--max-states", "350");
  expect(stopped).toMatchObject({ verdict: "inconclusive", disk: { resumedFrom: 168 } });
  // Each of the six numbers is absent, asked, or asked and voted for.
  expect(await search("--resume")).toMatchObject({
    verdict: "holds",
    states: 3 ** 6,
    disk: { resumedFrom: stopped.states },
  });
});
