/** Checks that nothing a new user copies asks for `strict`, since the default already fails on every warning. */
import { readdirSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { main } from "../../../src/apps/cli/main.ts";
import { disk } from "../../../src/host/host.ts";
import { createFakeHost } from "../../unit/apps/cli/fake-host.ts";
import { documentation, isStartingPoint } from "./documentation.ts";
import { createSession, wordsOf } from "./session.ts";

const strict = /--strict\b|\bstrict: true/;

it("no first page and no example is strict", () => {
  const examples = readdirSync("examples", { recursive: true, encoding: "utf8" })
    .filter((name) => /\.(?:m?[jt]s|spec|ya?ml)$/.test(name) && !name.includes("node_modules"))
    .map((name) => `examples/${name}`);
  const files = [...documentation().filter(isStartingPoint), ...examples];
  expect(files.filter((path) => strict.test(readFileSync(path, "utf8")))).toEqual([]);
});

it.each(["first", "protocol first", "system first", "service"])("`new %s` is not strict", async (words) => {
  const host = createFakeHost(new Map([["package.json", "{}"]]));
  const printed: string[] = [];
  const output = { ...host.output, write: (text: string) => void printed.push(text) };
  const read: typeof disk.read = (path) => (host.files.has(path) ? host.read(path) : disk.read(path));
  expect(await main(["new", ...words.split(" ")], { ...host, output, read, packageFolder: "." })).toBe(0);
  expect(host.files.size).toBeGreaterThan(1);
  expect([...printed, ...host.files.values()].filter((text) => strict.test(text))).toEqual([]);
});

it("`new NAME` prints a command that passes", async () => {
  const session = createSession();
  const { args } = wordsOf((await session.run(["new", "first"])).text.split("Next: ")[1]!);
  expect(await session.run(args)).toMatchObject({ code: 0, text: expect.stringContaining("--all") });
  expect(await session.run([...args, "--all"])).toMatchObject({ code: 0 });
});
