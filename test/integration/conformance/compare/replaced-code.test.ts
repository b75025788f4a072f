/** Tests the warnings about the roles and inputs that a program does not take over from the code that it replaces. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { lockstep, type Process, program } from "../../../../src/index.ts";

const folder = mkdtempSync(join(tmpdir(), "replaced-"));
afterAll(() => rmSync(folder, { recursive: true }));
const [model, script] = [join(folder, "lamp.spec"), join(folder, "lamp.cjs")];
writeFileSync(
  model,
  `model Room
process Lamp as lamp { volatile lit: Bool = False  action light { lit := True } }
process Fan as fan { volatile turns: Bool = False  action turn { turns := True } }
terminal when True
`.replaceAll("  action", "\n  action"),
);
writeFileSync(
  script,
  `require("readline").createInterface(process.stdin).on("line", (line) => {
  const { input } = JSON.parse(line);
  console.log(JSON.stringify(!input ? { lit: false } : input.type === "light" ? { state: { lit: true } } : null));
});`,
);

function check(original: Partial<Process>, own: Partial<Process> = {}) {
  const Lamp: Process = { recover: () => ({}), step: () => undefined, ...original };
  return lockstep({ model, processes: { Lamp } }, { Lamp: { ...program(`node "${script}"`), ...own } });
}
const inputsOf = (...types: readonly string[]) => ({ inputs: () => types.map((type) => ({ type, from: "client" })) });

it("warns of a role that the model runs instead of the program", async () => {
  await expect(check({ also: ["Fan"] })).rejects.toThrow("`also` of Lamp is ignored");
  await check({ also: ["Fan"] }, { also: undefined });
});

it("warns of an input that the program does not get", async () => {
  await expect(check(inputsOf("light", "flicker"))).rejects.toThrow("`inputs` of Lamp is ignored");
  await check(inputsOf("light"));
});
