/** Tests that the `npm run` scripts handle `--help` and invalid options. */
import { spawnSync } from "node:child_process";
import { expect, it } from "vitest";
import { readOptions } from "../script-options.ts";

const options = {
  runs: { type: "string", default: "200" },
  only: { type: "string" },
  all: { type: "boolean" },
} as const;
const usage = "usage: npm run tries -- [--runs 200] [--only …] [--all]";

it("lists the options, and reports an unknown one", () => {
  expect(readOptions("tries", options, ["--help"])).toEqual({ text: usage, exit: 0 });
  const wrong = readOptions("tries", options, ["--rums", "3"]);
  expect(wrong).toEqual({ text: expect.stringMatching(/^Unknown option '--rums'.*\nusage: /), exit: 2 });
  expect(readOptions("tries", options, ["--runs", "3"])).toEqual({ values: { runs: "3" }, positionals: [] });
});

it.each(["soundness", "histories", "mutation", "oracle", "bench", "test:full", "test:extended"])(
  "npm run %s -- --help",
  (script) => {
    const { status, stdout, stderr } = spawnSync("npm", ["run", "--silent", script, "--", "--help"], {
      encoding: "utf8",
    });
    expect([status, stdout, stderr]).toEqual([0, expect.stringMatching(`^usage: npm run ${script} -- .*\n`), ""]);
  },
);
