/** Tests that every checking command and MCP tool takes `strict`. The tests in `runs` cover its effect on each command. */
import { expect, it } from "vitest";
import { commandTools } from "../../../../src/apps/mcp/tools.ts";
import { optionTable } from "../../../../src/base/options/index.ts";
import { kinds } from "../entry-points.ts";
import { runLine } from "./option-effects.ts";

it("every command that reports checks has `--strict`, and is in the matrix of messages", () => {
  const checking = Object.entries(optionTable).filter(([, options]) => "junit" in options);
  expect(checking.map(([name]) => name).sort()).toEqual(kinds.toSorted());
  for (const [, options] of checking) expect(options).toHaveProperty("strict.flag", "--strict");
});

it.each(Object.entries(commandTools))("the MCP tool %s passes `strict` on", (name, tool) => {
  const operands = { lockstep: { protocol: "a" }, conform: { model: "a", log: "b" } }[name] ?? { path: "a" };
  expect(tool.use(tool.input.parse({ ...operands, strict: true })).args).toContain("--strict");
});

/** The replacement changes nothing, which gets advice. */
const files = {
  "own/spec/small.spec": "theory Small\nstate v: 0..2\naxiom Bounded: v < 2",
  "own/base.spec": `use "./spec/small.spec"
model Base
param Max = 1
state x: 0..2 = 0
action up when x < Max { x += 1 }
terminal when True`,
  "own/models/same.spec": `use "../base.spec"
model Same from Base
replace param Max = 1
satisfies Small with { v = x }
run once { up }`,
};

it.each(["own/models/same.spec", "own/models/same.spec --scenario once", "own/spec"])(
  "advice fails `%s` only with --strict",
  async (line) => {
    const plain = await runLine(line, files);
    expect([plain.exit, plain.output + plain.errors]).toEqual([0, expect.stringContaining("advice[unchanged]")]);
    expect(await runLine(`${line} --strict`, files)).toMatchObject({ exit: 15 });
  },
);
