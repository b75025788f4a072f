/** Tests that no output replaces an input, and that SIGTERM leaves reports in every phase. */
// @module-tag slow
import { spawnSync } from "node:child_process";
import { linkSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from "vitest";
import { quieted } from "../../progress-lines.ts";
import { installedProject } from "../installed/package.ts";

const cwd = mkdtempSync(join(tmpdir(), "lockstep-safeguards-"));
afterAll(() => rmSync(cwd, { recursive: true }));
let dist: string;
beforeAll(async () => {
  dist = join(await installedProject(), "node_modules/lockstep/dist");
});
const node = (...args: string[]) =>
  spawnSync(process.execPath, args, { cwd, encoding: "utf8", timeout: 60_000, killSignal: "SIGKILL" });
const run = (line: string) => quieted(node(join(dist, "cli.js"), ...line.split(" ")));
const read = (name: string) => readFileSync(join(cwd, name), "utf8");

// The signal is repeated, so that the tests do not depend on when the watchdog thread has started.
const spin = `for (;;) { process.kill(process.pid, process.env.SIGNAL); Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 50); }`;
const files = {
  "one.spec": "model One\nprocess P as p {\n  durable n: 0..1 = 0\n  action go { n := 1 }\n}\n",
  "log.jsonl": "{}\n",
  "failure.json": "{}\n",
  "settings.json": "{}\n",
  "page.html": "<p>\n",
  server: "exit\n",
  "imported.py": "pass\n",
  "part.mjs": "export const one = 1;\n",
  "loaded.mjs": "export const two = 2;\n",
  "system.mjs": `import "./part.mjs";
import { readFileSync } from "node:fs";
readFileSync("settings.json", "utf8");
export default { nodes: { a: async () => (await import("./loaded.mjs")).two }, atEnd: () => true };\n`,
  "protocol.mjs": `import "./part.mjs";
import { readFile } from "node:fs/promises";
await readFile("page.html");
export default { model: "one.spec", processes: { P: { recover: () => ({ n: 0 }), step: () => ({ state: { n: 7 } }) } } };\n`,
  "busy.mjs": `await 0;\n${spin}\n`,
  "waiting.mjs":
    "process.kill(process.pid, process.env.SIGNAL);\nawait new Promise(() => setInterval(() => {}, 1000));\n",
  "stuck.mjs": `export default { model: "one.spec", processes: { P: { recover: () => ({ n: 0 }), step() { ${spin} } } } };\n`,
};
for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
symlinkSync("one.spec", join(cwd, "model.link"));
for (const name of ["part.mjs", "loaded.mjs", "imported.py"]) linkSync(join(cwd, name), join(cwd, `${name}.link`));

it.each([
  "one.spec --junit model.link",
  "--replay failure.json --sarif failure.json",
  "explore system.mjs --html system.mjs",
  "explore system.mjs --html part.mjs.link",
  "explore system.mjs --junit loaded.mjs.link",
  "explore system.mjs --sarif settings.json",
  "compare protocol.mjs --test-out part.mjs",
  "simulate protocol.mjs --junit page.html",
  "compare one.spec --run P=./server --junit server",
  "compare one.spec --run P=./server --junit imported.py",
  "conform missing.spec log.jsonl --junit ./log.jsonl",
  "history log.jsonl --svg log.jsonl",
  "merge log.jsonl --out log.jsonl",
  "types one.spec --out model.link",
])("`%s` keeps its input", (line) => {
  const output = line.split(" ").at(-1)!;
  const before = read(output);
  expect(run(line)).toMatchObject({ status: 151, stderr: expect.stringContaining("refusing to overwrite") });
  expect(read(output)).toBe(before);
});

it.each(["call.mjs", "part.mjs", "loaded.mjs.link"])("the library does not write `html` to %s", (html) => {
  writeFileSync(
    join(cwd, "call.mjs"),
    `import { explore } from "${pathToFileURL(join(dist, "index.js"))}";
import "./part.mjs";
await explore({ nodes: { a: async ({ load }) => (await load("./loaded.mjs")).two }, atEnd: () => true, html: "${html}" });`,
  );
  const before = read(html);
  expect(node("call.mjs").stderr).toContain("refusing to overwrite");
  expect(read(html)).toBe(before);
});

it.each([
  "explore busy.mjs",
  "simulate waiting.mjs --max-time 1000",
  "compare stuck.mjs",
  "conform one.spec log.jsonl --map busy.mjs",
])("SIGTERM leaves the reports of `%s`", (line) => {
  rmSync(join(cwd, "report.xml"), { force: true });
  const { status, stdout, stderr } = run(`${line} --json --junit report.xml`);
  expect(status, stdout + stderr).toBe(143);
  expect([JSON.parse(stdout).exit, read("report.xml")]).toEqual([130, expect.stringContaining("interrupted")]);
});

it.each(["explore busy.mjs", "simulate waiting.mjs", "conform one.spec log.jsonl --map busy.mjs"])(
  "Ctrl-C while a module loads leaves the report of `%s`",
  (line) => {
    vi.stubEnv("SIGNAL", "SIGINT");
    onTestFinished(() => void vi.unstubAllEnvs());
    const { status, stdout, stderr } = run(`${line} --json`);
    expect(status, stdout + stderr).toBe(130);
    expect(JSON.parse(stdout).exit).toBe(130);
  },
);

it.each(["clients", "trace", "s1"])("`--trace-dir` keeps a %s.jsonl that is not a trace", (name) => {
  const [file, text] = [`${name}/${name}.jsonl`, '{"a":1}\n{"a":2}'];
  mkdirSync(join(cwd, name));
  writeFileSync(join(cwd, file), text);
  const { status, stdout, stderr } = run(`cluster raft --nodes 1 --do help --trace-dir ${name}`);
  expect(stdout + stderr).toMatch(/is\s+not\s+a\s+(trace|merged)/);
  expect([status, read(file)]).toEqual([151, text]);
});
