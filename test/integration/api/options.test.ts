/** Tests that the library, the command line and MCP take their options from one table. */
import { describe, expect, it } from "vitest";
import { main } from "../../../src/apps/cli/main.ts";
import { commandTools } from "../../../src/apps/mcp/tools.ts";
import { againLine, optionsOf, optionTable, validateOptions } from "../../../src/base/options/index.ts";
import { check, explore, lockstep, type Protocol, simulate } from "../../../src/index.ts";
import { objectFiles } from "../../../src/runs/objects.ts";
import { defaultLimits } from "../../../src/traces/logs/index.ts";
import { createFakeHost } from "../../unit/apps/cli/fake-host.ts";

const example = new URL("../../../examples/lock/index.mjs", import.meta.url);
const lock: Protocol = { ...(await import(example.href)).default, model: new URL("lock.spec", example) };
const counter = { file: "m.spec", text: "model M state x: 0..9 = 0 action up { x := (x + 1) mod 10 }" };
const calls = {
  check: (options: object) => check(counter, { workers: 1, ...options }),
  lockstep: (options: object) => lockstep(lock, {}, options),
  simulate: (options: object) => simulate(lock, { seeds: 1, sizes: [], ...options }),
  explore: (options: object) =>
    explore({ stores: { db: new Map() }, nodes: { a: ({ db }) => db.set("k", 1) }, ...options }),
};

describe("the library", () => {
  it.each(["check", "lockstep", "explore"] as const)("has the same limits in `%s`", async (name) => {
    await expect(calls[name]({ maxStates: 1, maxMemory: 2 ** 30, maxTime: 600 })).rejects.toThrow("inconclusive");
    await expect(calls[name]({ maxMemory: "1GB" })).rejects.toThrow('`maxMemory` is "1GB"; expected a number of bytes');
  });

  it("rejects an invalid value", async () => {
    for (const call of Object.values(calls))
      await expect(call({ maxTime: "10s" })).rejects.toThrow('`maxTime` is "10s"; expected a number of seconds');
    await expect(calls.check({ only: "Small" })).rejects.toMatchObject({ diagnostics: [{ rule: "usage" }] });
  });

  it.each([
    ["check", { maxStates: "many" }, '`maxStates` is "many"'],
    ["check", { maxTime: "600" }, '`maxTime` is "600"'],
    ["check", { symmetry: false }, 'expected "off" or "auto"'],
    ["check", { config: null }, "`config` is null"],
    ["check", { walks: 5 }, "`walks` requires `simulate`"],
    ["check", { simulate: true, symmetry: "auto" }, "`symmetry` has no effect with `simulate`"],
    ["check", { mutate: true, maxDepth: 3 }, "`mutate` cannot be combined with `maxDepth`"],
    ["lockstep", { maxStates: "many" }, '`maxStates` is "many"'],
    ["simulate", { seeds: [2] }, "`seeds` is [2]"],
  ] as const)("refuses %s(%j)", async (name, options, message) => {
    await expect(calls[name](options)).rejects.toThrow(message);
  });

  it("validates every option", () => {
    for (const command of ["check", "load", "compare", "simulate", "explore", "asyncProcess"] as const)
      for (const name of Object.keys(optionsOf(command)))
        expect(JSON.stringify(validateOptions(command, { [name]: Symbol() }))).toContain(`\`${name}\``);
  });

  it("names options in advice, not flags", { tags: "slow" }, async () => {
    await expect(calls.check({ maxMemory: 2 ** 20 })).rejects.toThrow("use `maxMemory`");
  });

  it("lets an option or a search override a definition's limit", { tags: "slow" }, async () => {
    await expect(lockstep({ ...lock, maxStates: 5 })).rejects.toThrow("`maxStates`");
    expect((await lockstep({ ...lock, maxStates: 5 }, {}, { maxStates: 1000 })).pairs).toBe(738);
    const searches = { whole: { maxStates: 1000 } };
    expect((await lockstep({ ...lock, maxStates: 5, searches }, {}, { search: "whole" })).pairs).toBe(738);
  });
});

describe("the command line", () => {
  async function run(...args: readonly string[]): Promise<string> {
    const host = createFakeHost(new Map());
    await main(args, host);
    return host.written.map(({ text }) => text).join("");
  }

  it("states the real defaults and objects", () => {
    expect(optionTable.conform.maxStates.help).toContain(`: ${defaultLimits.places.toLocaleString("en")})`);
    expect(optionTable.conform.gap.help).toContain(`: ${defaultLimits.gap})`);
    expect(optionTable.history.object.help).toContain(objectFiles.join(", "));
  });

  it.each(["--max-memory", "--max-states"])("names %s if its value is invalid", async (flag) => {
    expect(await run("compare", "x", `${flag}=y`)).toContain(`invalid value \`y\` for \`${flag}\``);
  });

  it("repeats the options that affect a result", () => {
    const values = { json: true, strict: true, fault: { crash: 1, late: 0 }, seed: 0 };
    expect(["-d.spec", "fmt", "fmt.spec"].map((path) => againLine("check", "check", [path], {}))).toEqual([
      "check ./-d.spec",
      "check ./fmt",
      "check fmt.spec",
    ]);
    expect(againLine("check", "explore", ["a b.mjs"], values)).toBe(
      "check explore 'a b.mjs' --fault crash=1 --fault late=0 --strict --seed 0",
    );
  });
});

it("MCP takes the same limits", () => {
  const { input, use } = commandTools.lockstep!;
  const line = (limits: object) => use(input.parse({ protocol: "p", maxMemory: 2e6, ...limits })).args.join(" ");
  expect(line({ maxStates: 5, maxTime: 9 })).toBe("compare --max-states=5 --max-time=9 --max-memory=2000000 -- p");
});
