/** Launches a real browser for the web UI tests: the installed Chromium, or the executable named by `CHROMIUM`. */
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import axe from "axe-core";
import { type Browser, chromium, type Page } from "playwright-core";
import { isFull } from "../../sample.ts";

const installed = (process.env.PATH ?? "")
  .split(delimiter)
  .flatMap((folder) => ["chromium", "chromium-browser", "google-chrome"].map((name) => join(folder, name)));
const executablePath = process.env.CHROMIUM ?? installed.find((path) => existsSync(path));

/** Whether to run the browser smoke tests. `npm test` skips them if there is no Chromium; the full suite requires it. */
export const runsSmokeTests = isFull || executablePath !== undefined;

export function launch(): Promise<Browser> {
  if (!executablePath) throw new Error("The web UI tests need Chromium. Install it, or set CHROMIUM to its path.");
  return chromium.launch({ executablePath, args: ["--disable-gpu", "--disable-quic"] });
}

/**
 * Returns the accessibility violations that axe-core finds on the current page, in both the light and the dark theme.
 */
export async function accessibilityViolations(page: Page): Promise<readonly string[]> {
  await page.evaluate(axe.source);
  const found: string[] = [];
  for (const colorScheme of ["dark", "light"] as const) {
    await page.emulateMedia({ colorScheme });
    const { violations } = await page.evaluate<axe.AxeResults>('axe.run({ resultTypes: ["violations"] })');
    for (const { id, nodes } of violations)
      found.push(...nodes.map(({ target }) => `${colorScheme}: ${id} at ${target}`));
  }
  return found;
}
