/**
 * Users' protocol definitions keep their verdicts with the installed package. Each got its verdict from the build of the
 * release in whose `definitions` folder it is. Those before fca27e01 passed, and combine a bundled protocol with a variant
 * of a model that lacked a parameter of today's.
 */
import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { installedProject } from "../e2e/installed/package.ts";
import { type InstalledProgram, installedProgram } from "../e2e/installed/program.ts";
import { slowIf } from "../tiers.ts";
import { commandsIn, expectAsRecorded } from "./commands.ts";
import { newestRelease, releasesFrom } from "./releases.ts";

const withCommands = releasesFrom("fca27e01");
let project: string;
let program: InstalledProgram;

beforeAll(async () => {
  project = mkdtempSync(join(tmpdir(), "lockstep-definitions-"));
  symlinkSync(join(await installedProject(), "node_modules"), join(project, "node_modules"));
  for (const release of ["e7064343", "587ab68e", ...withCommands])
    cpSync(`test/compat/fixtures/${release}/definitions`, join(project, release), { recursive: true });
  program = installedProgram(project);
});

afterAll(() => {
  program.end();
  rmSync(project, { recursive: true, force: true });
});

describe.each(withCommands)("the definitions of %s", (release) => {
  for (const command of commandsIn(`${release}/definitions`))
    it(command.line, slowIf(release !== newestRelease || command.line.startsWith("simulate raft")), () =>
      expectAsRecorded(program, join(project, release), command),
    );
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
])("%s: simulate %s", { tags: "slow" }, async (release, wanted, skipped) => {
  expect(await run(release, `simulate ${wanted} --seeds 2`)).toEqual({ code: 0, skipped });
});

/** Writes a definition like `replaced.mjs` with these properties, and returns its name. */
function redefined(name: string, properties: string): string {
  const text = `import old from "./replaced.mjs";\nexport default { ...old, ${properties} };`;
  writeFileSync(join(project, "587ab68e", name), text);
  return name;
}

it("compare skips an inherited search that the model cannot follow", { tags: "slow" }, async () => {
  const file = redefined("two.mjs", "searches: { small: old.searches.small, batches: old.searches.batches }");
  expect(await run("587ab68e", `compare ${file} --max-states 300`)).toEqual({ code: 3, skipped: [ignores("Mine")] });
});

it("compare runs such a search if the user names it, in the command or in the definition", async () => {
  const file = redefined("renamed.mjs", "searches: { mine: { ...old.searches.batches }, small: old.searches.small }");
  for (const wanted of [file, "replaced.mjs --search small --search batches"])
    expect(await run("587ab68e", `compare ${wanted}`)).toEqual({ code: 12, skipped: [] });
});

it("a skipped size takes no runs from the others", { tags: "slow" }, async () => {
  const sizesOf = async (file: string) => {
    const words = ["simulate", file, "--seeds", "4", "--workers", "1", "--json"];
    const { output } = await program.run(join(project, "587ab68e"), words);
    return JSON.parse(output).simulated.sizes.filter(({ runs }) => runs > 0);
  };
  const without = await sizesOf(redefined("without.mjs", "sizes: old.sizes.slice(0, 2)"));
  expect(without).toHaveLength(3);
  expect(await sizesOf("replaced.mjs")).toEqual(without);
});

it.each([
  ["written", "[{ BatchSize: 1 }]"],
  ["chosen", "[old.sizes[2]]"],
])("a size that the user has %s is never skipped", async (name, sizes) => {
  const file = redefined(`${name}.mjs`, `sizes: ${sizes}`);
  expect(await run("587ab68e", `simulate ${file} --seeds 2`)).toEqual({ code: 12, skipped: [] });
});

const usesOfPackage = (text: string): string => text.replaceAll('use "', 'use "../node_modules/lockstep/models/');

it.each([
  ["newer", 'use "raft.spec"\nmodel Mine from Raft\nreplace param BatchSize = 3\n', []],
  [
    "copy",
    `${readFileSync("released/587ab68e/models/raft.spec", "utf8")}param BatchSize = 1\n`,
    ["Raft has no parameter `SingleSteps`"],
  ],
])(
  "the inherited size runs only if the model `%s` has both parameters",
  { tags: "slow" },
  async (name, text, skipped) => {
    writeFileSync(join(project, `587ab68e/${name}.spec`), usesOfPackage(text));
    const definition = `export default { ...raft, model: "${name}.spec", sizes: raft.sizes.slice(1) };`;
    writeFileSync(join(project, `587ab68e/${name}.mjs`), `import raft from "lockstep/protocols/raft";\n${definition}`);
    expect(await run("587ab68e", `simulate ${name}.mjs --seeds 2`)).toEqual({ code: 0, skipped });
  },
);

it("the library skips and names them too", { tags: "slow" }, () => {
  const options = { cwd: join(project, "587ab68e"), encoding: "utf8" } as const;
  expect(spawnSync(process.execPath, ["library.mjs"], options)).toMatchObject({
    status: 0,
    stdout: "small\n",
    stderr: expect.stringContaining("the search batches was skipped"),
  });
});

it("a value in the user's own `set` reaches a parameter of the user's, even if the bundled protocol sets the same", async () => {
  const model = `use "quorum-replication.spec"
model Mine from QuorumReplication
param MinReplicas = 3
process Replica {
  replace on Store {
    if MinReplicas > 1 ∧ isNewer(msg.copy, copy) { copy := msg.copy }
    reply Stored { round: msg.round }
  }
}
check small { } expect holds
`;
  const definition = `import quorum from "lockstep/protocols/quorum-replication";
export default { ...quorum, model: "quorum.spec", config: "small", set: { Coordinators: 1, Operations: 1, MinReplicas: 1 } };`;
  writeFileSync(join(project, "587ab68e/quorum.spec"), usesOfPackage(model));
  writeFileSync(join(project, "587ab68e/quorum.mjs"), definition);
  expect(await run("587ab68e", "compare quorum.mjs")).toEqual({ code: 12, skipped: [] });
});
