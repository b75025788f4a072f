/** Finds the values on a command line that a later value replaces. */
import type { Command } from "commander";
import { optionsOf } from "../../../base/options/index.ts";
import { type Diagnostic, spanText } from "../../../base/source/index.ts";
import { parseSettings } from "../../../checker/driver/index.ts";
import { settingName } from "../../../language/ir/index.ts";

/** One value for an option, or for a name in an option such as `--set NAME=VALUE`. */
interface Assignment {
  readonly target: string;
  readonly value: string;
  /** As the user wrote it, with the flag. */
  readonly text: string;
}

export const replacedError = (earlier: string, later: string): Diagnostic => ({
  rule: "ignored-option",
  message: `\`${earlier}\` has no effect, because \`${later}\` replaces it`,
  hint: "remove one of them, or run the command once for each",
});

/** Calls `report` for each replaced value while `command` is parsed. `name` is its key in the option table. */
export function watchRepeats(command: Command, name: string, report: (error: Diagnostic) => void): void {
  const latest = new Map<string, Assignment>();
  for (const option of command.options) {
    const [key, flag] = [option.attributeName(), `--${option.name()}`];
    const assignmentsOf = (argument: string): readonly Assignment[] => {
      if (optionsOf(name)[key]?.type?.isRepeatable)
        return option.flags.includes("=") ? namedValues(flag, argument) : [];
      // The address of a queue may contain a password.
      const text = `${flag} ${key === "queue" ? "URL" : argument}`.trim();
      return [{ target: `--${key}`, value: JSON.stringify(command.getOptionValue(key)), text }];
    };
    // Commander's own listener has stored the parsed value by now.
    command.on(`option:${option.name()}`, (argument?: string | null) => {
      for (const assignment of assignmentsOf(argument ?? "")) {
        const earlier = latest.get(assignment.target);
        if (earlier && earlier.value !== assignment.value) report(replacedError(earlier.text, assignment.text));
        latest.set(assignment.target, assignment);
      }
    });
  }
}

function namedValues(flag: string, argument: string): readonly Assignment[] {
  if (flag !== "--set" && flag !== "--fault") {
    const [name = "", ...value] = argument.split("=");
    return [{ target: `${flag} ${name.trim()}`, value: value.join("=").trim(), text: `${flag} ${argument}` }];
  }
  // Both flags can set a fault's budget, and `explore` reads `crash` as `crash.total`.
  return (parseSettings([argument], []).value ?? []).map((setting) => ({
    target: flag === "--fault" ? settingName(setting).replace(/^\w+$/, "$&.total") : settingName(setting),
    value: spanText(setting.value.span),
    text: `${flag} ${spanText(setting.span)}`,
  }));
}
