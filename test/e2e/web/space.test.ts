/** Tests the state space view in a browser, using only the keyboard. */
// @module-tag isolated
// @module-tag slow
import type { Browser, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { packContent } from "../../../src/apps/web/app/link.ts";
import { flawed } from "../../unit/output/view/space-models.ts";
import { accessibilityViolations, launch } from "./browser.ts";
import { type HostedSite, hostSite } from "./site.ts";

describe("the state space view", () => {
  let browser: Browser;
  let site: HostedSite;
  let page: Page;
  const errors: Error[] = [];
  beforeAll(async () => {
    [browser, site] = [await launch(), await hostSite()];
    page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
    page.setDefaultTimeout(60_000);
    page.on("pageerror", (error) => errors.push(error));
  });
  afterEach(() => expect(errors.splice(0)).toEqual([]));
  afterAll(async () => {
    await browser.close();
    site.close();
  });

  const sees = (selector: string, hasText: string | RegExp) => page.locator(selector, { hasText }).first().waitFor();
  const push = (hasText: string | RegExp) => page.locator(".result button", { hasText }).first().press("Enter");
  const isAtStep = (step: string) => sees(".state-space + .dock h2", step);
  async function press(...keys: string[]) {
    for (const key of keys) await page.keyboard.press(key);
  }
  async function open(link: string) {
    await page.goto("about:blank");
    await page.goto(`${site.address}#file=${link}`);
  }
  async function openText(text: string) {
    await open(`m.spec&at=states&v=2&text=${await packContent({ files: new Map([["m.spec", text]]) })}`);
    await push("Run this model");
  }
  async function group(expression: string) {
    await page.getByLabel("Group by an expression").fill(expression);
    await press("Enter");
  }

  it("continues manually from a step of a counterexample, undoes a step, and moves through the graph", async () => {
    await open("examples/replica.spec&at=3");
    await push("Continue manually");
    await isAtStep("3 of 7");
    await sees(".offers:focus", "enabled steps");
    await press("ArrowDown", "Enter");
    await isAtStep("4 of 4");
    expect(await page.locator(".state-space [role=option]").count()).toBe(5);
    await press("Backspace");
    await isAtStep("3 of 7");
    await push("Graph");
    await sees(".extent", "all 678 states");
    await page.focus(".chart");
    await press("Home", "ArrowRight", "ArrowRight", "ArrowDown", "ArrowLeft");
    await isAtStep("1 of 2");
    expect(await page.locator(".chart .arrowhead.walked").getAttribute("d")).toMatch(/^M.*z$/);
    await sees(".legend", "other incoming step");
    await push("12 violating");
    await sees(".offers p", "Kept is false");
    expect(await accessibilityViolations(page)).toEqual([]);
  });

  it("stores the walk in the URL, and replays the valid prefix of an invalid walk", async () => {
    await open("examples/replica.spec&at=states/walk-9-0.0.777.0");
    await isAtStep("1 of 1");
    await push("b2 crash");
    await page.waitForURL(/walk-2-/);
    await open(page.url().split("#file=")[1]!);
    await sees("#step-2[aria-selected=true]", /b2\s*crash/);
  });

  it("groups all of Raft's states, and pages through the states of a group", async () => {
    await open("models/raft.spec&check=Raft.small&at=states");
    // On a busy machine, the search pauses before it is complete.
    await sees(".extent", /all|Continue search/);
    if (await page.getByText("Continue search").count()) await push("Continue search");
    await sees(".extent", /all 147,407 states · 500,068 transitions.*without symmetry/);
    await group("s1.rol");
    await sees(".group-by [role=alert]", "role");
    await group("s1.role");
    await sees(".pager", "value Follower");
    await page.focus(".chart");
    await press("ArrowDown", "ArrowDown", "PageDown");
    await sees(".pager", "after 4 steps, with the value Leader");
    // Pass a function. A string would go through `eval` on every poll, which the page's content security policy blocks
    // after the first.
    await page.waitForFunction(() => document.querySelector<HTMLInputElement>(".pager input")?.value === "2");
    await push(/^action$/);
    await sees(".pager", "first reached by Server.on RequestVoteResponse");
    expect(await accessibilityViolations(page)).toEqual([]);
  });

  it("starts from a chosen initial state, and keeps the walk when the model is edited", async () => {
    await openText(flawed);
    await sees(".extent", "all");
    await push("Restart");
    await push("x = 1");
    await push(/^aside/);
    await sees(".offers", "overflow fails");
    await page.locator(".cm-content").press("Control+End");
    await page.keyboard.insertText("invariant Straight: y = 0");
    await sees(".offers p", "Straight is false");
    await isAtStep("1 of 1");
  });

  it("says when the chart is incomplete, and lets the walk leave it", async () => {
    await openText(`model Vast
      state x: 0..999999999 = 0
      action grow(d in 1..9) when (forall a, b in 0..40: a * b + x >= 0) bound x < 99999999 { x := 10 * x + d }
      invariant Zero: x = 0`);
    // Stop the search, unless it has already stopped on its own.
    await page.waitForFunction(() => {
      const line = document.querySelector(".extent");
      if (line?.textContent.startsWith("Stop")) line.querySelector("button")?.click();
      return line?.textContent.includes("only the first");
    });
    await page.locator(".chart").press("End");
    await push("grow(9)");
    await sees(".pager", "has left the states shown in the chart");
  });
});
