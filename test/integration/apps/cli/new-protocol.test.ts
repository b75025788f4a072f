/**
 * Tests `check new protocol`: the generated code conforms to its model, both as written and with every commented-out
 * section enabled.
 */
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import ts from "typescript";
import { afterAll, expect, it } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { protocolProperties } from "../../../../src/conformance/protocol/definition/validate.ts";
import { disk } from "../../../../src/host/host.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";

const home = mkdtempSync(path.join(tmpdir(), "lockstep-new-"));
afterAll(() => rmSync(home, { recursive: true }));
const folder = path.join(home, "my-lock");

async function run(...args: readonly string[]) {
  const host = { ...createFakeHost(new Map()), ...disk, packageFolder: "." };
  const exit = await main(args, host);
  return { exit, text: host.written.map(({ text }) => text).join("") };
}

it("writes a folder whose code conforms to its model", async () => {
  expect(await run("new", "protocol", folder)).toMatchObject({ exit: 0, text: expect.stringContaining("node --test") });
  expect(readdirSync(folder)).toEqual(["README.md", "index.mjs", "my-lock.spec", "my-lock.test.mjs"]);
  expect(await run(path.join(folder, "my-lock.spec"))).toMatchObject({ exit: 0 });
  expect(await run("compare", folder)).toMatchObject({
    exit: 0,
    text: expect.stringContaining("688 steps of the code"),
  });
  expect(await run("new", "protocol", folder)).toMatchObject({ exit: 151 });
});

/** Returns the definition of a new copy of the folder, since a module is loaded only once for each path. */
function editedCopy(name: string, edit: (text: string) => string): string {
  cpSync(folder, path.join(home, name), { recursive: true });
  const definition = path.join(home, name, "index.mjs");
  writeFileSync(definition, edit(readFileSync(definition, "utf8")));
  return definition;
}

const uncommented = (text: string) => text.replace(/^ {2}\/\/ (?=[*}]| |[a-z_]\w*(?::|,$))/gm, "  ");

it("shows every property of a definition, and each works when uncommented", { tags: "slow" }, async () => {
  const definition = editedCopy("whole", uncommented);
  const { default: whole } = (await import(definition)) as { default: object };
  expect(Object.keys(whole).sort()).toEqual(Object.keys(protocolProperties).sort());
  expect(await run("simulate", definition, "--seeds", "3")).toMatchObject({
    exit: 0,
    text: expect.stringMatching(/^(?=.*final output).*exact matching of the workload's requests/s),
  });
  // As its comment says, `compare` needs code for the clients to check the goal.
  const withoutGoal = editedCopy("without-goal", (text) => uncommented(text).replace(/^ {2}goal: .*?^ {2}},\n/ms, ""));
  expect(await run("compare", withoutGoal)).toMatchObject({ exit: 0, text: expect.stringContaining("in 2 searches") });
  const program = ts.createProgram([definition], {
    allowJs: true,
    skipLibCheck: true,
    strict: true,
    noEmit: true,
    types: [],
    lib: ["lib.es2022.d.ts", "lib.dom.d.ts"],
    target: ts.ScriptTarget.ES2022,
    module: ts.ModuleKind.ESNext,
    moduleResolution: ts.ModuleResolutionKind.Bundler,
    paths: { lockstep: [path.resolve("types/index.d.ts")] },
  });
  const problems = ts
    .getPreEmitDiagnostics(program)
    .map((one) => ts.flattenDiagnosticMessageText(one.messageText, "\n"));
  expect(problems).toEqual([]);
});
