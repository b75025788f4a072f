/** Tests reading a counterexample in a browser: the explanation of a step, overlapping calls, and small screens. */
// @module-tag isolated
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { mermaid, type PageData } from "../../../src/output/view/run/index.ts";
import { accessibilityViolations, launch } from "./browser.ts";
import { type HostedSite, hostSite } from "./site.ts";

const laptop = { width: 1366, height: 650 };

let browser: Browser;
let page: Page;
let folder: string;

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), "reading-"));
  browser = await launch();
  page = await browser.newPage({ viewport: laptop });
});
afterAll(async () => {
  await browser.close();
  rmSync(folder, { recursive: true });
});

const sees = (selector: string, hasText: string | RegExp) =>
  page.locator(selector).filter({ hasText }).first().waitFor();
const texts = (selector: string) => page.locator(selector).allInnerTexts();

/** Counts the elements that lie wholly within their pane, below its sticky heading if it has one. */
const countInView = (selector: string, pane: string) =>
  page.locator(selector).evaluateAll((elements, pane) => {
    const { top, bottom } = document.querySelector(pane)!.getBoundingClientRect();
    const start = document.querySelector(`${pane} .head`)?.getBoundingClientRect().bottom ?? top;
    const boxes = elements.map((element) => element.getBoundingClientRect());
    return boxes.filter((box) => box.top >= start - 1 && box.bottom <= bottom + 1).length;
  }, pane);

let reports = 0;
async function openReport(...args: string[]): Promise<void> {
  const file = join(folder, `${reports++}.html`);
  spawnSync(process.execPath, ["dist/cli.js", ...args, "--html", file]);
  await page.setViewportSize(laptop);
  await page.goto(String(pathToFileURL(file)));
}

describe("Raft's forgotten vote", () => {
  let site: HostedSite;
  beforeAll(async () => {
    site = await hostSite(["models/known-bugs/raft-forgotten-vote.spec"]);
    await page.goto(site.address);
    await sees(".verdict h1", "ElectionSafety violated");
  });
  afterAll(() => site.close());

  it("shows eight steps on a laptop, and all changes of a step on a large screen", async () => {
    await expect.poll(() => countInView("[role=option].row", ".steps")).toBeGreaterThanOrEqual(8);
    expect(await page.locator("#step-5 [title]").getAttribute("title")).toContain("votesGranted: + s2");
    await page.setViewportSize({ width: 1920, height: 1200 });
    await sees("#step-5", "votesGranted: + s2");
    await page.setViewportSize(laptop);
  });

  it("shows at the second vote that the restart has made votedFor None", async () => {
    await page.click("#step-8");
    await sees(".decisions dd", /^grant = .*s1\.votedFor = None.*step 7 \(restart\) wrote s1\.votedFor/s);
  });

  it("shows the explanation of a linked step from its start, and keeps the focus", async () => {
    await page.click("#step-8");
    await page.locator(".decisions").getByRole("button", { name: "step 1" }).last().press("Enter");
    await sees(".decisions", /why step 1 was allowed.*bound/s);
    expect(await countInView(".decisions summary", ".why")).toBe(1);
    expect(await page.locator(":focus").getAttribute("aria-label")).toBe("Why");
  });

  it("keeps the tabs in view on a phone", { tags: "slow" }, async () => {
    await page.setViewportSize({ width: 375, height: 560 });
    for (const name of ["Summary", "Steps"]) {
      await page.locator(".tabs").getByText(name).click();
      await page.locator(".verdict").evaluate((header) => header.scrollTo(0, 0));
      expect(await countInView(".tabs", ".verdict")).toBe(1);
    }
    expect(await accessibilityViolations(page)).toEqual([]);
  });
});

it("says in which state of a loop an action is blocked", { tags: "slow" }, async () => {
  await openReport("examples/retry.spec");
  await sees(".why", /blocked after step 8: .*c1\.phase = Idle.*here.*c1\.phase = Waiting/s);
});

describe("overlapping calls", () => {
  /** Opens the page of a counter whose second call starts before the first has ended. */
  async function openRace(body: string) {
    const file = join(folder, `race-${reports}.mjs`);
    const model = resolve("test/compat/fixtures/a2a68938/calls-2/counter.spec");
    writeFileSync(
      file,
      `async function incr(counter) {
        const [read, own] = [counter.n, ++counter.started];
        await new Promise(setImmediate);
        ${body}
      }
      export default {
        model: ${JSON.stringify(model)},
        system: {
          start: () => ({ n: 0, started: 0 }),
          actions: { incr, reset: (counter) => (counter.n = 0) },
          shows: ({ n }) => ({ n }),
          answers: ["seen"],
          overlap: ["incr"],
        },
      };`,
    );
    await openReport("compare", file);
    await sees(".steps", "b ends");
  }

  it("marks only the call that throws, also in Mermaid", async () => {
    await openRace('if (counter.started > own) throw new Error("conflict"); return ++counter.n;');
    expect(await texts(".row.failing")).toEqual([expect.stringMatching(/a ends: incr.*throws Error: conflict/s)]);
    const { results }: PageData = JSON.parse((await page.locator("script[type='application/json']").textContent())!);
    const marked = mermaid(results[0]!.runs[0], results[0]!)
      .split("\n")
      .filter((line) => /over p\d: ✗/.test(line));
    expect(marked).toEqual([expect.stringContaining("a ends: incr")]);
  });

  it("counts them as one step, and says which state is shown", { tags: "slow" }, async () => {
    await openRace("return (counter.n = read + 1);");
    await sees(".headline", "1 step,");
    expect((await texts("[role=option] > :first-child")).map((text) => text.trim())).toEqual(["", "1", "", "", ""]);
    expect(await texts(".row.failing")).toHaveLength(2);
    await sees("[aria-label=State]", /end1 of 1.*the state before step 1; the system did not show the next one/);
    await page.keyboard.press("ArrowUp");
    await sees("[aria-label=State]", /during step 11 of 1.*the state before step 1/);
  });
});
