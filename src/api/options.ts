/** Applies the option table to the options of a library call. */

import { type CommandName, optionErrors, validateOptions } from "../base/options/index.ts";
import type { Diagnostic } from "../base/source/index.ts";
import { jsonDiagnostic, printableLines } from "../output/report/index.ts";
import { type Caller, errorAt } from "./caller.ts";

/**
 * Returns the options, without those that are undefined, which must not replace a default. Throws if one is invalid,
 * or conflicts with another.
 */
export function readOptions<Options>(command: CommandName, given: Options, caller: Caller): Options {
  const result = validateOptions(command, given);
  if ("problem" in result) throw usageError(caller, [{ rule: "usage", message: result.problem }]);
  const conflicts = optionErrors(command, result.options, { syntax: "options" });
  if (conflicts.length > 0) throw usageError(caller, conflicts);
  return Object.fromEntries(Object.entries(result.options).filter(([, value]) => value !== undefined)) as Options;
}

/** An error about a call's arguments, which has them as `diagnostics` too. */
export function usageError(caller: Caller, problems: readonly Diagnostic[]): Error {
  const text = problems.map(({ message, hint }) => (hint ? `${message}: ${hint}` : message)).join("\n");
  return Object.assign(errorAt(caller, printableLines(text)), { diagnostics: problems.map(jsonDiagnostic) });
}
