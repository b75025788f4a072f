/** Tests the hint for an unknown option. */
import { expect, it } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { createFakeHost } from "./fake-host.ts";

async function errorOf(...args: readonly string[]): Promise<string> {
  const host = createFakeHost(new Map());
  expect(await main(args, host)).toBe(151);
  return host.written.map(({ text }) => text.replace(/\s+/g, " ")).join("");
}

it.each(["compare", "simulate", "conform", "history"])("says that --symmetry is not an option of %s", async (name) => {
  const text = await errorOf(name, "a", "b", "--symmetry", "off");
  expect(text).toContain(`it is an option of \`check\`, not of \`check ${name}\``);
  expect(text).not.toContain("did you mean");
});

it("suggests only options of the command itself", async () => {
  expect(await errorOf("compare", "a", "--max-state", "1")).toContain("did you mean `--max-states`?");
  expect(await errorOf("simulate", "a", "--symetry", "off")).toContain("see `check simulate --help-all`");
});
