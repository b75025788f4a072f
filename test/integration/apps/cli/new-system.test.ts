/** Tests `check new system`: the starter passes, and a skeleton passes only when it is filled in. */
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, expect, it } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { disk } from "../../../../src/host/host.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";
import { pool } from "./system-models.ts";

const home = mkdtempSync(path.join(tmpdir(), "lockstep-new-system-"));
afterAll(() => rmSync(home, { recursive: true }));
const at = (name: string): string => path.join(home, name);
const ending = (exit: number, text: string) => ({ exit, text: expect.stringContaining(text) });
const lamp = "model Lamp\nstate lit: Bool = False\naction press { lit := not lit }\nreachable Lit: lit\n";

async function run(...args: readonly string[]) {
  const host = { ...createFakeHost(new Map()), ...disk, packageFolder: "." };
  const exit = await main(args, host);
  return { exit, text: host.written.map(({ text }) => text).join("") };
}

async function runInMemory(line: string) {
  const given = new Map([
    ["lamp.spec", lamp],
    ["taken/index.mjs", "mine"],
    ["package/examples/account/account.test.mjs", ""],
  ]);
  const host = createFakeHost(new Map(given));
  const exit = await main(line.split(" "), host);
  return { exit, written: [...host.files.keys()].filter((name) => host.files.get(name) !== given.get(name)) };
}

it("writes a starter that passes every check", { tags: "slow" }, async () => {
  expect(await run("new", "system", at("door"))).toEqual(ending(0, "node --test"));
  expect(readdirSync(at("door"))).toEqual(["README.md", "account.mjs", "door.spec", "door.test.mjs", "index.mjs"]);
  expect(await run(at("door/door.spec"), "--all")).toMatchObject({ exit: 0 });
  expect(await run("compare", at("door"))).toMatchObject({ exit: 0 });
  expect(await run("simulate", at("door"))).toMatchObject({ exit: 0 });
  expect(await run("new", "system", at("door"))).toEqual(ending(151, "not overwritten"));
});

it("writes a starter that notices a wrong answer", async () => {
  await run("new", "system", at("wrong"));
  const code = at("wrong/account.mjs");
  writeFileSync(code, readFileSync(code, "utf8").replace('return "Locked"', 'return "Welcome"'));
  const { exit, text } = await run("compare", at("wrong"));
  expect(exit).not.toBe(0);
  expect(text).toContain("Welcome");
});

it.each([
  ["system lamp.spec", "lamp"],
  ["system lamp", "lamp"],
  ["system --model lamp.spec", "lamp"],
  ["system real --model lamp.spec", "real"],
  ["system real/ lamp.spec", "real"],
  ["system lamp.spec real", "real"],
])("writes a skeleton for `new %s`", async (words, name) => {
  expect(await runInMemory(`new ${words}`)).toEqual({
    exit: 0,
    written: [`${name}/index.mjs`, `${name}/${name}.test.mjs`],
  });
});

it.each([
  "system taken lamp.spec",
  "system taken/index.mjs lamp.spec",
  "system missing.spec",
  "system one two",
  "system lamp.spec --model lamp.spec",
  "protocol real --model lamp.spec",
])("writes nothing for `new %s`", async (words) => {
  expect(await runInMemory(`new ${words}`)).toEqual({ exit: 151, written: [] });
});

it("takes `system` alone as the name of a model", async () => {
  expect(await runInMemory("new system")).toEqual({ exit: 0, written: ["system.spec"] });
});

it("refuses a model with messages, at its line", async () => {
  const { exit, text } = await run("new", "system", at("lock"), "examples/lock/lock.spec");
  expect({ exit, text }).toEqual(ending(150, "cannot drive the message"));
  expect(text).toMatch(/lock\.spec:\d+/);
  expect(readdirSync(home)).not.toContain("lock");
});

const fillings = { start: "({ lit: false })", press: "(system.lit = !system.lit)", lit: "system.lit" };

it.each([...Object.keys(fillings), "nothing"])("passes a skeleton only when complete: %s left", async (left) => {
  writeFileSync(at("lamp.spec"), lamp);
  const file = at(`${left}/lamp.mjs`);
  await run("new", "system", file, at("lamp.spec"));
  const fill = (call: string, name: keyof typeof fillings) => (name === left ? call : fillings[name]);
  writeFileSync(file, readFileSync(file, "utf8").replace(/todo\("(\w+)"\)/g, fill));
  const { exit, text } = await run("compare", file);
  expect(exit === 0, text).toBe(left === "nothing");
  expect(text.includes(`todo("${left}")`), text).toBe(left !== "nothing");
});

it("lists the handlers and variables under the names that the check expects", async () => {
  writeFileSync(at("pool.spec"), pool);
  await run("new", "system", at("pool"));
  const text = readFileSync(at("pool/index.mjs"), "utf8");
  for (const optional of ["close", "pause", "resume"]) expect(text).toContain(`// ${optional}: async`);
  const initial = { start: {}, done: [], tries: { j1: 0, j2: 0 }, open: false, "w1.held": null, "w2.held": null };
  const filled = Object.entries(initial).reduce(
    (all, [name, value]) => all.replace(`todo("${name}")`, `(${JSON.stringify(value)})`),
    text,
  );
  writeFileSync(at("pool/index.mjs"), filled);
  expect((await run("compare", at("pool"))).text).toMatch(/todo\("(take|\w+\.reset|crash|tick)"\)/);
});

it("explains `system` with its page", async () => {
  expect(await run("explain", "system")).toEqual(ending(0, "# Check a class or a server"));
});
