/** Runs `gateway` as processes, and checks that each kind of refusal is reported with its reason. */
// @module-tag slow
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { runProgram } from "../../../unit/conformance/cluster/run-program.ts";

it("gateway gives the reason for each refused operation, and leaves the counter unchanged", async () => {
  const cwd = mkdtempSync(join(tmpdir(), "lockstep-refusals-"));
  onTestFinished(() => rmSync(cwd, { recursive: true, force: true }));
  const script =
    "revoke *; add 3; read; peek; bob: call add 3; load 5 1; allow *; read; add x; add 1e308; add 1e308; call add 1e308; read";
  const input = script.replaceAll("; ", "\n");
  const { output, errors } = await runProgram(["cluster", "gateway", "--set", "Backends=1"], { cwd, input });
  const unnamed = "refused: a caller without a name may not call";
  const overflow = "refused: the counter would overflow";
  expect(output.split("\n").filter((line) => !/^$|^(gateway|b1|store) /.test(line))).toEqual([
    ...["allowed: nobody", unnamed, unnamed, unnamed, "refused: bob may not call"],
    expect.stringMatching(/^0 done, 0 unknown, 1 failed, 4 not started because operations fail,/),
    ...[unnamed, "allowed: *", "0", "true", overflow, overflow, "1e+308"],
  ]);
  expect(errors).toContain("expected `read` or `add NUMBER`");
});
