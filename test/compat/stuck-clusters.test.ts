/**
 * Clusters that a request disabled in release fca27e01 recover. Its build wrote them with `put x [1]; cas x [1] 2`, which
 * did not swap, and then these requests:
 *
 * stuck-raft  an operation of the kind `delete`, and a command without a client
 * stuck-zab   a command without an operation
 */
// @module-tag slow
import { cpSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, it } from "vitest";
import { bundleProgram } from "../unit/conformance/cluster/program.ts";
import { runProgram } from "../unit/conformance/cluster/run-program.ts";
import { newFolder } from "./fixtures.ts";

it.each(["raft", "zab"])("%s recovers, and keeps the result of its `cas`", async (name) => {
  const cwd = newFolder();
  cpSync(join(import.meta.dirname, `fixtures/fca27e01/clusters/stuck-${name}`), join(cwd, "data"), { recursive: true });
  const script = "get x; cas x [1] 3; get x";
  const ended = await runProgram(["cluster", name, "--nodes", "2", "--data", "data", "--do", script], { cwd });
  expect(ended).toMatchObject({ exit: 0, answers: ["1", "swapped", "3"] });
});

it("a definition that extends the code of a bundled protocol gets its own requests", async () => {
  const cwd = newFolder();
  const raft = new URL("protocols/raft/index.js", pathToFileURL((await bundleProgram()).file));
  writeFileSync(
    join(cwd, "echo.mjs"),
    `import raft from "${raft}";
const { Server } = raft.processes;
const step = (state, input, me) =>
  input.type === "echo" ? { send: { type: input.word, to: input.from } } : Server.step(state, input, me);
export default { ...raft, processes: { Server: { ...Server, step } } };`,
  );
  const ended = await runProgram(["cluster", "echo.mjs", "--nodes", "2", "--do", "a: echo word=hello s1"], { cwd });
  expect(ended).toMatchObject({ exit: 0, output: expect.stringContaining("s1: hello") });
});
