/** Ways to find a shorter failure than a known one. Each has a budget, in the unit of `effort.ts`. */
import type { Pausable } from "../../base/row-search/index.ts";
import type { Failure } from "../outcome/violations.ts";
import { isRefusal } from "../stores/index.ts";
import type { CheckedSystem } from "../system/checked-system.ts";
import { Run } from "../trace/run.ts";
import { arrivalOf, isPause, withoutSlowWait } from "../trace/saved-failure.ts";
import { effortOf } from "./effort.ts";
import type { ExhaustiveSearch } from "./exhaustive-search.ts";
import type { Violated } from "./findings.ts";

/**
 * The search for a shortest failure may always spend `least`. It goes on up to `most` while its forecast stays below
 * `forecast`, which is higher because the last levels of a small system are cheaper than those in the middle.
 */
const searchBudget = { least: 200, most: 6000, forecast: 20_000 };
/** After a refused step, the result decides the verdict and not only the length of a trace, so the budget is much larger. */
export const refusalBudget: typeof searchBudget = { least: 15_000, most: 100_000, forecast: 100_000 };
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
  budget = searchBudget,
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
    if (spent > budget.most || (spent > budget.least && forecast > budget.forecast)) return undefined;
    yield;
  }
}

/** Leaves out one step after the other, together with the steps that need it, as long as the run fails in the same way. */
export function* shrink(violated: Violated): Pausable<Violated> {
  return yield* closePauses(yield* simplify(violated, (labels, at) => [labels.toSpliced(at, 1)]));
}

/**
 * Lets each paused request run in one piece, at its start or else at its end, and each slow wait end at once, unless the
 * failure needs the overlap.
 */
export const closePauses = (violated: Violated): Pausable<Violated> =>
  simplify(violated, (labels, at) => {
    const label = labels[at]!;
    if (isPause(label)) return [labels.with(at, arrivalOf(label)), labels.toSpliced(at, 1)];
    return withoutSlowWait(label) === label ? [] : [labels.with(at, withoutSlowWait(label))];
  });

/** Tries the variants for each label, from the last to the first, and keeps those that are no longer and fail in the same way. */
function* simplify(
  violated: Violated,
  variantsAt: (labels: readonly string[], at: number) => readonly (readonly string[])[],
): Pausable<Violated> {
  const { checked } = violated.run;
  // A skip was checked only in its own run. In a variant, it might leave out a poll that finds something.
  if (violated.run.steps.some(({ move }) => move.kind === "skip")) return violated;
  const { kind, node, source } = violated.failure;
  const maxEffort = effortOf(checked.system) + shrinkBudget.effort;
  let best = violated;
  let { labels } = best.run;
  let steps = 0;
  for (let at = labels.length - 1; at >= 0; at = Math.min(at, labels.length) - 1)
    for (const variant of variantsAt(labels, at)) {
      if (steps >= shrinkBudget.steps || effortOf(checked.system) >= maxEffort) return best;
      const run = new Run(checked);
      const failure = yield* failureAlong(run, variant);
      steps += labels.length;
      if (failure?.kind !== kind || failure.node !== node || failure.source?.line !== source?.line) continue;
      if (run.steps.length > best.run.steps.length) continue;
      best = { ...best, failure, run };
      labels = run.labels;
      break;
    }
  return best;
}

/** Takes those of the steps that are possible, up to the first failure. A refused step must not replace a known failure. */
function* failureAlong(run: Run, labels: readonly string[]): Pausable<Failure | undefined> {
  try {
    let failure = run.examine();
    for (const label of labels) {
      if (failure) break;
      if (run.takeLabelled(label)) failure = run.examine();
      yield;
    }
    return failure;
  } catch (problem) {
    if (isRefusal(problem)) return undefined;
    throw problem;
  }
}
