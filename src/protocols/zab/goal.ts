/**
 * The goal once faults have stopped: all servers follow one primary and have delivered its history, and a client gets
 * correct replies.
 */
import type { Operation, Result } from "./store.ts";
import type { Answer, State } from "./types.ts";

const key = "goal";
const swap: Operation = { kind: "cas", key, expected: "one", value: "two" };
const write: Operation = { kind: "put", key, value: "one" };
/**
 * The first command is repeated after the client has issued a later one. It gets no reply, and must not be executed
 * again.
 */
const script: readonly (readonly [sequence: number, Operation, Result?])[] = [
  [1, write, { kind: "written" }],
  [2, swap, { kind: "swapped", swapped: true }],
  [1, write],
  [3, { kind: "get", key }, { kind: "value", value: "two" }],
];

export const goal = {
  requests: script.map(([sequence, operation, result]) => ({
    type: "propose",
    value: { client: "somebody", sequence, operation },
    once: !result,
  })),

  isAnswer: (answer: Answer, { value }: { value: { sequence: number } }): boolean =>
    answer.type === "done" &&
    answer.sequence === value.sequence &&
    JSON.stringify(answer.result) === JSON.stringify(script.find(([sequence]) => sequence === value.sequence)![2]),

  missing(states: ReadonlyMap<string, State>): string | undefined {
    const primary = [...states.values()].find(({ leadership, phase }) => leadership && phase === "Broadcast");
    if (!primary) return "there is no primary";
    for (const [name, { leader, phase, delivered }] of states) {
      if (leader !== primary.leader || phase !== "Broadcast") return `${name} does not follow ${primary.leader}`;
      if (delivered !== primary.history.length)
        return `${name} has delivered ${delivered} of ${primary.history.length}`;
    }
    return undefined;
  },
};
