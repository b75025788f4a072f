/** Tests that no edit in the web UI is lost. */
// @module-tag isolated
// @module-tag slow
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, expect, it } from "vitest";
import { fixtures } from "../../compat/fixtures.ts";
import { accessibilityViolations, launch } from "./browser.ts";
import { append, click, newProfile, projectWith, sees, serve } from "./served.ts";

let browser: Browser;
beforeAll(async () => {
  browser = await launch();
});
afterAll(() => browser.close());

const text = "model M\nstate n: 0..1 = 0\naction flip { n := 1 - n }\n";
const key = "lockstep / site";

async function open(prepare?: (page: Page) => Promise<unknown>) {
  const cwd = projectWith({ "m.spec": text });
  const [page, address] = [await newProfile(browser), await serve(cwd, "m.spec")];
  await prepare?.(page);
  await page.goto(address);
  await sees(page, ".within");
  return { page, address, path: join(cwd, "m.spec") };
}

const lastLine = (page: Page) => page.locator(".cm-line").last().textContent();

/** Presses Restore `count` times, and returns the last line of each text. */
async function restored(page: Page, count: number) {
  const lines: (string | null)[] = [];
  while (lines.length < count) {
    await click(page, "Restore");
    lines.push(await lastLine(page));
  }
  return lines;
}

async function secondTab(page: Page, address: string) {
  const other = await page.context().newPage();
  await other.goto(address);
  await sees(other, ".within");
  return other;
}

const fillStorage = (page: Page) =>
  page.evaluate(() => {
    for (let size = 2 ** 23; size >= 1; size /= 2)
      try {
        localStorage.setItem("filler", (localStorage.getItem("filler") ?? "") + "x".repeat(size));
      } catch {}
  });

it("sets a restored edit aside again if it is undone", async () => {
  const { page, path } = await open();
  await append(page, "// one");
  writeFileSync(path, `// saved\n${text}`);
  await sees(page, ".remark", "The file has changed");
  expect(await restored(page, 1)).toEqual(["// one"]);
  await page.locator(".cm-content").focus();
  await page.keyboard.press("ControlOrMeta+z");
  expect(await lastLine(page)).toBe("");
  await append(page, "// two");
  expect(await restored(page, 2)).toEqual(["// one", "// two"]);
});

it("keeps every version through changes on disk, Revert, Restore, another example, a link and a reload", async () => {
  const { page, path, address } = await open();
  await append(page, "// one");
  writeFileSync(path, `// saved\n${text}`);
  await sees(page, ".remark", "The file has changed");
  await append(page, "// two");
  await sees(page, ".remark", "An edited version is set aside");
  await click(page, "Revert");
  await append(page, "// three");
  writeFileSync(path, `// saved again\n${text}`);
  await sees(page, ".remark", "3 edited versions are set aside");
  expect(await accessibilityViolations(page)).toEqual([]);
  await page.getByLabel("Model", { exact: true }).selectOption("untitled.spec");
  await page.goto(address + readFileSync(`${fixtures}/a2a68938/links/mine.txt`, "utf8").trim());
  await sees(page, ".said", "opened from a link");
  await page.reload();
  await page.getByLabel("Model", { exact: true }).selectOption("m.spec");
  expect(await restored(page, 4)).toEqual(["// three", "// two", "// one", "// three"]);

  page.once("dialog", (dialog) => dialog.accept());
  await click(page, "Discard");
  await page.getByRole("button", { name: "Restore", disabled: true }).waitFor();
  expect(await lastLine(page)).toBe("// three");
});

it("offers the edits of a file that was deleted", async () => {
  const { page, path, address } = await open();
  await append(page, "// mine");
  rmSync(path);
  await sees(page, ".said", "no longer exists");
  await page.goto(`${address}#file=untitled.spec`);
  await page.getByLabel("Model", { exact: true }).selectOption("m.spec");
  expect(await restored(page, 1)).toEqual(["// mine"]);
});

it("shares edits with a second tab, and keeps both versions if that has missed them", async () => {
  const { page, address } = await open();
  const other = await secondTab(page, address);
  await append(page, "// shared\n");
  await sees(other, ".cm-line", "// shared");
  const frozen = await page.context().newPage();
  await frozen.addInitScript(() => addEventListener("storage", (event) => event.stopImmediatePropagation()));
  await frozen.goto(address);
  await sees(frozen, ".within");
  await append(page, "// first tab");
  await sees(other, ".cm-line", "// first tab");
  await page.getByLabel("Model", { exact: true }).selectOption("untitled.spec");
  await append(page, "// other file");
  await frozen.waitForFunction((key) => localStorage.getItem(key)?.includes("// other file"), key);
  await append(frozen, "// frozen tab");
  await sees(other, ".cm-line", "// frozen tab");
  expect(await restored(other, 2)).toEqual(["// first tab", "// frozen tab"]);
  await other.getByLabel("Model", { exact: true }).selectOption("untitled.spec");
  await sees(other, ".cm-line", "// other file");
});

it("says that the storage is full, and keeps the edits when a second tab writes to it", async () => {
  const { page, address } = await open();
  const other = await secondTab(page, address);
  await fillStorage(page);
  await append(page, "// unstored");
  await click(page, "Revert");
  await sees(page, ".remark", "cannot save your edits");
  await page.evaluate(() => localStorage.removeItem("filler"));
  await other.waitForFunction(() => !localStorage.getItem("filler"));
  await append(other, "// other tab");
  await sees(page, ".remark", "2 edited versions");
  expect(await restored(page, 2)).toEqual(["// other tab", "// unstored"]);
  expect(await page.locator(".remark").innerText()).not.toContain("cannot save");
});

it.each([
  ["blocked", `Object.defineProperty(window, "localStorage", { get() { throw new Error("blocked"); } })`],
  ["of a newer version", `localStorage.setItem("${key}", '{"v":3,"drafts":[]}')`],
])("asks before it closes with edits if the storage is %s", async (_, script) => {
  const { page } = await open((fresh) => fresh.addInitScript(script));
  await page.locator(".cm-content").click();
  await append(page, "// mine");
  await sees(page, ".remark", "cannot save your edits");
  const [dialog] = await Promise.all([page.waitForEvent("dialog"), page.close({ runBeforeUnload: true })]);
  expect(dialog.type()).toBe("beforeunload");
  await dialog.accept();
});

it.each(["a2a68938", "e171ace1c"])("opens the edits that %s has stored", async (release) => {
  const stored = readFileSync(`${fixtures}/${release}/drafts/site.txt`, "utf8");
  const { page } = await open((fresh) => fresh.addInitScript((item) => localStorage.setItem(...item), [key, stored]));
  await page.getByLabel("Model", { exact: true }).selectOption("untitled.spec");
  await sees(page, ".cm-line", "// second");
  expect(await restored(page, 2)).toEqual(["// first", "// second"]);
});
