/**
 * The data folders and traces of three stores of release e7064343 can be continued with the features added since. That
 * release wrote `e7064343/stores` with the options below and these commands:
 *
 * sharded-store            put a 1; put b 2; join n2; put c 3
 * quorum-replication       write tea
 * optimistic-transactions  put a 1; put b 2
 */
// @module-tag slow
import path from "node:path";
import { expect, it } from "vitest";
import { runProgram } from "../unit/conformance/cluster/run-program.ts";
import { copyOfFixture } from "./fixtures.ts";
import { declarationsOf } from "./upgrades.ts";

it.each([
  ["sharded-store", "sharded-store", "Nodes=2 Shards=1 Founders=1 PartSize=1", "leave n1; get a; get c", /^1\n3$/m],
  ["quorum-replication", "quorum-replication", "Coordinators=1", "leave r1; leave r2; read", /^tea$/m],
  [
    "optimistic-transactions",
    "sharded-transactions",
    "Coordinators=1 Stores=1 Pages=1",
    "put a 3; kill s1; start s1; get a; get b",
    /^3\n2$/m,
  ],
])("%s keeps its data, and its continued trace conforms", async (name, model, settings, script, expected) => {
  const cwd = copyOfFixture("e7064343/stores");
  const set = settings.split(" ").flatMap((one) => ["--set", one]);
  const folders = ["--data", name, "--trace-dir", `${name}-traces`];
  const { exit, errors, answers } = await runProgram(["cluster", name, ...set, ...folders, "--do", script], { cwd });
  expect([exit, errors]).toEqual([0, ""]);
  expect(answers.join("\n")).toMatch(expected);
  const checked = await runProgram(
    [
      "conform",
      path.resolve(`models/${model}.spec`),
      `${name}-traces/trace.jsonl`,
      ...(await declarationsOf(name, cwd)),
    ],
    {
      cwd,
    },
  );
  expect(checked.exit, checked.output + checked.errors).toBe(0);
});
