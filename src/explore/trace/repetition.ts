/** Finds the steps that a long run keeps repeating, and the timer that drives them. */
import { cached } from "../../base/support/index.ts";
import { isPoolTimer, type NodeTimer, runningTimers } from "../system/timer-keys.ts";
import type { RunStep } from "./run.ts";

const maxPeriod = 100;
const minRepeats = 5;

/** One round, as indexes of the steps. */
export interface Repetition {
  readonly start: number;
  readonly end: number;
  readonly timer?: NodeTimer | undefined;
}

const timerOf = ({ move: { kind, owner, argument }, before }: RunStep): NodeTimer | undefined =>
  kind === "timer" ? runningTimers([owner!], before).find(({ timer }) => timer === argument) : undefined;

/** Several timers may form no cycle. The result is then a round of the one that fires most. */
export function repetitionIn(steps: readonly RunStep[]): Repetition | undefined {
  const timers = steps.map(timerOf);
  const firings = busiestTimer(steps, timers);
  const timer = firings && timers[firings[0]!];
  const cycle = cycleIn(steps.map(({ label }, at) => timers[at]?.key ?? label.replace(/ #\d+| with random .*/g, "")));
  const isInCycle = cycle && timers.slice(cycle.start, cycle.end).some((one) => one?.key === timer?.key);
  if (!firings || isInCycle) return cycle && { ...cycle, timer };
  const [start, next] = firings as [number, number];
  const length = steps.slice(start, next).findIndex(({ move }) => move.kind === "advance");
  return { start, end: Math.min(length < 0 ? next : start + length, start + maxPeriod), timer };
}

/** The first round of the shortest cycle that fills at least half of the run. */
function cycleIn(kinds: readonly string[]): Repetition | undefined {
  for (let period = 1; period <= maxPeriod; period++)
    for (let at = period, start = 0; at < kinds.length; at++) {
      if (kinds[at] !== kinds[at - period]) start = at - period + 1;
      else if (at - start >= Math.max(minRepeats * period, kinds.length / 2)) return { start, end: start + period };
    }
  return undefined;
}

/** The steps of the second half of a run in which its most frequent timer fires. The user's timers come first. */
function busiestTimer(steps: readonly RunStep[], timers: readonly (NodeTimer | undefined)[]): number[] | undefined {
  const firings = new Map<string, number[]>();
  for (const [at, timer] of timers.entries())
    if (timer && at >= steps.length / 2 && !isPoolTimer(timer, steps[at]!.effects))
      cached(firings, timer.key, () => []).push(at);
  const rankOf = ([at]: number[]) => (timers[at!]!.site.isInPackage ? 0 : 2) + Number(timers[at!]!.repeats);
  return [...firings.values()]
    .filter(({ length }) => length >= minRepeats)
    .sort((one, other) => rankOf(other) - rankOf(one) || other.length - one.length)[0];
}
