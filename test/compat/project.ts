/** Gives a test file a user's project, in which today's package is installed. */
import { cpSync, existsSync, mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { afterAll, beforeAll } from "vitest";
import { installedProject } from "../e2e/installed/package.ts";
import { type CallResult, type InstalledProgram, installedProgram } from "../e2e/installed/program.ts";
import { fixtures } from "./fixtures.ts";

export interface Project {
  /** The project's copy of `RELEASE/TOPIC`. It is beside `node_modules`, so `../node_modules/lockstep` is the package. */
  folderOf(fixture: string): string;
  run(folder: string, args: readonly string[]): Promise<CallResult>;
}

/** The packages that the fixtures import. */
const dependencies = [
  ...["express", "ioredis", "pg"].map((name) => ["test/clients/node_modules", name] as const),
  ...["ts-morph", "typescript", "@types"].map((name) => ["node_modules", name] as const),
];

/** Creates the project before the tests of the calling file, and removes it after them. */
export function useProject(): Project {
  let root: string;
  let program: InstalledProgram;

  beforeAll(async () => {
    root = mkdtempSync(join(tmpdir(), "lockstep-compat-"));
    const modules = join(root, "node_modules");
    cpSync(join(await installedProject(), "node_modules"), modules, { recursive: true, verbatimSymlinks: true });
    for (const [folder, name] of dependencies) symlinkSync(resolve(folder, name), join(modules, name));
    program = installedProgram(root);
  });

  afterAll(() => {
    program.end();
    rmSync(root, { recursive: true, force: true });
  });

  return {
    folderOf(fixture) {
      const folder = join(root, fixture.replaceAll("/", "-"));
      if (!existsSync(folder)) cpSync(join(fixtures, fixture), folder, { recursive: true });
      return folder;
    },
    // The servers of a scenario stop when its process ends.
    run: (folder, args) => (args[0] === "explore" ? installedProgram(root, true) : program).run(folder, args),
  };
}
