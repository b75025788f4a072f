/** Tests that every checking command and MCP tool takes `strict`. The tests in `runs` cover what it does. */
import { expect, it } from "vitest";
import { commandTools } from "../../../../src/apps/mcp/tools.ts";
import { optionTable } from "../../../../src/base/options/index.ts";
import { kinds } from "../entry-points.ts";

it("every command that reports checks has `--strict`, and is in the matrix of messages", () => {
  const checking = Object.entries(optionTable).filter(([, options]) => "junit" in options);
  expect(checking.map(([name]) => name).sort()).toEqual(kinds.toSorted());
  for (const [, options] of checking) expect(options).toHaveProperty("strict.flag", "--strict");
});

it.each(Object.entries(commandTools))("the MCP tool %s passes `strict` on", (name, tool) => {
  const operands = { lockstep: { protocol: "a" }, conform: { model: "a", log: "b" } }[name] ?? { path: "a" };
  expect(tool.use(tool.input.parse({ ...operands, strict: true })).args).toContain("--strict");
});
