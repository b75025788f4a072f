/**
 * Shrinks a failing run: fewer faults, clients and operations, and an earlier end, as long as the same rule is
 * violated. The result is deterministic for a seed, because the budget counts runs and steps rather than time.
 */

import type { Pausable } from "../../base/row-search/index.ts";
import type { RunPlan } from "./run-plan.ts";
import type { SimulatedRun } from "./run-types.ts";
import type { WalkOutcome } from "./walk.ts";

/** The maximum number of runs to try, and of steps across all of them. */
const maxTries = 600;
const maxSteps = 60_000;
/** A smaller plan changes all later random choices, so try several variants: one of them may still hit the same bug. */
const variants = [0, 1, 2, 3];

export interface FailingRun {
  readonly plan: RunPlan;
  readonly run: SimulatedRun;
}

export function* shrinkRun(
  first: FailingRun,
  runWith: (plan: RunPlan) => Pausable<SimulatedRun>,
): Pausable<FailingRun> {
  let best = first;
  let tries = 0;
  let steps = 0;
  const isOver = () => tries >= maxTries || steps > maxSteps;
  const isSameViolation = ({ violation }: SimulatedRun): boolean =>
    violation?.kind === first.run.violation?.kind && violation?.rule === first.run.violation?.rule;
  function* attemptOne(changes: Partial<RunPlan>): Pausable<boolean> {
    if (isOver()) return false;
    tries++;
    const plan = { ...best.plan, ...changes };
    const run = yield* runWith(plan);
    steps += run.steps;
    if (!isSameViolation(run)) return false;
    best = { plan, run };
    return true;
  }
  function* attempt(changes: Partial<RunPlan>): Pausable<boolean> {
    const { variant } = best.plan;
    for (const one of [variant, ...variants.filter((other) => other !== variant)])
      if (yield* attemptOne({ ...changes, variant: one })) return true;
    return false;
  }

  for (let before = -1; before !== tries && !isOver(); ) {
    const size = sizeOf(best.plan);
    before = tries;
    yield* removeChunks(
      () => best.plan.faults,
      (faults) => attempt({ faults }),
    );
    for (const none of [
      { loss: 0 },
      { duplication: 0 },
      ...(best.plan.replay ? [{ replay: 0 }] : []),
      ...(best.plan.changes ? [{ changes: 0 }] : []),
      { lateness: 0 },
      { reordering: false },
      { drift: undefined },
    ] as const)
      if (isLess(none, best.plan)) yield* attempt(none);
    for (const name of ["changes", "clients", "operations"] as const) {
      const count = () => best.plan[name] ?? 0;
      for (let step = count() >> 1; step > 0; step >>= 1)
        while (count() > step && (yield* attempt({ [name]: count() - step })));
    }
    while (best.plan.calm > 1 && (yield* attempt(halveTimes(best))));
    if (sizeOf(best.plan) === size) break;
  }
  return best;
}

/** Halves the times in a plan. Nothing after the violation mattered, and the violation may be reachable sooner. */
function halveTimes({ plan, run: { violation } }: FailingRun): Partial<RunPlan> {
  const calm = Math.min(plan.calm, violation?.at ?? plan.calm) / 2;
  return { calm, faults: plan.faults.map((fault) => ({ ...fault, at: fault.at / 2 })) };
}

/** Tries to remove ever smaller chunks of a list (Zeller and Hildebrandt's `ddmin`). */
function* removeChunks<Item>(
  list: () => readonly Item[],
  attempt: (less: readonly Item[]) => Pausable<boolean>,
): Pausable<void> {
  for (let size = list().length; size > 0; size >>= 1)
    for (let at = 0; at < list().length; ) if (!(yield* attempt(list().toSpliced(at, size)))) at += size;
}

/** The maximum number of steps to replay when shrinking a model-driven run. */
const maxReplayedSteps = 6000;
/** A step whose event was chosen first runs no other event, and so counts as less. */
const chosenStepCost = 0.5;

/** Shrinks the path of a model-driven run, keeping the same kind of violation. */
export function* shrinkPath(
  first: WalkOutcome,
  replay: (path: WalkOutcome["path"]) => Pausable<WalkOutcome>,
): Pausable<WalkOutcome> {
  let best = first;
  let replayedSteps = 0;
  function* attempt(path: WalkOutcome["path"]): Pausable<boolean> {
    if (replayedSteps > maxReplayedSteps) return false;
    const walk = yield* replay(path);
    replayedSteps += walk.path.reduce((sum, { event }) => sum + (event === undefined ? 1 : chosenStepCost), 1);
    const isSameViolation =
      walk.violation?.kind === first.violation?.kind && walk.violation?.rule === first.violation?.rule;
    if (!isSameViolation || walk.path.length >= best.path.length) return false;
    best = walk;
    return true;
  }
  const needed = first.path.filter(({ event, isIdle }) => event === undefined || !isIdle);
  if (needed.length < first.path.length) yield* attempt(needed);
  for (let before = Number.POSITIVE_INFINITY; best.path.length < before && replayedSteps <= maxReplayedSteps; ) {
    before = best.path.length;
    yield* removeChunks(() => best.path, attempt);
  }
  return best;
}

const isLess = (changes: Partial<RunPlan>, plan: RunPlan): boolean =>
  Object.entries(changes).some(([name, value]) => plan[name as keyof RunPlan] !== value);

const sizeOf = (plan: RunPlan): string => JSON.stringify(plan);
