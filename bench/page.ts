/**
 * `npm run page`: measures the download size of the playground and the time to the first verdict with an empty browser
 * cache. With `-- --picture`, it takes the README's screenshot instead.
 */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import png from "upng-js";
import { launch } from "../test/e2e/web/browser.ts";
import { hostSite } from "../test/e2e/web/site.ts";

const [site, browser] = await Promise.all([hostSite(), launch()]);

async function takePicture(): Promise<void> {
  const page = await browser.newPage({ viewport: { width: 1360, height: 760 } });
  await page.goto(site.address);
  await page.getByRole("heading", { name: "violated" }).waitFor();
  await page.locator(".cm-line span").first().waitFor(); // wait for syntax highlighting
  await page.getByRole("button", { name: "Check", exact: true }).waitFor();
  // A palette cuts the size to a third, which matters because the image ships in the package.
  const picture = png.decode(new Uint8Array(await page.screenshot()).buffer);
  writeFileSync(
    "docs/tools/view.png",
    Buffer.from(png.encode(png.toRGBA8(picture), picture.width, picture.height, 128)),
  );
}

/** Returns the milliseconds from the start of navigation to the first verdict. */
async function firstVerdict(file: string): Promise<number> {
  const page = await browser.newPage();
  await page.addInitScript(() =>
    new MutationObserver(() => {
      if (/holds|violated/.test(document.querySelector(".result h1")?.textContent ?? ""))
        console.log(performance.now());
    }).observe(document, { subtree: true, childList: true, characterData: true }),
  );
  // A new profile keeps the browser busy for a while.
  await page.waitForTimeout(2000);
  const [said] = await Promise.all([page.waitForEvent("console"), page.goto(`${site.address}#file=${file}`)]);
  await page.close();
  return Math.round(Number(said.text()));
}

async function measure(): Promise<void> {
  const downloaded = readdirSync(site.folder);
  const sizes = downloaded.map((name) => gzipSync(readFileSync(join(site.folder, name))).length);
  console.log(`all files, gzipped: ${Math.round(sizes.reduce((sum, size) => sum + size) / 1000)} KB`);
  for (const file of ["examples/replica.spec", "models/two-phase-commit.spec", "models/raft.spec"]) {
    const times: number[] = [];
    while (times.length < 5) times.push(await firstVerdict(file));
    times.sort((a, b) => a - b);
    console.log(`${file}: first verdict after ${times[2]} ms (${times[0]} to ${times[4]})`);
  }
}

try {
  await (process.argv.includes("--picture") ? takePicture() : measure());
} finally {
  site.close();
  await browser.close();
}
