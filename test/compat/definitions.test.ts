/**
 * Definitions that combine a bundled protocol with a variant of its model keep passing with the installed package. Each
 * passed with the build of the release in whose `definitions` folder it is, whose model lacked a parameter of today's.
 */
import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { installedProject } from "../e2e/installed/package.ts";
import { type InstalledProgram, installedProgram } from "../e2e/installed/program.ts";

let project: string;
let program: InstalledProgram;

beforeAll(async () => {
  project = mkdtempSync(join(tmpdir(), "lockstep-definitions-"));
  symlinkSync(join(await installedProject(), "node_modules"), join(project, "node_modules"));
  for (const release of ["e7064343", "587ab68e"])
    cpSync(`test/compat/${release}/definitions`, join(project, release), { recursive: true });
  program = installedProgram(project);
});

afterAll(() => {
  program.end();
  rmSync(project, { recursive: true, force: true });
});

/** Runs a command, and returns its exit code and the reasons for which it skipped inherited settings. */
async function run(release: string, line: string): Promise<{ code: number; skipped: readonly string[] }> {
  const { code, output } = await program.run(join(project, release), [...line.split(" "), "--workers", "1", "--json"]);
  const checks: readonly { verdict: string; reason?: string }[] = JSON.parse(output).checks;
  const reasons = checks.flatMap(({ verdict, reason }) => (verdict === "not requested" ? (reason ?? []) : []));
  return { code, skipped: reasons.flatMap((reason) => /bundled protocol, and (.*)/.exec(reason)?.[1] ?? []) };
}

const ignores = (model: string): string =>
  `${model} replaces \`appendEntries\` with a version that ignores \`BatchSize\``;

it.each([
  ["587ab68e", "derived.mjs", [ignores("Derived")]],
  ["587ab68e", "own-names.mjs", []],
  ["587ab68e", "membership.mjs", []],
  ["e7064343", "recovery.mjs", ["Mine has no parameter `ChunkSize`"]],
  ["e7064343", "gateway.mjs", []],
])("%s: simulate %s", async (release, wanted, skipped) => {
  expect(await run(release, `simulate ${wanted} --seeds 2`)).toEqual({ code: 0, skipped });
});

it("compare skips an inherited search that the model cannot follow", async () => {
  const line = "compare replaced.mjs --search small --search batches --max-states 300";
  expect(await run("587ab68e", line)).toEqual({ code: 3, skipped: [ignores("Mine")] });
});

it("compare runs such a search if it is the only one requested", async () => {
  expect(await run("587ab68e", "compare replaced.mjs --search batches")).toEqual({ code: 12, skipped: [] });
});

it("a size that the user wrote is never skipped", async () => {
  const text = 'import old from "./replaced.mjs";\nexport default { ...old, sizes: [{ BatchSize: 1 }] };';
  writeFileSync(join(project, "587ab68e/own-size.mjs"), text);
  expect(await run("587ab68e", "simulate own-size.mjs --seeds 2")).toEqual({ code: 12, skipped: [] });
});

const usesOfPackage = (text: string): string => text.replaceAll('use "', 'use "../node_modules/lockstep/models/');

it.each([
  ["newer", 'use "raft.spec"\nmodel Mine from Raft\nreplace param BatchSize = 3\n', []],
  [
    "copy",
    `${readFileSync("released/587ab68e/models/raft.spec", "utf8")}param BatchSize = 1\n`,
    ["Raft has no parameter `SingleSteps`"],
  ],
])("the inherited size runs only if the model `%s` has both parameters", async (name, text, skipped) => {
  writeFileSync(join(project, `587ab68e/${name}.spec`), usesOfPackage(text));
  const definition = `export default { ...raft, model: "${name}.spec", sizes: raft.sizes.slice(2) };`;
  writeFileSync(join(project, `587ab68e/${name}.mjs`), `import raft from "lockstep/protocols/raft";\n${definition}`);
  expect(await run("587ab68e", `simulate ${name}.mjs --seeds 2`)).toEqual({ code: 0, skipped });
});

it("the library skips and names them too", () => {
  const options = { cwd: join(project, "587ab68e"), encoding: "utf8" } as const;
  expect(spawnSync(process.execPath, ["library.mjs"], options)).toMatchObject({
    status: 0,
    stdout: "small\n",
    stderr: expect.stringContaining("the search batches was skipped"),
  });
});
