/** Tests that an option without its value does not consume the next flag. */
import { expect, test } from "vitest";
import { parseArguments } from "../../../../src/apps/cli/arguments.ts";

const parse = (line: string) => parseArguments(line.split(" "), "lockstep", "0", 80);

test.each([
  ["a.spec --junit --strict", "--junit"],
  ["a.spec --trace-out -a", "--trace-out"],
  ["a.spec --sarif --set=N=3", "--sarif"],
  ["history a.jsonl --html --strict", "--html"],
])("`%s` is a usage error", async (line, flag) => {
  expect(await parse(line)).toMatchObject({ kind: "error", diagnostic: { message: `\`${flag}\` needs a value` } });
});

test.each(["a.spec --junit ./--strict", "a.spec --coverage --strict", "history a.jsonl --initial -1"])(
  "`%s` is accepted",
  async (line) => expect((await parse(line)).kind).toBe("work"),
);
