/**
 * Tests the playground on a plain file server. It uses one core without the cross-origin isolation headers and all
 * cores with them, and reaches the same verdict either way.
 */
// @module-tag isolated
// @module-tag slow
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { isolationHeaders } from "../../../src/output/view/index.ts";
import { launch } from "./browser.ts";
import { hostSite } from "./site.ts";

describe("on a static host", () => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await launch();
  });
  afterAll(() => browser.close());

  async function open(headers = {}) {
    const site = await hostSite(["test/e2e/web/wide.spec"], headers);
    const page = await browser.newPage();
    onTestFinished(() => page.close().finally(site.close));
    page.setDefaultTimeout(120_000);
    return { page, visit: () => page.goto(site.address) };
  }

  /** Loads the page, checks the verdict, and returns whether the search used one core or all of them. */
  async function checked(page: Page, load: () => Promise<unknown>) {
    const workers: string[] = [];
    page.on("worker", (worker) => workers.push(worker.url()));
    await load();
    await page.getByRole("heading", { name: "Wide holds" }).waitFor();
    expect(await page.locator(".result").innerText()).toContain("1,000,000 states · 5,400,001 transitions");
    const { isIsolated, cores } = await page.evaluate(() => ({
      isIsolated: crossOriginIsolated,
      cores: navigator.hardwareConcurrency,
    }));
    const threads = workers.filter((url) => url.endsWith("thread.js")).length;
    if (isIsolated) expect(threads).toBeGreaterThanOrEqual(cores - 1);
    else expect(threads).toBe(0);
    return isIsolated ? "all cores" : "one core";
  }

  it("opens a model with --set, and keeps the state panel's buttons on one line", async () => {
    const site = await hostSite(["models/known-bugs/kafka-truncation-to-watermark.spec", "--set", "MaxLog=1"]);
    const page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
    onTestFinished(() => page.close().finally(site.close));
    page.setDefaultTimeout(120_000);
    await page.goto(site.address);
    await page.getByText("✗ the formula is false").waitFor();
    expect(await page.locator(".result").innerText()).toContain("MaxLog=1");
    await page.getByRole("button", { name: "Step back" }).click();
    await page.getByText("after step 11").waitFor();
    const topOf = async (name: string) => (await page.getByRole("button", { name }).boundingBox())!.y;
    expect(await topOf("Enlarge the state panel")).toBeCloseTo(await topOf("Step back"), -1);
  });

  it("searches in one worker, and on all cores once the service worker adds the headers", async () => {
    const { page, visit } = await open();
    expect(await checked(page, visit)).toBe("one core");
    await page.evaluate(() => navigator.serviceWorker.ready);
    expect(await checked(page, () => page.reload())).toBe("all cores");
  });

  it("searches on all cores from the first load if the host sends the headers", async () => {
    const { page, visit } = await open(isolationHeaders);
    expect(await checked(page, visit)).toBe("all cores");
  });
});
