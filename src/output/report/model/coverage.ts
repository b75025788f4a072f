/** Formats coverage as text and JSON: the totals, and each gap with its source line highlighted. */
import { positionAt, type Source } from "../../../base/source/index.ts";
import type { Coverage, CoveredPoint, Gap } from "../../../checker/counterexample/index.ts";
import { excerpt, formatLocation } from "../text/diagnostics.ts";
import { count, plural } from "../text/numbers.ts";
import type { Paint } from "../text/paint.ts";

const maxShown = 50;

interface LineCoverage {
  readonly source: Source;
  /**
   * Evaluation counts by 1-based line number: the highest count of any point that starts on the line. Lines without
   * code are absent.
   */
  readonly lines: ReadonlyMap<number, number>;
}

/** Groups coverage points by file and by the line on which they start. */
export function lineCoverage(points: readonly CoveredPoint[]): readonly LineCoverage[] {
  const files = new Map<Source, Map<number, number>>();
  for (const { span, count: times } of points) {
    const lines = files.get(span.source) ?? new Map<number, number>();
    files.set(span.source, lines);
    const { line } = positionAt(span.source, span.start);
    lines.set(line, Math.max(lines.get(line) ?? 0, times));
  }
  return [...files].map(([source, lines]) => ({
    source,
    lines: new Map([...lines].sort(([left], [right]) => left - right)),
  }));
}

interface Ratio {
  readonly covered: number;
  readonly all: number;
}

interface CoverageTotals {
  readonly lines: Ratio;
  /** The coverage of expressions and statements. */
  readonly parts: Ratio;
  /** Boolean expressions. One is covered if it was true at least once. */
  readonly conditions: Ratio;
}

function coverageTotals({ points }: Coverage): CoverageTotals {
  const counts = lineCoverage(points).flatMap(({ lines }) => [...lines.values()]);
  const inside = points.filter(({ kind }) => kind === "expression" || kind === "statement");
  const conditions = points.filter(({ truths }) => truths !== undefined);
  return {
    lines: { covered: counts.filter((times) => times > 0).length, all: counts.length },
    parts: { covered: inside.filter((point) => point.count > 0).length, all: inside.length },
    conditions: { covered: conditions.filter(({ truths = 0 }) => truths > 0).length, all: conditions.length },
  };
}

/** The wording of the coverage report without layout, shared by the terminal and the web UI. */
export function coverageContent(coverage: Coverage) {
  const totals = coverageTotals(coverage);
  const of = ({ covered, all }: Ratio): string => `${count(covered)} of ${count(all)}`;
  const { gaps, states, isPartial } = coverage;
  return {
    summary: `${of(totals.lines)} lines, ${of(totals.parts)} expressions and statements, ${of(totals.conditions)} conditions true`,
    caveat:
      isPartial && gaps.length > 0 && `only ${plural(states, "state")} explored: a complete search may cover more`,
    gaps: gaps.map((gap) => ({ ...gap, message: gapMessage(gap) })),
  };
}

/** Formats the coverage report for the terminal, without a trailing newline. */
export function coverageText(coverage: Coverage, paint: Paint, width: number): string {
  const { summary, caveat, gaps } = coverageContent(coverage);
  const lines = [paint.strong(`coverage: ${summary}`)];
  if (caveat) lines.push(`  ${paint.warning(caveat)}`);
  for (const gap of gaps.slice(0, maxShown)) {
    lines.push("", `${paint.strong(formatLocation(gap.span))} ${paint.warning(gap.message)}${lineRangeSuffix(gap)}`);
    lines.push(...excerpt(gap.span, paint, width, paint.warning));
  }
  if (gaps.length > maxShown) lines.push("", `… and ${count(gaps.length - maxShown)} more`);
  return lines.join("\n");
}

function gapMessage({ kind, name }: Gap): string {
  if (name === undefined) return kind;
  return kind === "never true" ? `never true: ${name} is never taken` : `${name} is ${kind}`;
}

function lineRangeSuffix({ span }: Gap): string {
  const last = positionAt(span.source, span.end).line;
  return last > positionAt(span.source, span.start).line ? ` (to line ${last})` : "";
}

/** Builds the `coverage` field of a JSON result. */
export function coverageJson(coverage: Coverage): Readonly<Record<string, unknown>> {
  return {
    states: coverage.states,
    partial: coverage.isPartial,
    ...coverageTotals(coverage),
    gaps: coverage.gaps.map(({ kind, span, name }) => {
      const { line, column } = positionAt(span.source, span.start);
      const end = positionAt(span.source, span.end);
      return {
        kind,
        ...(name === undefined ? {} : { name }),
        file: span.source.path,
        line,
        column,
        endLine: end.line,
        endColumn: end.column,
      };
    }),
  };
}
