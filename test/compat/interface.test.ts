/**
 * What each release offered to programs is still offered: flags, rule ids, exit codes, JSON fields, MCP tools, exports, types, links
 * and saved tests. The fixtures were recorded with each release's own build, and are never regenerated.
 */
import { spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import ts from "typescript";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { parseArguments } from "../../src/apps/cli/arguments.ts";
import { main } from "../../src/apps/cli/main.ts";
import { readLink, unpackTexts, validateVersion } from "../../src/apps/web/app/link.ts";
import { installedProject } from "../e2e/installed/package.ts";
import { type InstalledProgram, installedProgram } from "../e2e/installed/program.ts";
import { slowIf } from "../tiers.ts";
import { createFakeHost } from "../unit/apps/cli/fake-host.ts";
import { connect } from "../unit/apps/mcp/client.ts";
import { commandsIn, expectAsRecorded } from "./commands.ts";
import { newestRelease, releases } from "./releases.ts";

interface Offered {
  /** By command; `""` is the main one. A flag that takes a value is followed by ` 1`. */
  readonly flags: Record<string, readonly string[]>;
  readonly rules: readonly string[];
  readonly tools: readonly { name: string; required: string[]; types: Record<string, string | null> }[];
  readonly modules: Record<string, readonly string[]>;
  /** Absent if the release wrote links as the previous one did. */
  readonly link?: string;
}

const fixture = (release: string, name: string) => path.join(import.meta.dirname, "fixtures", release, name);
const recorded = <T>(release: string, name: string): T => JSON.parse(readFileSync(fixture(release, name), "utf8"));

/** The model's ghost variables. The current two-phase commit model has none, so this list is empty. */
const emptyToday = ".lockstep.outside[]";

/** The first release with each version of a saved test: without `replayFormat`, and with it. */
const firstSavedTests = ["7ab3765", "e7064343"];

const longSearch = /^(?:compare|lockstep|simulate) (?:two-phase-commit|raft|.*--engine interpreter)/;

let project: string;
let program: InstalledProgram;
/** A copy of the release's inputs, in a project that has today's package installed. */
const folderOf = (release: string) => path.join(project, release);

beforeAll(async () => {
  project = mkdtempSync(path.join(tmpdir(), "lockstep-compat-"));
  const modules = path.join(project, "node_modules");
  cpSync(path.join(await installedProject(), "node_modules"), modules, { recursive: true, verbatimSymlinks: true });
  for (const name of ["ts-morph", "@types"]) symlinkSync(path.resolve("node_modules", name), path.join(modules, name));
  for (const release of releases) {
    // The fixtures of a release after 7ab3765 have only the inputs and JSON fields that it added.
    for (const earlier of releases.slice(1, releases.indexOf(release)))
      cpSync(fixture(earlier, "commands"), folderOf(release), { recursive: true });
    cpSync(fixture(release, "commands"), folderOf(release), { recursive: true });
    for (const name of ["models", "spec"])
      symlinkSync(path.join(modules, "lockstep", name), path.join(folderOf(release), name));
  }
  program = installedProgram(project);
});

afterAll(() => {
  program.end();
  rmSync(project, { recursive: true, force: true });
});

describe.each(releases)("release %s", (release) => {
  const { flags, rules } = recorded<Offered>(release, "interface.json");

  it.each(Object.entries(flags))("has every flag of `check %s`", async (command, known) => {
    const required =
      { code: ["--model", "m"], merge: ["--out", "o"], node: ["--node", "a", "--peers", "p", "--data", "d"] }[
        command
      ] ?? [];
    for (const flag of known.filter((one) => !/^(-h|--help|-V|--version)$/.test(one))) {
      // Only the first unknown flag is reported, so the message tells whether the flag before this one is known.
      const args = [...(command ? [command] : []), ...required, ...flag.split(" "), "--never-a-flag"];
      const parsed = await parseArguments(args, "check", "0", 80);
      const message = parsed.kind === "error" ? parsed.diagnostic.message : parsed.kind;
      expect(message, flag).toMatch(/--never-a-flag|^invalid value /);
    }
  });

  it("explains every rule id", async () => {
    expect(rules.length).toBeGreaterThan(50);
    for (const rule of rules) expect(await main(["explain", rule], createFakeHost(new Map())), rule).toBe(0);
  });

  for (const command of commandsIn(release))
    it(command.line, slowIf(longSearch.test(command.line)), async () => {
      const fields = command.fields?.filter((field) => !field.startsWith(emptyToday));
      await expectAsRecorded(program, folderOf(release), { ...command, fields });
    });
});

async function listTools() {
  const { client } = await connect(project);
  return (await client.listTools().finally(() => client.close())).tools;
}
let listedTools: ReturnType<typeof listTools> | undefined;

describe.each(releases.slice(1))("release %s", (release) => {
  const { tools, modules, link } = recorded<Offered>(release, "interface.json");
  const node = (...args: string[]) => {
    const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: folderOf(release), encoding: "utf8" });
    return { status, text: stdout + stderr };
  };

  it("has every MCP tool with its arguments, and requires no further ones", async () => {
    listedTools ??= listTools();
    const today = await listedTools;
    for (const { name, required, types } of tools) {
      const schema = today.find((tool) => tool.name === name)?.inputSchema;
      const typed = Object.entries(types).map(([key, type]) => [key, type ? { type } : {}]);
      expect(schema?.properties, name).toMatchObject(Object.fromEntries(typed));
      expect(required).toEqual(expect.arrayContaining(schema?.required ?? []));
    }
  });

  it("starts workers from a script on the command line", { tags: "slow" }, () => {
    const text =
      "model Cube state x: Map<1..6, 0..11> = { k: 0 for k in 1..6 } action turn(k in 1..6) { x[k] := (x[k] + 1) mod 12 } invariant Any: sum(x[k] for k in 1..6) < 99";
    const script = `import { check } from "lockstep";
      console.log((await check({ file: "a.spec", text: "${text}" }, { workers: 2, reduce: "off" })).verdict);`;
    expect(node("--input-type=module", "--eval", script).text).toContain("holds");
  });

  it("has every export of every module", () => {
    const script = `for (const name of ${JSON.stringify(Object.keys(modules))})
      for (const key of Object.keys(await import(name))) console.log(name, key);`;
    const expected = Object.entries(modules).flatMap(([name, keys]) => keys.map((key) => `${name} ${key}`));
    expect(node("--input-type=module", "--eval", script).text.split("\n")).toEqual(expect.arrayContaining(expected));
  });

  it("compiles and runs a TypeScript program that uses its exports", slowIf(release !== newestRelease), () => {
    const file = path.join(folderOf(release), "program.mts");
    const compiled = ts.createProgram([file], {
      strict: true,
      skipLibCheck: true,
      module: ts.ModuleKind.NodeNext,
      target: ts.ScriptTarget.ES2022,
      types: ["node"],
    });
    const problems = ts.getPreEmitDiagnostics(compiled, compiled.getSourceFile(file));
    expect(problems.map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, "\n"))).toEqual([]);
    compiled.emit();
    expect(node("program.mjs")).toEqual({ status: 0, text: "done\n" });
  });

  it("runs a CommonJS program", slowIf(release !== newestRelease), () => {
    expect(node("program.cjs")).toEqual({ status: 0, text: "done\n" });
  });

  if (existsSync(fixture(release, "commands/wrong.saved.mjs")))
    it("runs a saved test, which fails until the code is repaired", slowIf(!firstSavedTests.includes(release)), () => {
      expect(node("--test", "wrong.saved.mjs")).toEqual({ status: 1, text: expect.stringContaining("server.holder") });
      const saved = readFileSync(path.join(folderOf(release), "wrong.saved.mjs"), "utf8");
      writeFileSync(path.join(folderOf(release), "right.saved.mjs"), saved.replace("./wrong/", "./right/"));
      expect(node("--test", "right.saved.mjs").status).toBe(0);
    });

  if (link)
    it("opens a link of the playground", async () => {
      const opened = readLink(link);
      expect(opened).toMatchObject({ file: "faults.spec", check: "Never.default", at: "1" });
      expect(validateVersion(opened)).toBeUndefined();
      const text = readFileSync(path.join(folderOf(release), "faults.spec"), "utf8");
      expect(await unpackTexts(opened)).toEqual(new Map([["faults.spec", text]]));
    });
});
