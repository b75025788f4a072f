/** Tests the subcommand `compare` and its alias, `lockstep`. */
import { expect, it } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { withCommand } from "../../../../src/host/command-name.ts";
import { createFakeHost } from "./fake-host.ts";

async function run(args: readonly string[], files: Readonly<Record<string, string>> = {}) {
  const host = createFakeHost(new Map(Object.entries(files)));
  const exit = await main(args, host);
  return { exit, text: host.written.map(({ text }) => text.replace(/\s+/g, " ")).join("") };
}

const model = "model Counter\nstate x: 0..1 = 0\naction flip { x := 1 - x }\n";

it.each([[["--help"]], [[]], [["missing.spec", "--json"]], [["a", "--workers", "1"]]])(
  "gives the same output under both names for %j",
  async (rest) => {
    const output = await run(["compare", ...rest]);
    expect(await run(["lockstep", ...rest])).toEqual(output);
    expect(output.text).not.toContain("check lockstep");
  },
);

it("lists both names in the help, and suggests each for a misspelling", async () => {
  expect((await run(["--help"])).text).toContain("compare|lockstep");
  expect((await run(["compar"])).text).toContain("did you mean `compare`?");
  expect((await run(["lockstp"])).text).toContain("did you mean `lockstep`?");
});

it("spells the command in hints as it was started", () => {
  expect(withCommand("run `check compare raft`", "npx lockstep")).toBe("run `npx lockstep compare raft`");
});

it.each(["compare", "compare/flag.spec"])("checks the path %s if `compare` is the only operand", async (path) => {
  const files = { [path]: model };
  for (const options of [[], ["--json"], ["--all"], ["--engine", "interpreter"]]) {
    const expected = await run(["./compare", ...options], files);
    expect(expected.exit).toBe(0);
    expect(await run(["compare", ...options], files)).toEqual(expected);
    expect(await run([...options, "compare"], files)).toEqual(expected);
  }
  for (const rest of [["--help"], ["missing.spec"], ["missing.spec", "--all"]])
    expect(await run(["compare", ...rest], files)).toEqual(await run(["lockstep", ...rest], files));
});

it("wraps the list of commands at 80 columns, although it has both names", async () => {
  const host = createFakeHost(new Map(), { columns: 80 });
  await main(["--help"], host);
  const [list = ""] = /^Commands:\n(?:.+\n)+/m.exec(host.written.map(({ text }) => text).join("")) ?? [];
  expect(list).toContain("compare|lockstep");
  expect(list.split("\n").filter((line) => line.length > 80)).toEqual([]);
});

it("checks a folder named `explore` if that is the only operand", async () => {
  const files = { "explore/flag.spec": model };
  const expected = await run(["./explore"], files);
  expect(expected.exit).toBe(0);
  expect(await run(["explore"], files)).toEqual(expected);
});
