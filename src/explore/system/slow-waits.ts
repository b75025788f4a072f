/**
 * Decides which short waits of a step may be slow (see `short-waits.ts`). Each such wait gives the step one more outcome.
 * A slow wait that nothing overtakes would only repeat the usual outcome, so a search does not follow it.
 */
import type { Openings } from "../runtime/index.ts";
import type { NodeStep, SlowOutcome } from "./moves.ts";
import type { ColumnValue, NodeColumn, NodeMove } from "./node-column.ts";
import type { Row } from "./rows.ts";

export interface WaitSetting {
  /** The nodes that may move. */
  readonly nodes: readonly NodeColumn[];
  readonly now: number;
  /** Whether `late` or `pause` can still let the clock pass pending work. */
  readonly mayBeLate: boolean;
}

function hasWork(node: NodeColumn, value: ColumnValue, now: number): boolean {
  const { regular, immediate } = node.movesOf(value);
  return regular.length + immediate.length > 0 || value.timerAt <= now;
}

/** `steps` are the usual outcomes of a move that runs `node` in this row. */
export function slowOutcomes(
  row: Row,
  node: NodeColumn,
  move: NodeMove,
  steps: readonly NodeStep[],
  { nodes, now, mayBeLate }: WaitSetting,
): readonly SlowOutcome[] {
  const { loop, ended } = node.valueIn(row);
  const dueTimers = loop.timers.filter(({ due }) => due <= now).length;
  const hasInput = dueTimers > Number(move.kind === "timer") || ended.length > Number(move.kind === "disconnect");
  const mayBeCalled = nodes.some((other) => {
    const value = other.valueIn(row);
    return other !== node && (hasWork(other, value, now) || (mayBeLate && Number.isFinite(value.due)));
  });
  const isOpen = (openings: Openings): boolean =>
    hasInput || openings.hasWork || (openings.takesCalls && mayBeCalled) || (openings.hasTimer && mayBeLate);
  return steps.flatMap((step) =>
    step.openings.flatMap((openings, at) => (openings && isOpen(openings) ? { step, wait: at + 1 } : [])),
  );
}

/**
 * Whether a move would end a slow wait before its node has had another input. A wait that only another wait has overtaken
 * may end once it is the last work of the row.
 */
export function endsWaitEarly(row: Row, { kind, owner, argument }: NodeMove, isLast: boolean): boolean {
  if (kind !== "task") return false;
  const { newWait, isWaitOvertaken } = owner!.valueIn(row).loop;
  return newWait === argument && !(isWaitOvertaken && isLast);
}
