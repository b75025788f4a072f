/** Checks the groups of `turbo.jsonc` against the files of this repository. It is a unit test, so that it always runs. */
import { readdirSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { describeGroups, integrationGroups } from "../groups/turbo.js";
import { tierFolders } from "../tiers.ts";

const groups = describeGroups(integrationGroups);

it("runs each file of the integration tier in exactly one group", () => {
  const files = tierFolders.integration
    .flatMap((folder) =>
      // The folders in `test/compat` hold fixtures.
      readdirSync(folder, { recursive: folder !== "test/compat" }).map((name) => `${folder}/${name}`),
    )
    .filter((file) => file.endsWith(".test.ts"))
    .map((file) => file.replaceAll("\\", "/"));
  expect(groups.flatMap(({ tests }) => tests).sort()).toEqual(files.sort());
});

it("has a script for each group, since Turborepo would count a task without one as passed", () => {
  const { scripts } = JSON.parse(readFileSync("package.json", "utf8"));
  const declared = readFileSync("turbo.jsonc", "utf8").match(/(?<=")group:\w+(?=":)/g);
  expect(declared).toEqual([...integrationGroups, "node"].map((name) => `group:${name}`));
  for (const task of declared) expect(scripts[task], task).toBe("node test/groups/run-group.js");
});
