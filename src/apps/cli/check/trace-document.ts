/** Converts counterexamples to ITF documents and saves them. */
import { dirname, isAbsolute, relative, resolve } from "node:path";
import type { Diagnostic } from "../../../base/source/index.ts";
import {
  encodeFinding,
  type Finding,
  type ItfDocument,
  storedDocument,
} from "../../../checker/counterexample/index.ts";
import { digestOfSources, type Job, withSettings } from "../../../checker/driver/index.ts";
import type { Host } from "../../../host/host.ts";
import { saveOutput } from "../../../host/outputs.ts";
import { jsonText } from "../../../output/report/index.ts";
import type { CommandContext } from "../invocation/context.ts";
import type { CheckRequest } from "./requests.ts";

/**
 * Returns the ITF document of a finding, or nothing if it has no trace. The model's path is stored relative to the
 * trace file.
 */
export function traceDocument(
  finding: Finding,
  job: Job,
  request: Pick<CheckRequest, "traceOut" | "set" | "fault">,
): readonly ItfDocument[] {
  if (!("trace" in finding) || !finding.trace) return [];
  const folder = request.traceOut === undefined ? "." : dirname(request.traceOut);
  const source = isAbsolute(job.path) ? job.path : relative(resolve(folder), resolve(job.path));
  const encoded = encodeFinding(finding, {
    source: source.replaceAll("\\", "/"),
    digest: digestOfSources(job.sources),
    model: job.model.name,
    configuration: job.configuration.name,
    parameters: Object.fromEntries(job.model.parameters.map((parameter) => [parameter.name, parameter.shown])),
    set: withSettings(job.member, request.set),
    fault: request.fault,
  });
  return encoded ? [storedDocument(encoded.document)] : [];
}

/** Writes the file of `--trace-out`, and says what has happened. Returns the error, if there is one. */
export function saveFirstTrace(
  trace: ItfDocument | undefined,
  { traceOut: path, json, quiet }: CheckRequest,
  { host, print, printDiagnostics, paint }: CommandContext,
): readonly Diagnostic[] {
  const failure = trace && saveTrace(trace, path!, host);
  if (failure) printDiagnostics([failure]);
  else if (!json && !quiet)
    print(
      `  ${paint.faint(trace ? `trace saved to ${path}` : `nothing was written to ${path}, because there is no trace`)}`,
    );
  return failure ? [failure] : [];
}

export function saveTrace(trace: ItfDocument, path: string, host: Host): Diagnostic | undefined {
  return saveOutput("counterexample", `${formatTrace(trace)}\n`, path, host);
}

/** Formats a trace with one line per state, so that changes to a saved trace give readable diffs. */
function formatTrace(trace: ItfDocument): string {
  const { states, ...rest } = trace;
  const head = jsonText(rest, 1).replace(/\n}$/, "");
  return `${head},\n "states": [\n${states.map((state) => `  ${jsonText(state)}`).join(",\n")}\n ]\n}`;
}
