/**
 * The programs that follow the last release's manual keep working with the installed package. Each `commands.json` has the
 * exit codes and JSON fields of that release's own build.
 *
 * commands     each command with its main options, and programs that use the library and its types
 * definitions  definitions with `processes` or `system`, including some that build on bundled protocols
 * starters     what `new first`, `new protocol second` and `new system third` wrote
 * tutorials    the files of the tutorial and of the guides, with their bugs fixed, except where a command must find one
 */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import ts from "typescript";
import { describe, expect, it } from "vitest";
import { slowIf } from "../tiers.ts";
import { commandsIn, expectAsRecorded, runNode } from "./commands.ts";
import { useProject } from "./project.ts";
import { newestRelease } from "./releases.ts";

/** The commands that need a server or the solver, the longer searches, and the test files, which repeat other commands. */
const slow =
  /^(?:databases|one-model): explore|^(?:http-service|server): (?:compare|simulate)|: prove |^explore |racy|queued|timeout|payout|decorated|node --test|^(?:compare|simulate) (?:two-phase-commit|raft|.*--engine interpreter)/;

const project = useProject();

describe.each(["commands", "definitions", "starters", "tutorials"])("%s", (topic) => {
  const fixture = `${newestRelease}/${topic}`;
  for (const command of commandsIn(fixture)) {
    const title = command.folder ? `${command.folder}: ${command.line}` : command.line;
    it(title, slowIf(slow.test(title)), () => expectAsRecorded(project, fixture, command));
  }
});

it("compiles and runs the TypeScript programs", { tags: "slow" }, () => {
  const folder = project.folderOf(`${newestRelease}/commands`);
  const files = readdirSync(folder).flatMap((name) => (name.endsWith(".mts") ? join(folder, name) : []));
  expect(files).not.toEqual([]);
  const compiled = ts.createProgram(files, {
    strict: true,
    skipLibCheck: true,
    module: ts.ModuleKind.NodeNext,
    target: ts.ScriptTarget.ES2022,
    types: ["node"],
  });
  const problems = files.flatMap((file) => ts.getPreEmitDiagnostics(compiled, compiled.getSourceFile(file)));
  expect(problems.map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, "\n"))).toEqual([]);
  compiled.emit();
  for (const file of files)
    expect(runNode(folder, [file.replace(/ts$/, "js")]), file).toMatchObject({ code: 0, text: "done\n" });
});

it("runs a CommonJS program", () => {
  const folder = project.folderOf(`${newestRelease}/commands`);
  expect(runNode(folder, ["program.cjs"])).toMatchObject({ code: 0, text: "done\n" });
});

it("starts workers from a script on the command line", { tags: "slow" }, () => {
  const text =
    "model Cube state x: Map<1..6, 0..11> = { k: 0 for k in 1..6 } action turn(k in 1..6) { x[k] := (x[k] + 1) mod 12 } invariant Any: sum(x[k] for k in 1..6) < 99";
  const script = `import { check } from "lockstep";
    console.log((await check({ file: "a.spec", text: "${text}" }, { workers: 2, reduce: "off" })).verdict);`;
  const folder = project.folderOf(`${newestRelease}/commands`);
  expect(runNode(folder, ["--input-type=module", "--eval", script]).text).toContain("holds");
});
