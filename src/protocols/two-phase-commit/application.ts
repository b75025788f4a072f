/**
 * The application that owns the transaction. It asks resource managers to prepare or to abort, and asks the coordinator
 * for the outcome. Requests come in any order, may be repeated, and may contradict earlier ones.
 */
import type { Workload } from "lockstep";
import type { Coordinator, ResourceManager } from "./model.ts";

type Decision = Coordinator["state"]["decision"];
export type Vote = ResourceManager["state"]["vote"];

export type Question = "prepare" | "chooseToAbort" | "outcome";

export interface Answer {
  readonly type: "outcome";
  readonly to: string;
  readonly outcome: Decision | Vote;
}

export const workload: Workload = function* (_transaction, { nodes, random }) {
  const { Coordinator = [], ResourceManager: managers = [] } = nodes;
  const oneOf = <Item>(list: readonly Item[]): Item => list[Math.floor(random() * list.length)]!;
  /** The probability that a request tells a manager to abort. */
  const abortProbability = oneOf([0, 0, 0.05, 0.3]);
  const awaited = new Set(managers);
  let decision: string | undefined;

  while (decision === undefined || awaited.size > 0) {
    const to = random() < 0.3 ? oneOf(Coordinator) : oneOf(managers);
    const isQuestion = Coordinator.includes(to) || random() < 0.1;
    const type: Question = isQuestion ? "outcome" : random() < abortProbability ? "chooseToAbort" : "prepare";
    const answer = yield { to, request: { type }, within: Math.ceil(50 * random()) };
    // A reply may be late, and come from a node that was asked earlier.
    if (!answer) continue;
    if (answer.outcome !== "Working") awaited.delete(answer.from);
    if (Coordinator.includes(answer.from) && answer.outcome !== "Open") decision = answer.outcome;
  }
  return decision;
};
