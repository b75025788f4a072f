/**
 * Tests that a program which fails before its first answer is an input error, and that a later failure is a finding.
 */
// @module-tag slow
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, expect, it } from "vitest";
import { programProcess } from "../../../../src/conformance/compare/index.ts";
import { errorSummary } from "../../../../src/conformance/compare/program/start-failure.ts";
import { Coprocess } from "../../../../src/host/coprocess.ts";
import { lockstep, simulate } from "../../../../src/index.ts";
import { withoutProgress } from "../../../progress-lines.ts";

const cwd = mkdtempSync(path.join(tmpdir(), "lockstep-start-"));
afterAll(() => rmSync(cwd, { recursive: true }));

const files = {
  "m.spec": `model M
    process Node as node { durable n: 0..1 = 0 action go when n = 0 { n := 1 } }
    fault crash { total: 1 } fault restart { total: 1 }
    terminal when True`,
  "missing.mjs": 'import "./absent.mjs";',
  "syntax.mjs": "const = 1;",
  "forgetful.sh": `echo starting >&2
    while read line; do case $line in
      '{"disk":{"n"'*) echo cannot recover >&2; exit 3;;
      '{"disk"'*) echo '{"n":0}';;
      *'"n":0'*'"go"'*) echo '{"state":{"n":1},"store":{"n":1}}';;
      *) echo '{}';;
    esac; done`,
  "quitting.sh": `read line; echo '{"n":0}'; read line; exit 127`,
  "definition.mjs": `import { program } from ${JSON.stringify(path.resolve("dist/index.js"))};
    export default { model: "m.spec", processes: { Node: program("node missing.mjs") } };`,
};
for (const [name, text] of Object.entries(files)) writeFileSync(path.join(cwd, name), text);

function run(...args: string[]) {
  const options = { cwd, encoding: "utf8", env: { ...process.env, COLUMNS: "300" } } as const;
  const { status, stdout, stderr } = spawnSync(process.execPath, [path.resolve("dist/cli.js"), ...args], options);
  return { exit: status, output: stdout, errors: withoutProgress(stderr) };
}

it.each([
  ["compare", "no-such-program", "cannot be started: command not found", "not found"],
  ["compare", "./forgetful.sh", "cannot be started: it is not executable", "Permission denied"],
  ["compare", "node syntax.mjs", "did not start: it exited with code 1", "syntax.mjs:1 · const = 1; · SyntaxError"],
  ["compare", "echo usage: serve", "did not start: it answered with invalid JSON", "usage: serve"],
  ["simulate", "node missing.mjs", "did not start: it exited with code 1", "absent.mjs"],
])("%s reports `%s` as an input error", (command, program, message, found) => {
  const { exit, output, errors } = run(command, "m.spec", "--run", `Node=${program}`, "--json", "--junit", "j.xml");
  expect(exit).toBe(151);
  expect(JSON.parse(output)).toMatchObject({
    diagnostics: [
      { message: expect.stringContaining(`\`${program}\` ${message}`), found: expect.stringContaining(found) },
    ],
    checks: [{ verdict: "error" }],
  });
  expect(errors).not.toMatch(/^\s+at /m);
  expect(readFileSync(path.join(cwd, "j.xml"), "utf8")).toContain('failures="0" errors="1"');
});

it("a cluster says why a node's program did not start", () => {
  const { exit, errors } = run("cluster", "definition.mjs", "--do", "status");
  expect(exit).toBe(151);
  expect(errors).toMatch(/`node missing.mjs` did not start: it exited with code 1.*Cannot find module/s);
});

it.each(["compare", "simulate"])("%s reports a failure to recover as a finding", (command) => {
  const { exit, output, errors } = run(command, "m.spec", "--run", "Node=sh forgetful.sh");
  expect(exit).toBe(12);
  expect(output).toContain("exited with code 3");
  expect(errors).toMatch(/^starting\n(?:starting\n)*cannot recover\n/);
});

it("does not take a program's own exit code 127 for a missing command", () => {
  const { exit, output } = run("compare", "m.spec", "--run", "Node=sh quitting.sh");
  expect(exit).toBe(12);
  expect(output).toContain("exited with code 127");
});

it("the library reports a program that never answers", async () => {
  const words = ["sh", "-c", "echo waiting for a lock >&2; sleep 60"] as const;
  const processes = { Node: programProcess("server", () => new Coprocess(words, cwd, 1)) };
  const protocol = { model: path.join(cwd, "m.spec"), processes };
  const message = /`server` did not start: it did not answer within 1 s.*waiting for a lock.*flush/s;
  await expect(lockstep(protocol)).rejects.toThrow(message);
  await expect(simulate(protocol)).rejects.toThrow(message);
});

it.each([
  [
    'Traceback (most recent call last):\n  File "a.py", line 1\n    import b\n  File "b.py", line 7\n    import c\nImportError: c\n',
    'File "b.py", line 7 · ImportError: c',
  ],
  ["panic: no config\n\ngoroutine 1 [running]:\nmain.main()\n\t/a/main.go:5 +0x1\n", "panic: no config"],
  ["1\n2\n3\n4\n5\n6\n7\n", "3 · 4 · 5 · 6 · 7"],
  ["  indented\n", "indented"],
  [
    "Error: bad config:\n  port must be a number\n  at least 1\n",
    "Error: bad config: · port must be a number · at least 1",
  ],
  ["Error: no\n  why\n    at f (a.js:1:2)\n    at a.js:3:4 {\n  code: 'E'\n}\n", "Error: no · why"],
])("summarizes standard error without its stack trace (%#)", (stderr, summary) => {
  expect(errorSummary(stderr)).toBe(summary);
});
