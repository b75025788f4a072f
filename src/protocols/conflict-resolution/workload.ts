/**
 * A client that alternates writes and reads at random replicas. Its history need not be linearizable, so it checks the
 * session guarantees itself: each reply must reflect everything that the client has read or written.
 */
import type { Client } from "lockstep";
import type { Answer } from "./replica.ts";
import { covers, type VersionVector } from "./version-vector.ts";

const operations = 10;
const maxTries = 200;

export function* workload(_operation: unknown, { name, nodes, random }: Client) {
  const anyReplica = () => nodes.Replica![Math.floor(random() * nodes.Replica!.length)]!;
  let seen: VersionVector = {};
  let sequence = 1;
  for (let tries = 0; tries < maxTries; tries++) {
    const to = anyReplica();
    const wish = sequence % 2 === 1 ? { type: "write", value: `${name}/${sequence}` } : { type: "read" };
    const answer: Answer | undefined = yield { to, request: { ...wish, sequence, seen }, within: 200 };
    if (answer?.type === "holds" && answer.sequence === sequence) {
      if (!covers(answer.clock, seen))
        throw new Error(`${name} received a reply that is missing writes it has already seen`);
      if (wish.value && covers(seen, answer.clock)) throw new Error(`${name} does not see its own write`);
      if (sequence++ === operations) return answer.values;
      seen = answer.clock;
    }
    yield { within: Math.ceil(random() * 200) };
  }
  return undefined;
}
