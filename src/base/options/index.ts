/** The option table, from which the library, the command line and MCP take names, validation, help and advice. */
export { maxDataRange, parseWait } from "./cluster-options.ts";
export { warningNames } from "./code-options.ts";
export {
  againLine,
  againValues,
  flagDescription,
  flagsFor,
  type OptionSyntax,
  optionNamer,
  valueText,
} from "./format.ts";
export { type GivenOptions, type InputMode, optionErrors } from "./modes.ts";
export { type FileKind, type OptionSpec, optionGroups } from "./option.ts";
export { localShell, type ShellKind, shellQuote } from "./shell-quote.ts";
export {
  type CommandName,
  commonOptionsOf,
  type OptionName,
  type OptionValues,
  optionsOf,
  optionTable,
} from "./table.ts";
export { mismatch, unknownName, validateOptions } from "./validate.ts";
export { isOptionsObject } from "./value-types.ts";
