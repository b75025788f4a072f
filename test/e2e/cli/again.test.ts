/**
 * Pastes each command's `again` line into a shell. In a narrow terminal and with awkward paths, it must fail in the
 * same way.
 */
// @module-tag slow

import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { afterAll, expect, it } from "vitest";
import { repeatCommand } from "../../verdict-text.ts";

const cwd = mkdtempSync(join(tmpdir(), "lockstep-again-"));
afterAll(() => rmSync(cwd, { recursive: true }));

const folder = "Ann's $work files";
const files = {
  "count.spec": `model Count
param Limit = 1
process P as p {
  durable n: 0..3 = 0
  volatile isWarm: Bool = False
  action raise when n < Limit { n += 1; isWarm := True }
}
fault restart { total: 0 }
invariant Small: p.n < 2
invariant Warm: p.n > 0 → p.isWarm
terminal when True
check default { } expect holds
check wider { Limit = 2 } expect holds
`,
  "step.spec": `model Step
param Size = 1
process P as p {
  durable n: 0..3 = 0
  action raise when n = 0 { n := Size }
}
terminal when True
`,
  "step.mjs": `const step = (state) => (state.n === 0 ? { state: { n: 1 }, store: { n: 1 } } : undefined);
export default { model: "step.spec", processes: { P: { matching: "inferred", recover: ({ n = 0 }) => ({ n }), step, inputs: () => [{ type: "go" }] } } };
`,
  "step.py": `import sys
sys.path.insert(0, ${JSON.stringify(resolve("adapters/python"))})
sys.dont_write_bytecode = True
import lockstep
class P:
    def __init__(self, me, disk): self.n = disk.get("n", 0)
    def inputs(self): return [{"type": "go"}]
    def step(self, input, out):
        self.n = 1
        out.store(n=1)
    def show(self): return {"n": self.n}
lockstep.serve(P)
`,
  "save.mjs": `const app = ({ db }) => db.set("saved", true).catch(() => "failed");
export default { stores: { db: new Map() }, nodes: { app }, atEnd: ({ app }) => app !== "failed" };
`,
};
mkdirSync(join(cwd, folder));
for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, folder, name), text);
const at = (name: keyof typeof files) => join(folder, name);

const run = (program: string, args: readonly string[]) =>
  spawnSync(program, args, { cwd, encoding: "utf8", env: { ...process.env, COLUMNS: "40", NO_COLOR: "1" } });

it.each([
  ["a parameter", [at("count.spec"), "--set", "Limit=2"], "Small"],
  ["a configuration of --all", [at("count.spec"), "--all"], "Small"],
  ["the last of several violations", [at("count.spec"), "-c", "wider", "-f", "restart.total=1", "--continue"], "Warm"],
  ["prove", ["prove", at("count.spec"), "--set", "Limit=2", "--only", "Small"], "Small"],
  ["compare", ["compare", at("step.mjs"), "--set", "Size=2"], "the code takes a step"],
  [
    "a program",
    ["compare", at("step.spec"), "-s", "Size=2", "--run", `P=python3 "${at("step.py")}"`],
    "the code takes a step",
  ],
  ["simulate", ["simulate", at("step.mjs"), "--set", "Size=2", "--workers", "1"], "the code takes a step"],
  ["explore", ["explore", at("save.mjs"), "--fault", "fail=1"], "`atEnd` fails"],
])("repeats the failure: %s", (_name, args, title) => {
  const first = run(process.execPath, [resolve("dist/cli.js"), ...args]);
  const failure = new RegExp(`^✗ (invariant )?${title}`, "m");
  expect(first.stdout + first.stderr).toMatch(failure);
  const command = repeatCommand(first.stdout);
  const second = run("sh", ["-c", command]);
  expect(second.stdout + second.stderr).toMatch(failure);
  expect(second.status).toBe(12);
  expect(repeatCommand(second.stdout)).toBe(command);
});
