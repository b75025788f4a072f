/** Tests that a command prints a diagnostic once, however many models and configurations have it. */
import { expect, it } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { createFakeHost } from "./fake-host.ts";

async function outputOf(texts: Readonly<Record<string, string>>, ...args: readonly string[]): Promise<string> {
  const host = createFakeHost(new Map(Object.entries(texts)));
  await main(args, host);
  return host.written.map(({ text }) => text).join("");
}

const family = "check sizes for N in 1..2 {} expect holds";
const plain = "check sizes { N = 2 } expect holds";

it.each([
  ["two families", [family, family]],
  ["a family and a configuration", [family, plain]],
  ["a configuration and a family", [plain, family]],
])("`check` prints the warning of a theory once for %s", async (_case, checks) => {
  const models = checks.map(
    (check, at) => `model M${at}\nparam N = 1\nstate i: 0..N = 0\ninvariant Small: next(i) < 0\n${check}`,
  );
  const text = ["theory T\ndefine next(i: Int) = i + 1\ntype Id = symmetric id[1..2] ordered", ...models].join("\n");
  const output = await outputOf({ "m.spec": text }, "m.spec", "--config", "sizes");
  expect(output).toMatch(/M0.*M1/s);
  expect(output.match(/no-effect\]/g), output).toHaveLength(1);
});

it("`check` reports a variable that is too large in each file, even at the same position", async () => {
  const text = "model M\nstate s: Seq<Bool, 10000000> = []\ninvariant Empty: len(s) = 0";
  const output = await outputOf({ "a.spec": text, "b.spec": text }, "a.spec", "b.spec");
  expect(output.match(/`s` is too large/g)).toHaveLength(2);
});
