/** Tests that the web UI gives a scenario the verdict of `--scenario`, and marks each violation at its step. */
// @module-tag isolated
// @module-tag slow
import { spawnSync } from "node:child_process";
import type { Browser } from "playwright-core";
import { afterAll, beforeAll, expect, it } from "vitest";
import { launch } from "./browser.ts";
import { cli, newProfile, projectWith, sees, serve } from "./served.ts";

let browser: Browser;
beforeAll(async () => {
  browser = await launch();
});
afterAll(() => browser.close());

async function open(text: string) {
  const cwd = projectWith({ "m.spec": `model M\n${text}\n` });
  const page = await newProfile(browser);
  await page.goto(`${await serve(cwd, "m.spec")}#file=m.spec&check=M.run.r`);
  await sees(page, ".within", "no search");
  return { page, cwd };
}

const counter = "state n: 0..3 = 0\naction up when n < 3 { n += 1 }\nterminal when True\ninvariant Small: n < 3\n";

it.each([
  [
    "a property that is not checked",
    `${counter}invariant Fine: n >= 0\nrun r { up; up; up }\ncheck default {} checks Fine expect holds\ncheck other {} checks Small expect violates Small`,
    [0, "✓ run r passed", "deadlock, Small: not in"],
  ],
  [
    "a property that cannot be evaluated",
    "state q: Seq<0..1, 2> = [1]\naction pop when len(q) > 0 { q := tail(q) }\nterminal when True\ninvariant HeadIsOne: head(q) = 1\nrun r { pop }",
    [75, "✗ run r failed", "head(q) is undefined"],
  ],
  [
    "a step that only a bound cuts",
    "state n: 0..3 = 0\naction inc bound n < 1 { n += 1 }\ninvariant Small: n < 2\nrun r { inc; expect disabled inc }",
    [3, "? run r is inconclusive", "a bound cuts `inc` here"],
  ],
  [
    "an expected violation",
    `${counter}run r { up; up; up }\ncheck default {} expect violates Small`,
    [0, "✓ run r passed", "violates Small at step 3"],
  ],
  [
    "a warning",
    `${counter}process P as p { durable ok: Bool = True\non restart { require ok } }\nfault crash { total: 1 }\nrun r { up }`,
    [15, "? M", "1 warning"],
  ],
])("agrees with the command line on %s", async (_, text, [exit, headline, detail]) => {
  const { page, cwd } = await open(text);
  const { status, stdout } = spawnSync(process.execPath, [cli, "m.spec", "--scenario", "r"], { cwd, encoding: "utf8" });
  expect([status, stdout]).toEqual([exit, expect.stringContaining(detail)]);
  expect(await page.locator(".verdict h1").textContent()).toContain(headline);
  expect(await page.locator(".result").innerText()).toContain(detail);
});

it("marks each violation at its step, and explains that one", async () => {
  const { page } = await open(`state count: 0..3 = 0
state flag: Bool = False
action raise when count < 3 { count += 1 }
action reset when count > 0 { count := 0 }
action mark { flag := True }
invariant Small: count < 3
invariant NoFlag: ¬flag
invariant Quiet: ¬flag ∨ count > 0
run r { raise; raise; raise; reset; mark }`);
  expect(await page.locator(".row.failing").allInnerTexts()).toEqual([
    expect.stringMatching(/^3.*violates Small/s),
    expect.stringMatching(/^5.*violates NoFlag.*violates Quiet/s),
  ]);
  await sees(page, "#step-3[aria-selected=true]");
  expect(await page.locator(".why").innerText()).toMatch(/^Small.*the formula is false/s);
  await page.locator("#step-5").click();
  await sees(page, ".why h2", "NoFlag");
  expect(await page.locator(".why").innerText()).toMatch(/Quiet violated.*the formula is false/s);
});

it("does not mark a violation on a behaviour that does not have it", async () => {
  const { page } = await open(`state n: 0..2 = 0
action jump(k in 1..2) when n = 0 { n := k }
terminal when True
invariant NotOne: n ≠ 1
invariant NotTwo: n ≠ 2
run r { jump }`);
  expect(await page.locator(".row.failing").innerText()).not.toContain("NotTwo");
  await page.getByLabel("Run", { exact: true }).selectOption({ index: 1 });
  await sees(page, ".verdict h1", "NotTwo violated");
  await sees(page, "#step-1", "jump(2)");
});
