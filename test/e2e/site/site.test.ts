/** Builds the documentation site for a path below the root, serves it, and uses it in Chromium. */
// @module-tag isolated
// @module-tag slow
import { execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { launch } from "../web/browser.ts";

const script = resolve(".github/site/run.js");
// With Vitest's `NODE_ENV`, Vite would bundle the development build of Vue.
const env = { ...process.env, NODE_ENV: undefined };

async function serve() {
  execFileSync(process.execPath, [script, "build", "--base", "/project/"], { env });
  const words = [script, "serve", "--base", "/project/", "--port", "0"];
  const server = spawn(process.execPath, words, { env, stdio: ["ignore", "pipe", "inherit"] });
  onTestFinished(() => void server.kill());
  const [line] = await once(server.stdout, "data");
  return /http:\S+/.exec(line)![0];
}

it("has a search, highlighting and the playground, and needs no other host", { timeout: 1_200_000 }, async () => {
  const address = await serve();
  const browser = await launch();
  onTestFinished(() => browser.close());
  const context = await browser.newContext();
  context.setDefaultTimeout(120_000);
  const problems = [];
  context.on("request", (request) => request.url().startsWith(address) || problems.push(request.url()));
  context.on("response", (response) => response.status() < 400 || problems.push(response.url()));
  context.on("weberror", (error) => problems.push(error.error().message));
  const page = await context.newPage();
  await page.goto(address);
  // Vue replaces the content when it takes over the page.
  await page.waitForFunction(() => document.querySelector("#app").__vue_app__);

  const model = page.locator(".model", { hasText: "model Order" });
  const colourOf = (word) =>
    model
      .getByText(word, { exact: true })
      .first()
      .evaluate((element) => getComputedStyle(element).color);
  expect(await colourOf("invariant")).toBe(await colourOf("action"));
  expect(await colourOf("invariant")).not.toBe(await colourOf("ClosedOnce"));

  async function expectVerdict(button, name) {
    const [playground] = await Promise.all([context.waitForEvent("page"), button.click()]);
    await playground.getByRole("heading", { name }).waitFor();
    await playground.close();
  }
  await expectVerdict(model.getByRole("link", { name: "Open in the playground" }), "Order holds");
  // This bundled model is a variant of another file.
  await page.getByRole("link", { name: "this saga" }).click();
  await page.getByRole("heading", { name: "saga-late-request.spec" }).waitFor();
  await expectVerdict(page.getByRole("link", { name: "Open in the playground" }), "AllOrNothing violated");

  // A page of the internals has this heading too.
  await page.getByRole("button", { name: "Search" }).click();
  await page.getByRole("searchbox").fill("partial-order reduction");
  await page.locator("a.result[href*='/docs/models/large-models.html']").first().waitFor();
  expect(await page.locator("a.result[href*='/internals/']").count()).toBe(0);
  for (const [query, target] of [
    // The page of a command comes before the many sections that have its name.
    ["compare", "code/compare.html"],
    ["prove", "models/prove.html"],
    ["explore", "code/explore.html"],
    ["fmt", "tools/tools.html"],
    ["vscode", "tools/tools.html"],
    ["out of memory", "models/large-models.html"],
    ["message loss", "language/messages-time-faults.html#loss"],
  ]) {
    await page.getByRole("searchbox").fill(query);
    await page.locator(`li:first-child > a.result[href*='/docs/${target}']`).waitFor();
  }
  await page.getByRole("button", { name: "Display detailed list" }).click();
  await page.locator("a.result .excerpt p").first().waitFor();
  expect(problems).toEqual([]);

  expect((await page.goto(`${address}docs`)).url()).toBe(`${address}docs/`);
  expect((await page.goto(`${address}docs/gone.html`)).status()).toBe(404);
  await page.getByRole("heading", { name: "Page not found" }).waitFor();
});

it("shares its theme with the playground, which links back", { timeout: 1_200_000 }, async () => {
  const address = await serve();
  const browser = await launch();
  onTestFinished(() => browser.close());
  const context = await browser.newContext({ colorScheme: "light" });
  context.setDefaultTimeout(120_000);
  const [page, playground] = [await context.newPage(), await context.newPage()];
  const expectScheme = (scheme: string) =>
    expect
      .poll(() => playground.evaluate(() => getComputedStyle(document.body).colorScheme), { timeout: 60_000 })
      .toBe(scheme);
  await page.goto(address);
  await page.getByRole("switch", { name: "Switch to dark theme" }).click();
  await playground.goto(`${address}playground/`);
  await expectScheme("dark");
  // The site stores a choice that equals the system's as "auto".
  await page.getByRole("switch", { name: "Switch to light theme" }).click();
  await expectScheme("light dark");
  await playground.getByRole("button", { name: "Dark theme" }).click();
  await page.locator("html.dark").waitFor();

  await playground.setViewportSize({ width: 375, height: 700 });
  await playground.getByRole("link", { name: "Docs" }).click();
  await playground.waitForURL(`${address}docs/`);
});

/** Expects that the build of a repository with these files fails. Returns its messages. */
function problemsOf(files: Readonly<Record<string, string>>): string {
  const cwd = mkdtempSync(join(tmpdir(), "site-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  mkdirSync(join(cwd, "docs"));
  for (const [path, text] of Object.entries(files)) writeFileSync(join(cwd, path), text);
  const { status, stderr } = spawnSync(process.execPath, [script, "build"], { cwd, env, encoding: "utf8" });
  expect(status).toBe(1);
  return stderr;
}

it.each([
  ["[a](gone.md)", "docs/page.md:3: gone.md: broken link"],
  ["[a](../README.md#gone)", "docs/page.md:3: ../README.md#gone: broken link"],
  ["![a](https://example.invalid/a.png)", "docs/page.md:3: https://example.invalid/a.png: an image must be"],
  ["[a](../README.md#a-b--c)", "docs/page.md: no section of docs/README.md links to this page"],
])("fails to build a page with %s", (link, problem) => {
  const files = {
    "README.md": "# `a`: b & c\n\n[page](docs/page.md)\n",
    "docs/README.md": "# Index\n",
    "docs/page.md": `# Page\n\n${link}\n`,
  };
  expect(problemsOf(files)).toContain(problem);
});

it("fails to build a sidebar with a path or with similar titles", () => {
  const pages = {
    "docs/log.md": "# `conform`: check a log",
    "docs/different.md": "# How do I check a large log?",
    "docs/similar.md": "# Tutorial: testing your logs",
    "docs/longer.md": "# `conform`: check a log file",
    "docs/product.md": "# Product",
    "docs/untitled.md": "Text",
    "docs/source.js": "",
  };
  const links = Object.keys(pages).map((path) => `[a](../${path})`);
  const files = { ...pages, "README.md": "# Product", "docs/README.md": `# Index\n\n## Start\n\n${links.join(" ")}` };
  expect(problemsOf(files).trim().split("\n")).toEqual([
    expect.stringMatching(/^docs\/similar.md: .* too similar .* of docs\/log.md/),
    expect.stringMatching(/^docs\/longer.md: .* too similar .* of docs\/log.md/),
    expect.stringMatching(/^docs\/product.md: .* too similar .* of README.md/),
    expect.stringContaining("docs/untitled.md: the sidebar would show a path"),
    expect.stringContaining("docs/source.js: the sidebar would show a path"),
  ]);
});
