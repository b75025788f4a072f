/**
 * A seed keeps its run and its failure, because users keep the `again` command of a failure. This covers `system` in
 * `compare` and `simulate`, simulated protocols, runs that a model drives, and `check --simulate`, plain and guided.
 *
 * Different runs can shrink to the same failure. So a command also has the whole run, or counts that depend on it.
 */
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { installedProject } from "../e2e/installed/package.ts";
import { type InstalledProgram, installedProgram } from "../e2e/installed/program.ts";
import { slowIf } from "../tiers.ts";
import { commandsIn, expectAsRecorded } from "./commands.ts";
import { fixtures } from "./fixtures.ts";
import { newestRelease, releasesFrom } from "./releases.ts";

const withSeeds = releasesFrom("a7a83108");
/** The gate has another seed of each of these kinds. */
const slow = /^(?:compare pool|simulate (?:pool|workload\.mjs --seed 11|driven\.mjs --seed 2))/;
let project: string;
let program: InstalledProgram;

beforeAll(async () => {
  project = mkdtempSync(join(tmpdir(), "lockstep-seeds-"));
  symlinkSync(join(await installedProject(), "node_modules"), join(project, "node_modules"));
  for (const release of withSeeds)
    cpSync(join(fixtures, release, "seeds"), join(project, release), { recursive: true });
  program = installedProgram(project);
});

afterAll(() => {
  program.end();
  rmSync(project, { recursive: true, force: true });
});

/** The calls of a system, or the lines of a log without its header, whose format may change. */
const runIn = (path: string): readonly object[] =>
  readFileSync(path, "utf8")
    .trimEnd()
    .split("\n")
    .map((line) => JSON.parse(line))
    .filter((line) => !("trace" in line));

describe.each(withSeeds)("the seeds of %s", (release) => {
  for (const command of commandsIn(`${release}/seeds`))
    it(command.line, slowIf(release !== newestRelease || slow.test(command.line)), async () => {
      const folder = join(project, release);
      const written = join(folder, "run.jsonl");
      rmSync(written, { force: true });
      await expectAsRecorded(program, folder, command);
      if (!command.run) return;
      const recorded = runIn(join(folder, command.run));
      // The calls after the failure only shrink and repeat it.
      expect(runIn(written).slice(0, recorded.length)).toMatchObject(recorded);
    });
});
