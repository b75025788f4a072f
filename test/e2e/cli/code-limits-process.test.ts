/**
 * Tests `--max-time` with a real process and a real clock. The work never finishes, so the results do not depend on
 * timing.
 */
// @module-tag slow
import { execFile } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { installedProject } from "../installed/package.ts";

const folder = mkdtempSync(join(tmpdir(), "lockstep-deadline-"));
afterAll(() => rmSync(folder, { recursive: true }));

let program: string;
beforeAll(async () => {
  program = join(await installedProject(), "node_modules/lockstep/dist/cli.js");
});

const files = {
  "busy.mjs": 'import "node:os";\nfor (;;);\n',
  "waiting.mjs": "await new Promise(() => setInterval(() => {}, 1000));\n",
  // Domains of this size are enumerated. Larger ones are solved.
  "wide.spec":
    "model Wide\nprocess P as p {\n  durable n: 0..1 = 0\n  action tune(a in 0..199, b in 0..199, c in 0..199, d in 0..199) when a + b + c + d = 9999 { n := 1 }\n}\n",
  "wide.mjs": `const step = (state, { type }) => (type === "go" ? { state: { n: 1 }, store: { n: 1 } } : undefined);
export default { model: "wide.spec", processes: { P: { matching: "inferred", recover: ({ n = 0 }) => ({ n }), step, inputs: () => [{ type: "go" }] } } };\n`,
};
for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);

it.each([
  ["compare", "busy.mjs"],
  ["explore", "busy.mjs"],
  ["simulate", "waiting.mjs"],
  ["compare", "wide.mjs"],
  ["simulate", "wide.mjs"],
])("%s %s is undecided at the limit", async (command, file) => {
  const { code, stdout } = await new Promise<{ code: unknown; stdout: string }>((resolve) =>
    execFile(
      process.execPath,
      [program, command, file, "--max-time", "1", "--json"],
      { cwd: folder },
      (error, stdout) => resolve({ code: error?.code, stdout }),
    ),
  );
  expect([code, JSON.parse(stdout).checks[0]]).toEqual([
    3,
    expect.objectContaining({ verdict: "undecided", reason: expect.stringContaining("the time limit") }),
  ]);
});
