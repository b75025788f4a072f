/** The option table on the command line: declares its flags to commander. */
import { type Command, InvalidArgumentError, Option } from "commander";
import {
  type CommandName,
  flagDescription,
  type GivenOptions,
  type OptionSpec,
  optionGroups,
  optionsOf,
} from "../../../base/options/index.ts";

export function addFlags(command: Command, name: string): Command {
  const specs = Object.values(optionsOf(name));
  for (const group of [...optionGroups, undefined])
    for (const spec of specs) if (spec.flag && spec.group === group) command.addOption(optionOf(spec.flag, spec));
  // Commander takes any word as the value, so `--junit $UNSET --all` would lose `--all`.
  for (const option of command.options.filter(({ required }) => required))
    command.on(`option:${option.name()}`, (value: string) => {
      const [word] = value.split("=");
      // Losing `--help-all` cannot change a verdict.
      if (word !== "--help-all" && command.options.some(({ long, short }) => word === long || word === short))
        command.error(`option '${option.flags}' argument missing`);
    });
  return command;
}

/** The options of a parsed command, without those that only have their default. */
export const givenOptions = (command: Command): GivenOptions =>
  Object.fromEntries(Object.entries(command.opts()).filter(([name]) => command.getOptionValueSource(name) === "cli"));

function optionOf(flag: string, spec: OptionSpec): Option {
  const { type, help, group, isRequired = false } = spec;
  const option = new Option(flag, flagDescription(spec))
    .default(spec.default)
    .makeOptionMandatory(isRequired)
    .hideHelp(help === undefined);
  if (group) option.helpGroup(`${group}:`);
  if (!type?.parse) return option;
  return option.argParser((text, before) => {
    const value = type.parse?.(text, before);
    if (type.isValid(value)) return value;
    throw new InvalidArgumentError(`expected ${type.expectedText ?? type.expected}`);
  });
}

/** The command's key in the option table. */
export const tableName = (command: Command): CommandName =>
  command.parent ? (command.name() as CommandName) : "check";
