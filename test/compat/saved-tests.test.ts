/** The tests that releases saved with `--test-out` still take their steps. */
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { slowIf } from "../tiers.ts";
import { runNode } from "./commands.ts";
import { fixtures, releasesWith } from "./fixtures.ts";
import { useProject } from "./project.ts";

const project = useProject();

/** The first release with each version of a saved test: without `replayFormat`, 1 and 2. */
const firstSavedTests = ["7ab3765", "e7064343", "e171ace1c"];

// All were saved for the code and the model in the folder of 7ab3765.
for (const release of releasesWith("saved-tests/wrong.saved.mjs"))
  it(`a test of ${release} fails until the code is repaired`, slowIf(!firstSavedTests.includes(release)), () => {
    const folder = project.folderOf("7ab3765/saved-tests");
    const file = join(folder, "wrong.saved.mjs");
    cpSync(join(fixtures, release, "saved-tests/wrong.saved.mjs"), file);
    expect(runNode(folder, [file])).toMatchObject({ code: 1, text: expect.stringContaining("server.holder") });
    writeFileSync(file, readFileSync(file, "utf8").replace('from "./wrong/', 'from "./right/'));
    expect(runNode(folder, [file])).toMatchObject({ code: 0 });
  });

it("a test of a7a83108 makes the calls that it made then", () => {
  const folder = project.folderOf("a7a83108/saved-tests");
  const callsIn = (name: string): readonly string[] => readFileSync(join(folder, name), "utf8").trimEnd().split("\n");
  expect(runNode(folder, ["stores.saved.mjs"]).code).toBe(1);
  const recorded = callsIn("stores-saved.jsonl");
  // The calls after the failure only repeat it.
  expect(callsIn("run.jsonl").slice(0, recorded.length)).toEqual(recorded);
});

it("a test of a7a83108 passes with the repaired HTTP service", { tags: "slow" }, () => {
  const folder = join(project.folderOf("a7a83108/saved-tests"), "http-service");
  expect(runNode(folder, ["cancel.test.mjs"])).toMatchObject({ code: 0 });
});

it.each([
  ["duplicate", "the code takes a step that the model does not allow"],
  ["compared", "after withdraw(1), the system differs from the model"],
  ["simulated", "after withdraw(10), the system differs from the model"],
])("the test `%s` of a2a68938 fails until the code is repaired", (name, failure) => {
  const folder = project.folderOf("a2a68938/saved-tests");
  const args = [`${name}.saved.mjs`];
  expect(runNode(folder, args)).toMatchObject({ code: 1, text: expect.stringContaining(`✗ ${failure}`) });
  expect(runNode(folder, args, { REPAIRED: "1" })).toMatchObject({ code: 0 });
});

describe("the tests that e171ace1c saved for a `system`", () => {
  const cli = "../node_modules/lockstep/dist/cli.js";
  const run = (line: string, variables: Record<string, string> = {}) =>
    runNode(project.folderOf("e171ace1c/saved-tests"), line.split(" "), variables);
  const saying = (code: number, text: string | RegExp) => ({ code, text: expect.stringMatching(text) });

  it.each([
    ["cell", /✗ the handler of clear threw.*✗ after set\(2\), the system differs/s],
    ["counter", "✗ no order of incr and incr explains"],
    ["crash", /✗ after restart, the system differs.*value: 1 → 0/s],
  ])("`%s` fails until the code is repaired", { tags: "slow" }, (name, failure) => {
    expect(run(`${name}.saved.mjs`)).toMatchObject(saying(1, failure));
    expect(run(`${name}.saved.mjs`, { REPAIRED: "1" })).toMatchObject({ code: 0 });
  });

  it("kill the server before a write, in a call and in a restart", { tags: "slow" }, () => {
    const { code, text } = run("--test-reporter=tap kills.saved.mjs");
    expect({ code, text }).toMatchObject(saying(1, "# pass 0\n# fail 4"));
    expect(text).toContain("its server waits before write value");
    expect(text).toContain("a start is killed before write value");
  });

  // Each of the four tests starts the repaired server a hundred times, so this runs only the first.
  it("pass once the server survives those kills", { tags: "slow" }, () => {
    const line = "--test-reporter=tap --test-name-pattern=put.2..and.restart kills.saved.mjs";
    expect(run(line, { REPAIRED: "1" })).toMatchObject(saying(0, "# pass 1\n"));
  });

  it("are known failures until the code is repaired", () => {
    const line = `${cli} compare cell.mjs --workers 1`;
    expect(run(line, { KNOWN: "1" })).toMatchObject(saying(0, /apart\s+from\s+2 known failures/));
    expect(run(line, { KNOWN: "1", REPAIRED: "1" })).toMatchObject(saying(1, "2 known failures pass now"));
  });

  it.each(["cell", "counter"])("`%s` passes while it is listed and its bug exists", { tags: "slow" }, (name) => {
    expect(run(`${name}.saved.mjs`, { KNOWN: "1" })).toMatchObject({ code: 0 });
    expect(run(`${name}.saved.mjs`, { KNOWN: "1", REPAIRED: "1" })).toMatchObject({ code: 1 });
  });

  it("are known failures of a server, whose kills are avoided everywhere", { tags: "slow" }, () => {
    const line = `${cli} simulate kills.mjs --seeds 1 --workers 1`;
    expect(run(line, { KNOWN: "1" })).toMatchObject(saying(0, /apart\s+from\s+4\s+known\s+failures/));
  });
});
