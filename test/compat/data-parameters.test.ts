/**
 * Data folders with and without recorded parameters keep opening. Both fixtures were written by
 * `cluster sharded-store --nodes 2 --set Founders=1 --do "put a 1; put b 2; kill n1"`: one by release e7064343, which
 * recorded none, and one in the format parameters/1, without the kill, by a build between e7064343 and 587ab68e.
 */
// @module-tag slow
import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { runProgram } from "../unit/conformance/cluster/run-program.ts";
import { copyOfFixture } from "./fixtures.ts";

it.each([
  ["e7064343", 0],
  ["587ab68e", 151],
])("the data folder in %s opens, and exits with %i for other parameters", async (release, exit) => {
  const cwd = copyOfFixture(`${release}/data-parameters`);
  const run = (...args: string[]) =>
    runProgram([..."cluster sharded-store --nodes 2 --set Founders=1 --data .".split(" "), ...args], { cwd });
  expect(await run("--do", "get a; get b")).toMatchObject({ exit: 0, answers: expect.arrayContaining(["1", "2"]) });
  expect(existsSync(join(cwd, "n1/parameters.json"))).toBe(release !== "e7064343");
  expect(await run("--set", "Shards=4", "--do", "wait 0")).toMatchObject({ exit });
});
