/** Tests that a link shows its recipient what its sender sees, or says that it does not. */
// @module-tag isolated
// @module-tag slow
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, expect, it } from "vitest";
import { maxLinkBytes, readLink, unpackContent } from "../../../src/apps/web/app/link.ts";
import { fixtures } from "../../compat/fixtures.ts";
import { accessibilityViolations, launch } from "./browser.ts";
import { append, cli, click, newProfile, projectWith, sees, serve } from "./served.ts";

let browser: Browser;
beforeAll(async () => {
  browser = await launch();
});
afterAll(() => browser.close());

const files = {
  "limits.spec": "theory Limits\ndefine least = 0\n",
  "stock.spec": `use "limits.spec"
model Stock
param ChecksAgain = True
state left: -1..1 = 1
process Buyer as b[1..2] {
  volatile hasSeen: Bool = False
  action look when left > 0 { hasSeen := True }
  action buy when hasSeen and (left > 0 or not ChecksAgain) { hasSeen := False; left -= 1 }
  on restart { left := -1 }
}
fault restart { total: 0 }
terminal when True
invariant NoOversell: left >= least
check default {} expect holds
check bug { ChecksAgain = False } expect violates NoOversell
`,
};

async function send(args: readonly string[], more = {}): Promise<Page> {
  const cwd = projectWith({ ...files, ...more });
  spawnSync(process.execPath, [cli, "stock.spec", "--config", "bug", "--trace-out", "stock.itf.json"], { cwd });
  const page = await newProfile(browser);
  await page.goto(await serve(cwd, ...args));
  await sees(page, ".within");
  return page;
}

async function copy(page: Page): Promise<string> {
  await click(page, "Copy link");
  await sees(page, "button", "Copied; opens only where `view` runs");
  return new URL(await page.evaluate(() => navigator.clipboard.readText())).hash;
}

/** Opens the fragment in another profile, on a site that has none of the sender's files or arguments. */
async function receive(fragment: string): Promise<Page> {
  const page = await newProfile(browser);
  await page.goto((await serve(projectWith({}))) + fragment);
  await click(page, "Run this model");
  await page.locator(".within").waitFor({ state: "attached" });
  return page;
}

const shown = async (page: Page) => ({
  headings: await page.locator(".verdict h1").allTextContents(),
  steps: await page.locator(".steps").innerText(),
  selected: await page.locator(".row[aria-selected=true]").getAttribute("id"),
});

it.each([
  [["stock.itf.json"]],
  [["stock.spec", "--set", "ChecksAgain=False"]],
  [["stock.spec", "--fault", "restart.total=1"]],
  [["stock.spec", "--config", "bug"]],
])("reproduces view %j, also when it is passed on", async (args) => {
  const sender = await send(args);
  await sees(sender, ".verdict h1", "NoOversell violated");
  await sender.getByPlaceholder("watch an expression").fill("left + 40");
  await sender.keyboard.press("Enter");
  await sender.locator("#step-1").click();
  await sees(sender, ".watched", "41");
  const recipient = await receive(await copy(sender));
  await sees(recipient, ".watched", "41");
  expect(await shown(recipient)).toEqual(await shown(sender));
  const third = await receive(await copy(recipient));
  await sees(third, ".watched", "41");
  expect(await shown(third)).toEqual(await shown(sender));
});

it("has the settings in the address bar too, and keeps them across a reload with edits", async () => {
  const sender = await send(["stock.spec", "--set", "ChecksAgain=False"]);
  await sender.waitForURL(/saw=.*text=/);
  const recipient = await receive(new URL(sender.url()).hash);
  expect(await shown(recipient)).toEqual(await shown(sender));
  await recipient.waitForFunction(() => sessionStorage.getItem("lockstep address")?.includes('"project"'));
  await append(recipient, "// mine");
  await recipient.reload();
  await click(recipient, "Run this model");
  await sees(recipient, ".verdict h1", "NoOversell violated");
  await sees(recipient, ".cm-line", "// mine");
});

it("contains the earlier text of a bundled model that its trace needs", async () => {
  const sender = await send([resolve(fixtures, "a2a68938/released-texts/pinned.itf.json")]);
  const fragment = await copy(sender);
  const { files } = await unpackContent(readLink(fragment));
  expect([...files.keys()]).toContainEqual(expect.stringMatching(/released.*pn-counter/));
  expect(await shown(await receive(fragment))).toEqual(await shown(sender));
});

it("contains a file that was imported just before it was copied", async () => {
  const sender = await send(["stock.spec"]);
  await sender.locator(".cm-content").focus();
  await sender.keyboard.press("ControlOrMeta+Home");
  await sender.keyboard.insertText('use "lockstep/consensus"\n');
  const recipient = await newProfile(browser);
  await recipient.goto(new URL(await copy(sender), sender.url()).href);
  await sees(recipient, ".said", "opened from a link");
  expect(await recipient.getByLabel("File in the editor").innerText()).toContain("consensus.spec");
});

it("tells the sender if it would be too large", async () => {
  const sender = await send(["stock.spec"], { "limits.spec": `${files["limits.spec"]}// ${"x".repeat(maxLinkBytes)}` });
  await click(sender, "Copy link");
  await sees(sender, "button", "A link is limited to 1 MB");
});

const oldLink = readFileSync(`${fixtures}/a2a68938/links/mine.txt`, "utf8").trim();

it.each([
  ["saved+trace", "a saved trace that it does not contain"],
  ["Mine.gone", "`Mine.gone`, which this model does not have"],
])("tells the recipient of an old link that it lacks the check %s", async (check, text) => {
  const page = await receive(oldLink.replace("Mine.forgetful", check));
  await sees(page, ".said", text);
  expect(await accessibilityViolations(page)).toEqual([]);
  await click(page, "Show this result");
  await sees(page, ".result:not(.stale)");
});

it("opens an old link without a notice", async () => {
  const page = await receive(oldLink);
  await sees(page, ".result:not(.stale) #step-2[aria-selected=true]");
});

it("tells the recipient of an address without text that the file gives another result here", async () => {
  const sender = await send(["stock.spec"]);
  await sender.waitForURL(/saw=/);
  const page = await newProfile(browser);
  await page.goto(sender.url());
  await sees(page, ".result:not(.stale) h1", "Stock");
  const other = await serve(projectWith(files), "stock.spec", "--set", "ChecksAgain=False");
  await page.goto(other + new URL(sender.url()).hash);
  await sees(page, ".said", "not the result that the link's sender saw");
});
