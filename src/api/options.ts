/** Applies the option table to the options of a library call. */

import { type CommandName, validateOptions } from "../base/options/index.ts";
import type { Diagnostic } from "../base/source/index.ts";
import { jsonDiagnostic, printableLines, type WarningCollector, type WarningOrigin } from "../output/report/index.ts";
import { type Caller, errorAt } from "./caller.ts";

/**
 * Returns the options, without those that are undefined, which must not replace a default. Throws
 * if one is invalid, or warns if a release accepted its value. Such a warning is also added to `warnings`.
 */
export function readOptions<Options>(
  command: CommandName,
  given: Options,
  caller: Caller,
  warnings?: WarningCollector,
  origin?: WarningOrigin,
): Options {
  const result = validateOptions(command, given);
  if ("problem" in result) {
    const diagnostics = [jsonDiagnostic({ rule: "usage", message: result.problem })];
    throw Object.assign(errorAt(caller, printableLines(result.problem)), { diagnostics });
  }
  const emitted = result.warnings.map(emitUsageWarning);
  warnings?.add(emitted, origin);
  return Object.fromEntries(Object.entries(result.options).filter(([, value]) => value !== undefined)) as Options;
}

/** Emits a warning about a call's arguments, and returns it for a strict check. */
export function emitUsageWarning(message: string): Diagnostic {
  process.emitWarning(printableLines(message), "LockstepWarning");
  return { rule: "usage", message };
}
