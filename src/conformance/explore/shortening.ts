/** Two ways to find a shorter failure than a known one. Each has a budget, in the unit of `effort.ts`. */
import type { Pausable } from "../search/index.ts";
import type { CheckedSystem } from "./checked-system.ts";
import { effortOf } from "./effort.ts";
import type { ExhaustiveSearch } from "./exhaustive-search.ts";
import type { Violated } from "./findings.ts";
import { Run } from "./run.ts";

/**
 * The search for a shortest failure may always spend `least`. It goes on up to `most` while its forecast stays below
 * `forecast`, which is higher because the last levels of a small system are cheaper than those in the middle.
 */
const searchBudget = { least: 200, most: 6000, forecast: 20_000 };
/** Omitting steps ends at either limit. */
const shrinkBudget = { steps: 50_000, effort: 3000 };

/**
 * Continues a breadth-first search towards a problem that is known to lie `depth` steps from the start, and returns the
 * first failure. Its forecast assumes that each remaining level costs as much as the current one.
 */
export function* findShortest(
  search: ExhaustiveSearch,
  { system }: CheckedSystem,
  depth: number,
): Pausable<Violated | undefined> {
  const { counts } = search;
  const start = effortOf(system, counts.states);
  let level = { depth: counts.depth, spentBefore: 0 };
  const work = search.run();
  for (let spent = 0; ; ) {
    const next = work.next();
    if (next.done) return next.value && "failure" in next.value ? next.value : undefined;
    if (counts.depth > level.depth) level = { depth: counts.depth, spentBefore: spent };
    spent = effortOf(system, counts.states) - start;
    const forecast = spent + (spent - level.spentBefore) * Math.max(0, depth - level.depth);
    if (spent > searchBudget.most || (spent > searchBudget.least && forecast > searchBudget.forecast)) return undefined;
    yield;
  }
}

/** Leaves out one step after the other, together with the steps that need it, as long as the run fails in the same way. */
export function* shrink(violated: Violated): Pausable<Violated> {
  const { checked } = violated.run;
  const { kind, node, source } = violated.failure;
  const maxEffort = effortOf(checked.system) + shrinkBudget.effort;
  let best = violated;
  let steps = 0;
  for (let omitted = best.run.steps.length - 1; omitted >= 0; omitted--) {
    if (steps >= shrinkBudget.steps || effortOf(checked.system) >= maxEffort) break;
    const run = new Run(checked);
    let failure = run.examine();
    for (const [at, label] of best.run.labels.entries()) {
      steps++;
      if (failure) break;
      if (at !== omitted && run.takeLabelled(label)) failure = run.examine();
      yield;
    }
    if (failure?.kind !== kind || failure.node !== node || failure.source?.line !== source?.line) continue;
    best = { failure, run };
    omitted = Math.min(omitted, run.steps.length);
  }
  return best;
}
