/**
 * The data folders of release fca27e01 keep opening. Its build wrote them with the options below and these commands:
 *
 * compacted       note a; note b; pad; note c; kill server; start server; note d
 * wiped           note a; kill server; wipe server; start server; note b; note c
 * primary-backup  put a 1; put b 2; put a 3
 */
import { appendFileSync, cpSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { runProgram } from "../unit/conformance/cluster/run-program.ts";

function copyOfClusters(): string {
  const cwd = mkdtempSync(join(tmpdir(), "lockstep-compat-"));
  onTestFinished(() => rmSync(cwd, { recursive: true, force: true }));
  cpSync(join(import.meta.dirname, "fca27e01/clusters"), cwd, { recursive: true });
  return cwd;
}

it.each([
  ["wiped", "encoded.mjs", "notes", ["b,c last=c"]],
  ["primary-backup", "primary-backup --nodes 2", "get a; get b", ["3", "2"]],
])("the data folder `%s` of fca27e01 opens", async (name, options, script, answers) => {
  const ended = await runProgram(["cluster", ...options.split(" "), "--data", name, "--do", script], {
    cwd: copyOfClusters(),
  });
  expect(ended).toMatchObject({ exit: 0, answers: expect.arrayContaining(answers) });
});

it("a compacted journal of fca27e01 opens after a torn write, and again after a further write", async () => {
  const cwd = copyOfClusters();
  const journal = join(cwd, "compacted/server/log");
  appendFileSync(journal, readFileSync(journal).subarray(0, 24));
  const script = "notes; note e; kill server; start server; notes";
  const ended = await runProgram(["cluster", "notes.mjs", "--data", "compacted", "--do", script], { cwd });
  expect(ended).toMatchObject({ exit: 0, answers: ["a,b,c,d last=d", "Done", "a,b,c,d,e last=e"] });
});
