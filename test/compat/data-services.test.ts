/**
 * The data folders and logs of `gateway`, `jobs` and `recovery` keep opening. The build of release e7064343
 * wrote them. The folder of `jobs` has one finished job, and one that is still running.
 */
// @module-tag slow
import { cpSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { runProgram } from "../unit/conformance/cluster/run-program.ts";
import { newFolder } from "./fixtures.ts";

const fixtures = join(import.meta.dirname, "fixtures/e7064343/data-services");
const reads = "get x; checkpoint; kill r1; kill r2; start r1; start r2; get y; get z; get w";

it.each([
  [
    "gateway",
    "gateway --set Backends=2",
    "read; scale 1; allow ann; revoke *; ann: call add 2; ann: call read",
    ["7", "allowed: ann", "9"],
  ],
  ["jobs", "jobs --set Workers=1 --set Tasks=2", "result 1; result 2; verify", ["a 2", "b 1"]],
  ["recovery", "recovery --nodes 2", reads, ["5", "2", "3", "6"]],
])("the data folder `%s` opens", async (name, options, script, answers) => {
  const cwd = newFolder();
  cpSync(join(fixtures, name), cwd, { recursive: true });
  const ended = await runProgram(["cluster", ...options.split(" "), "--data", ".", "--do", script], { cwd });
  expect(ended).toMatchObject({ exit: 0, answers: expect.arrayContaining(answers) });
});
