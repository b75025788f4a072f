/** Serves a project with `check view`, and drives its page. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import type { Browser, Page } from "playwright-core";
import { onTestFinished } from "vitest";

export const cli = resolve("dist/cli.js");

/** Writes the files to a folder that is removed when the current test ends. */
export function projectWith(files: Record<string, string>): string {
  const folder = mkdtempSync(join(tmpdir(), "view-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return folder;
}

/** Runs `view` until the current test ends, and returns its address. */
export async function serve(cwd: string, ...args: readonly string[]): Promise<string> {
  const server = spawn(process.execPath, [cli, "view", ...args, "--port", "0"], { cwd });
  onTestFinished(() => void server.kill());
  return /http\S+/.exec(String(await once(server.stdout, "data")))![0];
}

/** Opens a page in a fresh profile, which is closed when the current test ends. */
export async function newProfile(browser: Browser): Promise<Page> {
  const permissions = ["clipboard-read", "clipboard-write"];
  const context = await browser.newContext({ viewport: { width: 1366, height: 768 }, permissions });
  onTestFinished(() => context.close());
  context.setDefaultTimeout(30_000);
  return context.newPage();
}

export const sees = (page: Page, selector: string, hasText: string | RegExp = "") =>
  page.locator(selector).filter({ hasText, visible: true }).first().waitFor();

export const click = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).click();

export async function append(page: Page, text: string): Promise<void> {
  await page.locator(".cm-content").focus();
  await page.keyboard.press("ControlOrMeta+End");
  await page.keyboard.insertText(text);
}
