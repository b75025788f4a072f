/** Tests `--help`, `--help-all` and `help COMMAND`. */
import { describe, expect, it } from "vitest";
import { parseArguments } from "../../../../src/apps/cli/arguments.ts";
import { subcommands } from "../../../../src/apps/cli/commands/index.ts";
import { main } from "../../../../src/apps/cli/main.ts";
import { optionsOf } from "../../../../src/base/options/index.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";

/** Runs under the name that an installed package has. */
async function helpOf(...args: readonly string[]): Promise<string> {
  const host = { ...createFakeHost(new Map()), command: "npx lockstep" };
  expect(await main(args, host), args.join(" ")).toBe(0);
  expect(host.written.filter(({ stream }) => stream === "errors")).toEqual([]);
  return host.written.map(({ text }) => text).join("");
}

const parse = (...args: readonly string[]) => parseArguments(args, "check", "0", 80);

describe.each(["check", ...subcommands.keys()])("the help of %s", (name) => {
  const command = name === "check" ? [] : [name];

  it("fits on a screen, and --help-all has every option", async () => {
    const [short, full] = [await helpOf(...command, "--help"), await helpOf(...command, "--help-all")];
    expect(short.trimEnd().split("\n").length).toBeLessThanOrEqual(40);
    expect(`${short}${full}`.split("\n").filter((line) => line.length > 80)).toEqual([]);
    const flags = Object.values(optionsOf(name)).flatMap(({ flag, help }) => (flag && help ? [flag] : []));
    const missingFrom = (text: string) => flags.filter((flag) => !text.includes(`\n  ${flag}  `));
    expect(missingFrom(full)).toEqual([]);
    const hidesOptions = missingFrom(short).length > 0;
    expect(short.includes("--help-all")).toBe(hidesOptions);
    expect(short !== full).toBe(hidesOptions);
  });

  it("is the same however it is requested", async () => {
    const [short, full] = [await helpOf(...command, "--help"), await helpOf(...command, "--help-all")];
    expect(await helpOf(...command, "-h")).toBe(short);
    expect(await helpOf("help", ...command)).toBe(short);
    expect(await helpOf("help", ...command, "--help-all")).toBe(full);
    expect(await helpOf(...command, "a.spec", "--json", "--never-a-flag", "--help-all")).toBe(full);
  });
});

it.each(["--help", "--help-all"])("%s has one usage and every command", async (flag) => {
  const help = await helpOf(flag);
  expect(help.match(/^Usage:/gm)).toHaveLength(1);
  for (const name of subcommands.keys()) expect(help).toContain(`\n  ${name} `);
});

it("groups the options in --help-all, and adds examples and exit codes", async () => {
  const help = await helpOf("--help-all");
  for (const part of ["Limits:\n  --max-states", "\nExamples:\n", "\nExit codes:\n"]) expect(help).toContain(part);
});

it("does not read an operand after `--`, or the value of an option, as --help-all", async () => {
  expect(await parse("--", "--help-all")).toMatchObject({ kind: "work", paths: ["--help-all"] });
  expect(await parse("explore", "--", "--help-all")).toMatchObject({ kind: "work" });
  expect(await parse("compare", "a.spec", "--run", "--help-all")).toMatchObject({ kind: "work" });
});

it("checks a file or folder named `help`", async () => {
  const parsed = await parseArguments(["help"], "check", "0", 80, {
    kind: (path) => (path === "help" ? "file" : undefined),
    list: () => [],
  });
  expect(parsed).toMatchObject({ kind: "work", paths: ["help"] });
});

it.each([
  ["a.spec --symetry off", "did you mean `--symmetry`?"],
  ["fmt a.spec --help-al", "did you mean `--help-all`?"],
  ["a.spec --never-a-flag", "see `check --help-all`"],
  ["prove a.spec --gap 1", "it is an option of `check conform`, not of `check prove`; see `check prove --help-all`"],
  ["explore", "see `check explore --help`"],
  ["fmt a.spec --never-a-flag", "see `check fmt --help`"],
])("the hint for `%s` leads to the answer", async (line, hint) => {
  expect(await parse(...line.split(" "))).toMatchObject({ kind: "error", diagnostic: { hint } });
});
