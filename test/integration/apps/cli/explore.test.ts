/** Tests `check explore`: finding the systems in a module, flags, reports and exit codes. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { disk } from "../../../../src/host/host.ts";
import { dataOfPage } from "../../../../src/host/page-files.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";

const folder = mkdtempSync(join(tmpdir(), "lockstep-explore-"));
afterAll(() => rmSync(folder, { recursive: true }));
const inFolder = (name) => join(folder, name);

/** Writes a module. Each needs its own name, because Node caches modules. */
function write(name, text) {
  writeFileSync(inFolder(name), text);
  return inFolder(name);
}

async function run(args, settings = {}) {
  const fake = createFakeHost(new Map(), { columns: 200, ...settings });
  const save = (path, text) => void writeFileSync(path, text) ?? {};
  const exit = await main(["explore", ...args], { ...fake, ...disk, write: save, packageFolder: process.cwd() });
  const text = fake.written.map((one) => one.text).join("");
  return { exit, text: text.replaceAll(`${folder}/`, "").replace(/[\d.]+ s$/gm, "0.0 s") };
}

const counter = `const increment = async ({ db }) => {
  const count = await db.get("n");
  await db.set("n", count + 1);
};
const system = (nodes) => ({
  stores: { db: new Map([["n", 0]]) },
  nodes,
  atEnd({ db }) {
    if (db.get("n") !== Object.keys(nodes).length) throw new Error("an increment is lost");
  },
});
const [one, two] = [system({ a: increment }), system({ a: increment, b: increment })];
`;
const both = write("both.mjs", `${counter}export { one, two };\n`);
const racy = write("racy.mjs", `${counter}export default two;\n`);

it("prints a verdict for each export, and the trace of a failure with its source lines", { tags: "slow" }, async () => {
  const { exit, text } = await run([both]);
  expect(exit).toBe(12);
  expect(text).toMatchInlineSnapshot(`
    "✓ one holds in every state within these limits  6 states · 0.0 s
      checked   \`atEnd\` · no uncaught error, no endless wait
      within    no faults

    ✗ \`atEnd\` fails    10 steps, shortest
      why    an increment is lost
      at     both.mjs:9
      #   who  what happens             source      what changed, messages
      1   a    starts                   both.mjs:2  → db.get("n")
      2   db   runs get("n") for a      both.mjs:2  returns 0
      3   a    db.get("n") returns 0    both.mjs:3  → db.set("n", 1)
      4   b    starts                   both.mjs:2  → db.get("n")
      5   db   runs get("n") for b      both.mjs:2  returns 0
      6   db   runs set("n", 1) for a   both.mjs:3  db.get("n"): 0 → 1
      7   a    db.set("n", 1) resolves  both.mjs:3  finishes
      8   b    db.get("n") returns 0    both.mjs:3  → db.set("n", 1)
      9   db   runs set("n", 1) for b   both.mjs:3
      10  b    db.set("n", 1) resolves  both.mjs:3  finishes
      end    db = Map { "n" => 1 }
      within    no faults
      51 states · 0.0 s

    ✗ two fails: \`atEnd\` fails: an increment is lost
      next      repeat it: check explore both.mjs --only two
    "
  `);
});

it("prints only failures with --quiet", async () => {
  expect(await run([both, "--only", "one", "--quiet"])).toEqual({ exit: 0, text: "" });
});

it("checks each system of a repeated --only", async () => {
  const { exit, text } = await run([both, "--only", "two", "--only", "one"]);
  expect([exit, text]).toEqual([12, expect.stringMatching(/two fails.*one holds/s)]);
});

it("overrides fault budgets, and repeats them in the command that reproduces a failure", async () => {
  const { exit, text } = await run([both, "--only", "one", "--fault", "fail=1"]);
  expect(exit).toBe(12);
  expect(text).toContain("✗ a throws an error");
  expect(text).toContain("repeat it: check explore both.mjs --only one --fault fail=1\n");
});

it("saves a failure and replays it", async () => {
  const saved = await run([racy, "--trace-out", inFolder("saved.json")]);
  expect(saved.text).toContain("repeat it: check explore racy.mjs --replay saved.json\n");
  const replayed = await run([racy, "--replay", inFolder("saved.json")]);
  const steps = ({ text }) => text.match(/^ +\d+ {2}.*/gm);
  expect([replayed.exit, steps(replayed)]).toEqual([12, steps(saved)]);
  expect(replayed.text).toContain("steps, replayed");
  expect((await run([both, "--replay", inFolder("saved.json")])).text).toContain("select one with `--only`: one, two");
});

it("names the seed of a failing random run, which reproduces it", async () => {
  const found = await run([racy, "--seeds", "50"]);
  const [, seed] = /repeat it: check explore racy\.mjs --seed (\d+)/.exec(found.text);
  const again = await run([racy, "--seed", seed]);
  expect(again.text.split("\n\n")[0]).toBe(found.text.split("\n\n")[0]);
});

it("repeats a run with placed faults by the number of seeds", async () => {
  const crashing = write(
    "crashing.mjs",
    `async function app({ db }) {
  await db.set("starts", (await db.get("starts")) + 1);
}
export default { stores: { db: new Map([["starts", 0]]) }, nodes: { app }, faults: { crash: 1 }, always: ({ db }) => db.get("starts") < 2 };
`,
  );
  expect((await run([crashing, "--seeds", "5"])).text).toMatch(/repeat it: check explore crashing\.mjs --seeds 5$/m);
});

it("says that random runs leave schedules unchecked", async () => {
  const { exit, text } = await run([both, "--only", "one", "--seeds", "3"]);
  expect(exit).toBe(0);
  expect(text).toContain("✓ one: found no failure in a sample of 3 random schedules");
  expect(text).toContain("other schedules: random runs are a sample");
});

it("states the bound of --delays, which replaces the search that the file selects", async () => {
  const file = write("bounded.mjs", `${counter}export const a = { ...one, seeds: 2 }, b = { ...one, delays: 0 };\n`);
  const explored = async (...flags) => JSON.parse((await run([file, "--json", ...flags])).text).explored;
  const bounded = { mode: "bounded", bounds: { delays: 1 }, statistics: { schedules: 3 } };
  expect(await explored("--delays", "1")).toMatchObject([bounded, bounded]);
  expect(await explored("--delays", "all")).toMatchObject([{ mode: "exhaustive" }, { mode: "exhaustive" }]);
  expect(await explored("--seeds", "1")).toMatchObject([{ mode: "random" }, { mode: "random" }]);
  const formats = ["junit", "sarif", "html"];
  const { exit, text } = await run([
    file,
    "--only",
    "b",
    ...formats.flatMap((name) => [`--${name}`, inFolder(`bounded.${name}`)]),
  ]);
  expect([exit, text.split("\n")[0]]).toEqual([
    0,
    expect.stringContaining("✓ b: found no failure in a sample of 3 schedules"),
  ]);
  for (const name of formats)
    expect(readFileSync(inFolder(`bounded.${name}`), "utf8"), name).toContain("3 schedules with at most 0 delays");
  expect((await run([racy, "--delays", "0"])).text).toContain("repeat it: check explore racy.mjs --delays 0\n");
});

it("replays a released failure of a scenario that awaits a file and a timer at its top level", async () => {
  const fixture = "test/compat/fixtures/587ab68e/top-level-read";
  const source = readFileSync(`${fixture}/scenario.mjs`, "utf8");
  const replay = (name, text) => run([write(name, text), "--replay", `${fixture}/failure.json`]);
  expect(await replay("reads.mjs", source)).toMatchObject({
    exit: 12,
    text: expect.stringContaining("10 steps, replayed"),
  });
  const fixed = await replay("reads-fixed.mjs", source.replace("=== 2", "> 0"));
  expect(fixed).toMatchObject({ exit: 0, text: expect.stringContaining("passes the saved trace") });
});

it("is inconclusive at a limit, and names the flag that raises it", async () => {
  const { exit, text } = await run([racy, "--max-states", "3"]);
  expect([exit, text]).toEqual([3, expect.stringMatching(/^\? racy\.mjs is inconclusive[\s\S]*`--max-states`/)]);
});

it("stops at Ctrl-C, and leaves the remaining exports undecided", async () => {
  const endless = "{ stores: { db: new Map() }, nodes: { async a({ db }) { for (;;) await db.get(1); } } }";
  const path = write("endless.mjs", `export const first = ${endless};\nexport const second = ${endless};\n`);
  const { exit, text } = await run([path, "--json"], { interruptAfter: 1, tick: 100 });
  const { checks, explored } = JSON.parse(text);
  expect([exit, explored.map(({ cause }) => cause)]).toEqual([130, ["interrupted"]]);
  expect(checks.at(-1)).toMatchObject({ suite: "second", verdict: "undecided" });
});

it.each([
  [11, "✗ a waits forever", "() => new Promise(() => {})"],
  [12, "✗ a has an unhandled rejection", 'async () => { Promise.reject(new Error("no")); }'],
  [150, "? the code cannot be explored", '() => rename("absent", "other")'],
])("exits with %i for: %s", async (code, title, node) => {
  const source = `import { rename } from "node:fs/promises";\nexport default { nodes: { a: ${node} } };\n`;
  const { exit, text } = await run([write(`exit-${code}.mjs`, source)]);
  expect([exit, text]).toEqual([code, expect.stringContaining(title)]);
});

it("writes JSON, JUnit and SARIF from the same checks", async () => {
  const { text } = await run([racy, "--json", "--junit", inFolder("out.xml"), "--sarif", inFolder("out.sarif")]);
  const { exit, checks, explored } = JSON.parse(text);
  expect([exit, explored[0].counterexample.violation.kind]).toEqual([12, "atEnd"]);
  expect(checks.filter(({ verdict }) => verdict === "violated")).toMatchObject([
    { name: "atEnd", rule: "failed-condition", file: "racy.mjs", line: 9 },
  ]);
  expect(readFileSync(inFolder("out.xml"), "utf8").match(/<failure/g)).toHaveLength(1);
  const [result] = JSON.parse(readFileSync(inFolder("out.sarif"), "utf8")).runs[0].results;
  expect(result.locations[0].physicalLocation.region.startLine).toBe(9);
});

it("saves a page with the calls as messages, and the source of the code", async () => {
  await run([racy, "--html", inFolder("out.html")]);
  const { results, files } = dataOfPage(readFileSync(inFolder("out.html"), "utf8"));
  const [{ lanes, steps, messages }] = results[0].runs;
  expect(files).toEqual({ [racy]: readFileSync(racy, "utf8") });
  expect(lanes.map(({ members }) => members)).toEqual([["a", "b"], ["db"]]);
  expect(steps[1].places).toEqual([{ path: racy, first: 2, last: 2 }]);
  expect(messages.map(({ fate }) => fate)).toEqual(Array(8).fill("received"));
  expect(steps.at(-1).state.groups.at(-1)).toEqual({ owner: "db", values: [{ name: 'get("n")', value: "1" }] });
});

it("escapes control characters in names, values and messages", async () => {
  const path = write(
    "hostile.mjs",
    `const text = "\\x1b]0;title\\x07\\u202e<script>";
export default { name: text, stores: { [text]: new Map() }, nodes: { ["a" + text]: async (world) => {
  await world[text].set(text, text);
  throw new Error(text);
} } };\n`,
  );
  for (const flags of [[], ["--json"], ["--mermaid"]]) {
    const { exit, text } = await run([path, ...flags]);
    expect([exit, text.match(/(?!\n)[\p{Cc}\p{Bidi_Control}]/gu)]).toEqual([12, null]);
  }
});

it("refuses an option that another would replace", async () => {
  const args = [both, "--only", "one", "--max-states", "1", "--max-states", "99"];
  expect((await run(args)).exit).toBe(151);
});

it.each([
  ["promise", 150, "export { one }; export const other = Promise.resolve(two);"],
  ["list", 150, "export { one }; export const other = [one, two];"],
  ["typo", 150, "export { one }; export const other = { stores: two.stores, node: two.nodes };"],
  ["script", 150, "await explore(one); export const other = two;"],
  ["variants", 150, "export { one }; export const other = [1, 2].map((crash) => ({ ...one, faults: { crash } }));"],
  ["variant", 150, "await explore(one); export { one }; export const other = { ...one, faults: { crash: 1 } };"],
  ["no-stores", 150, "export { one }; export const other = [{ nodes: { a() {} }, atEnd: () => false }];"],
  ["parts", 0, "export { one }; export const base = { stores: {}, atEnd() {} }, all = [one];"],
  ["copy", 0, "await explore({ ...one, faults: {} }); export default one;"],
])("refuses an export that it would not explore: %s", async (name, code, rest) => {
  const path = write(`unexplored-${name}.ts`, `import { explore } from "lockstep";\n${counter}${rest}\n`);
  const { exit, text } = await run([path]);
  expect([exit, text.includes("the export `other` would not be explored")]).toEqual([code, code === 150]);
});

describe("finds the system", () => {
  it("in CommonJS", async () => {
    expect((await run([write("default.cjs", `${counter}module.exports = one;\n`)])).text).toMatch(
      /^✓ default\.cjs holds/,
    );
    const { text } = await run([write("named.cjs", `${counter}module.exports = { one, two };\n`)]);
    expect(text.match(/^. \w+ (holds|fails)/gm)).toEqual(["✓ one holds", "✗ two fails"]);
  });

  it("in an instance of a class, with its methods", async () => {
    const source = "class System { nodes = { a() {} }; atEnd() { return false; } }\nexport default new System();\n";
    expect((await run([write("class.mjs", source)])).exit).toBe(12);
  });

  it("in TypeScript, with the lines of the source", async () => {
    const types = "interface Unused {\n  readonly a: number;\n}\n";
    const { text } = await run([write("typed.ts", `${types}${counter}export default two as object;\n`)]);
    expect(text).toMatch(/starts +typed\.ts:5 /);
    expect(text).toContain("at     typed.ts:12\n");
  });

  it.each([
    ["await", "await explore(one);\nawait explore(two);\nawait explore(one);"],
    ["then", "explore(one).then(() => explore(two));"],
    ["pause", "explore(one).then(() => new Promise((done) => setTimeout(done, 200))).then(() => explore(two));"],
    ["mixed", "await explore(one);\nsetTimeout(() => explore(two), 200);"],
  ])("in a script that calls explore, with %s", async (name, calls) => {
    const path = write(`${name}.ts`, `import { explore } from "lockstep";\n${counter}${calls}\n`);
    const { exit, text } = await run([path]);
    expect([exit, text.match(/^. .*\.ts.*? (holds|fails)/gm)]).toEqual([
      12,
      [`✓ ${name}.ts holds`, `✗ ${name}.ts (call 2) fails`],
    ]);
  });
});

it("does not wait for a timer from before the last awaited call", async () => {
  const calls = "setTimeout(() => {}, 20_000);\nawait explore({ ...one, faults: { late: 0 } });";
  const path = write("earlier-timer.ts", `import { explore } from "lockstep";\n${counter}${calls}\n`);
  expect((await run([path])).exit).toBe(0);
});

it.each([
  ["script", 150, "explore(one).then(() => JSON.parse('')).catch(() => { process.exitCode = 1; });"],
  ["node", 0, "await explore(system({ async a(world) { await increment(world); process.exitCode = 1; } }));"],
])("fails only if the script itself sets an exit code: %s", async (name, code, calls) => {
  const path = write(`exit-code-${name}.ts`, `import { explore } from "lockstep";\n${counter}${calls}\n`);
  const { exit, text } = await run([path]);
  expect([exit, text.includes("it set `process.exitCode` to 1")]).toEqual([code, code !== 0]);
  expect(process.exitCode).toBeUndefined();
});

it.each([
  [151, "no such file", [inFolder("absent.mjs")]],
  [151, "is not a JavaScript or TypeScript file", ["models/raft.spec"]],
  [151, "is a test file", [write("a.test.mjs", 'import { test } from "vitest";\n')]],
  [151, "did you mean `two`?", [both, "--only", "twoo"]],
  [151, "`crash=N`, `fail=N`, `late=N`, `outage=N` or `pause=N`", [both, "--fault", "loss=1"]],
  [150, "neither exports options for `explore` nor calls it", [write("empty.mjs", "export const a = 1;\n")]],
  [150, "`nodes`", [write("no-nodes.mjs", "export default { stores: {} };\n")]],
  [150, "cannot load", [write("throws.mjs", 'throw new Error("no");\n')]],
])("exits with %i and says %s", async (code, message, args) => {
  const { exit, text } = await run(args);
  expect([exit, text]).toEqual([code, expect.stringContaining(message)]);
  expect(text).not.toMatch(/^\s+at /m);
});

describe("module state", () => {
  const app =
    "const seen = new Set();\nconst visit = async ({ db }, name) => { seen.add(name); await db.add(name); return seen.size; };";
  const options = "{ stores: { db: new Set() }, nodes: { a: visit, b: visit }, atEnd: ({ a, b }) => a + b === 2 }";

  it.each([
    ["own.mjs", `${app} export default ${options};`],
    ["own.cjs", `${app} module.exports = ${options};`],
    ["own.ts", `${app} export const system: object = ${options};`],
    [
      "own-script.ts",
      `import { explore } from "lockstep"; ${app} await explore(${options}); await explore(${options});`,
    ],
  ])("belongs to each node of %s", async (name, source) => {
    const { exit, text } = await run([write(name, source)]);
    expect([exit, text]).toEqual([0, expect.not.stringContaining("warning")]);
  });

  it("cannot be read by a condition", { tags: "slow" }, async () => {
    const source = `${app} const count = () => seen.size; export default { ...${options}, always: ({ db }) => count() <= db.size };`;
    const { exit, text } = await run([write("peeks.mjs", source)]);
    expect([exit, text]).toEqual([150, expect.stringContaining("`always` and a node share the variable `seen`")]);
  });

  it.each([
    [
      "writes.mjs",
      'import { writeFile } from "node:fs/promises"; const id = import.meta.filename + ".txt"; await writeFile(id, "");',
    ],
    ["dates.mjs", "const id = Date.now(); await new Promise((resolve) => setTimeout(resolve, 5));"],
    ["draws.mjs", "const id = crypto.randomUUID();"],
  ])("is shared, with a note, if %s cannot run inside a node", async (name, head) => {
    const source = `${head} export default { stores: { db: new Set([id]) }, nodes: { a: ({ db }) => db.has(id) }, atEnd: ({ a }) => a };`;
    const { exit, text } = await run([write(name, source)]);
    expect([exit, text]).toEqual([0, expect.stringContaining("note: the nodes share the modules")]);
  });
});

it.each([
  ["global.mjs", "const stats = globalThis; stats.chargeCount ??= 0;"],
  ["static.mjs", "class stats { static chargeCount = 0 }"],
])("refuses the condition of %s, which reads what a node's copy of the file changes", async (name, head) => {
  const source = `${head} export default {
    stores: { db: new Set() },
    nodes: { a: async ({ db }) => { await db.add(1); stats.chargeCount += 2; } },
    atEnd: ({ db }) => db.has(1) && stats.chargeCount < 2,
  };`;
  const { exit, text } = await run([write(name, source)]);
  Reflect.deleteProperty(globalThis, "chargeCount");
  expect([exit, text]).toEqual([150, expect.stringContaining("share the variable")]);
});

describe("`operations`", () => {
  it("estimates the time for the remaining pairs, once one has ended", async () => {
    const file = write(
      "progress.mjs",
      `const read = ({ db }) => db.get("n");
      export default { stores: { db: new Map() }, operations: { a: read, b: read } };`,
    );
    const { text } = await run([file, "--workers", "1"], { isTerminal: true, tick: 400 });
    expect(text).toContain(": a + a (1 of 3), ");
    expect(text).toMatch(/: b \+ b \(2 of 3, about \d+ (?:s|min) left\), /);
  });

  const file = write(
    "operations.mjs",
    `const add = async ({ db }) => void (await db.set("n", (await db.get("n")) + 1));
    export default { stores: { db: new Map([["n", 0]]) }, operations: { add, "<\\u001b>": add } };`,
  );

  it("have one report, with a test case and a trace for each pair", async () => {
    const [junit, html] = [inFolder("pairs.xml"), inFolder("pairs.html")];
    const { exit, text } = await run([file, "--junit", junit, "--html", html]);
    expect(exit).toBe(12);
    expect(text.match(/no serial order gives this outcome/g)).toHaveLength(3);
    expect(text).toContain("repeat it: check explore operations.mjs --case add,add");
    expect(text).toContain("✗ add + add: db.n is 1, not 2");
    expect(text).not.toContain("\u001b");
    const xml = readFileSync(junit, "utf8");
    expect(xml.match(/<failure type="race"/g)).toHaveLength(3);
    expect(xml.match(/no serial order gives this outcome/g)).toHaveLength(3);
    expect(dataOfPage(readFileSync(html, "utf8")).results[0].runs).toHaveLength(3);
  });

  it("save and replay one pair", async () => {
    const saved = inFolder("pair.json");
    expect((await run([file, "--case", "add,add", "--trace-out", saved])).exit).toBe(12);
    const { exit, text } = await run([file, "--replay", saved, "--json"]);
    expect(exit).toBe(12);
    expect(JSON.parse(text).explored).toMatchObject([
      { mode: "replay", operations: { cases: [{ name: "add + add" }] } },
    ]);
    expect((await run([file, "--case", "add,ad"])).text).toContain("unknown operation `ad`");
  });
});
