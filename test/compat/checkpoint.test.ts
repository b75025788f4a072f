/**
 * Resumes a stored `--disk` folder in the format `lockstep/checkpoint/1`. It was written by
 * `check relay.spec --all --disk data --max-states 100`, and has an unfinished, a finished and a violated search.
 */
import { cpSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { readCheckedJson, writeCheckedJson } from "../../src/host/disk/checked-json.ts";
import { createSession } from "../e2e/docs/session.ts";

const fixture = "test/compat/checkpoint-1";
const root = mkdtempSync(join(tmpdir(), "lockstep-checkpoint-"));
afterAll(() => rmSync(root, { recursive: true, force: true }));

const run = (folder: string, ...args: readonly string[]) =>
  createSession(200).run([`${fixture}/relay.spec`, "--disk", folder, ...args]);

it("resumes each stored search, or restarts it and says so if the engine has changed", async () => {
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
      { verdict: "violated", trace: { states: { length: 3 } } },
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
  expect([code, output]).toEqual([0, expect.stringMatching(/348 states · .*\n.*started again\n/)]);
  expect(output).not.toContain("resumed at");
});
