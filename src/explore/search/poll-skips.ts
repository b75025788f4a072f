/**
 * Skips polls in a long idle stretch, by postponing their timers for whole periods. A skip lasts at most a minute, and
 * ends before any other timer, timeout or expiry. The polls after it are run ahead of time, and the skip is used only
 * if they are idle too. So the poll that finds a job runs at the same time as without skips.
 *
 * Code may count its polls. So skips begin late, and a failure of `atUntil` after a skip of the user's own timers is
 * looked for again without such skips.
 */

import type { Settings } from "../scenario/options.ts";
import { isRefusal } from "../stores/index.ts";
import type { CheckedSystem } from "../system/checked-system.ts";
import { skipMove } from "../system/moves.ts";
import type { NodeColumn, NodeMove } from "../system/node-column.ts";
import { columns, type Row } from "../system/rows.ts";
import { isPackageTimer, timerKey } from "../system/timer-keys.ts";
import { lastStepOf, type Step } from "../trace/step-changes.ts";
import { type Stretch, stretchAfter } from "./idle-rounds.ts";

/**
 * Skips begin after this many idle rounds. Those of a package's timers begin earlier, once the stretch has lasted longer
 * than a loop that counts its retries usually does.
 */
const skipsAfter = { rounds: 500, packageRounds: 50, packageMs: 120_000 };
const maxSkipMs = 60_000;
/** A timer is known to poll, or to be a timeout that each poll clears, after it has done so this often. */
const minRepeats = 3;
/** A timer that would not fire this often during a skip is not worth postponing, and ends the skip instead. */
const minPeriods = 4;
const maxStepsAfterSkip = 500;

export interface Skip {
  /** The skip, and the rounds after it. It is empty if no polls are skipped. */
  readonly moves: readonly NodeMove[];
  /** The stretch with which the run goes on. */
  readonly stretch: Stretch;
}

/** The time up to which a run is known to go on: `until`, or the end of a pause. It may be infinite. */
const horizonOf = ({ system }: CheckedSystem, { until }: Settings, row: Row): number =>
  Math.min(until, system.pauses.endIn(row));

/** The default depth limit stops runs without an end. Idle rounds do not count towards it if `until` ends them. */
export const uncountedSteps = ({ maxDepth, until }: Settings, { idleSteps }: Stretch): number =>
  maxDepth === undefined && Number.isFinite(until) ? idleSteps : 0;

/** Call it between two rounds. It overwrites `system.enabled`. */
export function skipFrom(checked: CheckedSystem, settings: Settings, row: Row, stretch: Stretch): Skip {
  const { system, plan } = checked;
  const now = system.timeOf(row);
  const horizon = horizonOf(checked, settings, row);
  const isLong = stretch.idleRounds >= skipsAfter.rounds;
  const mayBegin =
    isLong || (stretch.idleRounds >= skipsAfter.packageRounds && now - stretch.since >= skipsAfter.packageMs);
  if (!mayBegin || stretch.last !== "idle" || now < stretch.skipsFrom || !Number.isFinite(horizon))
    return { moves: [], stretch };
  // No pause can begin within a skip. So skips are much shorter than a pause, and a round lies between two of them.
  const mayPause = system.pauses.hasBudget(row);
  const span = Math.min(maxSkipMs, now - stretch.since, mayPause ? settings.maxPause / 10 : maxSkipMs);
  const timers = system.nodes.flatMap((node) => {
    const value = node.valueIn(row);
    const isPaused = system.pauses.startOf(row, node.index) !== undefined;
    return value.loop.timers.flatMap(({ timer, due, delay }) => {
      if (due <= now) return [];
      const key = timerKey(node, value, timer);
      const isUsers = !isPackageTimer(value, timer);
      const mayMove = !isPaused && delay > 0 && (!isUsers || (isLong && plan.skipsUserPolls));
      const [polled, cleared] = [stretch.polled.get(key) ?? 0, stretch.cleared.get(key) ?? 0];
      const polls = mayMove && polled >= Math.max(minRepeats, cleared) && delay * minPeriods <= span;
      const isTimeout = mayMove && cleared >= Math.max(minRepeats, polled + 1);
      return { node: node.index, timer, due, delay, isUsers, polls, isTimeout };
    });
  });
  const end = Math.min(
    horizon,
    now + span,
    system.scheduling?.dueAfter(row, now) ?? horizon,
    system.scheduling?.expiryAfter(row, now) ?? horizon,
    ...timers.flatMap(({ due, polls, isTimeout }) => (polls || isTimeout ? [] : due)),
  );
  const moved = timers
    .map((timer) => ({ ...timer, by: (Math.ceil((end - timer.due) / timer.delay) - 1) * timer.delay }))
    .filter(({ polls, by }) => polls && by > 0);
  if (moved.length === 0) return { moves: [], stretch };
  const longest = Math.max(...moved.map(({ by }) => by));
  const timeouts = timers.filter(({ isTimeout }) => isTimeout).map((timer) => ({ ...timer, by: longest }));
  const skip = skipMove<NodeColumn>(
    [...moved, ...timeouts].map(({ node, timer, due, by }) => ({ node, timer, due, by })),
  );
  const after = idleMovesAfter(checked, row, skip, stretch, Math.max(...moved.map(({ due, by }) => due + by)));
  // Running ahead in vain costs a replay of the whole run, so each further try waits twice as long.
  if (!after) {
    const { failedSkips } = stretch;
    const skipsFrom = now + (end - now) * 2 ** failedSkips;
    return { moves: [], stretch: { ...stretch, failedSkips: failedSkips + 1, skipsFrom } };
  }
  checked.polling.hasSkipped = true;
  checked.polling.hasSkippedUserPolls ||= moved.some(({ isUsers }) => isUsers);
  return mayPause ? { ...after, stretch: { ...after.stretch, skipsFrom: end } } : after;
}

/** Takes a skip, and the rounds up to the time `end`. Undefined if one of them is not idle, or fails. */
function idleMovesAfter(
  checked: CheckedSystem,
  start: Row,
  skip: NodeMove,
  first: Stretch,
  end: number,
): Skip | undefined {
  const { system } = checked;
  const [moves, rows] = [[] as NodeMove[], [] as Row[]];
  let [row, stretch, round] = [start, first, [] as Step[]];
  try {
    for (let move: NodeMove | undefined = skip; moves.length < maxStepsAfterSkip; ) {
      const after = system.newRow();
      checked.apply(row, move!, 0, after);
      moves.push(move!);
      if (move !== skip) round.push(lastStepOf(system, row, move!, after));
      row = after;
      if (row[columns.violation] !== 0) return undefined;
      rows.push(row);
      system.enabled.list(row);
      const enabled = system.enabled.moves.slice(0, system.enabled.regularCount);
      move =
        enabled.find(({ owner, kind }) => owner && kind !== "timer") ?? enabled.find(({ kind }) => kind !== "resume");
      if ((move && move !== system.clock.advance) || round.length === 0) continue;
      stretch = stretchAfter(system, stretch, round);
      round = [];
      if (stretch.last !== "idle") return undefined;
      // A poll that finds something runs too late after a skip, so the conditions must see only idle rounds.
      if (!move || system.timeOf(row) >= end)
        return rows.some((one) => checked.examine(one)) ? undefined : { moves, stretch };
    }
  } catch (problem) {
    // If the run without the skip has the same problem, the search meets it there.
    if (!isRefusal(problem)) throw problem;
  }
  return undefined;
}
