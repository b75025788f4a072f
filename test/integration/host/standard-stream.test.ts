/** Tests the standard output in a process of its own, where it is a pipe. */
// @module-tag node
import { execFileSync } from "node:child_process";
import { symlinkSync } from "node:fs";
import { dirname, join } from "node:path";
import { buildSync } from "esbuild";
import { expect, it } from "vitest";
import { project } from "../explore/project.ts";

// On Node 20, a plain `fstat` of a pipe makes the next `require` ignore links.
it("leaves `require` following symbolic links", () => {
  const main = project({
    "main.cjs": 'require("./stream.cjs").standardStream(process.stdout).write(require("./link.cjs"));',
    "target.cjs": "module.exports = __filename;",
  });
  const beside = (name) => join(dirname(main), name);
  symlinkSync("target.cjs", beside("link.cjs"));
  buildSync({
    entryPoints: ["src/host/standard-stream.ts"],
    bundle: true,
    platform: "node",
    outfile: beside("stream.cjs"),
  });
  expect(execFileSync(process.execPath, [main], { encoding: "utf8" })).toBe(beside("target.cjs"));
});
