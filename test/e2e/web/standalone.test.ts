/**
 * Tests the standalone HTML report (`--html`) in a real browser. This also covers the result pane of the playground.
 */
// @module-tag isolated
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Browser, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { pageAlone } from "../../../src/host/page-files.ts";
import type { PageData } from "../../../src/output/view/run/index.ts";
import { accessibilityViolations, launch } from "./browser.ts";
import { message, result, run, step } from "./runs.ts";

describe("the standalone report", () => {
  let browser: Browser;
  let page: Page;
  let folder: string;
  let weather: string;
  let files = 0;
  /** Page errors, and requests for anything other than the file itself. */
  const pageErrors: string[] = [];

  const newFile = () => join(folder, `${files++}.html`);
  function checked(...args: string[]): string {
    const file = newFile();
    spawnSync(process.execPath, ["dist/cli.js", ...args, "--html", file]);
    return file;
  }
  function written(data: PageData): string {
    const file = newFile();
    writeFileSync(file, pageAlone({ packageFolder: "." }, data));
    return file;
  }
  async function open(file: string, address = "", width = 1440, height = 844) {
    await page.goto("about:blank");
    await page.setViewportSize({ width, height });
    await page.goto(`${pathToFileURL(file)}#${address}`);
  }
  const press = (name: string) => page.getByRole("button", { name, exact: true }).press("Enter");
  const texts = (selector: string) => page.locator(selector).allTextContents();
  const focused = () => page.locator(":focus").getAttribute("aria-label");
  const box = async (selector: string) => (await page.locator(selector).first().boundingBox())!;
  async function stepsAfter(...keys: string[]) {
    const steps: number[] = [];
    for (const key of keys) {
      await page.keyboard.press(key);
      steps.push(Number((await page.getAttribute("[role=listbox]", "aria-activedescendant"))?.replace("step-", "")));
    }
    return steps;
  }

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), "alone-"));
    weather = checked("test/e2e/web/weather.spec", "--max-states", "100", "--workers", "1", "--profile");
    browser = await launch();
    page = await browser.newPage();
    page.on("pageerror", (error) => pageErrors.push(error.message));
    page.on("console", (line) => line.type() === "error" && pageErrors.push(line.text()));
    page.on("request", (request) => request.isNavigationRequest() || pageErrors.push(request.url()));
  });
  afterEach(() => expect(pageErrors.splice(0)).toEqual([]));
  afterAll(async () => {
    await browser?.close();
    rmSync(folder, { recursive: true });
  });

  it("shows the qualified names of a component, and its file", async () => {
    writeFileSync(
      join(folder, "gate.spec"),
      "model Gate\nstate isOpen: Bool = False\naction open { isOpen := True }\ninvariant Shut: not isOpen\n",
    );
    writeFileSync(join(folder, "hall.spec"), 'use "./gate.spec"\nmodel Hall\ninclude Gate as Front\n');
    await open(checked(join(folder, "hall.spec")));
    await page.getByText("Front.Shut").first().waitFor();
    const text = await page.locator("body").innerText();
    for (const shown of ["Front.open", "Front.isOpen", "gate.spec:4", "invariant Shut"]) expect(text).toContain(shown);
  });

  it("shows whole statements beside their transactions and waits at 1366×768", { tags: "slow" }, async () => {
    const sql = `select id, customer_id, status, captured_cents from orders where id = 1 and status in ('pending', 'paid') for update`;
    const change = "payments[order_id 1].captured_cents: 0 → 4999";
    const statement = (lane: string, action: string, ...changes: string[]) =>
      step("shop/1", { lane, action, changes, statement: action, source: "orders.ts:12" });
    const steps = [statement("ann", "begin"), statement("ann", sql, change), statement("bob", sql, "waits for shop/1")];
    const race = run(["ann", "bob"], [...steps, statement("ann", "commit"), statement("bob", "resumes select")], {
      layout: "statements",
      operations: [
        { kind: "transaction", client: "ann", text: "transaction", begin: 1, end: 4 },
        { kind: "wait", client: "bob", text: "waits", waitsFor: ["ann"], begin: 3, end: 5 },
      ],
    });
    await open(written({ results: [result([race])], files: { "orders.ts": "" } }), "2", 1366, 768);
    const row = (await page.textContent("#step-2"))!.replace(/\s+/g, " ");
    for (const text of [sql, change, "orders.ts:12"]) expect(row).toContain(text);
    const cells = page.locator("#step-2 > span");
    expect(await cells.evaluateAll((all) => all.filter((one) => one.scrollWidth > one.clientWidth).length)).toBe(0);
    const last = (await page.getByText("orders.ts:12").first().boundingBox())!;
    expect(last.x + last.width).toBeLessThanOrEqual(1366);
    const [transaction, wait] = [await box(".diagram .transaction"), await box(".diagram .wait")];
    expect(transaction.x + transaction.width).toBeLessThan(wait.x);
    const rowAt = async (y: number) =>
      page.evaluate((top) => document.elementFromPoint(900, top)?.closest("[id^=step-]")?.id, y);
    const ends = [transaction, wait].flatMap(({ y, height }) => [y + 2, y + height - 2]);
    expect(await Promise.all(ends.map(rowAt))).toEqual(["step-1", "step-4", "step-3", "step-5"]);
    expect(await accessibilityViolations(page)).toEqual([]);
  });

  it("steps by keyboard, updating the highlighted lines, the state and the URL without moving any panel", async () => {
    await open(weather, "2");
    const dock = await box(".dock");
    expect(await stepsAfter("j", "ArrowRight", "ArrowLeft", "End", "j", "k", "Home", "ArrowUp", "ArrowDown")).toEqual([
      3, 4, 3, 11, 11, 10, 0, 0, 1,
    ]);
    expect(await texts(".lit .keyword")).toEqual(expect.arrayContaining(["action", "broadcast"]));
    expect(await texts(".values mark")).toEqual(["False → True"]);
    expect(await page.textContent("#step-1")).toContain("n1 ─Ping→ n2, n3");
    expect(await texts(".diagram .by-fault")).toEqual(expect.arrayContaining(["n1, n3 | n2", "lost", "doubled"]));
    expect(await box(".dock")).toEqual(dock);
    await page.waitForURL(/#1$/);
    await page.focus("[role=listbox]");
    for (const [key, area] of [
      ["F6", "State"],
      ["F6", "Why"],
      ["Shift+F6", "State"],
    ] as const) {
      await page.keyboard.press(key);
      expect(await focused()).toBe(area);
    }
  });

  it("links a value to the step that wrote it", { tags: "slow" }, async () => {
    await open(checked("--replay", "counterexamples/raft-figure-8.LeaderCompleteness.itf.json"));
    expect(await page.locator(".why dt").first().textContent()).toBe("why");
    for (const number of [27, 15]) {
      await press(`step ${number}`);
      await page.locator(`#step-${number}[aria-selected=true]`).waitFor();
    }
    expect(await accessibilityViolations(page)).toEqual([]);
  });

  it("watches variables, explains why other steps are disabled, and shows a summary", { tags: "slow" }, async () => {
    await open(weather, "6");
    await page.press("summary:text('why not another step?')", "Enter");
    await page.locator(".blocked").getByText("paused").first().waitFor();
    for (const expression of ["n2.heard", "n2.herd"]) {
      await page.fill(".watch input", expression);
      await page.keyboard.press("Enter");
    }
    expect(await page.textContent("#step-9 .watched mark")).toBe("True");
    expect(await page.textContent("[role=alert]")).toContain("no values for `n2.herd`");
    expect(await accessibilityViolations(page)).toEqual([]);
    await press("Stop watching n2.heard");
    expect([await texts(".watched"), await focused()]).toEqual([[], "Steps"]);
    await press("Summary");
    expect(await page.textContent(".covered")).toMatch(/undecided.*steps cut.*Actions and coverage/);
    expect(await accessibilityViolations(page)).toEqual([]);
    await press("✗ run storm failed");
    await page.locator("[role=listbox]:focus").waitFor();
  });

  it("wraps around the loop of a lasso, and fits a phone screen", { tags: "slow" }, async () => {
    await open(
      checked("--replay", "counterexamples/optimistic-transactions.starves.EveryoneCommits.itf.json"),
      "",
      390,
    );
    expect(await stepsAfter("End", "j")).toEqual([21, 14]);
    expect(await box("[aria-label='Step back']")).toMatchObject({ width: 44, height: 44 });
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
    expect(await accessibilityViolations(page)).toEqual([]);
    await press("Model");
    expect(await page.isVisible(".result")).toBe(false);
    expect((await box(".lit")).y).toBeLessThan(800);
    expect(await accessibilityViolations(page)).toEqual([]);
  });

  it("renders only the visible rows of 5,000 steps, and scrolls to the lane of the current step", {
    tags: "slow",
  }, async () => {
    const members = Array.from({ length: 60 }, (_, index) => `n${index}`);
    const steps = Array.from({ length: 5000 }, (_, index) => members[(index + 40) % 60]!);
    const messages = steps.slice(2).map((to, index) => message(steps[index]!, to, index + 1, index + 3));
    await open(written({ results: [result([run(members, steps, { messages })])], files: {} }));
    const [pane, dot] = [await box(".steps"), await box(".dot.now")];
    expect(dot.x).toBeLessThan(pane.width);
    expect(dot.y).toBeLessThan(pane.y + pane.height);
    await page.locator(".steps").evaluate((element) => element.scrollTo(0, 70_000));
    await page.locator("#step-2505").waitFor();
    expect(await page.locator(".sheet *").count()).toBeLessThan(1500);
  });

  it("escapes untrusted text, also in the exported diagram", async () => {
    const text = '</script><img src=x onerror="throw 1"><!-- ]]>&amp;\u0001\ud800';
    const place = { path: text, first: 1, last: 1 };
    const state = { groups: [{ owner: text, values: [{ name: text, value: text }] }], inFlight: [text] };
    const hostile = run(
      [text, "__proto__"],
      [step(text, { action: text, changes: [text], messages: [text], state, fails: true })],
      {
        title: text,
        place,
        remarks: [{ label: text, lines: [text] }],
        messages: [message(text, "__proto__", 1, 1, { name: text, text })],
        operations: [{ client: text, text, begin: 1 }],
        blocked: [{ processes: [text], action: text, reason: text, values: [text], place }],
      },
    );
    await open(
      written({ results: [result([hostile, hostile], { verdict: `within ${text}` })], files: { [text]: text } }),
    );
    expect(await page.textContent("h1")).toContain("</script><img");
    expect(await page.locator("img").count()).toBe(0);
    expect(await accessibilityViolations(page)).toEqual([]);

    await press("Dark theme");
    await press("Export");
    await page.locator("dialog img").evaluate((image: HTMLImageElement) => image.decode());
    const [download] = await Promise.all([page.waitForEvent("download"), page.press("dialog a", "Enter")]);
    const svg = readFileSync(await download.path(), "utf8");
    expect(svg).toContain("within &lt;/script&gt;");
    expect(svg).toContain("#1a1d21");
    expect(svg).not.toMatch(/<img|var\(|light-dark| now"/);
    await press("Mermaid");
    expect(await page.textContent("dialog pre")).toContain("sequenceDiagram");
    expect(await accessibilityViolations(page)).toEqual([]);
    await page.keyboard.press("Escape");
    expect(await page.textContent(":focus")).toBe("Export");
  });
});
