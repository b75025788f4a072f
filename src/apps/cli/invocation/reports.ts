/** The report files that every checking command can write. To add a format, add a row to `reportFormats` and to the option table. */
import { basename } from "node:path";
import type { Diagnostic } from "../../../base/source/index.ts";
import { cached } from "../../../base/support/index.ts";
import type { Host } from "../../../host/host.ts";
import { saveOutput } from "../../../host/outputs.ts";
import { repositoryPath } from "../../../host/repository-path.ts";
import { type Conclusion, junitText, sarifText } from "../../../output/report/index.ts";

interface ReportInput {
  readonly conclusion: Conclusion;
  /** The path that the report is written to. */
  readonly file: string;
  /** The version of Lockstep. */
  readonly version: string;
  pathOf(file: string): string;
}

interface ReportFormat {
  readonly render: (input: ReportInput) => string;
}

/** Each key is a lower-case word that names the option (`--junit <file>`), its `FileKind` and the field of `ReportRequest`. */
const reportFormats = {
  junit: {
    render: ({ conclusion, pathOf }) => junitText(conclusion.checks, pathOf),
  },
  sarif: {
    render: ({ conclusion, file, version, pathOf }) =>
      sarifText(conclusion, { version, pathOf, category: basename(file).replace(/(\.sarif)?(\.json)?$/, "") }),
  },
} satisfies Record<string, ReportFormat>;

type FormatName = keyof typeof reportFormats;

export const reportFormatNames = Object.keys(reportFormats) as readonly FormatName[];

/** An output path per format, `--json`, `--quiet` and `--verbose`. */
export interface ReportRequest extends Readonly<Partial<Record<FormatName, string>>> {
  readonly json?: boolean;
  readonly quiet?: boolean;
  readonly verbose?: boolean;
}

/** Writes the reports that `request` asks for. Returns a diagnostic for each file that could not be written. */
export function saveReports(request: ReportRequest, conclusion: Conclusion, host: Host): readonly Diagnostic[] {
  const known = new Map<string, string>();
  const pathOf = (file: string) => cached(known, file, () => repositoryPath(file, host));
  return reportFormatNames.flatMap((name) => {
    const file = request[name];
    if (file === undefined) return [];
    return (
      saveOutput(name, reportFormats[name].render({ conclusion, file, version: host.version, pathOf }), file, host) ??
      []
    );
  });
}
