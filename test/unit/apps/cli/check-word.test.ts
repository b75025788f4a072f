/** Tests that the main command may be named, as in `lockstep check FILE`. */
import { expect, it } from "vitest";
import { parseArguments } from "../../../../src/apps/cli/arguments.ts";

it.each([
  [undefined, ["a.spec"]],
  ["file", ["check", "a.spec"]],
] as const)("if the path `check` is %s, checks %j", async (kind, paths) => {
  const files = { kind: (path: string) => (path === "check" ? kind : "file"), list: () => [] };
  expect(await parseArguments(["check", "a.spec", "--all"], "lockstep", "0", 80, files)).toMatchObject({ paths });
});
