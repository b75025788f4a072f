/**
 * Prints the results for theories. If their models can be found, it prints the axiom table from `traceability.ts` and
 * derives the exit code from its verdicts. Otherwise it reports only that the theories are well-typed.
 */

import { optionErrors } from "../../../base/options/index.ts";
import { type CheckerSupervisor, stoppedDiagnostic, uniqueDiagnostics } from "../../../checker/driver/index.ts";
import type { SpecLibrary } from "../../../host/files.ts";
import {
  auditOff,
  type Checked,
  type CheckOutcome,
  type Claim,
  type ExitCode,
  exitCodes,
  isProblem,
  jsonDocument,
  omissionFacts,
  omissions,
  omissionsOfTheory,
  type TracedTheory,
  traceabilityHtml,
  traceabilityJson,
  traceabilityMarkdown,
  traceabilityText,
  undecidedByStop,
} from "../../../output/report/index.ts";
import { checkOfTypes, type WellTyped } from "../../../runs/check/index.ts";
import { conclude, concludeWithErrors } from "../invocation/conclude.ts";
import type { CommandContext } from "../invocation/context.ts";
import { replacedError } from "../invocation/repeated-options.ts";
import type { CheckRequest } from "./requests.ts";
import { modelFolders, traceTheories } from "./traceability.ts";

function reportWarnings(theories: readonly WellTyped[], { quiet }: CheckRequest, context: CommandContext): void {
  for (const { name, path, warnings } of theories) context.warn(warnings, !quiet, { suite: name, file: path });
}

/** Returns undefined if there is no folder of models to check the theories against. */
export async function checkTheories(
  theories: readonly WellTyped[],
  library: SpecLibrary,
  request: CheckRequest,
  context: CommandContext,
  watch: CheckerSupervisor,
): Promise<ExitCode | undefined> {
  const paths = [...new Set(theories.map(({ path }) => path))];
  const folders = modelFolders(paths, request, context);
  if (folders.length === 0) return undefined;
  const reports = { ...request, json: request.json || request.format === "json" };
  const ignored = [...optionErrors("check", request.given, { input: "on the axiom table" })];
  if (request.json && request.format && request.format !== "json")
    ignored.push(replacedError(`--format ${request.format}`, "--json"));
  if (ignored.length > 0) return concludeWithErrors(reports, context, ignored);
  const { value: table, diagnostics } = await traceTheories(paths, folders, library, request, context, watch);
  if (!table) return concludeWithErrors(reports, context, diagnostics);
  const { rows, limit } = table;
  context.printDiagnostics([...diagnostics, ...(limit ? [stoppedDiagnostic(limit)] : [])]);
  const rest: readonly Checked[] = limit
    ? [{ suite: "models", name: "the rest of the table", file: "", ...undecidedByStop({ limit }) }]
    : [];
  const hasModels = rows.some(({ axioms }) => axioms.some(({ claims }) => claims.length > 0));
  if (!hasModels && !limit && diagnostics.length + table.warnings.length === 0) {
    const unused = optionErrors("check", request.given, { input: "on theories without models" });
    if (unused.length > 0) return concludeWithErrors(reports, context, unused);
  }
  if (!reports.json) printTable(rows, request, context);
  // A model repeats the warnings of its theories.
  const ofTheories = uniqueDiagnostics(theories.flatMap(({ warnings }) => warnings));
  const warnings = uniqueDiagnostics([...ofTheories, ...table.warnings]).slice(ofTheories.length);
  reportWarnings(theories, request, context);
  context.warn(warnings, !request.quiet, { suite: "models" });
  return conclude(reports, context, {
    strict: request.strict,
    isOutputData: (request.format ?? "text") !== "text",
    errors: diagnostics,
    errorCode: diagnostics.some(({ rule }) => rule === "usage") ? exitCodes.usage : exitCodes.input,
    checks: [
      ...theories.map(checkOfTypes),
      ...rows.flatMap(checksOfTheory),
      ...rows.flatMap(omissionsOfTheory),
      ...unaudited(request),
      ...rest,
    ],
    json: (conclusion) =>
      jsonDocument([], diagnostics, conclusion, {
        theories: traceabilityJson(rows),
        ...(request.audit === "off" && { audit: { states: 0, off: true } }),
      }),
  });
}

function printTable(
  theories: readonly TracedTheory[],
  { format, quiet, audit }: CheckRequest,
  { host, paint, print, width }: CommandContext,
): void {
  const shown = theories.filter((one) => !quiet || checksOfTheory(one).some(isProblem));
  if (format === "md") print(traceabilityMarkdown(theories));
  else if (format === "html") host.output.write(traceabilityHtml(theories));
  else if (shown.length > 0 || !quiet) print(traceabilityText(shown, paint, width));
  for (const note of quiet ? [] : omissionFacts(unaudited({ audit })))
    (format === "html" ? host.errors : host.output).write(`\nleft out: ${note}\n`);
}

const unaudited = ({ audit }: Pick<CheckRequest, "audit">): readonly Checked[] =>
  omissions({ suite: "models", file: "" }, [audit === "off" && auditOff]);

/** Returns one check for each axiom in each model that claims it. */
const checksOfTheory = ({ name: suite, path: file, axioms }: TracedTheory): readonly Checked[] =>
  axioms.flatMap(({ name, line, claims }) =>
    claims.map(({ model, config, verdict }) => ({
      suite,
      file,
      name: `axiom ${name} in ${model} (${config})`,
      place: { file, line },
      ...outcomeOf(verdict),
    })),
  );

function outcomeOf(verdict: Claim["verdict"]): CheckOutcome {
  switch (verdict.kind) {
    case "violated":
      return verdict.expected
        ? { verdict: "holds" }
        : { verdict: "violated", rule: "safety", reason: "the model violates the axiom" };
    case "error":
      return { verdict: "violated", rule: verdict.rule, reason: verdict.message };
    case "stale":
      return { verdict: "violated", rule: "expectation", reason: "expected a violation, but the axiom holds" };
    case "unchecked":
      return { verdict: "not requested", reason: "the configuration's `checks` clause leaves out the axiom" };
    case "undecided":
      return { verdict: "undecided", reason: "the search ended before the axiom was decided" };
    case "excepted":
      return { verdict: "not requested", reason: verdict.because };
    case "unclaimed":
      return { verdict: "not requested", reason: "the model does not claim the axiom" };
    case "holds":
    case "trivial":
      return { verdict: "holds" };
  }
}

export function printWellTyped(theories: readonly WellTyped[], { paint, print }: CommandContext): void {
  for (const { name, path } of theories)
    print(`${paint.good("✓")} theory ${name} is well-typed    ${paint.faint(path)}`);
}
