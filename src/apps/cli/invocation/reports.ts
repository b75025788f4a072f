/** `--junit FILE` and `--sarif FILE`: the report files that every checking command offers. */
import { basename } from "node:path";
import type { Command } from "commander";
import type { Diagnostic } from "../../../base/source/index.ts";
import { saveText } from "../../../node/files.ts";
import type { Host } from "../../../node/host.ts";
import { type Checked, type Conclusion, junitText, sarifText } from "../../../output/report/index.ts";

/** Part of the request of every command that `offerReports` was called for. */
export interface ReportRequest {
  readonly junit?: string;
  readonly sarif?: string;
  readonly json?: boolean;
}

export const offerReports = (command: Command): Command =>
  command
    .option("--junit <file>", "save what was checked as JUnit XML, a test for each check")
    .option("--sarif <file>", "save what is wrong as SARIF 2.1.0, for code hosts");

/** Writes the files that `request` asks for. Returns a diagnostic for each file that could not be written. */
export function saveReports(
  { junit, sarif }: ReportRequest,
  conclusion: Conclusion,
  warnings: readonly Checked[],
  host: Host,
): readonly Diagnostic[] {
  const category = basename(sarif ?? "").replace(/(\.sarif)?(\.json)?$/, "");
  return [
    junit === undefined ? undefined : saveText(junitText(conclusion.checks), junit, host),
    sarif === undefined
      ? undefined
      : saveText(sarifText(conclusion, { version: host.version, category, warnings }), sarif, host),
  ].filter((failure) => failure !== undefined);
}
