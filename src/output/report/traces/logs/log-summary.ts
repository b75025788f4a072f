/** Gives every way in which a log check can end one form, from which the command and the library report it. */

import type { Diagnostic } from "../../../../base/source/index.ts";
import type { ConformanceOutcome } from "../../../../traces/logs/index.ts";
import type { Checked } from "../../checks/checked.ts";
import { verdictMark } from "../../checks/conclusion.ts";
import { type ExitCode, exitCodes } from "../../checks/exit-codes.ts";
import type { Warning } from "../../checks/warnings.ts";
import { printable } from "../../text/escape.ts";
import { plural } from "../../text/numbers.ts";
import type { Paint } from "../../text/paint.ts";
import type { JsonResult } from "../../verdict/json.ts";
import { claimsOfKeys, warningsOfKeys } from "./keys-checks.ts";
import { type KeysReport, logsName } from "./keys-examples.ts";
import { keysJson } from "./keys-json.ts";
import { keysText } from "./keys-text.ts";
import { conformanceText } from "./trace.ts";
import { claimsOfLog, stoppedOutcome, warningsOfLog } from "./trace-checks.ts";
import { conformanceJson } from "./trace-json.ts";
import type { ConformanceReport } from "./trace-lines.ts";

/** A check that was stopped before its search began. */
type StoppedReport = Extract<ConformanceOutcome, { kind: "stopped" }> &
  Pick<KeysReport, "paths" | "maxTime"> & { readonly model: string };

export type LogReport =
  | ({ readonly kind: "log" } & ConformanceReport)
  | ({ readonly kind: "keys" } & KeysReport)
  | StoppedReport;

export interface LogSummary {
  readonly checks: readonly Checked[];
  readonly warnings: readonly Warning[];
  /** The defects of the log itself, and their exit code. */
  readonly errors: readonly Diagnostic[];
  readonly errorCode: ExitCode;
  text(paint: Paint, width: number, showsLogLines?: boolean): string;
  json(): JsonResult;
}

const errorCodeOf = (isContradictory: boolean): ExitCode => (isContradictory ? exitCodes.safety : exitCodes.usage);

export function logSummary(report: LogReport): LogSummary {
  switch (report.kind) {
    case "log":
      return {
        checks: claimsOfLog(report),
        warnings: warningsOfLog(report),
        errors: report.conformance.damage,
        errorCode: errorCodeOf(report.conformance.isContradictory),
        text: (paint, width) => conformanceText(report, paint, width),
        json: () => conformanceJson(report),
      };
    case "keys":
      return {
        checks: claimsOfKeys(report),
        warnings: warningsOfKeys(report),
        errors: [],
        errorCode: exitCodes.usage,
        text: (paint, width, showsLogLines) => keysText({ ...report, showsLogLines }, paint, width),
        json: () => keysJson(report),
      };
    case "stopped":
      return stoppedSummary(report);
  }
}

function stoppedSummary({
  stop,
  diagnostics,
  events,
  isContradictory,
  paths,
  maxTime,
  model,
}: StoppedReport): LogSummary {
  const [file = ""] = paths;
  const outcome = stoppedOutcome(stop, maxTime);
  const checks: readonly Checked[] = [{ suite: logsName(paths), file, name: `conforms to ${model}`, ...outcome }];
  const extent = events === undefined ? "no events were checked" : `0 of ${plural(events, "event")} checked`;
  const text = `${logsName(paths)}: conformance to ${model} is undecided: ${outcome.reason}; ${extent}`;
  const result = { file, model, config: "log", params: {}, verdict: "unknown", limits: [outcome.reason] };
  return {
    checks,
    warnings: [],
    errors: diagnostics,
    errorCode: errorCodeOf(isContradictory),
    text: (paint) => `${verdictMark(checks, paint)} ${printable(text)}`,
    json: () => ({ ...result, stopped: stop, events, explained: 0 }),
  };
}
