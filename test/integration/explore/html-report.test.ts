/** The page that `explore --html` writes, in a real browser. */
// @module-tag isolated
// @module-tag slow
import { spawnSync } from "node:child_process";
import { pathToFileURL } from "node:url";
import { afterAll, expect, it } from "vitest";
import { accessibilityViolations, launch } from "../../e2e/web/browser.ts";
import { project } from "./project.ts";

const browser = await launch();
afterAll(() => browser.close());

it.each([
  ["a short trace", 0, 1],
  ["a long trace with a long reason", 8, 6],
])("shows why each race fails without scrolling at 1366×768, for %s", async (_, reads, keys) => {
  const system = project({
    "system.mjs": `const rows = Array.from({ length: 20 }, (_, id) => ({ id, title: "a title of some length", tags: ["new"] }));
      const add = (name) => async ({ db }) => {
        for (let at = 0; at < ${reads}; at++) await db.has(name);
        const old = (await db.get(name)) ?? [];
        await db.set(name, Array.from({ length: ${keys} }, (_, at) => (old[at] ?? 0) + 1));
      };
      class Db {
        orders = rows.slice(0, 10); items = rows.slice(10); values = {};
        has(key) { return key in this.values; }
        get(key) { return this.values[key]; }
        set(key, value) { this.values[key] = value; }
      }
      export default { stores: { db: new Db() }, nodes: { app: ({ db }) => db.has("") }, operations: { a: add("a"), b: add("b") } };`,
  });
  const file = `${system}.html`;
  spawnSync(process.execPath, ["dist/cli.js", "explore", system, "--workers", "1", "--delays", "0", "--html", file]);
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 } });
  await page.goto(String(pathToFileURL(file)));
  const box = async (selector: string) => (await page.locator(selector).first().boundingBox())!;
  for (const index of [0, 1]) {
    await page.getByLabel("Run", { exact: true }).selectOption({ index });
    expect(await page.locator(".why dt").allTextContents()).toEqual(["why", "again", "end"]);
    const { y, height } = await box(".why dd");
    expect(y + height).toBeLessThan(768);
    expect((await box(".steps")).height).toBeGreaterThan(300);
    expect(await page.textContent(".why dd:last-of-type")).toMatch(/db\.orders = \[\{ id: 0.*db\.items = \[\{ id: 10/);
    expect(await page.textContent("#step-0")).toContain("start-up, 3 steps");
  }
  expect(await accessibilityViolations(page)).toEqual([]);
});
