/**
 * Tests importing the installed package: from ES modules and CommonJS, in the TypeScript compiler, and in a test
 * runner's sandbox.
 */
import { execFileSync } from "node:child_process";
import { mkdtempSync, writeFileSync } from "node:fs";
import path from "node:path";
import ts from "typescript";
import { beforeAll, expect, it } from "vitest";
import { installedProject } from "./package.ts";

let folder: string;
beforeAll(async () => {
  folder = mkdtempSync(path.join(await installedProject(), "library "));
});

const write = (name: string, text: string): string => {
  writeFileSync(path.join(folder, name), text);
  return path.join(folder, name);
};

it("is the same with import and require, and works in a sandbox with its own loader, like Jest's", () => {
  const file = write(
    "both.mjs",
    `import * as imported from "lockstep";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import vm from "node:vm";
const require = createRequire(import.meta.url);
const entry = require.resolve("lockstep");
const module = { exports: {} };
const onlyOfNode = (name) => (name.startsWith("node:") ? require(name) : undefined);
const run = vm.runInNewContext(\`(function (module, require, __filename) { \${readFileSync(entry, "utf8")} })\`);
run(module, onlyOfNode, entry);
const { check } = module.exports;
const { verdict } = await check({ file: "a.spec", text: "model A\\nstate x: Bool = False\\nterminal when True\\n" });
console.log(Object.keys(imported).join(), check === imported.check, check === require("lockstep").check, verdict);
`,
  );
  const shown = execFileSync(process.execPath, [file], { encoding: "utf8", stdio: ["ignore", "pipe", "inherit"] });
  expect(shown).toBe(
    "asyncProcess,check,conform,effectsOf,explore,isSame,load,lockstep,pageOf,persistentMap,postgres,program,prove,redis,rules,server,simulate true true holds\n",
  );
});

it("exports protocols that can be checked against their models", { tags: "slow" }, () => {
  const file = write(
    "paxos.mjs",
    `import { lockstep, simulate } from "lockstep";
import paxos from "lockstep/protocols/paxos";
const { pairs } = await lockstep({ ...paxos, searches: undefined }, {}, { maxStates: 5, partial: true });
const { runs } = await simulate({ ...paxos }, { seeds: 1 });
const own = await simulate({ model: "models/paxos.spec", processes: paxos.processes }).catch((error) => error.message);
console.log(JSON.stringify({ pairs, runs, own }));
`,
  );
  // Run outside the repository, whose `models` folder would otherwise be found.
  const { pairs, runs, own } = JSON.parse(execFileSync(process.execPath, [file], { cwd: folder, encoding: "utf8" }));
  expect(pairs).toBeGreaterThanOrEqual(5);
  expect(runs).toBe(1);
  expect(own).toContain("cannot find the model models/paxos.spec");
});

it("finds the model of a user's protocol that is derived from a bundled one", { tags: "slow" }, () => {
  const file = write("mine.mjs", 'import paxos from "lockstep/protocols/paxos";\nexport default { ...paxos };\n');
  const args = ["../node_modules/lockstep/dist/cli.js", "simulate", file, "--seeds", "1"];
  expect(execFileSync(process.execPath, args, { cwd: folder, encoding: "utf8" })).toMatch(/^✓ /);
});

it("has types for ES modules and CommonJS", () => {
  const use = `const verdict: Promise<"holds" | string> = check("a.spec", { maxStates: 5 }).then((one) => one.verdict);
// @ts-expect-error: no such option
const wrong = check("a.spec", { maxState: 5 });
export { verdict, wrong };\n`;
  const files = [
    write(
      "use.mts",
      `import { check } from "lockstep";
import paxos from "lockstep/protocols/paxos";
export const processes: object = paxos.processes;\n${use}`,
    ),
    write("use.cts", `import { check } from "lockstep";\n${use}`),
  ];
  const program = ts.createProgram(files, {
    strict: true,
    noEmit: true,
    types: [],
    lib: ["lib.es2022.d.ts", "lib.dom.d.ts"],
    target: ts.ScriptTarget.ES2022,
    module: ts.ModuleKind.Node16,
  });
  const problems = ts
    .getPreEmitDiagnostics(program)
    .map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, "\n"));
  expect(problems).toEqual([]);
});
