/**
 * Formats coverage as an lcov tracefile (see geninfo(1)), with one record per file. Actions and defines are reported as
 * functions, and each condition as two branches, true and false. A line counts the points that start on it.
 */
import { positionAt } from "../../base/source/index.ts";
import type { Coverage, CoveredPoint } from "../../checker/counterexample/index.ts";
import { lineCoverage } from "./coverage.ts";
import { printable } from "./text/escape.ts";

/** Returns the tracefile. `name` is the name of the configuration, and becomes the test name. */
export function lcovText(name: string, coverage: Coverage): string {
  const test = name.replace(/\W+/g, "_").replace(/_$/, "");
  return lineCoverage(coverage.points)
    .map(({ source, lines }) => {
      const filePoints = coverage.points.filter(({ span }) => span.source === source);
      const records = [
        `TN:${test}`,
        `SF:${printable(source.path)}`,
        ...functionRecords(filePoints),
        ...branchRecords(filePoints),
      ];
      for (const [line, count] of lines) records.push(`DA:${line},${count}`);
      records.push(`LF:${lines.size}`, `LH:${[...lines.values()].filter((count) => count > 0).length}`);
      return `${[...records, "end_of_record"].join("\n")}\n`;
    })
    .join("");
}

const lineOf = ({ span }: CoveredPoint): number => positionAt(span.source, span.start).line;

/** lcov identifies functions by name, so duplicate names get their line number as a suffix. */
function functionRecords(points: readonly CoveredPoint[]): readonly string[] {
  const functions = points.filter(({ kind }) => kind === "action" || kind === "define");
  const named = functions.map((point) => {
    const isUnique = functions.every((other) => other === point || other.name !== point.name);
    return { point, name: (isUnique ? (point.name ?? "") : `${point.name}:${lineOf(point)}`).replaceAll(",", ";") };
  });
  return [
    ...named.map(({ point, name }) => `FN:${lineOf(point)},${name}`),
    ...named.map(({ point, name }) => `FNDA:${point.count},${name}`),
    `FNF:${functions.length}`,
    `FNH:${functions.filter(({ count }) => count > 0).length}`,
  ];
}

function branchRecords(points: readonly CoveredPoint[]): readonly string[] {
  const records: string[] = [];
  let hit = 0;
  const conditions = points.filter(({ truths }) => truths !== undefined);
  for (const [block, point] of conditions.entries()) {
    const { count, truths = 0 } = point;
    for (const [branch, times] of [truths, count - truths].entries()) {
      records.push(`BRDA:${lineOf(point)},${block},${branch},${count === 0 ? "-" : times}`);
      if (times > 0) hit += 1;
    }
  }
  return [...records, `BRF:${2 * conditions.length}`, `BRH:${hit}`];
}
