/**
 * The goal once faults have stopped: there is one leader, and all members have the same log, fully committed and
 * applied.
 */

import { lastIndexOf, termAt } from "./log.ts";
import { isInConfiguration } from "./obligations.ts";
import { isPrefix } from "./properties.ts";
import type { Command, Operation } from "./store.ts";
import type { Answer, ServerState } from "./types.ts";

/**
 * A swap, its retry, a write, a stale retry of the swap, a failing swap, a read and a deletion. Executing any retry would change
 * the results.
 */
const operations: readonly (readonly [sequence: number, operation: Operation])[] = [
  [1, { kind: "cas", key: "goal", expected: null, value: "one" }],
  [1, { kind: "cas", key: "goal", expected: null, value: "one" }],
  [2, { kind: "put", key: "goal", value: "two" }],
  [1, { kind: "cas", key: "goal", expected: null, value: "one" }],
  [3, { kind: "cas", key: "goal", expected: "one", value: "three" }],
  [4, { kind: "get", key: "goal" }],
  [5, { kind: "put", key: "goal", value: null }],
];

export const requests = operations.map(([sequence, operation], at) => ({
  type: "clientRequest",
  value: { client: "somebody", sequence, operation } satisfies Command,
  /** A command gets no reply if its client has already issued a later one. */
  once: operations.slice(0, at).some(([earlier]) => earlier > sequence),
}));

/** Only `done` counts as an answer; `notLeader` does not. */
export const isAnswer = (answer: Answer, { value }: (typeof requests)[number]): boolean =>
  answer.type === "done" && answer.sequence === value.sequence;

export function missing(states: ReadonlyMap<string, ServerState>): string | undefined {
  const leaders = [...states].filter(([, { role }]) => role === "Leader");
  const [leader] = leaders;
  if (!leader || leaders.length > 1)
    return leader
      ? `${leaders.map(([name]) => name).join(" and ")} are leaders at the same time`
      : "there is no leader";
  const [leaderName, leaderState] = leader;
  const last = lastIndexOf(leaderState);
  // §5.4.2: entries of earlier terms are not committed until the next command is.
  const expectedIndex = termAt(leaderState, last) === leaderState.currentTerm ? last : leaderState.commitIndex;
  for (const [name, state] of states) {
    if (!isInConfiguration(name, leaderState)) continue;
    if (lastIndexOf(state) !== last || !isPrefix(leaderState, state))
      return `the log of ${name} differs from that of ${leaderName}, the leader`;
    if (state.commitIndex < expectedIndex) return `${name} has committed ${state.commitIndex} of ${last} entries`;
    if (state.lastApplied < expectedIndex) return `${name} has applied ${state.lastApplied} of ${last} entries`;
  }
  return undefined;
}
