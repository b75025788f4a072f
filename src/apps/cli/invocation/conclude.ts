/**
 * The final step of every checking command. The command passes its list of checks, from which the exit code, the report
 * files, the JSON document and the listener's verdict are derived. The command must return that exit code unchanged.
 */

import type { Diagnostic } from "../../../base/source/index.ts";
import { maskedDiagnostic } from "../../../host/secrets.ts";
import {
  type Checked,
  type Conclusion,
  checkedDiagnostic,
  conclusionOf,
  type ExitCode,
  exitCodes,
  jsonDocument,
  judgeWarnings,
  type Strictness,
  verdictText,
  warningFailureSummary,
} from "../../../output/report/index.ts";
import type { CommandContext } from "./context.ts";
import { exitCodeOfError } from "./error-codes.ts";
import { type ReportRequest, saveReports } from "./reports.ts";

interface CommandResult extends Strictness {
  readonly checks?: readonly Checked[];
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
  const mask = context.mask();
  const errors = (result.errors ?? []).map((error) => maskedDiagnostic(error, mask));
  const { checks = [], errorCode, json = (conclusion) => jsonDocument([], errors, conclusion) } = result;
  const failed = errors.map((error) => checkedDiagnostic(error, errorCode ?? exitCodeOfError(error)));
  const judged = judgeWarnings([...failed, ...checks], context.warnings.all, result);
  context.printWarnings(judged.failing.filter(({ listedIn }) => !listedIn));
  const conclusionWith = (unwritten: readonly Diagnostic[]): Conclusion => ({
    ...judged,
    ...conclusionOf([...judged.checks, ...unwritten.map((error) => checkedDiagnostic(error, exitCodes.usage))]),
  });
  const unwrittenHtml = [context.saveHtml?.(judged) ?? []].flat();
  const unwritten = saveReports(request, conclusionWith(unwrittenHtml), context.host);
  context.printDiagnostics(unwritten);
  const conclusion = conclusionWith([...unwrittenHtml, ...unwritten]);
  context.listener?.({ kind: "conclusion", conclusion });
  if (request.json) context.host.output.write(json(conclusion));
  else {
    const print = result.isOutputData ? (text: string) => context.host.errors.write(`${text}\n`) : context.print;
    context.verdicts.close({ ...context, print }, Boolean(request.quiet));
    if (conclusion.exit === exitCodes.warning) print(verdictText(warningFailureSummary(judged.failing), {}, context));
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
