/**
 * A failing run with less of everything: fewer faults, fewer clients and operations, an earlier end, as long as the same rule is
 * broken. It is the same for a seed each time, since only runs are counted and no clock is asked.
 */

import type { Pausable } from "../lockstep/index.ts";
import type { SimulatedRun } from "./run.ts";
import type { RunPlan } from "./run-plan.ts";
import type { WalkOutcome } from "./walk.ts";

/** Runs that are tried, and what they may cost together. */
const mostTries = 600;
const mostSteps = 60_000;
/** With less to draw, everything is drawn otherwise: of a few ways, one may lead to the same mistake. */
const variants = [0, 1, 2, 3];

export interface Shortened {
  readonly plan: RunPlan;
  readonly run: SimulatedRun;
}

export function* shortened(first: Shortened, runWith: (plan: RunPlan) => Pausable<SimulatedRun>): Pausable<Shortened> {
  let best = first;
  let tries = 0;
  let steps = 0;
  const isOver = () => tries >= mostTries || steps > mostSteps;
  const isAlike = ({ violation }: SimulatedRun): boolean =>
    violation?.kind === first.run.violation?.kind && violation?.rule === first.run.violation?.rule;
  function* attemptOne(changes: Partial<RunPlan>): Pausable<boolean> {
    if (isOver()) return false;
    tries++;
    const plan = { ...best.plan, ...changes };
    const run = yield* runWith(plan);
    steps += run.steps;
    if (!isAlike(run)) return false;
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
    yield* leaveOut(
      () => best.plan.faults,
      (faults) => attempt({ faults }),
    );
    for (const none of [
      { loss: 0 },
      { duplication: 0 },
      { lateness: 0 },
      { reordering: false },
      { drift: undefined },
    ] as const)
      if (isLess(none, best.plan)) yield* attempt(none);
    for (const name of ["clients", "operations"] as const)
      for (let step = best.plan[name] >> 1; step > 0; step >>= 1)
        while (best.plan[name] > step && (yield* attempt({ [name]: best.plan[name] - step })));
    while (best.plan.calm > 1 && (yield* attempt(sooner(best))));
    if (sizeOf(best.plan) === size) break;
  }
  return best;
}

/** Nothing after the end can have mattered; and perhaps it need not have taken so long. */
function sooner({ plan, run: { violation } }: Shortened): Partial<RunPlan> {
  const calm = Math.min(plan.calm, violation?.at ?? plan.calm) / 2;
  return { calm, faults: plan.faults.map((fault) => ({ ...fault, at: fault.at / 2 })) };
}

/** Ever smaller parts of a list (Zeller and Hildebrandt's `ddmin`). */
function* leaveOut<Item>(
  list: () => readonly Item[],
  attempt: (less: readonly Item[]) => Pausable<boolean>,
): Pausable<void> {
  for (let size = list().length; size > 0; size >>= 1)
    for (let at = 0; at < list().length; ) if (!(yield* attempt(list().toSpliced(at, size)))) at += size;
}

/** Steps that are taken to shorten a way beside the model: each looks at all that could happen. */
const mostRetraced = 6000;

/** A way that ends in the same kind of violation, with less on it. */
export function* shortenedWay(
  first: WalkOutcome,
  retrace: (way: readonly string[]) => Pausable<WalkOutcome>,
): Pausable<WalkOutcome> {
  let best = first;
  let retraced = 0;
  function* attempt(way: readonly string[]): Pausable<boolean> {
    if (retraced > mostRetraced) return false;
    const walk = yield* retrace(way);
    retraced += walk.way.length + 1;
    const isAlike = walk.violation?.kind === first.violation?.kind && walk.violation?.rule === first.violation?.rule;
    if (!isAlike || walk.way.length >= best.way.length) return false;
    best = walk;
    return true;
  }
  for (let before = Number.POSITIVE_INFINITY; best.way.length < before && retraced <= mostRetraced; ) {
    before = best.way.length;
    yield* leaveOut(() => best.way, attempt);
  }
  return best;
}

const isLess = (changes: Partial<RunPlan>, plan: RunPlan): boolean =>
  Object.entries(changes).some(([name, value]) => plan[name as keyof RunPlan] !== value);

const sizeOf = (plan: RunPlan): string => JSON.stringify(plan);
