/**
 * The rule that only one line changes the state at each version. Two deposits with version 2 have both read version 1,
 * so one of them was lost. A read may share the version of a change, and one line may have several changes.
 */

import type { State, Step } from "../../../checker/interpreter/index.ts";
import { summaryOf } from "../../matching/index.ts";
import type { SearchNode } from "../search-node.ts";
import type { EventOrder } from "./event-order.ts";
import type { KeyEvent } from "./key-event.ts";
import type { KeyModel } from "./key-model.ts";

/** The entry of `SearchNode.faults` that holds the index of the last change, if its version is shared. */
const lastChange = "last change";

/** Whether some steps change the state. With unknown variables, whether they may. */
export function isChange({ machine, partial }: KeyModel, from: State, steps: readonly Step[], to: State): boolean {
  if (!partial.has(from)) return machine.key(from) !== machine.key(to);
  // The label has only the known part of its action.
  return steps.some(({ label }) => {
    const { writes, sends } = summaryOf(machine.model.actions.find(({ id }) => id === label.action.id)!);
    return writes.size > 0 || sends.length > 0;
  });
}

export const possibleLostUpdateText =
  "two lines with the same version may both be changes, as after a lost update; if several changes may share this number, return it as `time` instead of `version`, with `lag: 0`";

export const withChange = (faults: SearchNode["faults"], index: number): SearchNode["faults"] =>
  faults.set(lastChange, index);

/** Returns the event of another line that has already changed the state at the version of `event`. */
export function earlierChange({ events }: EventOrder, { faults }: SearchNode, event: KeyEvent): KeyEvent | undefined {
  const index = faults.get(lastChange);
  const last = index === undefined ? undefined : events[index];
  return last && last.version === event.version && (last.file !== event.file || last.entry !== event.entry)
    ? last
    : undefined;
}
