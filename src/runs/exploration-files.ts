/** The files that `explore` writes: a saved failure, and the page of an HTML report. */

import { fileURLToPath } from "node:url";
import type { Diagnostic } from "../base/source/index.ts";
import { isUrl } from "../base/support/index.ts";
import type { SavedFailure } from "../explore/index.ts";
import { type Files, readSource } from "../host/files.ts";
import type { disk } from "../host/host.ts";
import { isSameFile, saveOutput } from "../host/outputs.ts";
import { pageAlone } from "../host/page-files.ts";
import { type Exploration, failingCases } from "../output/report/explore/index.ts";
import { jsonText, type Warning } from "../output/report/index.ts";
import { explorationData } from "../output/view/conform/index.ts";
import { type LiveResult, withWarnings } from "../output/view/run/index.ts";

export type WritableFiles = Files & typeof disk;

/** A file that was asked for, and why it could not be written. */
export interface SavedFile {
  readonly kind: "trace" | "HTML report";
  readonly path: string;
  readonly error?: Diagnostic | undefined;
}

const pathOf = (file: string | URL): string => (typeof file === "string" ? file : fileURLToPath(file.href));

/** If the option `replay` names the same file, that has the failure already. */
export function saveFailure(
  failure: SavedFailure,
  { traceOut, replay }: { readonly traceOut: string | URL; readonly replay: unknown },
  files: WritableFiles,
): SavedFile {
  const path = pathOf(traceOut);
  const isReplayed =
    (typeof replay === "string" || isUrl(replay)) && isSameFile(pathOf(replay as string | URL), path, files);
  const error = isReplayed ? undefined : saveOutput("failure", `${jsonText(failure, 2)}\n`, path, files);
  return { kind: "trace", path, error };
}

export function savePage(
  exploration: Exploration,
  warnings: readonly Warning[],
  html: string | URL,
  files: WritableFiles,
): SavedFile {
  const { data, files: sources } = withWarnings(explorationPage(exploration, files), warnings, exploration.failing);
  const path = pathOf(html);
  const error = saveOutput("html", pageAlone(files, { results: [data], files: sources }), path, files);
  return { kind: "HTML report", path, error };
}

/** The data for an HTML report, with the source files that the trace refers to. */
export function explorationPage(exploration: Exploration, files: Pick<Files, "kind" | "read">): LiveResult {
  const pageOf = (part: Exploration) =>
    explorationData(part, (file) => {
      const read = readSource(files, file);
      return "source" in read ? read.source.text : undefined;
    });
  const page = pageOf(exploration);
  if (!exploration.outcome.operations) return page;
  const parts = failingCases(exploration, exploration.outcome.operations.cases).map(pageOf);
  return {
    ...page,
    data: { ...page.data, runs: parts.flatMap(({ data }) => data.runs) },
    files: Object.assign({}, ...parts.map((part) => part.files)),
  };
}
