/** Checks the generated code that removes dead data against the tables of the analysis. */
import type { DeadData, DeadSet, Digit } from "../../../language/ir/index.ts";
import { type Envelope, equal, type Parcel, type State, type Value, type Variant } from "../../interpreter/index.ts";

/** Names something that differs between a state and its `reduced` form, although it is not dead. */
export function wronglyRemoved(dead: DeadData, state: State, reduced: State): string | undefined {
  const counters = new Set(dead.counters.values());
  for (const variable of dead.model.variables) {
    if (counters.has(variable)) continue;
    const bit = dead.processes.find(({ kind }) => kind === variable.process)?.bits.get(variable) ?? 0;
    for (const owner of variable.process?.members ?? [undefined]) {
      if (equal(state.get(variable, owner), reduced.get(variable, owner))) continue;
      if (owner === undefined) return `\`${variable.name}\``;
      if ((deadSetOf(dead, state, owner).variables & bit) === 0) return `\`${owner}.${variable.name}\``;
    }
  }
  // Envelopes are removed after the variables are reset, which may change the control state.
  const liveText = (parcels: readonly Parcel[]): string =>
    parcels
      .flatMap(({ envelope, text, count, duplicates }) =>
        isDead(dead, reduced, envelope) ? [] : `${count} ${duplicates} ${text}`,
      )
      .join();
  for (const { id } of dead.model.networks) {
    if (liveText(state.envelopes(id)) !== liveText(reduced.envelopes(id)))
      return "the messages that can have an effect";
    const counter = dead.counters.get(id);
    if (!counter) continue;
    const load = (one: State): number =>
      one.envelopes(id).reduce((sum, { count }) => sum + count, one.get(counter) as number);
    if (load(state) !== load(reduced)) return "the number of messages that count against the capacity";
  }
  return undefined;
}

function deadSetOf({ processes }: DeadData, state: State, member: string): DeadSet {
  const process = processes.find(({ kind }) => kind.members.includes(member));
  if (!process) return { variables: 0, envelopes: 0n };
  const control = numberOf(process.control, (variable) => state.get(variable, member));
  return process.dead[process.kind.members.indexOf(member)]![control]!;
}

function isDead(dead: DeadData, state: State, { message, to, fields }: Envelope): boolean {
  const classes = dead.messages.get(message);
  if (!classes) return false;
  const number = classes.first + numberOf(classes.fields, (field) => fields.get(message.fields.indexOf(field))!);
  return ((deadSetOf(dead, state, to).envelopes >> BigInt(number)) & 1n) === 1n;
}

const scalarOf = (value: Value): number => (typeof value === "object" ? (value as Variant).index : Number(value));

const numberOf = <Of>(digits: readonly Digit<Of>[], read: (of: Of) => Value): number =>
  digits.reduce((sum, { of, low, stride }) => sum + (scalarOf(read(of)) - low) * stride, 0);
