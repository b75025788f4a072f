/** Gives every way in which a log check can end one form, from which the command and the library report it. */

import type { Diagnostic } from "../../../../base/source/index.ts";
import type { ConformanceOutcome } from "../../../../traces/logs/index.ts";
import type { Checked } from "../../checks/checked.ts";
import { type ExitCode, exitCodes } from "../../checks/exit-codes.ts";
import type { Warning } from "../../checks/warnings.ts";
import { verdictSummary, type WithSummary } from "../../summary/summary.ts";
import { type Evidence, type TextStyle, verdictText } from "../../summary/text.ts";
import { plural } from "../../text/numbers.ts";
import type { JsonResult } from "../../verdict/json.ts";
import { claimsOfKeys, warningsOfKeys } from "./keys-checks.ts";
import { type KeysReport, logsName } from "./keys-examples.ts";
import { keysJson } from "./keys-json.ts";
import { keysEvidence, summarizeKeys } from "./keys-text.ts";
import { logEvidence, summarizeLog } from "./trace.ts";
import { claimsOfLog, stoppedOutcome, warningsOfLog } from "./trace-checks.ts";
import { conformanceJson } from "./trace-json.ts";
import type { ConformanceReport, LogWording } from "./trace-lines.ts";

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
  evidence(style: TextStyle, showsLogLines?: boolean): Evidence;
  /** `--json` prints it, the library returns it, and MCP selects from it. */
  record(wording?: LogWording & Pick<KeysReport, "showsLogLines">): LogRecord;
}

export type LogRecord = JsonResult & WithSummary & { readonly events: number };

/** The lists of keys, which a result has even if its log has no keys. */
const noKeys = {
  ...{ failures: [], undecided: [], unchecked: [], unfinished: [] },
  ...{ reorderedKeys: [], assumedCopies: [], sharedVersions: [] },
};

export const logText = ({ evidence, record }: LogSummary, style: TextStyle): string =>
  verdictText(record().summary, evidence(style), style);

const errorCodeOf = (isContradictory: boolean): ExitCode => (isContradictory ? exitCodes.safety : exitCodes.usage);

export function logSummary(report: LogReport): LogSummary {
  switch (report.kind) {
    case "log":
      return {
        checks: claimsOfLog(report),
        warnings: warningsOfLog(report),
        errors: report.conformance.damage,
        errorCode: errorCodeOf(report.conformance.isContradictory),
        evidence: (style) => logEvidence(report, style),
        record: (wording) => ({ ...conformanceJson(report), ...noKeys, summary: summarizeLog(report, wording) }),
      };
    case "keys":
      return {
        checks: claimsOfKeys(report),
        warnings: warningsOfKeys(report),
        errors: [],
        errorCode: exitCodes.usage,
        evidence: (style, showsLogLines) => keysEvidence({ ...report, showsLogLines }, style),
        record: (wording) => ({
          ...keysJson(report),
          summary: summarizeKeys({ ...report, showsLogLines: wording?.showsLogLines }, wording),
        }),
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
  const headline = `${logsName(paths)}: conformance to ${model} is inconclusive: ${outcome.reason}; ${extent}`;
  const result = { file, model, config: "log", params: {}, verdict: "unknown", limits: [outcome.reason] };
  return {
    checks,
    warnings: [],
    errors: diagnostics,
    errorCode: errorCodeOf(isContradictory),
    evidence: () => ({}),
    record: () => ({
      ...{ ...result, ...noKeys, assumedFaults: [], neverTaken: [], stopped: stop, events: events ?? 0, explained: 0 },
      summary: verdictSummary(checks, { headline }),
    }),
  };
}
