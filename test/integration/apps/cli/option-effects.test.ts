/** Tests that every flag has an effect or a diagnostic. The slower commands and modes are in the extended tier. */
import { expect, it } from "vitest";
import { subcommands } from "../../../../src/apps/cli/commands/index.ts";
import { optionsOf } from "../../../../src/base/options/index.ts";
import { cases, testCases } from "./option-cases.ts";

testCases({ isSlow: false });

it("covers every command that has flags", () => {
  // These run servers, or have only required flags. `options-are-read.test.ts` covers them.
  const others = ["cluster", "node", "worker", "lsp", "merge"];
  const all = ["check", ...subcommands.keys()].filter((name) => Object.keys(optionsOf(name)).length > 0);
  expect([...Object.keys(cases), ...others].sort()).toEqual(all.sort());
});
