/** Formats coverage as an lcov tracefile (see geninfo(1)), with one record per file. */
import { positionAt } from "../../base/source/index.ts";
import type { Coverage, CoveredPoint } from "../../checker/counterexample/index.ts";
import { lineCoverage } from "./model/coverage.ts";
import { printable } from "./text/escape.ts";

/** How often a branch was taken, or `-` if its decision was never reached. */
export type LcovBranch = number | "-";

interface LcovFunction {
  readonly name: string;
  /** lcov identifies functions by name, so duplicate names get this suffix. */
  readonly suffix: string | number;
  readonly line: number;
  readonly count: number;
}

interface LcovFile {
  readonly functions: readonly LcovFunction[];
  readonly decisions: readonly { readonly line: number; readonly branches: readonly LcovBranch[] }[];
  /** The count of each line. */
  readonly lines: ReadonlyMap<number, number>;
}

/**
 * Returns the tracefile for a model. `name` is the name of the configuration, and becomes the test name. Actions and
 * defines are reported as functions, and each condition as two branches, true and false. A line counts the points that
 * start on it.
 */
export function lcovText(name: string, coverage: Coverage, pathOf: (file: string) => string): string {
  return lineCoverage(coverage.points)
    .map(({ source, lines }) => {
      const points = coverage.points.filter(({ span }) => span.source === source);
      const functions = points
        .filter(({ kind }) => kind === "action" || kind === "define")
        .map((point) => ({ name: point.name ?? "", suffix: lineOf(point), line: lineOf(point), count: point.count }));
      const decisions = points
        .filter(({ truths }) => truths !== undefined)
        .map((point) => {
          const { count, truths = 0 } = point;
          return { line: lineOf(point), branches: count === 0 ? (["-", "-"] as const) : [truths, count - truths] };
        });
      return lcovRecord(name, pathOf(source.path), { functions, decisions, lines });
    })
    .join("");
}

const lineOf = ({ span }: CoveredPoint): number => positionAt(span.source, span.start).line;

export function lcovRecord(test: string, path: string, { functions, decisions, lines }: LcovFile): string {
  const records = [
    `TN:${`lockstep_${test}`.replace(/\W+/g, "_").replace(/_$/, "")}`,
    `SF:${printable(path)}`,
    ...functionRecords(functions),
    ...decisions.flatMap(({ line, branches }, block) =>
      branches.map((count, branch) => `BRDA:${line},${block},${branch},${count}`),
    ),
    ...totalRecords(
      "BR",
      decisions.flatMap(({ branches }) => branches),
    ),
    ...[...lines].map(([line, count]) => `DA:${line},${count}`),
    ...totalRecords("L", [...lines.values()]),
    "end_of_record",
  ];
  return `${records.join("\n")}\n`;
}

function functionRecords(functions: readonly LcovFunction[]): readonly string[] {
  const named = functions.map((one) => {
    const isUnique = functions.every((other) => other === one || other.name !== one.name);
    return { ...one, name: (isUnique ? one.name : `${one.name}:${one.suffix}`).replaceAll(",", ";") };
  });
  return [
    ...named.map(({ line, name }) => `FN:${line},${name}`),
    ...named.map(({ count, name }) => `FNDA:${count},${name}`),
    ...totalRecords(
      "FN",
      named.map(({ count }) => count),
    ),
  ];
}

/** The numbers of items found and hit. */
const totalRecords = (prefix: string, counts: readonly LcovBranch[]): readonly string[] => [
  `${prefix}F:${counts.length}`,
  `${prefix}H:${counts.filter((count) => count !== "-" && count > 0).length}`,
];
