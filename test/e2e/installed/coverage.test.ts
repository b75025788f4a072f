/**
 * Tests `compare --coverage` with the installed package: which calls count, which code is reported, and the positions
 * in every kind of module.
 */
// @module-tag slow
import { execFile } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { build } from "esbuild";
import { afterAll, beforeAll, expect, it } from "vitest";
import { installedProject } from "./package.ts";

const model = `model Counter
param Max = 2
process P as p {
  durable n: 0..9 = 0
  action up when n < 9 { n := n + 1 }
}
terminal when True
`;

/** The search reaches n = Max. The step to Max + 1 is cut, and the purity pre-check counts on beyond 5. */
const handlers = `const next = (n) => (n === 5 ? n + 1 : 1 + n);
const unused = (n) => (n ? 1 : 2);
const handlers = {
  up({ state: { n }, keep }) {
    const note = ["größer 😀 unused", n].at(0) ?? "unused";
    if (n === 0) return keep({ n: 1 });
    const after = note ? next(n) : 0;
    if (n > 0) keep({ n: after });
    if (n === 2) [].map((one) => one);
    for (const item of []) if (item) return;
    switch (n) {
      case 1:
        break;
      default:
        try {
          identity(n);
        } catch {}
    }
  },
  read({ state, send }, { from }) {
    send({ type: "value", to: from, n: state.n > 0 ? 1 : 0 });
  },
};
`;

const definition = `const isSmall = (n) => n < 0 || n >= 0;
const protocol = {
  model: "counter.spec",
  processes: { P: { matching: "inferred", recover: (disk) => ({ n: disk.n ?? 0 }), step: rules(handlers), inputs: () => [{ type: "up" }] } },
  within: (states, { Max }) => states.get("p").n <= Max,
  contract: { small: ({ after }) => (isSmall(after.n) && unused(0) ? undefined : "large") },
  goal: { requests: [{ type: "read" }], missing: () => undefined },
};
`;

const esm = (extension: string) => ({
  [`handlers.${extension}`]: `import { identity } from "identity";\n${handlers}export { handlers, unused };\n`,
  [`index.${extension}`]: `import { rules } from "lockstep";\nimport { handlers, unused } from "./handlers.${extension}";\n${definition}export default protocol;\n`,
});
const commonJs = (extension: string) => ({
  [`handlers.${extension}`]: `const { identity } = require("identity");\n${handlers}module.exports = { handlers, unused };\n`,
  [`index.${extension}`]: `const { rules } = require("lockstep");\nconst { handlers, unused } = require("./handlers.${extension}");\n${definition}module.exports = protocol;\n`,
});

const expectedGaps = [
  "2:22 never true: n === 5",
  '6:51 never evaluated: "unused"',
  "8:19 never false: note",
  "9:9 never false: n > 0",
  "10:9 never true: n === 2 (cut)",
  "11:5 never entered: for (const item of [])",
  "15:7 never taken: default (cut)",
  "21:3 never called: read({ state, send }, { from })",
];

let home: string;
let program: string;
beforeAll(async () => {
  const project = await installedProject();
  program = path.join(project, "node_modules/lockstep/dist/cli.js");
  home = mkdtempSync(path.join(project, "coverage "));
  write(".", {
    "counter.spec": model,
    "node_modules/identity/index.js": "exports.identity = (value) => (value === null ? 0 : value);\n",
  });
});
afterAll(() => rmSync(home, { recursive: true }));

function write(folder: string, files: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(home, folder, name)), { recursive: true });
    writeFileSync(path.join(home, folder, name), text);
  }
}

const compare = (...args: readonly string[]) =>
  new Promise<{ readonly exit: unknown; readonly text: string }>((resolve) =>
    execFile(process.execPath, [program, "compare", ...args], { cwd: home }, (error, stdout, stderr) =>
      resolve({ exit: error?.code ?? 0, text: args.includes("--json") ? stdout : stdout + stderr }),
    ),
  );

async function coverageOf(...args: readonly string[]) {
  const { text } = await compare(...args, "--json");
  const { coverage } = JSON.parse(text).lockstep;
  const gaps = (coverage.gaps as readonly Record<string, unknown>[]).map(
    ({ line, column, kind, text, cut }) => `${line}:${column} ${kind}: ${text}${cut ? " (cut)" : ""}`,
  );
  return { ...coverage, gaps, files: coverage.files.map(({ file }: { readonly file: string }) => file) };
}

it("reports the branches that no compared step took, in TypeScript, as JSON and lcov", async () => {
  const files = esm("ts");
  files["handlers.ts"] = files["handlers.ts"]!.replace(
    "(n) => (n === 5 ? n + 1",
    "(n: number) => (n === 5 ? (n as 5) + 1",
  );
  write("ts", files);
  expect(await coverageOf("ts", "--coverage", "out/ts.lcov")).toMatchObject({
    partial: false,
    files: ["ts/handlers.ts", "ts/index.ts"],
    functions: { covered: 3, all: 5 },
    gaps: expectedGaps.with(0, "2:30 never true: n === 5"),
  });
  const records = readFileSync(path.join(home, "out/ts.lcov"), "utf8").split("end_of_record")[0]!.split("\n");
  // `up` is called with 0 and 1. V8's own count at line 9 is that of the whole function.
  expect(records).toEqual(
    expect.arrayContaining(["SF:ts/handlers.ts", "FN:5,up", "FNDA:2,up", "FNDA:0,read", "DA:7,2", "DA:9,1", "DA:22,0"]),
  );
  const branchesAt = (line: number) =>
    records.filter((one) => one.startsWith(`BRDA:${line},`)).map((one) => one.split(",")[3]);
  expect([7, 9, 22].map(branchesAt)).toEqual([
    ["1", "1"],
    ["1", "0"],
    ["-", "-"],
  ]);
});

it.each([
  ["mjs", esm("mjs")],
  ["js", esm("js")],
  ["cjs", commonJs("cjs")],
  ["crlf", Object.fromEntries(Object.entries(esm("mts")).map(([name, text]) => [name, text.replaceAll("\n", "\r\n")]))],
])("reports the same positions in %s modules", async (folder, files) => {
  write(folder, files);
  expect((await coverageOf(folder, "--coverage")).gaps).toEqual(expectedGaps);
});

// Node loads the first itself. The loader compiles the second once more, because the package is not a module.
it.each(["index.mjs", "index.js"])("follows the source map of a bundle, %s", async (file) => {
  write("sources", esm("ts"));
  await build({
    absWorkingDir: home,
    entryPoints: ["sources/index.ts"],
    outfile: `bundle/${file}`,
    external: ["lockstep"],
    ...{ bundle: true, sourcemap: true, minifyWhitespace: true, minifyIdentifiers: true, format: "esm" },
  });
  expect(await coverageOf(`bundle/${file}`, "--coverage")).toMatchObject({
    files: ["sources/handlers.ts", "sources/index.ts"],
    gaps: expectedGaps,
  });
});

it("follows the source map of a bundle that has a virtual module", async () => {
  write("with-virtual", esm("ts"));
  const virtual = {
    name: "virtual",
    setup({ onResolve, onLoad }) {
      onResolve({ filter: /^identity$/ }, ({ path }) => ({ path, namespace: "virtual" }));
      onLoad({ filter: /./, namespace: "virtual" }, () => ({ contents: "export const identity = (value) => value;" }));
    },
  };
  await build({
    absWorkingDir: home,
    entryPoints: ["with-virtual/index.ts"],
    outfile: "bundle/virtual.mjs",
    ...{ external: ["lockstep"], plugins: [virtual], bundle: true, sourcemap: true, format: "esm" },
  });
  expect(await coverageOf("bundle/virtual.mjs", "--coverage")).toMatchObject({
    files: ["with-virtual/handlers.ts", "with-virtual/index.ts"],
    gaps: expectedGaps,
  });
});

it("accumulates over named searches", async () => {
  const files = esm("mjs");
  const searches = "  searches: { large: { set: { Max: 3 } }, small: { set: { Max: 1 } } },\n  within:";
  write("searches", { ...files, "index.mjs": files["index.mjs"]!.replace("  within:", searches) });
  const { text } = await compare("searches", "--coverage");
  expect(text).toContain("coverage: 10 of 20 branches, 3 of 5 functions");
  expect(text).toContain("searches/handlers.mjs:10:25 never called\n  10 │     if (n === 2) [].map((one) => one);");
  expect(text).toContain("searches/handlers.mjs:18:11 never entered");
  expect((await compare("searches", "--coverage", "--search", "small")).text).toContain(
    "handlers.mjs:7:9 never false, except in cut steps",
  );
});

it("reports the methods of a class, and `shows`", async () => {
  write("class", {
    "index.mjs": `class Counter {
  shows = { n: ({ count }) => (count < 0 ? 0 : count) };
  constructor() { this.limit = 2; }
  recover = ({ count = 0 }) => ({ count });
  step(state, { type }) {
    if (type === "reset") return this.#reset();
    if (type === "up" && state.count < this.limit) return { state: { count: state.count + 1 }, store: { count: state.count + 1 } };
  }
  #reset() {}
}
const counter = new Counter();
const { shows, recover, step } = counter;
export default { model: "counter.spec", processes: { P: { shows, recover, step: step.bind(counter) } } };
`,
  });
  expect((await coverageOf("class", "--coverage")).gaps).toEqual([
    "2:32 never true: count < 0",
    '6:9 never true: type === "reset"',
    "9:3 never called: #reset()",
  ]);
});

it("reports a bundled protocol in its sources, and marks a search that ended early", async () => {
  const coverage = await coverageOf("two-phase-commit", "--set", "Managers=1", "--max-states", "20", "--coverage");
  expect(coverage.partial).toBe(true);
  const folder = "../node_modules/lockstep/src/protocols/two-phase-commit";
  expect(coverage.files).toEqual(expect.arrayContaining([`${folder}/coordinator.ts`, `${folder}/resource-manager.ts`]));
  expect(coverage.files.filter((file: string) => !file.startsWith(folder) || file.endsWith("contract.ts"))).toEqual([]);
  expect(coverage.branches.covered).toBeGreaterThan(0);
});

it("counts the same calls as the reference search", async () => {
  const lcovOf = async (engine: string) => {
    await compare("two-phase-commit", "--set", "Managers=1", "--engine", engine, "--coverage", `${engine}.lcov`);
    return readFileSync(path.join(home, `${engine}.lcov`), "utf8");
  };
  const counted = await lcovOf("tables");
  expect(counted).toMatch(/^FNDA:[1-9]/m);
  expect(counted).toBe(await lcovOf("interpreter"));
});

it("rejects code that runs only in external programs", async () => {
  expect(await compare("counter.spec", "--run", "P=node p.js", "--coverage")).toEqual({
    exit: 151,
    text: expect.stringContaining("all of this code runs in external programs"),
  });
});
