/**
 * Resumes finished searches of release fca27e01, each written by `check NAME.spec --model MODEL --disk NAME`. That
 * release reported a pass for all of them, which was right only for `unaffected` and `enabled`.
 */
import { cpSync } from "node:fs";
import { expect, it } from "vitest";
import { createSession } from "../e2e/docs/session.ts";
import { newFolder } from "./fixtures.ts";

const root = "test/compat/fixtures/fca27e01/wrong-checkpoints";

function resumer(name: string, model: string) {
  const folder = newFolder();
  cpSync(`${root}/${name}`, folder, { recursive: true });
  return () => createSession(200).run([`${root}/${name}.spec`, "--model", model, "--disk", folder, "--resume"]);
}

it.each([
  ["memo", "Memo", 12],
  ["initial-quorum", "InitialQuorum", 12],
  ["initial-map", "InitialMap", 75],
  ["initial-index", "M", 12],
  ["initial-setting", "M", 12],
  ["initial-sum", "M", 12],
  ["initial-timer", "M", 12],
  ["refined-set", "M", 12],
  ["refined", "Lock", 12],
])("starts %s again, once, and says why", async (name, model, code) => {
  const resume = resumer(name, model);
  expect(await resume()).toMatchObject({ code, output: expect.stringMatching(/may be wrong.*started again/) });
  expect(await resume()).toMatchObject({ code, output: expect.not.stringContaining("started again") });
});

it("keeps the result of a model with a refinement and a quorum that no correction affects", async () => {
  const resume = resumer("unaffected", "Lock");
  expect(await resume()).toMatchObject({ code: 0, output: expect.stringContaining("resumed at 3 states") });
});

it("keeps the result of a model whose actions never fail under `enabled` or `urgent`", async () => {
  const resume = resumer("enabled", "M");
  expect(await resume()).toMatchObject({ code: 0, output: expect.stringContaining("resumed at 4 states") });
});
