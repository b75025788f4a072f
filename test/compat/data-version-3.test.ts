/** A refusal that `optimistic-transactions` has stored is repeated. The client `a` sent `add={"n":1e308}` twice. */
// @module-tag slow
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { runProgram } from "../unit/conformance/cluster/run-program.ts";

it("the data of `optimistic-transactions` opens", async () => {
  const cwd = mkdtempSync(join(tmpdir(), "lockstep-compat-"));
  onTestFinished(() => rmSync(cwd, { recursive: true, force: true }));
  cpSync(join(import.meta.dirname, "data-version-3/optimistic-transactions"), cwd, { recursive: true });
  const command = "cluster optimistic-transactions --set Coordinators=1 --set Stores=1 --set Pages=1 --data .";
  const ended = await runProgram([...command.split(" "), "--do", "a: transact sequence=2 c1"], { cwd });
  expect(ended).toMatchObject({ exit: 0, output: expect.stringContaining("c1: refused sequence=2") });
});
