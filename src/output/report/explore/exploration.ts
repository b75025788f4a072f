/** Formats the result of exploring async code as text. */

import { isOmitted } from "../checks/conclusion.ts";
import { formatDivergence } from "../conformance/code/divergence.ts";
import { type Evidence, fileStyle, type TextStyle, verdictText } from "../summary/text.ts";
import type { Paint } from "../text/paint.ts";
import { labelled } from "../text/table.ts";
import { wrap } from "../text/width.ts";
import { explorationChecks } from "./exploration-checks.ts";
import { caseExploration, type Exploration, failingCases, summarizeExploration } from "./exploration-summary.ts";
import { briefTrace, type ExploredTrace } from "./exploration-trace.ts";
import { caseLines } from "./operation-notes.ts";

/** The remarks on the steps, by label. */
export function traceRemarks({ end, reasons, source }: ExploredTrace, { showPath, again }: Exploration) {
  return {
    end,
    why: reasons,
    at: source ? [`${showPath(source.file)}:${source.line}`] : [],
    again: again ? [again] : [],
  };
}

/** A statement needs a long line. */
const statementTableWidth = 130;
/** In a narrower table, statements and their changes are hard to read side by side if they wrap. */
const minStatementColumnsWidth = 110;

/** The failing cases of `operations` have a line each. Their traces are not included, because each is printed at once. */
export function explorationEvidence(exploration: Exploration, style: TextStyle, isTerminal = false): Evidence {
  const { outcome, isVerbose } = exploration;
  const { paint, width } = style;
  const cases = explorationChecks(exploration).filter(
    (check) => !isOmitted(check) && (isVerbose || check.verdict !== "holds"),
  );
  const trace = outcome.operations ? undefined : failureText(exploration, paint, width, isTerminal);
  return {
    traces: trace ? [trace] : [],
    details: outcome.operations ? caseLines(cases, paint, width) : [],
    messages: outcome.remarks.flatMap(({ severity, message, accept }) => [
      ...wrap(`${severity}: ${message}`, width - 2, "  ").map(
        (line) => `  ${paint[severity === "warning" ? "warning" : "faint"](line)}`,
      ),
      // It is pasted, so it stays on one line.
      ...(accept ? [`    to accept it, add  ${accept}`] : []),
    ]),
  };
}

/** The same with the traces of the cases. */
export function wholeEvidence(exploration: Exploration, style: TextStyle): Evidence {
  const { traces = [], ...evidence } = explorationEvidence(exploration, style);
  const cases = failingCases(exploration, exploration.outcome.operations?.cases ?? []);
  return {
    ...evidence,
    traces: [...cases.flatMap((one) => failureText(one, style.paint, style.width, false) ?? []), ...traces],
  };
}

/** The full report behind one of its checks, for a file. */
export function explorationDetails(exploration: Exploration, index: number): string {
  const found = exploration.outcome.operations?.cases[index];
  const shown = found ? caseExploration(exploration, found) : exploration;
  return verdictText(summarizeExploration(shown), wholeEvidence(shown, fileStyle), fileStyle);
}

/** The trace of one search. Unless `isTerminal`, a table of statements may exceed `width`. */
export function failureText(
  exploration: Exploration,
  paint: Paint,
  width: number,
  isTerminal: boolean,
): string | undefined {
  const { outcome, showPath } = exploration;
  const trace = briefTrace(outcome, showPath);
  const traceWidth = trace?.servers.size && !isTerminal ? Math.max(width, statementTableWidth) : width;
  return trace && traceLines(trace, exploration, paint, traceWidth).join("\n");
}

function traceLines(trace: ExploredTrace, exploration: Exploration, paint: Paint, width: number): readonly string[] {
  const options = {
    origin: trace.origin,
    firstRow: trace.startUp,
    isUndecided: exploration.outcome.verdict !== "violated",
    actionsHeading: "source",
    eventWidth: trace.servers.size > 0 ? Math.floor(width / 2.2) : undefined,
    avoidsBreaks: trace.servers.size > 0 && width < minStatementColumnsWidth ? "between words" : "within words",
  } as const;
  const { why, at, end } = traceRemarks(trace, exploration);
  const linesOf = (remarks: Readonly<Record<string, readonly string[]>>): readonly string[] =>
    Object.entries(remarks).flatMap(([label, lines]) =>
      lines.flatMap((line, index) => labelled(index === 0 ? label : "", line, width, paint.strong)),
    );
  const causeLines = linesOf({ why, at });
  const steps =
    options.isUndecided && trace.rows.length === 0
      ? [paint.warning(`? ${trace.title}`), ...causeLines]
      : formatDivergence(trace, { ...options, causeLines }, paint, width);
  return [...steps, ...linesOf({ end })];
}
