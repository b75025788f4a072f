/** The tiers and tags of the tests. docs/internals/testing.md says which command runs what. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

export const tierFolders = {
  unit: ["test/unit", "src"],
  integration: ["test/integration", "test/e2e", "test/compat", "test/fuzz", "test/smoke"],
  extended: ["test/extended"],
} as const;

export const tags = [
  { name: "quick", description: "A unit test that `npm test` runs. `test/tagging-runner.ts` gives this tag." },
  { name: "slow", description: "A test or file that `npm run test:full` runs, but `.ci/run` does not." },
  { name: "essential", description: "A test or file that stays in `.ci/run`, however long it takes." },
  { name: "isolated", description: "A file that changes its process for good, and so gets one of its own." },
  { name: "node", description: "A file that depends on Node's internals, and so runs on both versions in `.ci/run`." },
];

/** The options of a row in a table of tests, of which only some are slow. */
export const slowIf = (isSlow: boolean) => ({ tags: isSlow ? ["slow"] : [] });

export const tierOfFile = (path: string): string | undefined =>
  Object.entries(tierFolders).find(([, folders]) => folders.some((folder) => path.startsWith(`${folder}/`)))?.[0];

/** The tests that take too long for the tier of their folder, by file and name, with the first command that runs them. */
export type MeasuredTiers = Record<string, Record<string, "gate" | "full">>;

/** `npm run test:tiers -- --write` writes this file. */
export const measuredTiersFile = "test/measured-tiers.json";

export const measuredTiersIn = (root: string): MeasuredTiers =>
  JSON.parse(readFileSync(join(root, measuredTiersFile), "utf8"));

export interface TestFile {
  /** Relative to the repository, with slashes. */
  readonly path: string;
  readonly tier: string;
  /** The tags of the whole file. Vitest knows them too, but imports a file before it skips its tests. */
  readonly tags: readonly string[];
}

/** Lists the test files of the repository in `root`. */
export function testFilesIn(root: string): readonly TestFile[] {
  const tagsOf = (path: string) => readFileSync(join(root, path), "utf8").match(/(?<=^\/\/ @module-tag )\w+/gm) ?? [];
  return Object.entries(tierFolders).flatMap(([tier, folders]) =>
    folders
      .flatMap((folder) => readdirSync(join(root, folder), { recursive: true }).map((name) => `${folder}/${name}`))
      .map((path) => path.replaceAll("\\", "/"))
      .filter((path) => path.endsWith(".test.ts") && !/^test\/compat\/fixtures\/|\/node_modules\//.test(path))
      .map((path) => ({ path, tier, tags: tagsOf(path) })),
  );
}
