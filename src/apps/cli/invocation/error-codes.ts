/** Maps input errors to exit codes, in the same way for every command. */

import { commandLinePath, type Diagnostic } from "../../../base/source/index.ts";
import { type ExitCode, exitCodes, worstExitCode } from "../../../output/report/index.ts";

/** Distinguishes usage errors (including unreadable files), false assumptions, and errors inside an input file. */
export function exitCodeOfError(diagnostic: Diagnostic): ExitCode {
  if (diagnostic.span?.source.path === commandLinePath && diagnostic.rule !== "assumption") return exitCodes.usage;
  switch (diagnostic.rule) {
    case "missing-file":
      return diagnostic.span ? exitCodes.input : exitCodes.usage;
    case "usage":
    case "ignored-option":
    case "checkpoint":
    case "queue":
    case "unreadable-file":
    case "no-specs":
    case "unknown-configuration":
    case "unknown-property":
      return exitCodes.usage;
    case "assumption":
      return exitCodes.assumption;
    default:
      return exitCodes.input;
  }
}

/** Returns the most severe exit code of the diagnostics, or the code for an input error if there are none. */
export function exitCodeOfErrors(diagnostics: readonly Diagnostic[]): ExitCode {
  return diagnostics.length === 0 ? exitCodes.input : worstExitCode(diagnostics.map(exitCodeOfError));
}
