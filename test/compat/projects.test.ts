/**
 * Users' correct projects keep passing with the installed package, also when they are strict:
 *
 * starters   what `new first`, `new protocol second` and `new system third` wrote
 * tutorials  the files of each tutorial, with its bugs fixed. Only the log `before-fix.jsonl` must be rejected
 * logs       logs with values beyond the types of their models. The release's `cluster` wrote those of Raft and
 *            Multi-Paxos, and its `simulate` wrote `tickets.jsonl`. `listed-keys` passes with a warning, so is not strict.
 *            With `--grow ""`, the types are rules, so that command must reject its log
 */
import { cpSync, existsSync, mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { afterAll, beforeAll, describe, it } from "vitest";
import { installedProject } from "../e2e/installed/package.ts";
import { type InstalledProgram, installedProgram } from "../e2e/installed/program.ts";
import { slowIf } from "../tiers.ts";
import { commandsIn, expectAsRecorded } from "./commands.ts";
import { fixtures } from "./fixtures.ts";
import { newestRelease, releases } from "./releases.ts";

const topics = releases
  .flatMap((release) => ["starters", "tutorials", "logs"].map((name) => `${release}/${name}`))
  .filter((topic) => existsSync(join(fixtures, topic)));
/** The commands that need a server or the solver, the larger search, and the test files, which repeat other commands. */
const slow = /^(?:databases|one-model): explore|^http-service: (?:compare|simulate)|: prove |two-shops|node --test/;
/** The logs of every release stay in the gate, because they have different formats. */
const isSuperseded = (topic: string): boolean => !topic.startsWith(newestRelease) && !topic.endsWith("/logs");

let project: string;
let program: InstalledProgram;
const folderOf = (topic: string) => join(project, topic.replace("/", "-"));

beforeAll(async () => {
  project = mkdtempSync(join(tmpdir(), "lockstep-compat-"));
  const modules = join(project, "node_modules");
  cpSync(join(await installedProject(), "node_modules"), modules, { recursive: true, verbatimSymlinks: true });
  for (const name of ["express", "ioredis", "pg"])
    symlinkSync(resolve("test/clients/node_modules", name), join(modules, name));
  for (const topic of topics) cpSync(join(fixtures, topic), folderOf(topic), { recursive: true });
  program = installedProgram(project);
});

afterAll(() => {
  program.end();
  rmSync(project, { recursive: true, force: true });
});

describe.each(topics)("%s", (topic) => {
  for (const command of commandsIn(topic)) {
    const title = command.folder ? `${command.folder}: ${command.line}` : command.line;
    // The servers of a scenario stop when its process ends.
    const isApart = command.line.startsWith("explore");
    it(title, slowIf(isSuperseded(topic) || slow.test(title)), () =>
      expectAsRecorded(isApart ? installedProgram(project, true) : program, folderOf(topic), command),
    );
  }
});
