/**
 * The proofs of releases are still proved without a search, and `prove` keeps its exit codes and JSON fields. Each
 * release wrote its `NAME-proof.spec` with `prove NAME.spec --save`: `votes` with `--fault crash.total=any`, and `commit`
 * with `--only Logged`. It wrote `feed-partial.spec` in the same way, and `feed-finished.spec` adds two lemmas to that.
 */
import { execFileSync } from "node:child_process";
import { cpSync, mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { installedProject } from "../e2e/installed/package.ts";
import { type InstalledProgram, installedProgram } from "../e2e/installed/program.ts";
import { slowIf } from "../tiers.ts";
import { commandsIn, expectAsRecorded } from "./commands.ts";
import { newestRelease, releasesFrom } from "./releases.ts";

const proving = releasesFrom("fca27e01");
let project: string;
let program: InstalledProgram;

beforeAll(async () => {
  project = mkdtempSync(join(tmpdir(), "lockstep-proofs-"));
  symlinkSync(join(await installedProject(), "node_modules"), join(project, "node_modules"));
  for (const release of proving)
    cpSync(`test/compat/fixtures/${release}/proofs`, join(project, release), { recursive: true });
  program = installedProgram(project);
});

afterAll(() => {
  program.end();
  rmSync(project, { recursive: true, force: true });
});

describe.each(proving)("the proofs of %s", (release) => {
  for (const command of commandsIn(`${release}/proofs`))
    it(command.line, slowIf(release !== newestRelease || /finished|journal/.test(command.line)), () =>
      expectAsRecorded(program, join(project, release), command),
    );
});

it("the library proves a proof that fca27e01 saved", { tags: "slow" }, () => {
  const printed = execFileSync(process.execPath, ["library.mjs"], { cwd: join(project, "fca27e01"), encoding: "utf8" });
  expect(JSON.parse(printed)).toEqual({
    verdict: "proved",
    claims: ["Exclusive", "Lemma1"],
    arbitrary: ["Workers"],
    report: "",
  });
});
