/**
 * Migrates a trace with duplicates that release 0.7.0 or earlier saved. Its states do not say which messages are
 * duplicates, so its sends had other room, and its loop may end with other marks than it began with. The saved steps are
 * therefore a guide to a run of the model:
 *
 * - A send may drop other messages than the saved ones.
 * - If a step has no room, other messages are delivered first. Their saved deliveries are then left out.
 * - The loop is repeated until a state recurs.
 */
import type { Label, Machine, State, Step } from "../interpreter/index.ts";
import { lastState, type Trace } from "./behaviours/trace.ts";

export interface SavedRun {
  readonly initial: State;
  /** For each saved step, whether a label has its action and its choices. */
  readonly steps: readonly ((label: Label) => boolean)[];
  readonly loop: number | undefined;
}

interface Candidate {
  readonly trace: Trace;
  /** The number of saved steps that it has passed. */
  readonly at: number;
  /** The deliveries that were moved ahead of their saved step, if they have one. */
  readonly early: readonly Label[];
  /** By state: the length that the trace had at each start of the saved loop. */
  readonly passes: ReadonlyMap<string, number>;
}

const maxCandidates = 10_000;

/** Yields the runs that follow the saved one, shortest first. */
export function* runsLike(machine: Machine, { initial, steps, loop }: SavedRun): Generator<Trace> {
  const queue: Candidate[] = [
    { trace: { model: machine.model, initial, steps: [] }, at: 0, early: [], passes: new Map() },
  ];
  const seen = new Set<string>();
  for (const candidate of queue) {
    const { trace, at, early } = candidate;
    const key = machine.key(lastState(trace));
    let { passes } = candidate;
    if (at === loop && !passes.has(key)) passes = new Map(passes).set(key, trace.steps.length);
    if (at === steps.length) {
      const start = passes.get(key);
      if (loop === undefined || start !== undefined) yield { ...trace, ...(start !== undefined && { loop: start }) };
      else queue.push({ trace, at: loop, early, passes });
      continue;
    }
    const place = `${at} ${passes.size} ${key}`;
    if (seen.has(place)) continue;
    if (seen.add(place).size > maxCandidates) return;
    const isSaved = steps[at]!;
    const after = (step: Step): Trace => ({ ...trace, steps: [...trace.steps, step] });
    const { steps: possible, stopped = [] } = machine.expand(lastState(trace), undefined, { explainsCuts: true });
    for (const step of possible.filter(({ label }) => isSaved(label)))
      queue.push({ trace: after(step), at: at + 1, early, passes });
    const taken = early.findIndex(isSaved);
    if (taken >= 0) queue.push({ trace, at: at + 1, early: early.toSpliced(taken, 1), passes });
    const full = stopped.find(({ label, full }) => full && isSaved(label))?.full;
    for (const step of possible.filter(
      ({ label }) => label.action.receives && label.envelope!.message.network === full?.id,
    ))
      queue.push({ trace: after(step), at, early: [...early, step.label], passes });
  }
}
