/**
 * Stops each long command with a real time limit and with one real Ctrl-C. Each input would take hours, and most
 * have a part that is decided at once.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { afterAll, describe, expect, it, onTestFinished } from "vitest";
import { installedProject } from "../e2e/installed/package.ts";
import { logOf } from "../unit/traces/logs/command-run.ts";

const seconds = 8;
const cwd = mkdtempSync(join(tmpdir(), "lockstep-stops-"));
afterAll(() => rmSync(cwd, { recursive: true }));

const dials = (rest: string) => `model Dials
param N = 14
process Dial as d[1..N] ordered {
  durable x: 0..9 = 0
  action turn { x := (x + 1) mod 10 }
}
invariant Sane: (sum(p.x for p in Dial)) >= 0
${rest}`;

/** Concurrent operations on a queue, followed by results that none of their orders explains. */
function queueHistory(clients) {
  const operation = (process, type, f, value) => JSON.stringify({ process, type, f, value });
  const enqueues = (type) => Array.from({ length: clients }, (_, at) => operation(at, type, "enqueue", at % 20));
  const dequeue = [operation(0, "invoke", "dequeue", null), operation(0, "ok", "dequeue", 0)];
  return [enqueues("invoke"), enqueues("ok"), dequeue, dequeue, dequeue].flat().join("\n");
}

const files = {
  "dials.spec": dials("check small { N = 1 } expect holds\ncheck large { N = 14 } expect holds"),
  "early.spec": dials("invariant Low: d1.x < 2"),
  "late.spec": dials("invariant Apart: sum(p.x for p in Dial) < 70"),
  "cubes.spec": `model Cubes
param Max = 3
state x: 1..Max = 1
state y: 1..Max = 1
state z: 1..Max = 1
action put(a in 1..Max, b in 1..Max, c in 1..Max) { x := a  y := b  z := c }
invariant Positive: x > 0
invariant Fermat: x * x * x + y * y * y != z * z * z`,
  "slow.spec": `model Slow
type Digit = 0..199
process P as p {
  durable n: 0..1 = 0
  action raise { n := 1 }
}
invariant Costly: p.n = 0 or (forall a, b, c, d, e in Digit: a + b + c + d + e + p.n > 0)`,
  "slow.jsonl": logOf("Slow", ["p"], [{ node: "p", action: "raise" }]),
  "queues.jsonl": queueHistory(40),
  "dials.mjs": `const step = ({ x }, { type }) => type === "turn" ? { state: { x: (x + 1) % 10 }, store: { x: (x + 1) % 10 } } : undefined;
export default {
  model: "dials.spec",
  processes: { Dial: { matching: "inferred", recover: ({ x = 0 }) => ({ x }), step, inputs: () => [{ type: "turn" }] } },
  searches: { few: { set: { N: 1 } }, many: { set: { N: 14 } } },
};`,
  "systems.mjs": `const system = (count) => ({
  stores: { list: () => ({ items: [], async add(item) { this.items.push(item); } }) },
  nodes: Object.fromEntries(Array.from({ length: count }, (_, at) => ["n" + at, ({ list }) => list.add(at)])),
  atEnd: ({ list }) => list.items.length > 1,
});
export const few = system(1);
export const many = system(14);`,
};
for (const [name, content] of Object.entries(files)) writeFileSync(join(cwd, name), content);

describe.each(["time", "interrupted"])("a stop (%s)", (reason) => {
  it.each([
    ...["", "--profile", "--coverage", "--engine interpreter", "--exact"].map((flags) => [
      `dials.spec --config small --config large ${flags}`,
      "holds",
    ]),
    ["early.spec --continue", "violated"],
    ["early.spec --continue --disk search", "violated"],
    ["late.spec dials.spec --simulate --walks 1000000000", "violated"],
    ["dials.spec --simulate --guided --walks 1000000000", "undecided"],
    ["prove cubes.spec --effort 1000", "holds"],
    ["compare dials.mjs", "holds"],
    ["simulate dials.mjs --seeds 1000000000", "undecided"],
    ["explore systems.mjs", "violated"],
    ["conform slow.spec slow.jsonl", "undecided"],
    ["history queues.jsonl --object queue", "undecided"],
  ])("of `%s` keeps the verdict %s", async (line, verdict) => {
    const program = join(await installedProject(), "node_modules/lockstep/dist/cli.js");
    const limit = reason === "time" ? ["--max-time", String(seconds)] : [];
    rmSync(join(cwd, "search"), { recursive: true, force: true });
    const child = spawn(process.execPath, [program, ...line.trim().split(" "), ...limit, "--json"], { cwd });
    const timer = reason === "time" ? undefined : setTimeout(() => child.kill("SIGINT"), 1000 * seconds);
    onTestFinished(() => {
      clearTimeout(timer);
      child.kill("SIGKILL");
    });
    const [[exit], output] = await Promise.all([once(child, "close"), text(child.stdout)]);
    const { checks } = JSON.parse(output);
    expect(exit, output).toBe(reason === "interrupted" ? 130 : verdict === "violated" ? 12 : 3);
    expect(
      checks.map((check) => check.verdict),
      output,
    ).toContain(verdict);
    if (verdict !== "violated") expect(output).toContain(reason === "time" ? "time limit" : reason);
  });
});
