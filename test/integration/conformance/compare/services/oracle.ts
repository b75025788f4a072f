/**
 * Classifies a mutant without Lockstep or the model. The models are deterministic, and the original code accepts every
 * request that they allow, so the original is an executable copy of the model.
 */
import { isDeepStrictEqual } from "node:util";

const inputsOf = (requests) =>
  Object.entries(requests).flatMap(([type, parameters]) =>
    Object.entries(parameters).reduce(
      (inputs, [name, values]) => inputs.flatMap((input) => values.map((value) => ({ ...input, [name]: value }))),
      [{ type }],
    ),
  );

/** Every array in the services stands for a set. */
const abstract = (state) =>
  Object.fromEntries(
    Object.entries(state).map(([name, value]) => [name, Array.isArray(value) ? new Set(value) : value]),
  );

/** Returns the node after `step`, and what the model can observe of the step. */
function apply(process, node, { state = node.state, store, send, later } = {}) {
  const disk = { ...node.disk, ...store };
  const timers = node.timers.filter((type) => type !== later?.type);
  const started = later?.after === null ? undefined : later;
  if (started) timers.push(started.type);
  const observed = { state: abstract(state), recovered: abstract(process.recover(disk)), send, started, timers };
  return { node: { state, disk, timers }, observed };
}

/**
 * Runs both processes on every sequence of requests and timers within the bounds. The result is `equivalent`,
 * `declines` if the mutant differs only by ignoring inputs, which a model permits, `malformed` if it returns a message
 * or timer without a type, or `forbidden`.
 */
export function classify(original, mutant, { requests, isWithin }) {
  const start = (process) => apply(process, { state: process.recover({}), disk: {}, timers: [] });
  const [first, second] = [start(original), start(mutant)];
  if (!isDeepStrictEqual(first.observed, second.observed)) return "forbidden";
  const pairs = new Map([["", [first.node, second.node]]]);
  let result = "equivalent";
  for (const pair of pairs.values())
    for (const input of [...inputsOf(requests), ...pair[0].timers.map((type) => ({ type }))]) {
      const [ours, theirs] = pair.map((node) => ({
        ...node,
        timers: node.timers.filter((type) => type !== input.type),
      }));
      const expected = apply(original, ours, original.step(ours.state, input));
      let actual: typeof expected;
      try {
        const step = mutant.step(theirs.state, input);
        if ([step?.send, step?.later].some((effect) => effect && effect.type === undefined)) return "malformed";
        actual = apply(mutant, theirs, step);
      } catch {
        return "forbidden";
      }
      if (isDeepStrictEqual(expected.observed, actual.observed)) {
        // A mutant's array may grow without limit, so only its first repetition is followed.
        const key = JSON.stringify([expected.node, isDeepStrictEqual(expected.node, actual.node)]);
        if (isWithin(expected.node.state) && !pairs.has(key)) pairs.set(key, [expected.node, actual.node]);
      } else if (isDeepStrictEqual(actual.observed, apply(mutant, theirs).observed)) result = "declines";
      else return "forbidden";
    }
  return result;
}
