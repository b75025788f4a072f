/** The plan of `history`: decides whether a history is linearizable or has an isolation level, and masks the result. */

import { warningsForConformance } from "../base/source/index.ts";
import type { Environment, SecretMask } from "../base/support/index.ts";
import type { Host } from "../host/host.ts";
import { maskedDiagnostic } from "../host/secrets.ts";
import { type Checked, judgeWarnings, type Strictness, type Verbosity, type Warning } from "../output/report/index.ts";
import { type HistoryRecord, historyChecks, historyRecord } from "../output/report/traces/index.ts";
import { type Decision, decideHistory, type HistorySettings } from "./history-phases.ts";
import { maskedHistory } from "./masking.ts";
import { objectWarnings } from "./objects.ts";

export interface HistoryRunOptions extends HistorySettings, Strictness, Verbosity {
  /** The command that repeats the check. */
  readonly again?: string;
}

interface HistoryContext {
  readonly host: Host;
  /** It may show the progress. */
  readonly environment: Environment;
  mask(): SecretMask;
}

interface HistoryRun extends Decision {
  /** The result as plain data. Absent without an `explanation`. */
  readonly record?: HistoryRecord;
  /** They leave out `diagnostics` and `warnings`. */
  readonly checks: readonly Checked[];
  readonly warnings: readonly Warning[];
}

export async function runHistory(
  path: string,
  options: HistoryRunOptions,
  context: HistoryContext,
): Promise<HistoryRun> {
  const { host, environment } = context;
  const { stopped, ...decision } = await decideHistory(path, options, host, environment);
  const mask = context.mask();
  const diagnostics = decision.diagnostics.map((one) => maskedDiagnostic(one, mask));
  if (stopped) {
    const subject = { suite: path, name: options.isolation ?? "linearizable", file: path };
    const cause = stopped.isInterrupt ? "interrupt" : undefined;
    const checks: Checked[] = [{ ...subject, verdict: "undecided", reason: stopped.reason, cause }];
    return { stopped, diagnostics, checks, warnings: [] };
  }
  if (!decision.explanation) return { diagnostics, checks: [], warnings: [] };
  const masked = maskedHistory(decision.explanation, mask);
  const warnings = [...warningsForConformance(objectWarnings(options.object, host)), ...(masked.warnings ?? [])];
  const explanation = { ...masked, failing: judgeWarnings([], warnings, options).failing };
  return {
    explanation,
    record: historyRecord(explanation, options),
    diagnostics,
    checks: historyChecks(explanation),
    warnings,
  };
}
