/**
 * Variants of bundled models keep their verdicts with the installed package. Each `variants/verdicts.json` is what that
 * release's build gave for its folder, with `--symmetry off`.
 */
import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { installedProject } from "../e2e/installed/package.ts";
import { type InstalledProgram, installedProgram } from "../e2e/installed/program.ts";
import { slowIf } from "../tiers.ts";
import { newestRelease, releases } from "./releases.ts";

let project: string;
let program: InstalledProgram;

beforeAll(async () => {
  project = mkdtempSync(join(tmpdir(), "lockstep-variants-"));
  symlinkSync(join(await installedProject(), "node_modules"), join(project, "node_modules"));
  for (const release of releases.slice(1))
    cpSync(`test/compat/fixtures/${release}/variants`, join(project, release), { recursive: true });
  program = installedProgram(project);
});

afterAll(() => {
  program.end();
  rmSync(project, { recursive: true, force: true });
});

describe.each(releases.slice(1))("the variants of %s", (release) => {
  const recorded: Record<string, object> = JSON.parse(
    readFileSync(`test/compat/fixtures/${release}/variants/verdicts.json`, "utf8"),
  );

  it.each(Object.entries(recorded))("%s", slowIf(release !== newestRelease), async (file, verdict) => {
    const { output } = await program.run(join(project, release), [file, "--symmetry", "off", "--json"]);
    expect(JSON.parse(output).results).toMatchObject([verdict]);
    // The older variants were chosen because the current text does not serve them.
    expect(output.includes('"released-text"')).toBe(["7ab3765", "e7064343"].includes(release));
  });
});

describe("a variant that needs a released text", { tags: "slow" }, () => {
  const folder = () => join(project, "e7064343");
  const warningsIn = (text: string) =>
    text.replace(/\s+/g, " ").match(/using the text of `\S+` from release e7064343/g);

  beforeAll(() => {
    const system = `{ stores: { db: new Set() }, nodes: { a: ({ db }) => db.add("r1") }, model: "signature.spec", set: { Replicas: 1 }, as: ({ db }) => ({ lastAsked: [...db] }) }`;
    writeFileSync(join(folder(), "system.mjs"), `export default ${system};`);
    const logged = { variables: [], args: false, msg: false, pre: false, faults: true };
    const header = {
      trace: "lockstep/1",
      model: "Mine",
      constants: { Coordinators: 1, Replicas: 1 },
      nodes: ["c1", "r1"],
      logged,
      order: [],
    };
    const lines = [header, { node: "c1", i: 1, action: "read" }, { end: { c1: 1, r1: 0 } }];
    writeFileSync(join(folder(), "run.jsonl"), lines.map((line) => `${JSON.stringify(line)}\n`).join(""));
  });

  it.each([
    "show signature.spec",
    "eval signature.spec R",
    "eval default.spec backlog --trace default.itf.json",
    "types signature.spec",
    "conform signature.spec run.jsonl",
    "conform signature.spec run.jsonl --json",
    "explore system.mjs",
    "view signature.spec --out site",
    "property.spec --disk states",
    "--replay name.itf.json",
    "--replay default.itf.json",
  ])("warns once in `%s`", async (line) => {
    const { code, text } = await program.run(folder(), line.split(" "));
    expect(code, text).toBe(0);
    // A JSON report lists it too.
    expect(warningsIn(text), text).toHaveLength(line.includes("--json") ? 2 : 1);
  });

  it("warns once in the library", () => {
    const script = `import { check, load } from "lockstep";
      await load("signature.spec");
      console.log((await check("signature.spec")).verdict);`;
    const { stdout, stderr } = spawnSync(process.execPath, ["--input-type=module", "--eval", script], {
      cwd: folder(),
      encoding: "utf8",
    });
    expect(stdout).toBe("holds\n");
    expect(warningsIn(stderr)).toHaveLength(1);
  });
});

it("does not fall back to a text whose error hides the bug of a variant", async () => {
  const text = `use "node_modules/lockstep/models/pn-counter.spec"
model Late from PnCounter
process Replica {
  replace action send(peer in Replica) when owes(peer) ∧ added + removed > 1 { send State { P, N } to peer }
}
check default { MaxCount = 2, restart.total = 0 } checks Convergence expect holds
`;
  writeFileSync(join(project, "late.spec"), text);
  const [result] = JSON.parse((await program.run(project, ["late.spec", "--json"])).output).results;
  expect(result.properties).toMatchObject([{ name: "Convergence", verdict: "violated" }]);
  expect(result.warnings.at(-1).message).toContain("misses this problem");
});
