/**
 * Resumes searches with faults whose meaning was corrected. Each was written by `check NAME.spec --disk NAME`, with
 * `--max-states` for those that continue.
 */
import { expect, it } from "vitest";
import { createSession } from "../e2e/docs/session.ts";
import { copyOfFixture, fixtures } from "./fixtures.ts";

it.each([
  ["fca27e01", "byzantine-total", "continues"],
  ["9312cc89", "replies", "starts again"],
  ["a7a83108", "replies", "starts again"],
  ["9312cc89", "overflow", "starts again"],
  ["9312cc89", "blocked", "starts again"],
])("%s: the search of %s %s", async (release, name, outcome) => {
  const path = `${release}/checkpoint-faults/${name}`;
  const search = async (...flags: string[]) =>
    JSON.parse((await createSession().run([`${fixtures}/${path}.spec`, "--json", ...flags])).output).results[0];
  const resumed = await search("--disk", copyOfFixture(path), "--resume");
  expect(resumed).toMatchObject({ verdict: "holds", states: (await search()).states });
  expect(resumed.disk.resumedFrom > 0).toBe(outcome === "continues");
});
