/** A client of the register. A write stays with its coordinator, since another would do it a second time; a read goes anywhere. */
import type { Workload } from "lockstep";
import type { Answer } from "./coordinator.ts";

const mostTries = 60;

export const workload: Workload = function* ({ kind, ...fields }, { operation: sequence, nodes, random }) {
  // Compare-and-set takes consensus, which reads and writes can't give (Herlihy, TOPLAS 1991).
  if (kind === "cas") return undefined;
  const anybody = () => nodes.Coordinator![Math.floor(random() * nodes.Coordinator!.length)]!;
  let to = anybody();
  for (let tries = 0; tries < mostTries; tries++) {
    let answer: Answer | undefined = yield { to, request: { type: kind, sequence, ...fields }, within: 300 };
    while (answer && (answer.type === "busy" || answer.sequence !== sequence)) answer = yield { within: 150 };
    if (answer) return answer.result;
    if (kind === "read") to = anybody();
  }
  return undefined;
};
