/** Checks `turbo.jsonc` against the files of this repository. It is a unit test, so that it always runs. */
import { readdirSync } from "node:fs";
import { expect, test } from "vitest";
import { budgets } from "../groups/budgets.js";
import { describeTasks, hasLargeCases } from "../groups/inputs.js";
import { tierFolders } from "../tiers.ts";

// The groups, and the code that lists their inputs, need a POSIX system.
const hasGroups = process.platform !== "win32";
const it = test.runIf(hasGroups);
const [groups, subjects] = hasGroups
  ? ["group", "large"].map((kind) => describeTasks(kind).flatMap(({ parts }) => parts))
  : [];

const files = tierFolders.integration
  .flatMap((folder) =>
    // The folders in `test/compat` hold fixtures.
    readdirSync(folder, { recursive: folder !== "test/compat" }).map((name) => `${folder}/${name}`),
  )
  .filter((file) => file.endsWith(".test.ts"))
  .map((file) => file.replaceAll("\\", "/"))
  .sort();

it("runs each file of the integration tier in exactly one group", () => {
  const grouped = groups.flatMap(({ name, tests }) => (name === "node" ? [] : tests));
  expect(grouped.filter((file) => !/^test\/(?:unit|smoke)\//.test(file)).sort()).toEqual(files);
});

it("has a budget for each group", () => {
  expect(Object.keys(budgets)).toEqual(groups.map(({ name }) => name));
});

it("has each file with large cases in exactly one subject, since no group runs them", () => {
  expect(subjects.flatMap(({ tests }) => tests).sort()).toEqual(files.filter(hasLargeCases));
});

it("has a subject for each protocol, with its model and the code that it builds on", () => {
  const inputsOf = (protocol: string) => subjects.find(({ name }) => name === protocol).files;
  for (const name of readdirSync("src/protocols").filter((one) => one !== "README.md"))
    expect(inputsOf(name), name).toContainEqual(expect.stringMatching(/^models\/.*\.spec$/));
  expect(inputsOf("raft-membership")).toEqual(
    expect.arrayContaining(["src/protocols/raft/log.ts", "models/raft.spec", "spec/consensus.spec"]),
  );
  expect(inputsOf("saga").filter((file) => file.includes("raft"))).toEqual([]);
});
