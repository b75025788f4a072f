/**
 * Resumes a `--disk` folder in each version of the format `lockstep/checkpoint`. Each `RELEASE/checkpoint-format` was
 * written by the build that introduced the version, before that release.
 */
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { readCheckedJson, writeCheckedJson } from "../../src/host/disk/checked-json.ts";
import { createSession } from "../e2e/docs/session.ts";
import { copyOfFixture } from "./fixtures.ts";
import { asOfEarlierVersion } from "./upgraded.ts";

const fixture = "test/compat/fixtures/e7064343/checkpoint-format";
const root = mkdtempSync(join(tmpdir(), "lockstep-checkpoint-"));
afterAll(() => rmSync(root, { recursive: true, force: true }));

const run = (folder: string, ...args: readonly string[]) =>
  createSession(200).run([`${fixture}/relay.spec`, "--disk", folder, ...args]);

// Written by `check relay.spec --all --disk data --max-states 100`: an unfinished, a finished and a violated search.
it("version 1: resumes each stored search, or restarts it and says so if the engine has changed", async () => {
  const folder = join(root, "stored");
  cpSync(join(fixture, "data"), folder, { recursive: true });
  expect((await run(folder, "--all")).text).toContain("holds an unfinished search");
  const { code, output } = await run(folder, "--all", "--resume", "--json");
  const { results } = JSON.parse(output);
  expect([code, results]).toMatchObject([
    0,
    [
      { verdict: "holds", states: 348, transitions: 801, depth: 10 },
      { verdict: "holds", states: 9, transitions: 13, depth: 5 },
      { search: "violated", trace: { states: { length: 3 } } },
    ],
  ]);
  for (const { disk } of results) expect(disk.resumedFrom > 0).toBe(!disk.restarted);
});

it.each([
  ["packs or hashes states differently", { signature: "another" }],
  ["has other capacities", { signature: "another", attempt: { stage: "unreduced", slots: [1, 2, 3] } }],
  ["saves other data", { version: 0 }],
])("restarts the search of an engine that %s", async (_, change) => {
  const folder = mkdtempSync(join(root, "changed-"));
  await run(folder, "--max-states", "100");
  const search = readdirSync(join(folder, "lockstep-search")).find((name) => name.startsWith("Relay"));
  const path = join(folder, "lockstep-search", search!, "checkpoint.json");
  const checkpoint = readCheckedJson<{ search: object }>(path)!;
  writeCheckedJson(path, { ...checkpoint, search: { ...checkpoint.search, ...change } });
  const { code, output } = await run(folder, "--resume");
  expect([code, output]).toEqual([0, expect.stringMatching(/348 states · .*started again\n/s)]);
  expect(output).not.toContain("resumed at");
});

// Written by `check workers.spec --reduce auto --disk data --max-states 500`.
it("version 2: continues the search with dead-data removal", async () => {
  const folder = copyOfFixture("587ab68e/checkpoint-format/data");
  const args = [
    "test/compat/fixtures/587ab68e/checkpoint-format/workers.spec",
    "--reduce",
    "auto",
    "--disk",
    folder,
    "--resume",
    "--json",
  ];
  const [result] = JSON.parse((await createSession().run(args)).output).results;
  expect(result).toMatchObject({ verdict: "holds", states: 82_944, transitions: 449_281, depth: 9 });
  expect(result.disk.resumedFrom).toBeGreaterThan(500);
});

// Written by `check late.spec --disk data --max-states 1`.
it("version 3: continues to sample the search, and so begins to remove dead data", async () => {
  const folder = copyOfFixture("39a60717/checkpoint-format/data");
  const args = [
    "test/compat/fixtures/39a60717/checkpoint-format/late.spec",
    "--disk",
    folder,
    "--resume",
    "--json",
    "--workers",
    "1",
  ];
  const [result] = JSON.parse((await createSession().run(args)).output).results;
  expect(result).toMatchObject({ verdict: "holds", states: 103_945, reduced: { variables: ["Worker.item"] } });
});

// Written by `check grid.spec --disk data --max-states 35`.
it("version 4: continues to count the cut steps by bound", async () => {
  const folder = copyOfFixture("fca27e01/checkpoint-format/data");
  const args = ["test/compat/fixtures/fca27e01/checkpoint-format/grid.spec", "--disk", folder, "--resume", "--json"];
  const [result] = JSON.parse((await createSession().run(args)).output).results;
  const cutBy = [
    { bound: "Height = 4", steps: 10 },
    { bound: "Width = 9", steps: 5 },
  ];
  expect(result).toMatchObject({ verdict: "holds", states: 50, cutBy, disk: { resumedFrom: 35 } });
});

// Written by `check steps.spec --model Steps --disk data --max-states 7`.
it("version 5: continues a search with a refined model", async () => {
  const folder = copyOfFixture("9312cc89/checkpoint-format/data");
  const args = [
    "test/compat/fixtures/9312cc89/checkpoint-format/steps.spec",
    "--model",
    "Steps",
    "--disk",
    folder,
    "--resume",
    "--json",
  ];
  const [result] = JSON.parse((await createSession().run(args)).output).results;
  expect(result).toMatchObject({ verdict: "holds", states: 20, disk: { resumedFrom: 7 } });
});

// Written by `check mine.spec --disk data --max-states 10`.
it("version 6: continues with the stored text of a bundled model, and after an edit of the user's layout", async () => {
  const root = "next/checkpoint-format";
  const session = createSession();
  const mine = readFileSync(`test/compat/fixtures/${root}/mine.spec`, "utf8");
  session.files.set("mine.spec", mine.replace("{1, 2}", "{\n  1,  // the first\n  2\n}"));
  session.files.set("models/transaction-commit.spec", "model Renamed\n");
  const { output } = await session.run([
    "mine.spec",
    "--disk",
    asOfEarlierVersion(copyOfFixture(`${root}/data`)),
    "--resume",
    "--json",
  ]);
  expect(JSON.parse(output).results).toMatchObject([
    { verdict: "holds", states: 34, disk: { resumedFrom: 19 }, warnings: [{ rule: "earlier-text" }] },
  ]);
});

// Written by release e7064343 itself, with `check relay.spec -s Most=5 --disk data --max-states 1000`.
it("continues a search whose files span several checksum blocks", { tags: "slow" }, async () => {
  const folder = copyOfFixture("e7064343/checkpoint-blocks/data");
  const args = [
    "test/compat/fixtures/e7064343/checkpoint-format/relay.spec",
    "-s",
    "Most=5",
    "--disk",
    folder,
    "--resume",
    "--json",
  ];
  const [result] = JSON.parse((await createSession().run(args)).output).results;
  expect(result).toMatchObject({ verdict: "holds", states: 18_302, transitions: 61_479, depth: 17 });
  expect(result.disk.resumedFrom).toBeGreaterThan(1000);
});
