/** Writes options as the user gives them, for advice, errors, commands that repeat a result, and the command lines of MCP tools. */

import { isDate, isUrl, tagOf } from "../support/index.ts";
import type { OptionSpec } from "./option.ts";
import { type ShellKind, shellQuote } from "./shell-quote.ts";
import { type CommandName, type OptionName, type OptionValues, optionsOf } from "./table.ts";
import { isOptionsObject } from "./value-types.ts";

/** How the user gives options: on the command line, or to a library function. */
export type OptionSyntax = "flags" | "options";

const longFlagOf = ({ flag = "" }: OptionSpec): string | undefined => /--\S+/.exec(flag)?.[0];

/** Returns the text that describes a flag, in `--help` and in the manual. */
export const flagDescription = ({ help, type }: OptionSpec): string =>
  `${help}${type?.isRepeatable ? " (repeatable)" : ""}`;

/** Writes a value as JavaScript, down to `depth` levels of nesting. */
export function valueText(value: unknown, depth = 2): string {
  if (typeof value === "string" || isUrl(value)) return JSON.stringify(value);
  if (typeof value === "bigint") return `${value}n`;
  if (typeof value === "function") return "a function";
  if (typeof value !== "object" || value === null || isDate(value)) return String(value);
  if (depth === 0) return "…";
  if (Array.isArray(value)) return `[${value.map((item) => valueText(item, depth - 1)).join(", ")}]`;
  if (!isOptionsObject(value)) return `an instance of ${tagOf(value)}`;
  const fields = Object.entries(value).map(
    ([key, item]) => `${/^\w+$/.test(key) ? key : JSON.stringify(key)}: ${valueText(item, depth - 1)}`,
  );
  return fields.length === 0 ? "{}" : `{ ${fields.join(", ")} }`;
}

/** Returns a function that names an option in backticks, with a value if one is given: `--validate none` or `validate: "none"`. */
export const optionNamer =
  <Command extends CommandName>(command: Command, syntax: OptionSyntax) =>
  (name: OptionName<Command>, value?: string | number | true): string => {
    const flag = syntax === "flags" ? longFlagOf(optionsOf(command)[name]!) : undefined;
    if (flag === undefined) return value === undefined ? `\`${name}\`` : `\`${name}: ${valueText(value)}\``;
    return value === undefined || value === true ? `\`${flag}\`` : `\`${flag} ${value}\``;
  };

/** Returns the flags for `values`, each with its argument if it has one. A list or an object repeats its flag. */
export const flagsFor = (command: CommandName, values: Readonly<Record<string, unknown>>): readonly string[][] =>
  Object.entries(optionsOf(command)).flatMap(([name, option]) => {
    const [flag, value] = [longFlagOf(option), values[name]];
    if (flag === `--no-${name}`) return value === false ? [[flag]] : [];
    if (flag === undefined || value === undefined || value === false) return [];
    if (option.type?.mayBeEmpty && Array.isArray(value) && value.length === 0) return [[flag, ""]];
    const items = isOptionsObject(value) ? Object.entries(value).map((entry) => entry.join("=")) : [value].flat();
    return items.map((item) => (item === true ? [flag] : [flag, String(item)]));
  });

/** Selects the values that are needed to repeat a result. */
export const againValues = <Command extends CommandName>(
  command: Command,
  values: OptionValues<Command>,
): Record<string, unknown> =>
  Object.fromEntries(
    Object.entries(optionsOf(command)).flatMap(([name, { again }]) => {
      const value = values[name as OptionName<Command>];
      return again && value !== undefined ? [[name, value]] : [];
    }),
  );

/** Returns the command line that reproduces a result. */
export function againLine<Name extends CommandName>(
  program: string,
  name: Name,
  operands: readonly string[],
  values: OptionValues<Name>,
  shell?: ShellKind,
): string {
  // A path must not look like an option, or like a subcommand where none precedes it.
  const paths = operands.map((path) =>
    /^-./.test(path) || (name === "check" && /^[a-z]+$/.test(path)) ? `./${path}` : path,
  );
  const words = [...(name === "check" ? [] : [name]), ...paths, ...flagsFor(name, againValues(name, values)).flat()];
  return [program, ...words.map((word) => shellQuote(word, shell))].join(" ");
}
