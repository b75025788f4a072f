/** Tests what the web UI says first after an edit that fixes a bug, or fails to. */
// @module-tag isolated
// @module-tag slow
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import type { Browser } from "playwright-core";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { launch } from "./browser.ts";
import { newProfile, projectWith, sees, serve } from "./served.ts";

let browser: Browser;
beforeAll(async () => {
  browser = await launch();
});
afterAll(() => browser.close());

async function open(file: string, model = file) {
  const server = spawn(process.execPath, ["dist/cli.js", "view", file, "--port", "0"]);
  onTestFinished(() => void server.kill());
  const [address = ""] = /http\S+/.exec(String(await once(server.stdout, "data"))) ?? [];
  const page = await browser.newPage({ viewport: { width: 1366, height: 720 } });
  onTestFinished(() => page.close());
  page.setDefaultTimeout(120_000);
  await page.goto(address);
  const heading = (text: string) => page.locator(".headline h1").getByText(text).waitFor();
  await heading("violated");
  async function edit(old: string, edited: string) {
    await page.locator(".cm-content").click();
    await page.keyboard.press("ControlOrMeta+A");
    await page.keyboard.insertText(readFileSync(model, "utf8").replace(old, edited));
  }
  return { page, heading, edit };
}

const saga = "models/known-bugs/saga-late-request.spec";
const unrecorded = "; outcome[saga_] := Compensated }";
const recorded = " }\n    outcome[saga_] := Compensated";
/** It ends before the `reply` that follows the edit. */
const executesUnlessDone = `  replace on Execute from saga_ {
    pick possible in Bool
    if possible ∧ outcome[saga_] ≠ Done { outcome[saga_] := Done; free -= 1 }`;

it("gives the three answers of a replay", async () => {
  const { page, heading, edit } = await open("counterexamples/saga-late-request.AllOrNothing.itf.json", saga);
  await edit(unrecorded, recorded);
  await heading("all steps are possible, and violate nothing");
  await edit(unrecorded, `${recorded}\n    reply Undone\n  }\n${executesUnlessDone}`);
  await heading("invariant AllOrNothing violated");
  await page.getByText("the steps still lead to the violation").waitFor();
  await edit("from saga_ {", "from saga_ when outcome[saga_] = Done {");
  await heading("step 4 (Service.on Compensate) is no longer possible: outcome[saga_] = Done is false");
});

it("shows a failing scenario beside the property that now holds", async () => {
  const text = `model M
state n: 0..3 = 0
action up when n < 1 { n += 1 }
terminal when True
invariant Small: n < 2
run other { up; expect n = 0 }
check default {} expect violates Small
`;
  const page = await newProfile(browser);
  await page.goto(await serve(projectWith({ "m.spec": text }), "m.spec"));
  await sees(page, ".headline h1", /✓.*invariant Small now holds/);
  expect(await page.locator(".headline h2").innerText()).toMatch(/✗.*run other failed/s);
});

it.each([
  ["raft-forgotten-vote", "replace volatile", "replace durable", "ElectionSafety"],
  ["saga-late-request", unrecorded, recorded, "AllOrNothing"],
])("says first that %s is fixed", async (name, old, fixed, property) => {
  const { page, heading, edit } = await open(`models/known-bugs/${name}.spec`);
  await edit(old, fixed);
  await heading(`invariant ${property} now holds`);
  expect(await page.locator(".headline h1").innerText()).toContain("✓");
  expect(await page.locator(".result").innerText()).toContain(`expected violates ${property}; found holds`);
});
