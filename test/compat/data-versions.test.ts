/**
 * The data folders with a `dataVersion` above 1 keep opening. A build between e7064343 and 587ab68e wrote those of
 * version 2 with these commands:
 *
 * channel                  cut n1 n3; send n1 n3 hello; flush n1 n3
 * gateway                  add 7; scale 1; allow ann; revoke *
 * jobs                     submit wordcount words.txt; result
 * optimistic-transactions  put a 1; put b 2; put a 3
 * pbft                     put a 1; load 12 1 size=2100 keys=9; put b 2; get b; get b
 * quorum-replication       write tea; leave r1; leave r2
 * recovery                 put a 1; checkpoint; put b 2; checkpoint; put a 3
 * registry                 allow dev write; assign ann dev
 * sharded-store            put a 1; put b 2; join n2; leave n1
 * stream                   emit s1 1 a 5; emit s2 2 a 2; windows
 */
// @module-tag slow
import { expect, it } from "vitest";
import { runProgram } from "../unit/conformance/cluster/run-program.ts";
import { copyOfFixture } from "./fixtures.ts";

it.each([
  ["channel --set Ring=True", "send n1 n3 again; flush n1 n3; inbox n3", ["n1: hello", "n1: again"]],
  ["gateway --set Backends=1", "allow bob; ann: call read", ["allowed: ann, bob", "7"]],
  ["jobs --set Workers=1 --set Tasks=1", "result 1", ["a 2", "b 1"]],
  ["optimistic-transactions --set Coordinators=1 --set Stores=1 --set Pages=1", "get a; get b", ["3", "2"]],
  ["pbft", "get a; get b", ["1", "2"]],
  ["quorum-replication --set Coordinators=1", "kill r1; kill r2; read", ["tea"]],
  ["recovery --nodes 2", "get a; get b", ["3", "2"]],
  ["registry --set Agents=1", "ann: set limit 5; get limit", ["5"]],
  ["sharded-store --set Nodes=2 --set Shards=1 --set Founders=1 --set PartSize=1", "get a; get b", ["1", "2"]],
  ["stream --set Sums=True --set DetectsIdle=False", "close; windows", ["0..9 a=7"]],
])("version 2: the data of `%s` opens", async (command, script, answers) => {
  const words = command.split(" ");
  const cwd = copyOfFixture(`587ab68e/data-version/${words[0]}`);
  const ended = await runProgram(["cluster", ...words, "--data", ".", "--do", script], { cwd });
  expect(ended).toMatchObject({ exit: 0, answers: expect.arrayContaining(answers) });
});

// Written by a build between fca27e01 and 9312cc89. The client `a` sent `add={"n":1e308}` twice.
it("version 3: `optimistic-transactions` repeats a stored refusal", async () => {
  const cwd = copyOfFixture("9312cc89/data-version/optimistic-transactions");
  const command = "cluster optimistic-transactions --set Coordinators=1 --set Stores=1 --set Pages=1 --data .";
  const ended = await runProgram([...command.split(" "), "--do", "a: transact sequence=2 c1"], { cwd });
  expect(ended).toMatchObject({ exit: 0, output: expect.stringContaining("c1: refused sequence=2") });
});
