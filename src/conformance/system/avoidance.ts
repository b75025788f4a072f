/**
 * Decides what to avoid of a failed run. That is normally its last step, after the call that led there. But the positions that only this step leads to
 * could then hide another bug, so the step stays if something narrower prevents the failure:
 *
 * 1. The failure needs an overlap or a killed start. That is avoided, and its calls are still made in the plain way.
 * 2. The failure needs a detour. If `unlock` forgets to reset a count, the `login` after it fails at the initial position,
 *    where it is otherwise right. So the `unlock` that returns there is avoided.
 * 3. Only the answer is wrong, and the system shows the right change. The call is still made, but its answer is ignored.
 */
import { culpritIn, withoutRoute } from "./avoided-steps.ts";
import { type Call, callKey, callText, isOverlap, membersOf } from "./calls.ts";
import type { FailedRun, RunStep } from "./driver.ts";
import { showsView } from "./observation.ts";
import type { Positions } from "./positions.ts";

/** Makes calls on a new system, and returns the run if it fails. */
export type Repeat = (calls: readonly Call[], like: FailedRun) => Promise<FailedRun | undefined>;

/** What a check leaves out from now on. */
export interface Avoided {
  /** Such as `refund after pay(Voucher)`, or `put(1) with remove(1)`. */
  readonly text: string;
  /** `position`: a plain call, so also the positions that only it leads to. `part`: one of the narrower things. */
  readonly extent: "position" | "part" | "everywhere";
}

/** Whether a failure needs an overlap or a killed start. */
export const needsTiming = ({ calls }: FailedRun): boolean =>
  calls.some(({ call }) => isOverlap(call) || call.killedAt);

/** The run must have a step. */
export async function avoid(run: FailedRun, positions: Positions, repeat: Repeat): Promise<Avoided> {
  const textOf = ({ call, from }: RunStep): string => {
    const arrival = isOverlap(call) || call.killedAt ? undefined : positions.avoided.arrivalAt(from.candidates).at(-1);
    const text = stepText(call, (one) => callText(one, positions.machine));
    return arrival ? `${text} after ${callText(arrival, positions.machine)}` : text;
  };
  const leaveOut = (step: RunStep, extent: Avoided["extent"]): Avoided => {
    positions.avoided.add(step);
    return { text: textOf(step), extent };
  };
  if (needsTiming(run)) return leaveOut(culpritIn(run.calls)!, "part");
  const [last, { cause }] = [run.calls.at(-1)!, run];
  const calls = run.calls.map(({ call }) => (call === last.call ? { ...call, skipsShows: false } : call));
  const detour = detourIn(run.calls, positions);
  if (detour) {
    const direct = await repeat(calls.toSpliced(detour.start, detour.length), run);
    if (!direct) return leaveOut(run.calls[detour.end]!, "part");
    // A failure at an earlier step is another bug, which must stay.
    if (direct.calls.length === calls.length - detour.length) return avoid(direct, positions, repeat);
  }
  const [outcome, other] = cause.kind === "difference" && !cause.ends && !cause.observation.view ? cause.expected : [];
  if (!outcome || other || showsView(last.from.view, outcome)) return leaveOut(last, "position");
  positions.avoided.add(last, { onlyAnswer: true });
  if (await repeat(calls, run)) return leaveOut(last, "position");
  return { text: `the answer of ${textOf(last)}`, extent: "part" };
}

/** Avoids the actions of a failure with all arguments at all positions. */
export function avoidEverywhere(run: FailedRun, positions: Positions): Avoided {
  const culprit = culpritIn(run.calls)!;
  positions.avoided.add(culprit, { everywhere: true });
  return { text: stepText(culprit.call, ({ handled }) => handled.action.name), extent: "everywhere" };
}

export const stepText = (step: Call, textOf: (call: Call) => string): string =>
  membersOf(step)
    .map((call) => `${call.killedAt ? "a killed " : ""}${textOf(call)}`)
    .join(" with ");

/**
 * Finds the latest step `end` whose position is also reached without `length` steps from `start` on. A step that repeats
 * an earlier one does not count, since the run itself has needed that.
 */
function detourIn(steps: readonly RunStep[], positions: Positions) {
  const keys = steps.map(
    ({ from, call }) => `${withoutRoute(from)} ${membersOf(call).map((one) => callKey(one, positions.machine))}`,
  );
  for (let end = steps.length - 2; end >= 0; end--)
    for (let start = 0; start <= end && keys.indexOf(keys[end]!) === end; start++) {
      const [{ from }, key] = [steps[start]!, withoutRoute(steps[end + 1]!.from)];
      if (withoutRoute(from) === key) return { start, end, length: end - start + 1 };
      const move = withoutRoute(from) !== withoutRoute(steps[end]!.from) && positions.move(from, steps[end]!.call);
      if (move && "call" in move && move.outcomes.every((one) => withoutRoute(one) === key))
        return { start, end, length: end - start };
    }
  return undefined;
}
