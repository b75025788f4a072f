/**
 * A client of the register. A write is retried at the same coordinator, because another one would execute it again. A
 * read can be retried anywhere.
 */
import type { Workload } from "lockstep";
import type { Answer } from "./coordinator.ts";

const maxTries = 60;

export const workload: Workload = function* ({ kind, ...fields }, { operation: sequence, nodes, random }) {
  // Compare-and-set requires consensus, which cannot be built from reads and writes (Herlihy, TOPLAS 1991).
  if (kind === "cas") return undefined;
  const randomCoordinator = () => nodes.Coordinator![Math.floor(random() * nodes.Coordinator!.length)]!;
  let to = randomCoordinator();
  for (let tries = 0; tries < maxTries; tries++) {
    let answer: Answer | undefined = yield { to, request: { type: kind, sequence, ...fields }, within: 300 };
    while (answer && (answer.type === "busy" || answer.sequence !== sequence)) answer = yield { within: 150 };
    if (answer) return answer.result;
    if (kind === "read") to = randomCoordinator();
  }
  return undefined;
};
