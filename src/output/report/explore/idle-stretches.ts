/**
 * Replaces each stretch of a long trace in which nodes only poll with one step. The outcome and its JSON keep every step.
 *
 * A step of the user's code is left out if it repeats an earlier one and changes only timestamps. A statement of a package is
 * left out unless it runs the user's code, or changes a row or a key that the user's code is concerned with, such as a job.
 */
import {
  isMoreThanTime,
  type SourceLine,
  type TraceChange,
  type TraceEvent,
  type TraceStep,
  withoutTimes,
} from "../../../explore/index.ts";

/** Stands for this many steps, during which `ms` milliseconds pass. `changed` names the tables and keys that they write. */
interface IdleEvent {
  readonly kind: "idle";
  readonly ms: number;
  readonly steps: number;
  readonly changed: readonly string[];
}

export type ShownEvent = TraceEvent | IdleEvent;

export interface ShownStep extends Omit<TraceStep, "event"> {
  readonly event: ShownEvent;
  /** The steps that an idle step stands for. */
  readonly folded?: readonly TraceStep[];
}

/** A trace is folded only if it has this many steps, and the clock advances this often. */
const minTrace = { steps: 30, advances: 5 };
const minStretch = 2;
/** How many steps before the user's code the write may be that has handed it its work. */
const maxHandOver = 4;

/** `began` is the time before the first step. */
export function withIdleStretches(steps: readonly TraceStep[], began = 0): readonly ShownStep[] {
  const advances = steps.filter(({ event }) => event.kind === "time").length;
  if (steps.length < minTrace.steps || advances < minTrace.advances) return steps;
  const isShown = withWholeCalls(steps, landmarksOf(steps));
  const shown: ShownStep[] = [];
  for (let start = 0; start < steps.length; ) {
    const end = isShown.indexOf(true, start);
    const stretch = steps.slice(start, end);
    shown.push(
      ...(stretch.length < minStretch ? stretch : [idleStep(stretch, steps[start - 1]?.time ?? began)]),
      steps[end]!,
    );
    start = end + 1;
  }
  return shown;
}

function idleStep(stretch: readonly TraceStep[], start: number): ShownStep {
  const { time } = stretch.at(-1)!;
  const event = { kind: "idle", ms: time - start, steps: stretch.length, changed: writtenBy(stretch) } as const;
  return { time, event, effects: [], changes: [], folded: stretch };
}

/** The tables and keys that some steps write. */
export const writtenBy = (steps: readonly TraceStep[]): readonly string[] => [
  ...new Set(steps.flatMap((step) => changesOf(step).map(({ path }) => path.replace(/\[(?!").*|(?<=\]).+/, "")))),
];

const changesOf = ({ changes }: TraceStep): readonly TraceChange[] => changes.filter((one) => isMoreThanTime(one));

/** The rows and keys that a step changes, such as `jobs[id 7]`. */
const entriesOf = (step: TraceStep): readonly string[] => changesOf(step).map(({ path }) => path.replace(/\].*/, "]"));

export const timerKey = ({ ms, source }: { ms: number; source?: SourceLine }): string => JSON.stringify([ms, source]);

/** For each step, whether only a package or the clock takes it. A trace shows where a timer is set only if it is the user's. */
function packageStepsOf(steps: readonly TraceStep[]): readonly boolean[] {
  const userTimers = new Set(
    steps.flatMap(({ effects }) => effects.flatMap((effect) => (effect.kind === "setTimer" ? timerKey(effect) : []))),
  );
  return steps.map(({ event, effects }) => {
    if (effects.some(({ kind }) => kind !== "return")) return false;
    if (event.kind === "time") return !event.isLate;
    if (event.kind === "timer") return !userTimers.has(timerKey(event));
    if (event.kind === "arrive" || event.kind === "answer") return event.call.statement?.isInPackage === true;
    return event.kind === "skip";
  });
}

/** For each step, whether the trace needs it. */
function landmarksOf(steps: readonly TraceStep[]): boolean[] {
  const isPackages = packageStepsOf(steps);
  const writesOfUser = steps.flatMap((step, at) => {
    if (isPackages[at] || step.event.kind !== "arrive") return [];
    const previous = steps.slice(Math.max(0, at - maxHandOver), at).findLast((one) => changesOf(one).length > 0);
    return changesOf(step).length > 0 && step.effects.length > 0 ? step : [step, previous ?? step];
  });
  const concerned = new Set(writesOfUser.flatMap(entriesOf));
  let seen = new Set<string>();
  return steps.map((step, at) => {
    const { event, actor, effects } = step;
    if (at === steps.length - 1) return true;
    if (isPackages[at]) return entriesOf(step).some((entry) => concerned.has(entry));
    const isPoll = ["timer", "arrive", "answer", "time"].includes(event.kind) && changesOf(step).length === 0;
    if (!isPoll) seen = new Set();
    // Delays of about the same length are alike, which allows for jitter.
    const signature = JSON.stringify([actor, event, effects], (key, value) =>
      key === "id" ? 0 : key === "ms" ? Math.round(Math.log2(value + 1)) : value,
    );
    return seen.size < seen.add(withoutTimes(signature)).size;
  });
}

/** A call is shown with all of its steps, or not at all. */
function withWholeCalls(steps: readonly TraceStep[], isShown: boolean[]): readonly boolean[] {
  const callsOf = ({ event, effects }: TraceStep) =>
    [event, ...effects].flatMap((part) => ("call" in part && !part.call.statement ? part.call.id : []));
  const shownCalls = new Set<number>();
  const indexes = [...steps.keys()];
  for (const at of [...indexes, ...indexes.toReversed()]) {
    const calls = callsOf(steps[at]!);
    isShown[at] ||= calls.some((id) => shownCalls.has(id));
    if (isShown[at]) for (const id of calls) shownCalls.add(id);
  }
  return isShown;
}
