/**
 * Resumes searches that compare the orders of a loop which takes a maximum, and so have no symmetry for six nodes.
 * Release fca27e01 wrote the folders with `check highest.spec --set N=3 --symmetry auto --disk data-3 --max-states 10`,
 * and likewise for 6.
 */
// @module-tag slow
import { cpSync } from "node:fs";
import { expect, it } from "vitest";
import { createSession } from "../e2e/docs/session.ts";
import { newFolder } from "./fixtures.ts";

const root = "test/compat/fixtures/fca27e01/checkpoint-loops";

it.each([
  ["the release", 3, 25],
  ["the release", 6, 2122],
  ["this build", 6, 76],
])("continues a search that %s started with %i nodes", async (writer, nodes, states) => {
  const folder = newFolder();
  const search = async (...options: string[]) => {
    const args = [`${root}/highest.spec`, "--set", `N=${nodes}`, "--symmetry", "auto", "--disk", folder, "--json"];
    return JSON.parse((await createSession().run([...args, ...options])).output).results[0];
  };
  if (writer === "the release") cpSync(`${root}/data-${nodes}`, folder, { recursive: true });
  else await search("--max-states", "10");
  expect(await search("--resume")).toMatchObject({
    verdict: "holds",
    states,
    disk: { resumedFrom: expect.any(Number) },
  });
  // Finishing rewrites the manifest.
  expect(await search("--resume")).toMatchObject({ states, disk: { resumedFrom: states } });
});
