/** Tests the page that `check view` serves: its `again` command, pasted into a shell, and a saved trace. */
// @module-tag isolated
// @module-tag slow
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import type { Browser } from "playwright-core";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { launch } from "./browser.ts";

const cwd = mkdtempSync(join(tmpdir(), "view-again-"));
let browser: Browser;
beforeAll(async () => {
  browser = await launch();
});
afterAll(() => browser.close().finally(() => rmSync(cwd, { recursive: true })));

const model = "Ann's  count.spec";
writeFileSync(
  join(cwd, model),
  `model Count
param Limit = 1
param Start = 0
state n: 0..3 = Start
action raise when n < Limit { n += 1 }
invariant Small: n < 2
terminal when True
check default { } expect holds
check sizes for Limit in 1..2 { } expect holds
`,
);

async function open(...args: readonly string[]) {
  const server = spawn(process.execPath, [resolve("dist/cli.js"), "view", ...args, "--port", "0"], { cwd });
  onTestFinished(() => void server.kill());
  const [address = ""] = /http\S+/.exec(String(await once(server.stdout, "data"))) ?? [];
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
  onTestFinished(() => page.close());
  page.setDefaultTimeout(120_000);
  await page.goto(address);
  return page;
}

it.each([
  ["a path with spaces and a quote", [model, "--set", "Limit=2"], "Small violated    2 steps"],
  ["a member of a family", [model, "--config", "sizes", "--set", "Start=1"], "Small violated    1 step"],
  ["a bundled model", ["models/known-bugs/raft-forgotten-vote.spec"], "ElectionSafety violated    9 steps"],
])("repeats the failure of %s", async (_name, args, title) => {
  const page = await open(...args);
  await page.locator(".command").click();
  const command = await page.evaluate(() => String(getSelection()));
  const { stdout, status } = spawnSync("sh", ["-c", command], {
    cwd,
    encoding: "utf8",
    env: { ...process.env, COLUMNS: "300", NO_COLOR: "1" },
  });
  expect(stdout).toContain(`✗ invariant ${title}`);
  expect(status).toBe(12);
});

it("shows no command while the model has edits that are not on disk", async () => {
  const page = await open(model, "--set", "Limit=2");
  await page.locator(".command").waitFor();
  await page.locator(".cm-content").click();
  await page.keyboard.press("ControlOrMeta+End");
  await page.keyboard.insertText("invariant Zero: n = 0\n");
  await page.locator(".why > p").getByText("n = 0", { exact: true }).waitFor();
  expect(await page.locator(".command").count()).toBe(0);
});

it("opens a saved trace, and follows a guard to the step that wrote its value", async () => {
  const page = await open(resolve("test/fixtures/saved-trace/counter.itf.json"));
  await page.getByText("no search").waitFor();
  await page.locator(".decisions").getByRole("button", { name: "step 1" }).click();
  await page.locator(".decisions").getByText("n = 0").waitFor();
  expect(await page.locator(".decisions summary").textContent()).toBe("why step 1 was allowed");
});
