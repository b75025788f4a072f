/**
 * Converts a check result to LSP diagnostics: one per counterexample, placed at its property with the steps as related
 * information, and one per warning.
 */
import { resolve } from "node:path";
import { type Diagnostic, DiagnosticSeverity, type Location, Range } from "vscode-languageserver";
import type { Severity } from "../../base/source/index.ts";
import type { LineRange, ResultData, RunData } from "../../output/view/run/index.ts";
import type { Workspace } from "./workspace.ts";

export const editorSeverities: Readonly<Record<Severity, DiagnosticSeverity>> = {
  error: DiagnosticSeverity.Error,
  warning: DiagnosticSeverity.Warning,
  advice: DiagnosticSeverity.Information,
  note: DiagnosticSeverity.Hint,
};

/** Only the last steps are listed; the full report has all of them. */
const maxSteps = 100;

/**
 * A finding with no location in the checked file, such as a deadlock or a theory's axiom, is reported at `origin`, the
 * location from which the check was started.
 */
export function findingsIn(result: ResultData, origin: Location, workspace: Workspace): Diagnostic[] {
  function locate(place: LineRange | undefined): Location {
    if (!place) return origin;
    const text = workspace.textOf(resolve(place.path));
    const line = place.first - 1;
    const { length: end } = text.getText(Range.create(line, 0, line + 1, 0)).trimEnd();
    const start = end - text.getText(Range.create(line, 0, line, end)).trimStart().length;
    return { uri: text.uri, range: Range.create(line, start, line, end) };
  }
  function diagnostic(severity: DiagnosticSeverity, lines: readonly string[], place?: LineRange, run?: RunData) {
    const location = locate(place);
    const isHere = location.uri === origin.uri;
    const steps =
      run?.steps.map(({ places }, at) => ({ location: locate(places[0]), message: stepLine(run, at) })) ?? [];
    return {
      range: (isHere ? location : origin).range,
      severity,
      source: "lockstep",
      message: lines.join("\n").trim(),
      relatedInformation: [
        ...(isHere ? [] : [{ location, message: "declared here" }]),
        ...steps.slice(1).slice(-maxSteps),
      ],
    };
  }
  // In a family that passes, a counterexample may be the expected result.
  const failed = result.tone === "bad" ? result.runs.filter(({ tone }) => tone === "bad") : [];
  const errors = failed.map((run) => diagnostic(DiagnosticSeverity.Error, summaryOf(run, result), run.place, run));
  if (result.tone === "bad" && failed.length === 0)
    errors.push(diagnostic(DiagnosticSeverity.Error, [result.verdict, ...result.notes.map(({ text }) => text)]));
  const warnings = result.warnings.map(({ rule, severity = "warning", message, hint = "", place }) => ({
    ...diagnostic(editorSeverities[severity], [message, hint], place),
    code: rule,
    data: { isInFile: place !== undefined && locate(place).uri === origin.uri },
  }));
  return [...errors, ...warnings];
}

const summaryOf = ({ title, extent, remarks }: RunData, { name }: ResultData): readonly string[] => [
  `${name}: ${title}${extent ? ` (${extent})` : ""}`,
  ...remarks.filter(({ label }) => label !== "again").map(({ label, lines }) => `${label}: ${lines.join("; ")}`),
];

function stepLine({ steps, loop }: RunData, at: number): string {
  const { process, action, changes, messages } = steps[at]!;
  const effects = [...changes, ...messages].join("; ");
  const repeats = loop !== undefined && at > loop ? " (loop)" : "";
  return `step ${at}${repeats}: ${process === "–" ? "" : `${process} `}${action}${effects && ` · ${effects}`}`;
}
