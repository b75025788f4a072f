/**
 * Identifies the states of a log search. `Machine.key` writes out a whole state, which takes too long for a table of
 * 10,000 rows. Here a large map or set is represented by the sum of the hashes of its entries, which an update changes
 * in logarithmic time.
 */
import {
  entrySummer,
  ImmutableSet,
  type Machine,
  type MapValue,
  maxSmallSize,
  type State,
  type Value,
} from "../../checker/interpreter/index.ts";
import { historyKey } from "../matching/index.ts";
import { hash, seeds } from "./fingerprint.ts";

/** Returns a function whose result is equal for states from which the search would find the same. */
export function stateKeys(machine: Machine): (state: State) => string {
  const { variables, networks } = machine.model;
  const slots = variables.flatMap((variable) =>
    (variable.process?.members ?? [undefined]).map((owner) => ({ variable, owner })),
  );
  const collections = slots.filter(({ variable }) => ["map", "bag", "set"].includes(variable.type.kind));
  const sums = seeds.map((seed) =>
    entrySummer<Value, Value>((key, item) => hash(`${machine.show(key)}:${machine.show(item)}`, seed)),
  );
  const entriesOf = (value: Value) =>
    ImmutableSet.isSet(value) ? (value as ImmutableSet<Value>) : (value as MapValue).entries;
  const abridged = (state: State): State => {
    const large = collections.filter(
      ({ variable, owner }) => entriesOf(state.get(variable, owner)).size > maxSmallSize,
    );
    if (large.length === 0) return state;
    const values = slots.map((slot) => {
      const value = state.get(slot.variable, slot.owner);
      if (!large.includes(slot)) return value;
      const { rest } = slot.variable.type.kind === "map" ? (value as MapValue) : { rest: undefined };
      return `#${sums.map((sumOf) => sumOf(entriesOf(value)))}${rest ? ` ${machine.show(rest.value)}` : ""}`;
    });
    return machine.assemble(
      values,
      networks.map(({ id }) => state.envelopes(id)),
    );
  };
  return (state) => historyKey(machine, state) + machine.key(abridged(state));
}
