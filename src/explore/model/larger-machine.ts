/** Follows a rejected run again with larger values of the parameters in `grow`, which may be all that it needs. */

import type { Pausable } from "../../base/row-search/index.ts";
import { type FittedMachine, ModelLimit, Refitted } from "../../traces/logs/index.ts";
import { type Instance, InstanceFollower, NearestStatesFailed, type Transition } from "./instance.ts";
import { ProjectionReader } from "./projections.ts";
import type { Rule } from "./rules.ts";

interface Context {
  /** The transition by which each instance was first reached. */
  readonly origins: ReadonlyMap<Instance, Transition>;
  readonly rules: readonly Rule[];
  readonly isKeyed: boolean;
}

/** The first known run of a key that ends in a transition. It leaves out the cycles of the real run. */
function runTo(last: Transition, { origins }: Context): readonly Transition[] {
  const run = [last];
  for (const { before } of run) if (typeof before === "object") run.push(origins.get(before)!);
  return run.reverse();
}

/** Returns the first of some machines that allows a transition, and the run of its key before it. */
export function* firstAllowing(
  machines: readonly FittedMachine[],
  rejected: Transition,
  context: Context,
): Pausable<FittedMachine | undefined> {
  const run = runTo(rejected, context);
  for (const fitted of machines) if (yield* allows(fitted, run, context)) return fitted;
  return undefined;
}

/**
 * Returns a larger machine that allows the transition which `fitted` rejects, and the run of its key before it. Otherwise
 * returns the largest value that it has tried for each parameter.
 */
export function* allowingMachine(
  fitted: FittedMachine,
  rejected: Transition,
  context: Context,
): Pausable<FittedMachine | Map<string, number>> {
  const run = runTo(rejected, context);
  const states = typeof rejected.before === "object" ? rejected.before.states.slice(0, 1) : [];
  const tried = new Map<string, number>();
  for (const larger of fitted.larger(states, rejected.projection?.values ?? [])) {
    if (yield* allows(larger, run, context)) return larger;
    for (const { name, to } of larger.lifted) tried.set(name, Math.max(to, tried.get(name) ?? to));
  }
  return tried;
}

function* allows(fitted: FittedMachine, run: readonly Transition[], { rules, isKeyed }: Context): Pausable<boolean> {
  for (let findsAll = false; ; ) {
    const reader = new ProjectionReader(fitted, new Map());
    const follower = new InstanceFollower(fitted, rules, undefined, findsAll);
    try {
      let { before } = run[0]!;
      for (const { projection } of run) {
        const after = yield* follower.follow(
          { before, projection: projection && reader.translated(projection) },
          isKeyed,
        );
        if (after !== "ended" && !("states" in after)) return false;
        before = after === "ended" ? undefined : after;
      }
      return true;
    } catch (problem) {
      if (problem instanceof ModelLimit) return false;
      if (problem instanceof NearestStatesFailed) findsAll = true;
      else if (!(problem instanceof Refitted)) throw problem;
    }
  }
}
