/**
 * Data folders and logs that release e7064343 wrote for `stream`, `channel` and `registry`, with the scripts
 * `emit s1 1 a; emit s1 12 a; emit s2 13 b; windows`, `send n1 n3 hello` and `grant ann; ann: set limit 4`.
 */
// @module-tag slow
import { join } from "node:path";
import { expect, it } from "vitest";
import { runProgram } from "../unit/conformance/cluster/run-program.ts";
import { copyOfFixture } from "./fixtures.ts";
import { declarationsOf } from "./upgrades.ts";

it.each([
  ["stream", [], "emit s1 14 a; close; windows", ["0..9 a=1", "10..19 a=2 b=1"]],
  ["channel", [], "send n1 n3 again; flush n1 n3; inbox n3", ["n1: hello", "n1: again"]],
  ["registry", ["--set", "Agents=1"], "ann: cas limit 4 5; get limit", ["5"]],
])("the data of %s opens, and its log conforms", async (name, options, script, answers) => {
  const cwd = copyOfFixture("e7064343/data-messaging");
  const run = await runProgram(["cluster", name, ...options, "--data", name, "--do", script], { cwd });
  expect(run).toMatchObject({ exit: 0, answers: expect.arrayContaining(answers) });
  const model = join(import.meta.dirname, `../../models/${name}.spec`);
  expect(
    await runProgram(["conform", model, `${name}.jsonl`, ...(await declarationsOf(name, cwd))], { cwd }),
  ).toMatchObject({ exit: 0 });
});
