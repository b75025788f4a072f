/** Tests clusters with more data, or more moves of it, than the lock-step searches reach. */
// @module-tag slow
import { tmpdir } from "node:os";
import { expect, it } from "vitest";
import { runProgram } from "../../../unit/conformance/cluster/run-program.ts";

it.each([
  [
    "a PBFT replica catches up with the archive, and is then needed for a quorum",
    "pbft",
    "kill r3; put a 1; put b 2; load 40 1 keys=40 size=3000; start r3; kill r2; put c 3; kill r3; start r3",
  ],
  [
    "a node of sharded-store recovers the second copy that it got in parts",
    "sharded-store --set Nodes=2 --set Shards=1 --set Founders=1 --set PartSize=1",
    "put a 0; put b 2; join n2; leave n1; join n1; leave n2; put a 1; join n2; leave n1; kill n2; start n2",
  ],
])("%s", async (_name, command, script) => {
  const words = ["cluster", ...command.split(" "), "--do", `${script}; get a; get b`];
  const ended = await runProgram(words, { cwd: tmpdir() });
  expect(ended).toMatchObject({ exit: 0, answers: expect.arrayContaining(["1", "2"]) });
});
