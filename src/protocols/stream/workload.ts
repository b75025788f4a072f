/**
 * The clients of simulations and of `run`. Each emits a few events whose times roughly increase, so that some are late,
 * and then makes one query. Some instead merge a single source for a moment.
 */
import { type Client, isSame } from "lockstep";
import { append, ask, timeout } from "./client.ts";

/** The largest value of an event. */
export const maxValue = 3;

export function* workload(_operation: unknown, { name, operation, nodes, random }: Client) {
  const below = (limit: number) => Math.floor(random() * limit);
  const pick = <Item>(items: readonly Item[]): Item => items[below(items.length)]!;
  const sources = nodes.Source!;
  const to = pick(sources);
  if (random() < 0.1) {
    const merge = (selected: readonly string[]) =>
      ask("coordinator", { type: "merge", selected }, (answer) => isSame(answer.sources, selected));
    yield* merge([to]);
    yield { within: timeout };
    return (yield* merge(sources))?.type;
  }
  const events = [`${name}-${operation}`, ...Array.from({ length: below(3) }, () => pick([..."abc"]))].map((key) => ({
    time: operation * 3 + below(25),
    key,
    ...(random() < 0.7 && { value: 1 + below(maxValue) }),
  }));
  const answer = yield* append(to, name, operation, events);
  const relation = pick(["<", "<=", "=", "<>", ">=", ">"]);
  const match = (field: string, operand: string | number) => ({
    to,
    request: { type: "match", first: 0, predicate: { field, relation, operand } },
  });
  const query = pick([
    match("value", 1 + below(maxValue)),
    pick([match("time", below(25)), match("key", "b")]),
    pick([
      { to, request: { type: "describe" } },
      { to: "coordinator", request: { type: "progress" } },
      { to: "operator", request: { type: "fetch", first: 0, skip: 0 } },
    ]),
  ]);
  // The contract checks the answer.
  yield { ...query, within: timeout };
  return answer?.type;
}
