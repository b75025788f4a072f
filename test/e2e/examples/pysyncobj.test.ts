/** Runs examples/pysyncobj on Debian's `python3-pysyncobj`. The test of its README runs the failing search. */
// @module-tag slow
import { execFileSync } from "node:child_process";
import { expect, it } from "vitest";
import { requireProgram } from "../../programs.ts";
import { installedProject } from "../installed/package.ts";
import { installedProgram } from "../installed/program.ts";

async function compare(...args: readonly string[]) {
  const project = await installedProject();
  return installedProgram(project, true).run(project, [
    "compare",
    "./node_modules/lockstep/examples/pysyncobj",
    ...args,
  ]);
}

it("loses acknowledged writes without Lockstep", () => {
  const args = ["-B", "examples/pysyncobj/lost_write.py"];
  const output = execFileSync(requireProgram("/usr/bin/python3"), args, { encoding: "utf8" });
  expect(output).toContain(
    "acknowledged: A B C D\napplied by s1: A B C D\napplied by s2: A B F\napplied by s3: A B F\n",
  );
});

it("passes the search `small`", async () => {
  const { code, text } = await compare("--search", "small");
  expect(code, text).toBe(0);
  expect(text).toMatch(/steps beyond .*InFlight/);
});

it("has its low acknowledgement blamed by the model that does not allow it", async () => {
  const { code, text } = await compare("--model", "node_modules/lockstep/models/raft-permissive.spec");
  expect(code, text).toBe(12);
  expect(text.replace(/\s+/g, " ")).toMatch(/just as near; it differs in s\d\.log .* must send the same messages/);
});
