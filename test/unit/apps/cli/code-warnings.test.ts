/**
 * Tests what `lockstep` and `simulate` print when code reads a clock, or when a function in a protocol definition
 * throws.
 */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, expect, it } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { disk } from "../../../../src/host/host.ts";
import { createFakeHost } from "./fake-host.ts";

const home = mkdtempSync(path.join(tmpdir(), "lockstep-warnings-"));
afterAll(() => rmSync(home, { recursive: true }));

let files = 0;
async function run(command: string, statement: string, more: string, ...options: readonly string[]) {
  const file = path.join(home, `lamp-${++files}.mjs`);
  writeFileSync(
    file,
    `const step = ({ lit }, { type }) => {
  ${statement};
  if (type === "toggle") return { state: { lit: !lit }, store: { lit: !lit } };
};
const fail = () => { throw new Error("oops"); };
export default { model: ${JSON.stringify(path.resolve("test/unit/api/switch.spec"))},
  processes: { Lamp: { recover: ({ lit = false }) => ({ lit }), step } }, ${more} };
`,
  );
  const host = { ...createFakeHost(new Map(), { columns: 400 }), ...disk };
  const exit = await main([command, file, ...(command === "simulate" ? ["--seeds", "2"] : []), ...options], host);
  return { exit, text: host.written.map(({ text }) => text).join("") };
}

it.each([
  ["compare", "lockstep", ""],
  ["simulate", "simulated", ""],
  ["simulate", "simulated", "properties: () => ({})"],
])("%s warns about reading a clock, even with --quiet", async (command, field, more) => {
  const { exit, text } = await run(command, "Date.now()", more, "--quiet");
  expect([exit, text]).toEqual([15, expect.stringMatching(/warning: .*Date\.now/)]);
  const { warnings } = JSON.parse((await run(command, "Date.now()", more, "--json")).text)[field];
  expect(warnings).toMatchObject([{ call: "Date.now", file: expect.stringContaining("lamp-") }]);
});

it.each([
  ["properties: fail", 151],
  ["timing: fail", 151],
  ["linearizable: fail", 151],
  ["properties: () => ({ Bad: fail })", 12],
  ["goal: { missing: fail }", 12],
])("simulate attributes an exception in `%s` to the user's code", async (more, code) => {
  const { exit, text } = await run("simulate", "", more);
  expect([exit, text]).toEqual([code, expect.stringContaining("oops")]);
});
