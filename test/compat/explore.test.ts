/**
 * The failures that releases saved from `explore` still replay, and recorded seeds still find them. Each `NAME.outcomes.json`
 * is what `node run.mjs NAME.mjs` printed with that release.
 */
import { execFileSync } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { installedProject } from "../e2e/installed/package.ts";
import { installedProgram } from "../e2e/installed/program.ts";
import { slowIf } from "../tiers.ts";
import { commandsIn, expectAsRecorded } from "./commands.ts";
import { newestRelease, releasesFrom } from "./releases.ts";

const saving = releasesFrom("587ab68e");
const files = saving
  .flatMap((release) => ["plain", "servers"].map((name) => ({ release, name })))
  .filter(({ release, name }) => existsSync(`test/compat/fixtures/${release}/explore/${name}.outcomes.json`));
let project: string;

beforeAll(async () => {
  project = mkdtempSync(join(tmpdir(), "lockstep-compat-"));
  const modules = join(project, "node_modules");
  cpSync(join(await installedProject(), "node_modules"), modules, { recursive: true, verbatimSymlinks: true });
  for (const name of ["pg", "ioredis"]) symlinkSync(resolve("test/clients/node_modules", name), join(modules, name));
  for (const release of saving)
    cpSync(`test/compat/fixtures/${release}/explore`, join(project, release), { recursive: true });
});

afterAll(() => rmSync(project, { recursive: true, force: true }));

// These have failures in versions 2 to 4 of the format. `interface.test.ts` replays version 1.
const quick = ["39a60717/plain", "fca27e01/plain"];

for (const { release, name } of files)
  it(
    `the saved failures and seeds of ${name} in ${release} keep their outcomes`,
    slowIf(!quick.includes(`${release}/${name}`)),
    () => {
      const cwd = join(project, release);
      const printed = execFileSync(process.execPath, ["run.mjs", `${name}.mjs`], { cwd, encoding: "utf8" });
      expect(JSON.parse(printed)).toEqual(JSON.parse(readFileSync(join(cwd, `${name}.outcomes.json`), "utf8")));
    },
  );

describe.each(releasesFrom("fca27e01"))("the commands of %s", (release) => {
  it.each(commandsIn(`${release}/explore`))("$line", slowIf(release !== newestRelease), (command) =>
    expectAsRecorded(installedProgram(project, true), join(project, release), command),
  );
});
