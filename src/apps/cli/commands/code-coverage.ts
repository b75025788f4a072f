/** `--coverage` of `compare` and `explore`: measures the coverage of the code, prints it, and saves it as lcov. */

import type { Diagnostic } from "../../../base/source/index.ts";
import { isProgram } from "../../../conformance/compare/index.ts";
import type { CoverageRecorder } from "../../../host/coverage/recorder.ts";
import { saveOutput } from "../../../host/outputs.ts";
import { repositoryPath } from "../../../host/repository-path.ts";
import {
  type CodeCoverage,
  codeCoverageLcov,
  codeCoverageText,
  type SearchesResult,
} from "../../../output/report/conformance/index.ts";
import type { LoadedProtocol } from "../../../runs/definition.ts";
import type { CommandContext } from "../invocation/context.ts";
import type { LockstepRequest } from "./compare-request.ts";

/** Call this before loading the code. */
export async function startCoverage(): Promise<CoverageRecorder | { readonly diagnostic: Diagnostic }> {
  const { CoverageRecorder } = await import("../../../host/coverage/recorder.ts");
  const message = "`--coverage` needs Node's inspector, which this process cannot use";
  const hint = "run Node without `--permission`, or omit `--coverage`";
  return CoverageRecorder.start() ?? { diagnostic: { rule: "usage", message, hint } };
}

/** Returns an error if there is no code that V8 could measure. */
export function validateCoverage({ protocol }: LoadedProtocol): Diagnostic | undefined {
  if (!Object.values(protocol.processes).every(isProgram)) return undefined;
  return {
    rule: "usage",
    message: "`--coverage` measures JavaScript and TypeScript modules, but all of this code runs in external programs",
    hint: "omit `--coverage`; a coverage tool for the program's language also counts steps that are not compared",
  };
}

export const measureCoverage = (recorder: CoverageRecorder, { file, protocol }: LoadedProtocol) =>
  recorder.measure(
    Object.values(protocol.processes).filter((process) => !isProgram(process)),
    file,
  );

/** Prints and saves the coverage of all searches. `errors` has the error if the file could not be written. */
export function reportCoverage(
  files: CodeCoverage["files"],
  { name, protocol }: LoadedProtocol,
  { results, skipped, kind }: SearchesResult,
  request: LockstepRequest,
  context: CommandContext,
): { readonly coverage: CodeCoverage; readonly errors: readonly Diagnostic[] } {
  const processes = Object.entries(protocol.processes);
  const coverage: CodeCoverage = {
    files,
    isPartial: skipped.length > 0 || results.some(({ statistics }) => !statistics.isComplete),
    unmeasured: processes.flatMap(([type, process]) => (isProgram(process) ? [type] : [])),
  };
  return { coverage, errors: printCoverage(name, coverage, kind === "violated" || kind === "error", request, context) };
}

/** Returns the error if the lcov file could not be written. */
export function printCoverage(
  name: string,
  coverage: CodeCoverage,
  isViolated: boolean,
  { coverage: path, json, quiet }: Pick<LockstepRequest, "coverage" | "json" | "quiet">,
  { host, print, printDiagnostics, paint, width }: CommandContext,
): readonly Diagnostic[] {
  const isShown = !json && !quiet;
  // After a violation, most gaps only show where the search stopped, and they would hide the counterexample.
  if (isShown) print(`\n${codeCoverageText(coverage, !isViolated || !coverage.isPartial, paint, width)}`);
  if (!path) return [];
  const text = codeCoverageLcov(name, coverage, (file) => repositoryPath(file, host));
  const failure = saveOutput("lcov", text, path, host);
  if (failure) printDiagnostics([failure]);
  else if (isShown) print(`  ${paint.faint(`coverage saved to ${path}`)}`);
  return failure ? [failure] : [];
}
