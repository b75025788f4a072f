/** Formats the coverage of an implementation by a lock-step search, as text, JSON and lcov. */
import { positionAt, type Source, type Span, spanText } from "../../../../base/source/index.ts";
import { type LcovBranch, lcovRecord } from "../../lcov.ts";
import { excerpt, formatLocation } from "../../text/diagnostics.ts";
import { printable } from "../../text/escape.ts";
import { count } from "../../text/numbers.ts";
import type { Paint } from "../../text/paint.ts";
import { wrap } from "../../text/width.ts";

/** How often some code ran. Each distinct call of `step` or `recover` is counted once in each search. */
export interface Hits {
  /** In steps that were compared with the model. Only these count as coverage. */
  readonly compared: number;
  /** In steps that a bound cut before they were compared. */
  readonly cut: number;
}

/** `operand` is the right side of `&&`, `||` or `??`. `true` and `false` are the arms of an `if` or `?:`. */
export type BranchKind = "true" | "false" | "operand" | "case" | "loop" | "catch";

type Range = Omit<Span, "source">;

export interface CoveredBranch {
  readonly kind: BranchKind;
  /** The statement or expression that branches. */
  readonly decision: Range;
  /** How often the decision was made. */
  readonly reached: Hits;
  /** The code to show: the condition of an `if` or `?:`, and otherwise the arm or its head. */
  readonly shown: Range;
  readonly hits: Hits;
}

/** A function's statements and branches exclude those of the functions inside it. */
export interface CoveredFunction {
  readonly name: string | undefined;
  /** From the start of the function to the start of its body. */
  readonly head: Range;
  readonly hits: Hits;
  /** How often the function was created, if that happens inside another function of the implementation. */
  readonly created?: Hits | undefined;
  readonly statements: readonly { readonly start: number; readonly hits: Hits }[];
  readonly branches: readonly CoveredBranch[];
}

export interface CoveredFile {
  readonly source: Source;
  readonly functions: readonly CoveredFunction[];
}

export interface CodeCoverage {
  readonly files: readonly CoveredFile[];
  /** Whether a violation or a limit ended a search early. */
  readonly isPartial: boolean;
  /** The process types that external programs implement, which V8 cannot measure. */
  readonly unmeasured: readonly string[];
}

const gapKinds = {
  true: "never true",
  false: "never false",
  operand: "never evaluated",
  case: "never taken",
  loop: "never entered",
  catch: "never entered",
} as const satisfies Record<BranchKind, string>;

interface Gap {
  readonly kind: (typeof gapKinds)[BranchKind] | "never called";
  readonly span: Span;
  readonly function: string | undefined;
  /** Whether a cut step ran this code. */
  readonly isCut: boolean;
}

/** Lists only root causes: code inside a branch or function that never ran is omitted. */
function gapsOf({ source, functions }: CoveredFile): readonly Gap[] {
  const gaps = functions.flatMap(({ name, head, hits, created, branches }): readonly Gap[] => {
    const gap = (kind: Gap["kind"], { start, end }: Range, { cut }: Hits): Gap => ({
      kind,
      span: { source, start, end: start + source.text.slice(start, end).trimEnd().length },
      function: name,
      isCut: cut > 0,
    });
    if (hits.compared === 0) return created?.compared === 0 ? [] : [gap("never called", head, hits)];
    return branches
      .filter((branch) => branch.hits.compared === 0 && branch.reached.compared > 0)
      .map((branch) => gap(gapKinds[branch.kind], branch.shown, branch.hits));
  });
  return gaps.toSorted((left, right) => left.span.start - right.span.start);
}

/** The highest count of the statements that start on each line. */
function linesOf({ source, functions }: CoveredFile): ReadonlyMap<number, number> {
  const lines = new Map<number, number>();
  const add = (start: number, { compared }: Hits) => {
    const { line } = positionAt(source, start);
    lines.set(line, Math.max(lines.get(line) ?? 0, compared));
  };
  for (const { head, hits, statements, branches } of functions) {
    add(head.start, hits);
    for (const statement of statements) add(statement.start, statement.hits);
    // genhtml requires a count for each line that has a branch.
    for (const { decision, reached } of branches) add(decision.start, reached);
  }
  return new Map([...lines].sort(([left], [right]) => left - right));
}

function totalsOf(files: readonly CoveredFile[]) {
  const ratio = (counts: readonly number[]) => ({
    covered: counts.filter((one) => one > 0).length,
    all: counts.length,
  });
  const functions = files.flatMap((file) => file.functions);
  return {
    branches: ratio(functions.flatMap(({ branches }) => branches.map(({ hits }) => hits.compared))),
    functions: ratio(functions.map(({ hits }) => hits.compared)),
    lines: ratio(files.flatMap((file) => [...linesOf(file).values()])),
  };
}

/** Without `listsGaps`, there is only the summary. The text has no trailing newline. */
export function codeCoverageText(coverage: CodeCoverage, listsGaps: boolean, paint: Paint, width: number): string {
  const { files, isPartial, unmeasured } = coverage;
  const totals = Object.entries(totalsOf(files)).map(([what, { covered, all }]) => {
    return `${count(covered)} of ${count(all)} ${what}`;
  });
  const caveats = [
    ...(isPartial ? ["the search ended early: a complete search may cover more"] : []),
    ...(unmeasured.length > 0 ? [`not measured: ${unmeasured.join(", ")} (external programs)`] : []),
    ...(files.length === 0 ? ["no code was found outside node_modules"] : []),
  ];
  const lines = [
    paint.strong(`coverage: ${totals.join(", ")}`),
    ...caveats.flatMap((text) => wrap(printable(text), width - 4, "  ").map((line) => `  ${paint.warning(line)}`)),
  ];
  for (const gap of listsGaps ? files.flatMap(gapsOf) : []) {
    lines.push("", `${paint.strong(formatLocation(gap.span))} ${paint.warning(gapMessage(gap))}`);
    lines.push(...excerpt(gap.span, paint, width, paint.warning));
  }
  return lines.join("\n");
}

function gapMessage({ kind, function: name, isCut }: Gap): string {
  const subject = kind === "never called" && name !== undefined ? `${printable(name)} is ` : "";
  return `${subject}${kind}${isCut ? ", except in cut steps" : ""}`;
}

/** Builds the `coverage` field of the JSON result. */
export function codeCoverageJson({ files, isPartial, unmeasured }: CodeCoverage): Readonly<Record<string, unknown>> {
  return {
    partial: isPartial,
    ...totalsOf(files),
    files: files.map((file) => ({ file: file.source.path, ...totalsOf([file]) })),
    unmeasured,
    gaps: files.flatMap(gapsOf).map(({ kind, span, function: name, isCut }) => {
      const end = positionAt(span.source, span.end);
      return {
        kind,
        ...(name === undefined ? {} : { name }),
        file: span.source.path,
        ...positionAt(span.source, span.start),
        endLine: end.line,
        endColumn: end.column,
        text: spanText(span),
        cut: isCut,
      };
    }),
  };
}

/** Returns the tracefile. `name` becomes its test name. */
export function codeCoverageLcov(name: string, { files }: CodeCoverage, pathOf: (file: string) => string): string {
  return files
    .map((file) => {
      const { source } = file;
      const decisions = new Map<Range, { line: number; branches: LcovBranch[] }>();
      for (const { decision, reached, hits } of file.functions.flatMap(({ branches }) => branches)) {
        const known = decisions.get(decision) ?? { line: positionAt(source, decision.start).line, branches: [] };
        decisions.set(decision, known);
        known.branches.push(reached.compared + hits.compared === 0 ? "-" : hits.compared);
      }
      const functions = file.functions.map(({ name: own, head, hits }) => {
        const { line, column } = positionAt(source, head.start);
        return { name: printable(own ?? "(anonymous)"), suffix: `${line}:${column}`, line, count: hits.compared };
      });
      return lcovRecord(name, pathOf(source.path), {
        functions,
        decisions: [...decisions.values()],
        lines: linesOf(file),
      });
    })
    .join("");
}
