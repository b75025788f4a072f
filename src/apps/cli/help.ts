/** The ways to ask for help: `--help`, which fits on a screen, `--help-all`, and `help COMMAND`. */
import { type Command, CommanderError, Help, type HelpConfiguration, Option } from "commander";
import { commonOptionsOf } from "../../base/options/index.ts";
import { tableName } from "./invocation/flags.ts";
import { fullMainHelp, shortMainHelp } from "./main-help.ts";

/** Returns the options that `--help-all` lists, and `--help-all` itself even where it is not listed. */
export const documentedOptions = (command: Command): readonly Option[] => new Help().visibleOptions(command);

/** Returns the flag that lists every option of `command`. */
export const fullHelpFlag = (command: Command): string =>
  commonOptionsOf(tableName(command)) ? "--help-all" : "--help";

/** Declares `--help` and `--help-all` on a command that has its other options. `columns` is the terminal's width. */
export function addHelp(command: Command, columns: number): void {
  const helpAll = new Option("--help-all", "print the help with all options");
  const common = commonOptionsOf(tableName(command))?.map(({ flag }) => flag);
  const full: HelpConfiguration = {
    helpWidth: Math.max(60, Math.min(columns, 80)),
    minWidthToWrap: 20,
    // The descriptions state the defaults, so commander must not append them.
    optionDescription: (option) => option.description,
    visibleOptions: () => documentedOptions(command).filter((option) => common || option !== helpAll),
    // `main-help.ts` lists the commands.
    visibleCommands: () => [],
    ...(!command.parent && { formatHelp: fullMainHelp }),
  };
  const short: HelpConfiguration = {
    ...full,
    visibleOptions: () => command.options.filter((option) => option === helpAll || common?.includes(option.flags)),
    groupItems: (_all, visible) => new Map([["Common options:", visible]]),
    ...(!command.parent && { formatHelp: shortMainHelp }),
  };
  command
    .helpOption("-h, --help", common ? "print the help with only the common options" : "print this help")
    .addOption(helpAll)
    .configureHelp(common ? short : full)
    // Like `--version`, this ends parsing, so a missing operand or required option is not an error.
    .on("option:help-all", () => {
      command.configureHelp(full).outputHelp();
      throw new CommanderError(0, "commander.helpDisplayed", "(outputHelp)");
    });
}

/** Rewrites `help [COMMAND] …` as `[COMMAND] --help …`. `words` are the arguments after `help`. */
export function helpArguments(words: readonly string[]): readonly string[] {
  const at = /^[a-z]+$/.test(words[0] ?? "") ? 1 : 0;
  return [...words.slice(0, at), "--help", ...words.slice(at)];
}
