/**
 * What the last release's manual offered to programs is still offered: flags, rule ids, MCP tools and exports. Its
 * `interface.json` was recorded with its own build.
 */
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { parseArguments } from "../../src/apps/cli/arguments.ts";
import { main } from "../../src/apps/cli/main.ts";
import { createFakeHost } from "../unit/apps/cli/fake-host.ts";
import { connect } from "../unit/apps/mcp/client.ts";
import { runNode } from "./commands.ts";
import { fixtures } from "./fixtures.ts";
import { useProject } from "./project.ts";
import { newestRelease } from "./releases.ts";

interface Offered {
  /** By command; `""` is the main one. A flag that takes a value is followed by ` 1`. */
  readonly flags: Record<string, readonly string[]>;
  readonly rules: readonly string[];
  readonly tools: readonly { name: string; required: string[]; types: Record<string, string | null> }[];
  readonly modules: Record<string, readonly string[]>;
}

const { flags, rules, tools, modules }: Offered = JSON.parse(
  readFileSync(`${fixtures}/${newestRelease}/interface.json`, "utf8"),
);

const requiredFlags: Readonly<Record<string, readonly string[]>> = {
  code: ["--model", "m"],
  merge: ["--out", "o"],
  node: ["--node", "a", "--peers", "p", "--data", "d"],
};

const project = useProject();
const folder = (): string => project.folderOf(`${newestRelease}/commands`);

it.each(Object.entries(flags))("has every flag of `check %s`", async (command, known) => {
  for (const flag of known) {
    // Only the first unknown flag is reported, so the message tells whether the flag before this one is known.
    const args = [
      ...(command ? [command] : []),
      ...(requiredFlags[command] ?? []),
      ...flag.split(" "),
      "--never-a-flag",
    ];
    const parsed = await parseArguments(args, "check", "0", 80);
    const message = parsed.kind === "error" ? parsed.diagnostic.message : parsed.kind;
    expect.soft(message, flag).toMatch(/--never-a-flag|^invalid value /);
  }
});

it("explains every rule id", async () => {
  expect(rules.length).toBeGreaterThan(50);
  for (const rule of rules) expect.soft(await main(["explain", rule], createFakeHost(new Map())), rule).toBe(0);
});

it("has every MCP tool with its arguments, and requires no further ones", async () => {
  const { client } = await connect(folder());
  const today = (await client.listTools().finally(() => client.close())).tools;
  for (const { name, required, types } of tools) {
    const schema = today.find((tool) => tool.name === name)?.inputSchema;
    const typed = Object.entries(types).map(([key, type]) => [key, type ? { type } : {}]);
    expect(schema?.properties, name).toMatchObject(Object.fromEntries(typed));
    expect(required).toEqual(expect.arrayContaining(schema?.required ?? []));
  }
});

it("has every export of every module", () => {
  const script = `for (const name of ${JSON.stringify(Object.keys(modules))})
    for (const key of Object.keys(await import(name))) console.log(name, key);`;
  const today = runNode(folder(), ["--input-type=module", "--eval", script]).output.split("\n");
  const expected = Object.entries(modules).flatMap(([name, keys]) => keys.map((key) => `${name} ${key}`));
  expect(expected.filter((one) => !today.includes(one))).toEqual([]);
});
