/**
 * Launches a real browser for the web UI tests: the installed Chromium, or the executable named by `CHROMIUM`.
 *
 * A test file that imports this needs the tag `isolated`, which gives it a process of its own. Playwright patches
 * `fs.closeSync` to call `Date.now()`, which a later test of `compare` would report as a side effect.
 */
import axe from "axe-core";
import { type Browser, chromium, type Page } from "playwright-core";
import { findProgram } from "../../programs.ts";

const executablePath =
  process.env.CHROMIUM ?? ["chromium", "chromium-browser", "google-chrome"].map(findProgram).find(Boolean);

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
