/**
 * The failures that release 587ab68e saved from `explore` still replay, and its seeds still find them. Each `NAME.outcomes.json`
 * is what `node run.mjs NAME.mjs` printed with that release.
 */
import { execFileSync } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { installedProject } from "../e2e/installed/package.ts";

let project: string;

beforeAll(async () => {
  project = mkdtempSync(join(tmpdir(), "lockstep-compat-"));
  const modules = join(project, "node_modules");
  cpSync(join(await installedProject(), "node_modules"), modules, { recursive: true, verbatimSymlinks: true });
  for (const name of ["pg", "ioredis"]) symlinkSync(resolve("test/clients/node_modules", name), join(modules, name));
  cpSync("test/compat/587ab68e/explore", join(project, "explore"), { recursive: true });
});

afterAll(() => rmSync(project, { recursive: true, force: true }));

it.each(["plain", "servers"])("the saved failures and seeds of %s.mjs keep their outcomes", (name) => {
  const cwd = join(project, "explore");
  const printed = execFileSync(process.execPath, ["run.mjs", `${name}.mjs`], { cwd, encoding: "utf8" });
  expect(JSON.parse(printed)).toEqual(JSON.parse(readFileSync(join(cwd, `${name}.outcomes.json`), "utf8")));
});
