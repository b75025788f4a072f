/**
 * A client that keeps each value under two keys, which lie in different stores as a rule. So every operation is a transaction over
 * several nodes, and one that is torn shows in the history: as a value that nobody has written.
 */
import { isSame, type Workload } from "lockstep";

const mostTries = 30;

export const workload: Workload = function* ({ kind, key, expected, value }, { operation: sequence, nodes, random }) {
  const keys = [key, `${key}+`];
  const both = (one: unknown) => Object.fromEntries(keys.map((each) => [each, one]));
  const transaction =
    kind === "get" ? { get: keys } : { put: both(value), expect: kind === "cas" ? both(expected) : {} };
  // Only this one will know whether it has committed.
  const to = nodes.Coordinator![Math.floor(random() * nodes.Coordinator!.length)]!;
  for (let tries = 0; tries < mostTries; tries++) {
    let answer = yield { to, request: { type: "transact", sequence, ...transaction }, within: 500 };
    while (answer && answer.sequence !== sequence) answer = yield { within: 500 };
    if (!answer) continue;
    const { met, values } = answer;
    if (kind !== "get") return met;
    return isSame(values[0], values[1]) ? values[0] : values;
  }
  return undefined;
};
