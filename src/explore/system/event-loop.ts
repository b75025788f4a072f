/**
 * The event loop of one node: its timers, immediates and thread-pool tasks, and which of them Node could run next.
 *
 *     ┌─> timers ─> poll (answers, requests, tasks) ─> check (immediates) ─┐
 *     └────────────────────────────────────────────────────────────────────┘
 *
 * The phase matters only while an immediate is queued: without one, the loop may turn any number of times between two
 * steps. The values here are immutable.
 */
import { immediate, type NodeEffect } from "../runtime/index.ts";

interface RunningTimer {
  readonly timer: number;
  readonly delay: number;
  readonly due: number;
  /** A timeout of 0 is about as fast as a call, so it fires without waiting for other work, and moves the clock itself. */
  readonly isPrompt: boolean;
  /** Whether it must wait for the next check phase. */
  readonly isDeferred: boolean;
}

export interface EventLoop {
  /** In the order in which they fire. */
  readonly timers: readonly RunningTimer[];
  readonly immediates: readonly number[];
  readonly tasks: readonly number[];
  /** The task of a slow wait that the node's last step has started. */
  readonly newWait: number | undefined;
  /** Whether another wait of that step has overtaken it. */
  readonly isWaitOvertaken: boolean;
  /** Whether the loop is in its poll phase with an immediate queued. It then sees no new input until that has run. */
  readonly isPolling: boolean;
  /** The number of immediates that are left in the running check phase. Nothing else runs before them. */
  readonly checking: number;
  /** Count the check phases and the timeouts of 0 in a row, up to `maxSpins`. */
  readonly checks: number;
  readonly prompts: number;
  /** The time before which no immediate runs. */
  readonly resumesAt: number;
}

export type Phase = "start" | "timers" | "poll" | "check";

/**
 * A node that yields this often in a row is waiting for something. Its next turn then counts as a timer of 1 ms, so that
 * pending calls complete and time passes.
 */
export const maxSpins = 20;

export const emptyLoop: EventLoop = {
  timers: [],
  immediates: [],
  tasks: [],
  newWait: undefined,
  isWaitOvertaken: false,
  isPolling: false,
  checking: 0,
  checks: 0,
  prompts: 0,
  resumesAt: Number.NEGATIVE_INFINITY,
};

export interface LoopStep {
  readonly phase: Phase;
  /** The timer, immediate or task that the step runs. */
  readonly fired: number | undefined;
  readonly effects: readonly NodeEffect[];
  readonly now: number;
  /** The milliseconds that a timeout of 0 takes. */
  readonly minDelay: number;
  /** Whether anything keeps the process alive after the step, and whether it awaits a call. */
  readonly isAlive: boolean;
  readonly hasCalls: boolean;
  readonly isWaitOvertaken: boolean;
}

export function loopAfter(loop: EventLoop, step: LoopStep): EventLoop {
  const { phase, fired, effects, now } = step;
  if (loop === emptyLoop && !effects.some(({ kind }) => kind === "setTimer")) return loop;
  let { timers, immediates, tasks, prompts } = loop;
  let batch = phase === "check" ? immediates.slice(0, loop.checking || undefined) : [];
  if (phase === "timers" && !timers[0]!.isPrompt) prompts = 0;
  const remove = (id: number | undefined) => {
    timers = timers.filter(({ timer }) => timer !== id);
    [immediates, tasks, batch] = [without(immediates, id), without(tasks, id), without(batch, id)];
  };
  remove(fired);
  const isPrompt = prompts < maxSpins;
  let newWait: number | undefined;
  for (const effect of effects) {
    if (effect.kind === "setTimer" || effect.kind === "clearTimer") remove(effect.timer);
    if (effect.kind !== "setTimer") continue;
    const { timer, delay, task } = effect;
    if (effect.isShort) newWait = timer;
    if (task === immediate) immediates = [...immediates, timer];
    else if (task !== undefined) tasks = [...tasks, timer].sort((one, other) => one - other);
    else {
      const due = now + (delay || step.minDelay);
      const added = { timer, delay, due, isPrompt: isPrompt && delay === 0, isDeferred: phase === "timers" };
      timers = [...timers, added].sort((one, other) => one.due - other.due);
    }
  }
  if (timers.some((timer) => timer.isPrompt && !loop.timers.includes(timer))) prompts++;
  if (phase === "check" || immediates.length === 0) timers = timers.map((timer) => ({ ...timer, isDeferred: false }));
  const isPolling = phase === "poll" && immediates.length > 0;
  const isSpinning = phase === "check" && immediates.length > 0;
  const checks = isSpinning ? loop.checks + Number(batch.length === 0) : 0;
  // A process exits at the end of the turn in which only `unref`ed timers are left.
  const isInTurn = phase === "check" ? batch.length > 0 : phase !== "start" && immediates.length > 0;
  const hasExited = !step.isAlive && !isInTurn && !(phase === "timers" && timers.some(({ due }) => due <= now));
  if (hasExited || (timers.length + immediates.length + tasks.length === 0 && (prompts === 0 || !step.hasCalls)))
    return emptyLoop;
  const resumesAt = checks === maxSpins ? now + step.minDelay : emptyLoop.resumesAt;
  return {
    timers,
    immediates,
    tasks,
    newWait,
    isWaitOvertaken: step.isWaitOvertaken,
    isPolling,
    checking: batch.length,
    checks: checks % maxSpins,
    prompts,
    resumesAt,
  };
}

const without = (ids: readonly number[], id: number | undefined): number[] => ids.filter((other) => other !== id);

/** Whether the loop has been slowed down for yielding `maxSpins` times. */
export const isThrottled = ({ resumesAt, timers }: EventLoop): boolean =>
  Number.isFinite(resumesAt) || timers.some(({ delay, isPrompt }) => delay === 0 && !isPrompt);

/** The time from which the first timer can fire. */
export function firstTimerAt({ timers: [first], isPolling, checking }: EventLoop): number {
  if (!first || first.isDeferred || isPolling || checking > 0) return Number.POSITIVE_INFINITY;
  return first.isPrompt ? Number.NEGATIVE_INFINITY : first.due;
}

/** The earliest time for which the loop waits, apart from prompt timers. */
export const dueOf = ({ timers, immediates, resumesAt }: EventLoop): number =>
  Math.min(
    timers.find(({ isPrompt }) => !isPrompt)?.due ?? Number.POSITIVE_INFINITY,
    immediates.length > 0 ? resumesAt : Number.POSITIVE_INFINITY,
  );

export const shiftedLoop = (loop: EventLoop, by: number): EventLoop =>
  loop === emptyLoop
    ? loop
    : {
        ...loop,
        timers: loop.timers.map((timer) => ({ ...timer, due: timer.due + by })),
        resumesAt: loop.resumesAt + by,
      };

export const postponedLoop = (loop: EventLoop, postponed: number, by: number): EventLoop => ({
  ...loop,
  timers: loop.timers
    .map((timer) => (timer.timer === postponed ? { ...timer, due: timer.due + by } : timer))
    .sort((one, other) => one.due - other.due),
});

export function keyOfLoop(loop: EventLoop): string {
  if (loop === emptyLoop) return "";
  const { timers, immediates, tasks, newWait, isPolling, checking, checks, prompts, resumesAt } = loop;
  let key = `;${immediates};${tasks};${newWait} ${loop.isWaitOvertaken};${isPolling} ${checking} ${checks} ${prompts} ${resumesAt}`;
  for (const { timer, due, isPrompt, isDeferred } of timers) key += `;${timer} ${due} ${isPrompt} ${isDeferred}`;
  return key;
}
