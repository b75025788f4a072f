/**
 * The final step of every checking command. The command passes its list of checks, from which the exit code, the report
 * files, the JSON document and the listener's verdict are derived. The command must return that exit code unchanged.
 */

import type { Diagnostic } from "../../../base/source/index.ts";
import {
  type Checked,
  type Conclusion,
  checkedDiagnostic,
  checkedWarning,
  conclusionOf,
  type ExitCode,
  exitCodes,
  jsonDocument,
  strictFailureLine,
} from "../../../output/report/index.ts";
import type { CommandContext } from "./context.ts";
import { exitCodeOfError } from "./error-codes.ts";
import { type ReportRequest, saveReports } from "./reports.ts";

interface CommandResult {
  readonly checks?: readonly Checked[];
  /** Warnings, built with `checkedWarning`. The caller has printed them. They appear in SARIF. */
  readonly warnings?: readonly Checked[];
  /** Whether `warnings` and those of the context count as violations. */
  readonly strict?: boolean;
  /** Whether the standard output is for programs, such as a scenario or a table, and must have no verdict line. */
  readonly isOutputData?: boolean;
  /** Errors in the input, and outputs that could not be written. The caller has printed them. */
  readonly errors?: readonly Diagnostic[];
  /** The exit code for `errors`. By default, each has the code of its rule. */
  readonly errorCode?: ExitCode;
  /** The document for `--json`. By default, it has the errors and the checks only. */
  readonly json?: (conclusion: Conclusion) => string;
}

export function conclude(request: ReportRequest, context: CommandContext, result: CommandResult): ExitCode {
  const { checks = [], errors = [], errorCode, json = (conclusion) => jsonDocument([], errors, conclusion) } = result;
  const all = [...errors.map((error) => checkedDiagnostic(error, errorCode ?? exitCodeOfError(error))), ...checks];
  const warnings: Checked[] = [];
  (result.strict ? all : warnings).push(
    ...(result.warnings ?? []),
    ...context.warnings.map((warning) =>
      checkedWarning(warning, { suite: "input", file: warning.span?.source.path ?? "" }),
    ),
  );
  const unwrittenHtml = context.saveHtml?.();
  if (unwrittenHtml) all.push(checkedDiagnostic(unwrittenHtml, exitCodes.usage));
  const unwritten = saveReports(request, conclusionOf(all), warnings, context.host);
  context.printDiagnostics(unwritten);
  const conclusion = conclusionOf([...all, ...unwritten.map((error) => checkedDiagnostic(error, exitCodes.usage))]);
  context.listener?.({ kind: "conclusion", conclusion });
  if (request.json) context.host.output.write(json(conclusion));
  else if (result.strict && conclusion.exit === exitCodes.warning) {
    const line = strictFailureLine(all, context.paint);
    if (result.isOutputData) context.host.errors.write(`${line}\n`);
    else context.print(line);
  }
  return conclusion.exit;
}

/** Ends a command that cannot check anything: prints `errors`, and concludes with them alone. */
export function concludeWithErrors(
  request: ReportRequest,
  context: CommandContext,
  errors: readonly Diagnostic[],
  errorCode?: ExitCode,
  json?: CommandResult["json"],
): ExitCode {
  context.printDiagnostics(errors);
  return conclude(request, context, { errors, errorCode, json });
}
