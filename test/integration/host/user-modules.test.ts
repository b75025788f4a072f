/** Tests that a user's module cannot turn a failure into a pass by its imports or by its shutdown handlers. */
// @module-tag essential
import { spawnSync } from "node:child_process";
import { utimesSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { describe, expect, it } from "vitest";
import { withoutProgress } from "../../progress-lines.ts";
import { project } from "../explore/project.ts";

/** Runs `explore` on the first file. */
function explore(files: Record<string, string>) {
  const args = [resolve("dist/cli.js"), "explore", project(files)];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { encoding: "utf8", env: {}, timeout: 120_000 });
  return { status, text: stdout + stderr };
}

const system = (head: string) => `${head}
export default { stores: { db: new Set() }, nodes: { app: ({ db }) => db.add(1) }, always: () => true, atEnd: condition };`;

describe("a condition that is imported under a name that its module lacks is an error", () => {
  const other = "export const other = () => false; export default { condition: other };";
  it.each([
    ["main.mjs", "checks.mjs", other],
    ["main.ts", "checks.mjs", other],
    ["main.ts", "checks.ts", other],
    ["main.ts", "checks.ts", 'export * from "./other.ts"; export * from "./checks.ts";'],
    ["main.ts", "checks.cjs", "module.exports = { other: () => false };"],
    ["main.mjs", "checks.cjs", "module.exports = { other: () => false, condition: () => false };"],
  ])("in %s, from %s with `%s`", (main, name, text) => {
    const head = `import { condition } from "./${name}";`;
    expect(explore({ [main]: system(head), [name]: text, "other.ts": other })).toEqual({
      status: 150,
      text: expect.stringContaining(`the module './${name}' has no export named 'condition'`),
    });
  });

  it.each([
    'export { condition } from "./other.ts";',
    'import { condition } from "./other.ts"; export { condition };',
    'import { condition as one } from "./other.ts"; export default one; export { default as condition } from "./index.ts";',
  ])("also through `%s`", (text) => {
    const main = system('import { condition } from "./index.ts";');
    expect(explore({ "main.ts": main, "index.ts": text, "other.ts": other })).toEqual({
      status: 150,
      text: expect.stringMatching(/index\.ts:1:1 .*'\.\/other\.ts' has no export\s+named 'condition'/s),
    });
  });

  it("also as the default export, in a file that the first one imports", { tags: "slow" }, () => {
    const { status, text } = explore({
      "main.ts": system('import { condition } from "./checks.ts";'),
      "checks.ts": '\nimport wanted from "./other.ts";\nexport const condition = wanted as unknown;',
      "other.ts": "export const wanted = () => false;",
    });
    expect(status).toBe(150);
    expect(text).toMatch(/checks\.ts:2:1 .*no export\s+named 'default'/s);
  });
});

describe("TypeScript gets a condition from CommonJS", () => {
  const files = {
    "checks.cjs": "module.exports = { other: () => true, condition: () => false };",
    "single.cjs": "module.exports = () => false;",
    "index.ts": 'export * from "./checks.cjs"; import "./single.cjs";',
    "node_modules/checks/index.js": "module.exports = { other: () => true, condition: () => false };",
  };
  it.each([
    'import { condition } from "./checks.cjs";',
    'import * as checks from "./checks.cjs"; const { condition } = checks;',
    'import { condition } from "./index.ts";',
    'import { condition } from "checks";',
    'import "./index.ts"; import condition from "./single.cjs";',
  ])("with `%s`", (head) => {
    const { status, text } = explore({ "main.ts": system(head), ...files });
    expect(status, text).toBe(12);
  });
});

it("types, tested names, cycles and CommonJS are not missing imports", { tags: "slow" }, () => {
  const { status, text } = explore({
    "main.ts": system(`import { condition, Shape, optional } from "./index.ts";
      import { second, late } from "./plain.cjs";
      export { Shape };
      class Square implements Shape { constructor(readonly like?: Shape) {} }
      const unused = () => [typeof optional === "function" && optional, second, late, {} as Shape];`),
    "index.ts": 'export * from "./checks.ts"; export { Shape } from "./checks.ts";',
    "checks.ts": `import { result } from "./index.ts";
      export * from "./result.ts";
      export interface Shape {}
      export const condition = ({ db }) => db.has(1) === result;`,
    "result.ts": "export const result = true;",
    "plain.cjs": "module.exports = { first: () => 1, second: () => { module.exports.late = 2; } };",
  });
  expect(status, text).toBe(0);
});

it.each([
  ['process.on("beforeExit", async () => process.exit(0));', false, 12],
  ['process.on("exit", () => process.exit(0));', false, 12],
  ['process.on("exit", () => process.exit(0)); process.exit(0);', false, 70],
  ['process.on("beforeExit", () => { process.exitCode = 0; });', false, 12],
  ['process.on("exit", () => { process.exitCode = 0; });', false, 12],
  ['process.on("exit", () => process.exit(0));', true, 0],
])("with `%s`, a condition that is %s gives the exit code %i", (handler, result, code) => {
  expect(explore({ "main.mjs": system(`${handler} const condition = () => ${result};`) }).status).toBe(code);
});

describe("JavaScript next to its TypeScript source", () => {
  /** Explores a system whose condition comes from `specifier`, after making the file `older` a minute old. */
  function exploreBuild(specifier: string, older: string) {
    const main = project({
      "main.ts": `import { condition } from "${specifier}";
export default { stores: { db: new Set() }, nodes: { app: ({ db }) => db.add(1) }, atEnd: condition };`,
      "checks.js": "export const condition = () => true;",
      "checks.ts": "export const condition = () => false;",
      "index.mjs": 'export * from "./checks.js";',
    });
    const past = new Date(Date.now() - 60_000);
    utimesSync(join(dirname(main), older), past, past);
    const args = [resolve("dist/cli.js"), "explore", main, "--strict"];
    const { status, stderr } = spawnSync(process.execPath, args, { encoding: "utf8", env: {}, timeout: 120_000 });
    return { status, stderr: withoutProgress(stderr) };
  }

  it.each(["./checks", "./index.mjs"])(
    "an outdated build that is reached by `%s` fails a strict check",
    (specifier) => {
      expect(exploreBuild(specifier, "checks.js")).toEqual({
        status: 15,
        stderr: expect.stringMatching(/checks\.js`\s+is\s+loaded\s+instead\s+of/),
      });
    },
  );

  it("a current build gets no warning", { tags: "slow" }, () => {
    expect(exploreBuild("./checks.js", "checks.ts")).toEqual({ status: 0, stderr: "" });
  });
});
