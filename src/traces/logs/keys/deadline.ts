/**
 * The requirement that a key finishes, from the mapping's `deadline` and `complete`. A key's clock starts at an event
 * that leaves it unfinished, and is cleared in a terminal state. An event may have happened up to `lag` before its
 * time, so with a deadline of 1000 and a lag of 100, a key that begins at 0 is late from 1101 on.
 */

import type { State } from "../../../checker/interpreter/index.ts";
import type { SearchNode } from "../search-node.ts";
import type { KeyEvent } from "./key-event.ts";
import type { KeyModel } from "./key-model.ts";

/** The entry of `SearchNode.faults` that holds the time at which the clock started. */
const unfinishedSince = "unfinished since";

/** Returns the time since which a key has been unfinished, if the mapping has a deadline. */
export const unfinishedSinceOf = ({ faults }: SearchNode): number | undefined => faults.get(unfinishedSince);

/** Starts or clears the clock after a move to `state`. Only a move with an `event` has a time. */
export function withClock(
  model: KeyModel,
  faults: SearchNode["faults"],
  state: State,
  event?: KeyEvent,
): SearchNode["faults"] {
  if (model.settings.mapping.deadline === undefined) return faults;
  if (!model.isUnfinished(state)) return faults.delete(unfinishedSince);
  return event && !faults.has(unfinishedSince) ? faults.set(unfinishedSince, event.time!) : faults;
}

/** Whether a key that is still at `searchNode` when a line is written at `time` has missed its deadline. */
export function isLate({ settings }: KeyModel, searchNode: SearchNode, time: number | undefined): boolean {
  const { deadline, lag = 0 } = settings.mapping;
  return deadline !== undefined && time! - lag > (unfinishedSinceOf(searchNode) ?? Infinity) + deadline;
}

/** Whether a key must not stay at `searchNode` until the log ends at `logEnd`. */
export const isOverdue = (model: KeyModel, searchNode: SearchNode, logEnd: number): boolean =>
  model.settings.mapping.complete ? model.isUnfinished(searchNode.state) : isLate(model, searchNode, logEnd);
