/**
 * Checks that the manual's tables of flags match the option table, and that they describe every visible flag once.
 * `UPDATE_DOCS=1` rewrites them. A table follows one of these comments:
 *
 * - `<!-- flags: shared -->`: the flags that have the same description in several commands.
 * - `<!-- flags: check, Random runs -->`: a section of the command's `--help-all`.
 * - `<!-- flags: history, --keyed --no-keyed -->`: these flags of the command.
 * - `<!-- flags: check -->`: the command's other flags, and a row that links to each table that has the rest.
 */
import { readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { subcommands } from "../../../src/apps/cli/commands/index.ts";
import { flagDescription, optionGroups, optionsOf } from "../../../src/base/options/index.ts";
import { documentation } from "../../e2e/docs/documentation.ts";
import { headingsOf, proseOf } from "../../e2e/docs/page.ts";

interface Flag {
  readonly command: string;
  /** The long form, such as `--config`. */
  readonly name: string;
  readonly group: string | undefined;
  readonly row: string;
}

interface Table {
  readonly page: string;
  /** A command, or `shared`. */
  readonly subject: string;
  /** A section of the help, or a list of flags. */
  readonly part: string | undefined;
  /** The heading above the table. */
  readonly title: string;
  readonly anchor: string;
}

const markedTable = /^(<!-- flags: (\w+)(?:, (.+))? -->\n)(?:\|.*\n)*/gm;
const rowOf = (...cells: readonly string[]): string =>
  `| ${cells.map((cell) => cell.replaceAll("|", "\\|")).join(" | ")} |\n`;

/** Returns the visible flags of a command, in the order of `--help-all`. */
function flagsOf(command: string): readonly Flag[] {
  const specs = Object.values(optionsOf(command));
  return [...optionGroups, undefined].flatMap((group) =>
    specs.flatMap((spec) => {
      if (!spec.flag || !spec.help || spec.group !== group) return [];
      const meaning = flagDescription(spec).replace(/`[^`]*`|(--[\w-]+)/g, (text, flag) =>
        flag ? `\`${flag}\`` : text,
      );
      const note = `${spec.isRequired ? " (required)" : ""}`;
      return { command, name: /--\S+/.exec(spec.flag)![0], group, row: rowOf(`\`${spec.flag}\``, meaning + note) };
    }),
  );
}

const flags = ["check", ...subcommands.keys()].flatMap(flagsOf);
const shared = new Set(flags.filter((flag) => flags.some((other) => other !== flag && other.row === flag.row)));

const tables = documentation()
  .filter((page) => /^docs\/(?!internals\/)/.test(page))
  .flatMap((page) => {
    const text = readFileSync(page, "utf8");
    return [...text.matchAll(markedTable)].map(({ 2: subject, 3: part, index }): Table => {
      const above = text.slice(0, index);
      const title = [...proseOf(above).matchAll(/^#+ (.+)$/gm)].at(-1)![1]!;
      return { page, subject: subject!, part, title, anchor: headingsOf(above).at(-1)! };
    });
  });

const isInPart = ({ name, group }: Flag, part: string): boolean => part === group || part.split(" ").includes(name);

/** Returns the tables that ask for a flag. There must be exactly one. */
function tablesOf(flag: Flag): readonly Table[] {
  if (shared.has(flag)) return tables.filter(({ subject }) => subject === "shared");
  const own = tables.filter(({ subject }) => subject === flag.command);
  const parts = own.filter(({ part }) => part !== undefined && isInPart(flag, part));
  return parts.length > 0 ? parts : own.filter(({ part }) => part === undefined);
}

const flagsIn = (table: Table): readonly Flag[] => flags.filter((flag) => tablesOf(flag).includes(table));

/** Returns a row for each other table that has flags of the command. */
const linkRows = (table: Table): readonly string[] =>
  tables.flatMap((other) => {
    const names = flagsIn(other).flatMap(({ command, name }) => (command === table.subject ? `\`${name}\`` : []));
    if (other === table || names.length === 0) return [];
    const file = other.page === table.page ? "" : path.posix.relative(path.posix.dirname(table.page), other.page);
    return rowOf(names.join(", "), `see [${other.title}](${file}#${other.anchor})`);
  });

function textOf(table: Table): string {
  const rows = new Set(flagsIn(table).map(({ row }) => row));
  return ["| flag | meaning |\n|---|---|\n", ...rows, ...(table.part === undefined ? linkRows(table) : [])].join("");
}

it("describes every visible flag in one table", () => {
  const wrong = flags.filter((flag) => tablesOf(flag).length !== 1);
  expect(wrong.map((flag) => `${flag.command} ${flag.name} is in ${tablesOf(flag).length} tables`)).toEqual([]);
});

it("has no marker that selects nothing, or names a flag that its table lacks", () => {
  const wrong = tables.filter((table) => {
    const names = flagsIn(table).map(({ name }) => name);
    return names.length === 0 || table.part?.match(/--\S+/g)?.some((name) => !names.includes(name));
  });
  expect(wrong).toEqual([]);
});

it.each([...new Set(tables.map(({ page }) => page))])("the tables of flags in %s are up to date", (page) => {
  const pending = tables.filter((table) => table.page === page);
  const text = readFileSync(page, "utf8").replace(markedTable, (_, marker) => marker + textOf(pending.shift()!));
  if (process.env.UPDATE_DOCS) writeFileSync(page, text);
  expect(readFileSync(page, "utf8")).toBe(text);
});
