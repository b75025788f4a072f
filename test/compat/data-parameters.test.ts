/**
 * Data folders with and without recorded parameters keep opening. Both fixtures were written by
 * `cluster sharded-store --nodes 2 --set Founders=1 --do "put a 1; put b 2; kill n1"`: `none` by the build of release
 * e7064343, and `1` in the format parameters/1, without the kill.
 */
// @module-tag slow
import { cpSync, existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { runProgram } from "../unit/conformance/cluster/run-program.ts";

it.each([
  ["none", 0],
  ["1", 151],
])("the data folder `%s` opens, and exits with %i for other parameters", async (name, exit) => {
  const cwd = mkdtempSync(join(tmpdir(), "lockstep-compat-"));
  onTestFinished(() => rmSync(cwd, { recursive: true, force: true }));
  cpSync(join(import.meta.dirname, "data-parameters", name), cwd, { recursive: true });
  const run = (...args: string[]) =>
    runProgram([..."cluster sharded-store --nodes 2 --set Founders=1 --data .".split(" "), ...args], { cwd });
  expect(await run("--do", "get a; get b")).toMatchObject({ exit: 0, answers: expect.arrayContaining(["1", "2"]) });
  expect(existsSync(join(cwd, "n1/parameters.json"))).toBe(name !== "none");
  expect(await run("--set", "Shards=4", "--do", "wait 0")).toMatchObject({ exit });
});
