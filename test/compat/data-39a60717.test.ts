/**
 * The data folders of release 39a60717 keep opening. Its build wrote them with the options below and these commands:
 *
 * gateway          add 7
 * raft             put a 1; put b 2
 * raft-compaction  put a 1; put b 2; put a 3
 * raft-membership  put a 1; join s4; put b 2
 * registry         set limit 5; metrics
 * stream           emit s1 1 a 5; emit s2 2 a 2; windows
 * zab              put a 1; put b 2
 */
// @module-tag slow
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { runProgram } from "../unit/conformance/cluster/run-program.ts";

it.each([
  ["gateway --set Backends=1", "read", ["7"]],
  ["raft --set BatchSize=2", "get a; get b", ["1", "2"]],
  ["raft-compaction", "get a; get b", ["3", "2"]],
  ["raft-membership", "get a; get b", ["1", "2"]],
  ["registry --set Agents=1", "get limit", ["5"]],
  ["stream --set Sums=True --set DetectsIdle=False", "close; windows", ["0..9 a=7"]],
  ["zab --max-data 64KiB", "get a; get b", ["1", "2"]],
])("the data of `%s` opens", async (command, script, answers) => {
  const words = command.split(" ");
  const cwd = mkdtempSync(join(tmpdir(), "lockstep-compat-"));
  onTestFinished(() => rmSync(cwd, { recursive: true, force: true }));
  cpSync(join(import.meta.dirname, "39a60717/clusters", words[0]!), cwd, { recursive: true });
  const ended = await runProgram(["cluster", ...words, "--data", ".", "--do", script], { cwd });
  expect(ended).toMatchObject({ exit: 0, answers: expect.arrayContaining(answers) });
});
