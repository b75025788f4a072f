/**
 * A client that stores each value under two keys, which are usually on different stores. Every operation is therefore a
 * multi-node transaction, and a torn transaction appears in the history as a value that was never written.
 */
import { isSame, type Workload } from "lockstep";

const maxTries = 30;
/** A simulated compare-and-set uses `expect`, and a `where` with each of these lists of operators, in turn. */
const equalityTests = [undefined, ["=="], [">=", "<="]];

export const workload: Workload = function* ({ kind, key, expected, value }, client) {
  const { operation: sequence, nodes, random, isSimulated } = client;
  const keys = [key, `${key}+`];
  const both = (one: unknown) => Object.fromEntries(keys.map((each) => [each, one]));
  const operators = isSimulated ? equalityTests[sequence % equalityTests.length] : undefined;
  const condition = operators
    ? { where: keys.flatMap((each) => operators.map((operator) => [each, operator, expected])) }
    : { expect: both(expected) };
  const transaction =
    kind === "get" ? { get: keys } : { put: both(value), ...(kind === "cas" ? condition : { expect: {} }) };
  // Retry at the same coordinator, because only it knows whether the transaction committed.
  const to = nodes.Coordinator![Math.floor(random() * nodes.Coordinator!.length)]!;
  for (let tries = 0; tries < maxTries; tries++) {
    let answer = yield { to, request: { type: "transact", sequence, ...transaction }, within: 500 };
    while (answer && answer.sequence !== sequence) answer = yield { within: 500 };
    if (!answer) continue;
    const { met, values } = answer;
    if (kind !== "get") return met;
    return isSame(values[0], values[1]) ? values[0] : values;
  }
  return undefined;
};
