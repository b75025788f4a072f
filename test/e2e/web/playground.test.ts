/** Tests the playground in a browser: the live verdict, the editor, drafts, links, and untrusted models. */
// @module-tag isolated
import { readFileSync, writeFileSync } from "node:fs";
import type { Browser, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { linkVersion, packContent, writeLink } from "../../../src/apps/web/app/link.ts";
import { accessibilityViolations, launch } from "./browser.ts";
import { type HostedSite, hostSite } from "./site.ts";

const small = "model Small\n/// <b>So far</b>\nstate total: 0..3 = 0\naction up when total < 3 { total += 1 }\n";
const never = "(exists i, j, k, l in 0..900: i * j * k * l = 7777777777)";
const endlessStep = `${small}action stuck when ${never} { total := 0 }\n`;
const doubling = (at: number) => `define d${at + 1}(x: Int) = max(d${at}(2 * x), d${at}(2 * x + 1))\n`;
const doublings = Array.from({ length: 28 }, (_, at) => doubling(at)).join("");
const endlessSize = `${small}define d0(x: Int) = 1\n${doublings}type Size = 0..d28(1)\n`;
const endlessSearch = "model Long\nstate n: 0..2000000000 = 0\naction up { n += 1 }\n";
const largeStates =
  "model Large\nstate m: Map<0..399, 0..60000> = {i: 0 for i in 0..399}\naction up(i in 0..399) { m[i] += 1 }\n";
const wide = { width: 1440, height: 900 };

let browser: Browser;
let site: HostedSite;
let page: Page;
const errors: string[] = [];

const sees = (selector: string, hasText: string | RegExp = "") =>
  page.locator(selector).filter({ hasText, visible: true }).first().waitFor();
const verdict = (text: string | RegExp) => sees(".verdict h1", text);
const button = (name: string) => page.getByRole("button", { name, exact: true });
const choose = (label: string, value: string) => page.getByLabel(label, { exact: true }).selectOption(value);
const visit = (fragment: string) => page.goto(site.address + fragment);
const linkTo = async (text: string, file = "theirs.spec") =>
  writeLink({ file, v: linkVersion, text: await packContent({ files: new Map([[file, text]]) }) });

async function press(...keys: string[]) {
  for (const key of keys) await page.keyboard.press(key);
}

async function type(text: string, where = "Control+a") {
  await page.locator(".cm-content").focus();
  // On a wrapped line, the first `Shift+Home` stops at the wrap.
  await press(where, where);
  await page.keyboard.insertText(text);
}

async function writeOwn(text: string) {
  await choose("Model", "untitled.spec");
  await type(text);
}

describe("the playground", () => {
  beforeAll(async () => {
    [browser, site] = await Promise.all([launch(), hostSite()]);
    page = await browser.newPage({ viewport: wide, permissions: ["clipboard-read", "clipboard-write"] });
    page.on("pageerror", (error) => errors.push(String(error.stack)));
    page.on("console", (message) => message.type() === "error" && errors.push(message.text()));
    await visit("");
  });
  afterEach(() => expect(errors.splice(0)).toEqual([]));
  afterAll(async () => {
    await browser.close();
    site.close();
  });

  it("opens with a counterexample whose steps highlight their source lines", async () => {
    await verdict("invariant Kept violated");
    await sees(".cm-line.line-false .keyword", "invariant");
    await press("ArrowUp", "ArrowUp", "ArrowUp");
    await sees(".cm-line.line-lit", "on Stored");
    await sees(".signs .line-lit", "4");
    expect(await accessibilityViolations(page)).toEqual([]);
  });

  it("keeps its layout and always shows a verdict during an error and a check that never ends", {
    tags: "slow",
  }, async () => {
    const seen = await page.evaluateHandle(() => {
      const looks = new Set<string>();
      new MutationObserver(() => {
        const areas = [...document.querySelectorAll(".bar > *, .editor, .verdict, .steps, .dock")];
        const titles = [...document.querySelectorAll("h1")].filter(
          (title) => title.textContent && title.checkVisibility({ visibilityProperty: true }),
        );
        looks.add(JSON.stringify([titles.length, areas.map((area) => area.getBoundingClientRect())]));
      }).observe(document.body, { subtree: true, childList: true, attributes: true, characterData: true });
      return looks;
    });
    await type("invariant More: Write > 0", "Control+End");
    await sees(".said", "did you mean `Writes`?");
    await sees(".cm-lintRange-error", "Write");
    const covering = await page.evaluate(() =>
      [...document.querySelectorAll(".row.head code")].map((name) => {
        const { x, y, width, height } = name.getBoundingClientRect();
        return document.elementFromPoint(x + width / 2, y + height / 2)?.closest(".said") !== null;
      }),
    );
    expect(covering).toEqual([false, false, false]);
    expect(await accessibilityViolations(page)).toEqual([]);
    await type(`invariant More: ${never}`, "Shift+Home");
    await sees(".progress", "checking");
    await verdict("Kept violated");
    await type("// gone", "Shift+Home");
    await page.locator(".progress").waitFor({ state: "detached" });
    await sees(".signs .line-lit", "4");
    expect(await seen.evaluate((looks) => [...looks])).toEqual([expect.stringMatching(/^\[1,/)]);
  });

  it("has a splitter that works by pointer and keyboard, wraps long lines, and remembers the width", {
    tags: "slow",
  }, async () => {
    const splitter = page.getByRole("separator");
    const editorWidth = async () => Math.round((await page.locator(".editor").boundingBox())?.width ?? 0);
    await splitter.hover();
    await page.mouse.down();
    await page.mouse.move(360, 400);
    await page.mouse.up();
    await expect.poll(editorWidth).toBe(360);
    expect(await page.locator(".cm-scroller").evaluate((pane) => pane.scrollWidth - pane.clientWidth)).toBe(0);
    await page.reload();
    await verdict("Kept violated");
    expect(await editorWidth()).toBe(360);
    await splitter.press("End");
    await expect.poll(editorWidth).toBe(1080);
    await splitter.dblclick();
    await expect.poll(editorWidth).toBe(547);
  });

  it("keeps edits across a switch of examples, a reload and Revert", { tags: "slow" }, async () => {
    await writeOwn(small);
    await choose("Model", "examples/retry.spec");
    await verdict("EverybodyHolds violated");
    await choose("Model", "untitled.spec");
    await page.waitForURL(/untitled.*text=/);
    await type("terminal when True", "Control+End");
    await page.reload();
    await verdict("Small holds");
    await sees(".signs .line-count", "3");
    await button("Revert").click();
    await verdict("invariant Small violated");
    await button("Restore").click();
    const [download] = await Promise.all([page.waitForEvent("download"), button("Download").click()]);
    expect(readFileSync(await download.path(), "utf8")).toBe(`${small}terminal when True`);
  });

  it("shows the new version of a file that changed after it was edited, and keeps the draft", {
    tags: "slow",
  }, async () => {
    const path = `${site.folder}/site.json`;
    const { files } = JSON.parse(readFileSync(path, "utf8"));
    writeFileSync(path, JSON.stringify({ files: { ...files, "untitled.spec": small } }));
    await page.reload();
    await sees(".verdict", "Small fails");
    await sees(".remark", "The file has changed");
    await button("Restore").click();
    await verdict("Small holds");
  });

  it("supports completion, hover, formatting, quick fixes and leaving the editor by keyboard alone", {
    tags: "slow",
  }, async () => {
    await writeOwn(`${small}invariant   Low: 2>totl`);
    await sees(".cm-lintRange-error", "totl");
    await press("Control+Home", "F8");
    await sees(".cm-diagnosticAction", "total");
    expect(await accessibilityViolations(page)).toEqual([]);
    await press("Control+.");
    await verdict("Low violated");
    await press("Control+End", "Backspace", "Backspace", "Control+Space");
    await sees(".cm-tooltip-autocomplete [aria-selected]", "total");
    expect(await accessibilityViolations(page)).toEqual([]);
    await press("Tab", "Shift+Alt+F");
    await sees(".cm-line", "invariant Low: 2 > total");
    await press("ArrowLeft", "ArrowLeft", "Control+i");
    await sees(".hover", "<b>So far</b>");
    await press("F12");
    await page.waitForFunction(() =>
      getSelection()?.anchorNode?.parentElement?.closest(".cm-line")?.textContent.startsWith("state"),
    );
    await press("Home", "Control+Space");
    await sees(".cm-completionListIncompleteBottom");
    expect(await accessibilityViolations(page)).toEqual([]);
    await press("Escape", "Escape");
    await sees(".file-tools :focus");
    await press("F6");
    await sees(".verdict :focus");
  });

  it("lists the models, checks, families and scenarios of a file", { tags: "slow" }, async () => {
    await writeOwn(`${small}param Most = 3\ninvariant Low: total <= Most\nterminal when True
check default { } expect holds\ncheck tight { Most = 1 } expect violates Low\ncheck every for Most in 3..5 { } expect holds\nrun Once { up }
model Other\nstate b: Bool = True\n`);
    await verdict("Small holds");
    await sees(".note", "left out: Other");
    const verdicts = {
      "Small.tight": "Low violated",
      "Small.every": "holds for all 3 family members",
      "Small.run.Once": "run Once passed",
      "Other.default": "deadlock",
    };
    for (const [key, text] of Object.entries(verdicts)) {
      await choose("Check or scenario", key);
      await verdict(text);
    }
  });

  it("fails whenever the CLI does: on a failing scenario, and on an error in a theory", async () => {
    await writeOwn(`${small}terminal when True\nrun TooOften { up; up; up; up }`);
    await verdict("✗ run TooOften failed");
    await type(`${small}terminal when True\ntheory Beside\ndefine a = missing`);
    await verdict("`missing` is not declared");
  });

  it("skips the controls that a notice covers when F6 is pressed", async () => {
    await type("theory Only\n");
    await verdict("Nothing to check");
    await press("F6");
    await sees(".steps :focus");
  });

  it("follows a variant into its base file, and shares the edits and the current step in a link", {
    tags: "slow",
  }, async () => {
    await choose("Model", "models/known-bugs/lost-update.spec");
    await sees(".within", "LostUpdate");
    await page.getByRole("listbox", { name: "Steps" }).focus();
    await press("Home", "ArrowDown");
    await sees(".signs .line-lit", "1");
    expect(await page.getByLabel("File in the editor").inputValue()).toBe("models/optimistic-transactions.spec");
    await type("// from the sender\n", "Control+Home");
    await button("Copy link").click();
    await button("Copied").waitFor();
    await button("Revert").click();
    await page.waitForURL(({ hash }) => !hash.includes("text="));
    await page.goto(await page.evaluate(() => navigator.clipboard.readText()));
    await button("Run this model").click();
    await sees("#step-1[aria-selected=true]");
    await choose("File in the editor", "models/optimistic-transactions.spec");
    await sees(".cm-line", "from the sender");
  });

  it("does not evaluate a linked model until asked, even after edits and a reload, and escapes its markup", {
    tags: "slow",
  }, async () => {
    await page.addInitScript(() => {
      const { postMessage } = Worker.prototype;
      const called = new Set<string>();
      Object.assign(window, { called });
      Worker.prototype.postMessage = function (...args: [{ path: string[] }]) {
        called.add(args[0].path.join());
        postMessage.apply(this, args);
      };
    });
    await visit(await linkTo(`use "<img src=x>"\n${small}`, "<img src=y>"));
    await button("Run this model").click();
    await verdict("<img src=x>");
    await page.waitForFunction(() => sessionStorage.getItem("lockstep address")?.includes('"path":"<img'));
    await type("// mine", "Control+End");
    await page.reload();
    await sees(".comment", "// mine");
    await type(" too", "Control+End");
    await press("Control+Space", "Control+i", "F12");
    await sees(".comment", "// mine too");
    await verdict("opened from a link");
    expect(await accessibilityViolations(page)).toEqual([]);
    expect(await page.evaluate("[...called]")).toEqual(["colours"]);
    expect(await page.locator("img[src], b").count()).toBe(0);
  });

  it("limits the memory of an untrusted model's search", { tags: "slow" }, async () => {
    await visit(await linkTo(largeStates));
    await button("Run this model").click();
    await verdict(/inconclusive.*memory/);
    await button("Run without limits").waitFor();
  });

  it("shows the progress of a search, and stops it", { tags: "slow" }, async () => {
    await writeOwn(endlessSearch);
    await sees(".progress", /checking · [\d,]+ (representative )?states/);
    await press("Control+Enter");
    await verdict(/inconclusive|No verdict/);
  });

  it("stops in the middle of a step", async () => {
    await writeOwn(endlessStep);
    await button("Stop").click();
    await verdict(/No verdict|inconclusive/);
  });

  it("times out while elaborating an untrusted model, and keeps working", { tags: "slow" }, async () => {
    await visit(await linkTo(endlessSize));
    await button("Run this model").click();
    await sees(".said", "took more than 5 seconds");
    await type(`${small}invariant Low: wrong`);
    await verdict("wrong");
    await sees(".cm-lintRange-error", "wrong");
  });

  it("reports that an untrusted model is nested too deeply", { tags: "slow" }, async () => {
    const chain = Array.from({ length: 5000 }, (_, at) => `define d${at + 1} = d${at}\n`).join("");
    await visit(await linkTo(`${small}define d0 = total\n${chain}invariant Low: d5000 < 2`));
    await button("Run this model").click();
    await sees(".said", "nested deeper than the limit");
  });

  it("reports a truncated link", async () => {
    await visit((await linkTo(small)).slice(0, -9));
    await sees(".said", "truncated in transit");
  });

  it("shows either the model or the result on a phone", { tags: "slow" }, async () => {
    await page.setViewportSize({ width: 390, height: 800 });
    await visit("#file=examples/retry.spec&at=2");
    await verdict("EverybodyHolds violated");
    expect(await page.locator(".editor").isVisible()).toBe(false);
    expect(await accessibilityViolations(page)).toEqual([]);
    await page.locator(".verdict .link").click();
    await sees(".cm-focused .line-false", "EverybodyHolds");
    expect(await page.locator(".result").isVisible()).toBe(false);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
    expect(await accessibilityViolations(page)).toEqual([]);
  });
});
