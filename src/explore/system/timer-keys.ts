/** Tells which of a node's running timers belong together across rounds. */
import { abandoned, type NodeEffect, type NodeState } from "../runtime/index.ts";
import type { ColumnValue, NodeColumn, NodeMove } from "./node-column.ts";
import type { Row } from "./rows.ts";

export type NodeTimer = NodeState["timers"][number] & {
  readonly node: NodeColumn;
  /** See `timerKey`. */
  readonly key: string;
  readonly delay: number;
  readonly due: number;
};

/** Only a search with servers finds out whose a timer is. In any other, all timers count as the user's. */
export const isPackageTimer = ({ state }: ColumnValue, timer: number): boolean =>
  state.timers.find((one) => one.timer === timer)?.site.isInPackage === true;

/** Equal for the timers that one line sets with about the same delay, which allows for jitter. */
export function timerKey(node: NodeColumn, { state, loop }: ColumnValue, timer: number): string {
  const { file, line } = state.timers.find((one) => one.timer === timer)?.site ?? {};
  const delay = loop.timers.find((one) => one.timer === timer)?.delay ?? 0;
  return `${node.index} ${file}:${line} ${Math.round(Math.log2(delay + 1))}`;
}

export const runningTimers = (nodes: readonly NodeColumn[], row: Row): readonly NodeTimer[] =>
  nodes.flatMap((node) => timersOf(node, node.valueIn(row)));

const timersOf = (node: NodeColumn, value: ColumnValue): readonly NodeTimer[] =>
  value.loop.timers.map(({ timer, delay, due }) => ({
    ...value.state.timers.find((one) => one.timer === timer)!,
    node,
    key: timerKey(node, value, timer),
    delay,
    due,
  }));

/** Whether a pool's timer has closed an idle connection. It repeats only because another timer uses the pool. */
export const isPoolTimer = ({ site }: NodeTimer, effects: readonly NodeEffect[]): boolean =>
  site.isInPackage === true && effects.some((effect) => effect.kind === "call" && effect.call === abandoned);

export const isPromptTimer = ({ kind }: NodeMove, { loop }: ColumnValue): boolean =>
  kind === "timer" && loop.timers[0]!.isPrompt;
