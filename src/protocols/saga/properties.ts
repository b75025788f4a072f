/**
 * The guarantee of §1, as invariants over all nodes: a saga executes either T1 … Tn, or T1 … Tj followed by Cj … C1.
 */
import type { Progress } from "./log.ts";
import type { Ledger } from "./service.ts";

type States = ReadonlyMap<string, Progress | Ledger>;

/**
 * Each saga, with a flag for each of its transactions, in order, that says whether it is in effect. Nodes that are down
 * are omitted.
 */
function sagasIn(states: States) {
  const services = [...states]
    .flatMap(([name, state]) => ("bookings" in state ? [{ step: Number(name.slice(1)), ...state }] : []))
    .sort((one, other) => one.step - other.step);
  return [...states].flatMap(([name, state]) =>
    "status" in state
      ? [{ name, ...state, done: services.map(({ bookings }) => bookings[name]?.outcome === "Done") }]
      : [],
  );
}

const hasEnded = ({ status }: Progress): boolean => status === "Committed" || status === "Aborted";

export const properties = () => ({
  PrefixInEffect(states: States) {
    const saga = sagasIn(states).find(({ done }) => done.some((isDone, at) => isDone && done[at - 1] === false));
    return saga && `a transaction of ${saga.name} is in effect although an earlier one is not`;
  },

  AllOrNothing(states: States) {
    const saga = sagasIn(states).find((one) => hasEnded(one) && one.done.includes(one.status === "Aborted"));
    return saga && `${saga.name} is ${saga.status}, but not at all services`;
  },
});

export function missing(states: States): string | undefined {
  const saga = sagasIn(states).find((one) => !hasEnded(one));
  return saga && `${saga.name} is still ${saga.status}`;
}
