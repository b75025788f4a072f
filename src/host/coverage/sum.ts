/** Adds up the coverage that several processes measured for the same code. */
import type { CoveredFile, CoveredFunction, Hits } from "../../output/report/conformance/index.ts";

const add = (left: Hits, right: Hits): Hits => ({
  compared: left.compared + right.compared,
  cut: left.cut + right.cut,
});

/** The statements and branches of a function follow from its syntax, so both have the same. */
const addFunctions = (left: CoveredFunction, right: CoveredFunction): CoveredFunction => ({
  ...left,
  hits: add(left.hits, right.hits),
  created: left.created && right.created ? add(left.created, right.created) : (left.created ?? right.created),
  statements: left.statements.map((one, at) => ({ ...one, hits: add(one.hits, right.statements[at]!.hits) })),
  branches: left.branches.map((one, at) => {
    const other = right.branches[at]!;
    return { ...one, hits: add(one.hits, other.hits), reached: add(one.reached, other.reached) };
  }),
});

/** Returns one entry for each path. A function that some measurements lack did not run in them. */
export function sumOfCoverage(files: readonly CoveredFile[]): readonly CoveredFile[] {
  const paths = [...new Set(files.map(({ source }) => source.path))].sort();
  return paths.map((path) => {
    const copies = files.filter(({ source }) => source.path === path);
    const sums = new Map<string, CoveredFunction>();
    for (const one of copies.flatMap(({ functions }) => functions)) {
      const key = `${one.head.start} ${one.head.end}`;
      sums.set(key, sums.has(key) ? addFunctions(sums.get(key)!, one) : one);
    }
    const functions = [...sums.values()].sort((left, right) => left.head.start - right.head.start);
    return { source: copies[0]!.source, functions };
  });
}
