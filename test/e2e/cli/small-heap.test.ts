/** Tests that the checks of logs and histories end with a verdict if the heap of a real process is too small. */
// @module-tag slow
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { logOf } from "../../unit/traces/logs/command-run.ts";
import { installedProject } from "../installed/package.ts";

const folder = mkdtempSync(join(tmpdir(), "lockstep-heap-"));
afterAll(() => rmSync(folder, { recursive: true }));

const linesOf = (length: number, line: (at: number) => object): string =>
  Array.from({ length }, (_, at) => `${JSON.stringify(line(at))}\n`).join("");
const writes = (length: number): string =>
  linesOf(length, (at) => ({ ClientId: 1, Input: { op: "write", value: at }, Call: 2 * at, Return: 2 * at + 1 }));

const files = {
  "m.spec": "model M\nstate n: 0..1 = 0\naction go { n := 1 }\n",
  "map.mjs": "export const mapping = { read: (line) => line };\n",
  "keys.log": linesOf(400_000, (key) => ({ key, action: "go" })),
  // No event reveals a choice, so the search keeps every possibility.
  "choices.spec": `model M
process P as p {
  durable s: Seq<0..9, 40> = []
  action go { pick v in 0..9 { append v to s } }
  action end when len(s) = 0 { }
}`,
  "choices.jsonl": logOf(
    "M",
    ["p"],
    [...Array(30).fill("go"), "end"].map((action) => ({ node: "p", action })),
  ),
  "long.jsonl": writes(300_000),
  "medium.jsonl": writes(50_000),
};
for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);

it.each([
  ["conform m.spec keys.log --map map.mjs", "while reading the log"],
  ["conform choices.spec choices.jsonl", "during the search"],
  ["history long.jsonl", "while reading"],
  ["history medium.jsonl", "while preparing"],
])("`%s` is undecided, with advice", async (command, phase) => {
  const program = join(await installedProject(), "node_modules/lockstep/dist/cli.js");
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    ["--max-old-space-size=56", program, ...command.split(" ")],
    { cwd: folder, encoding: "utf8" },
  );
  expect([status, stderr]).toEqual([3, ""]);
  expect(stdout.replace(/\s+/g, " ")).toMatch(new RegExp(`memory ran out ${phase}; .*--max-old-space-size`));
});
