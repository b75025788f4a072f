/** Expands the patterns among a command's input files. `cmd.exe`, which also runs npm scripts on Windows, expands none. */
import type { Command } from "commander";
import type { Diagnostic } from "../../../base/source/index.ts";
import { expandPattern, type PatternHost } from "../../../host/path-pattern.ts";

const inputOperand = /^(?:paths|files?|model|log|protocol)$/;
const inputOption = /--(?:model|map|replay|key|trace) <file|--(?:models|protocols) <folder/;

/** Replaces each pattern in a parsed command by its matches, and returns the errors. */
export function expandPatterns(command: Command, host: PatternHost): readonly Diagnostic[] {
  const errors: Diagnostic[] = [];
  const expand = (pattern: string): readonly string[] => {
    const { paths, diagnostics } = expandPattern(host, pattern);
    errors.push(...diagnostics);
    // No output may replace a file in `args`.
    if (paths[0] !== pattern) command.args = command.args.concat(paths);
    return paths;
  };
  const expandValue = (value: string | readonly string[]): string | readonly string[] => {
    if (typeof value !== "string") return value.flatMap(expand);
    const paths = expand(value);
    if (paths.length > 1)
      errors.push({
        rule: "usage",
        message: `the pattern \`${value}\` matches ${paths.length} paths, but only one is allowed here`,
        hint: `name one, such as \`${paths[0]}\``,
      });
    return paths[0] ?? value;
  };
  command.processedArgs = command.processedArgs.map((value, at) =>
    value && inputOperand.test(command.registeredArguments[at]!.name()) ? expandValue(value) : value,
  );
  for (const option of command.options) {
    const name = option.attributeName();
    if (inputOption.test(option.flags) && command.getOptionValueSource(name) === "cli")
      command.setOptionValueWithSource(name, expandValue(command.getOptionValue(name)), "cli");
  }
  return errors;
}
