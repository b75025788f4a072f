/** Matches the steps of a state against a line of a scenario or a saved label. */

import type { RunTarget } from "../../language/ir/index.ts";
import {
  type Envelope,
  ImmutableSet,
  is,
  type Label,
  type Machine,
  type Named,
  type State,
  type Value,
} from "../interpreter/index.ts";

/** Whether `label` matches `target` in `state`. Every part that the target specifies must match. */
export function matches(machine: Machine, target: RunTarget, label: Label, state: State): boolean {
  if (!target.actions.includes(label.action)) return false;
  if (target.forged !== label.forged) return false;
  if (target.self !== undefined && machine.value(target.self, state) !== label.self) return false;
  const values = target.arguments.map((argument) => machine.value(argument, state));
  const isNamed =
    label.action.kind === "partition"
      ? namesPartition(values, label)
      : values.every((value, index) => sameValue(value, label.parameters[index]?.value));
  if (!isNamed) return false;
  if (
    !hasPicks(
      target.picks.map((pick) => ({ name: pick.name, value: machine.value(pick.value, state) })),
      label.picks,
    )
  )
    return false;
  return target.envelope === undefined || matchesEnvelope(machine, target.envelope, label.envelope, state);
}

/**
 * Like `matches`, for a step that failed or was cut. Its label lacks the arguments, message and picks that were not
 * chosen yet, so those may have any value.
 */
export function matchesSoFar(machine: Machine, target: RunTarget, label: Label, state: State): boolean {
  const { envelope } = target;
  const countOf = (picks: readonly { readonly name: string }[], name: string): number =>
    picks.filter((pick) => pick.name === name).length;
  const chosen: RunTarget = {
    ...target,
    ...(envelope && !label.envelope && { self: envelope.to, envelope: undefined, forged: label.forged }),
    arguments: target.arguments.slice(0, label.parameters.length),
    picks: target.picks.filter(({ name }, at, all) => countOf(all.slice(0, at), name) < countOf(label.picks, name)),
  };
  return matches(machine, chosen, label, state);
}

/** Whether `sides` are those of a partition, in either order. A single side is separated from all other processes. */
export function namesPartition(
  sides: readonly (Value | undefined)[],
  { action, parameters }: Pick<Label, "action" | "parameters">,
): boolean {
  const type = action.parameters[0]?.local.type;
  if (sides.length === 0 || type?.kind !== "set" || type.item.kind !== "process") return true;
  const all = ImmutableSet<Value>(type.item.kinds.flatMap(({ members }) => members));
  const both = (some: readonly (Value | undefined)[]): readonly (Value | undefined)[] =>
    some.length === 1 && ImmutableSet.isSet(some[0]) ? [some[0], all.subtract(some[0] as ImmutableSet<Value>)] : some;
  const named = both(sides);
  return both(parameters.map(({ value }) => value)).every((side) => named.some((one) => sameValue(one, side)));
}

type WantedEnvelope = NonNullable<RunTarget["envelope"]>;

export const matchesEnvelope = (
  machine: Machine,
  wanted: WantedEnvelope,
  envelope: Envelope | undefined,
  state: State,
): boolean => envelope?.message.id === wanted.message.id && distanceFrom(machine, wanted, state)(envelope) === 0;

/** Returns a function that counts the specified parts (sender, receiver and fields) in which a message differs. */
export function distanceFrom(machine: Machine, wanted: WantedEnvelope, state: State): (envelope: Envelope) => number {
  const [from, to] = [wanted.from, wanted.to].map((end) => end && machine.value(end, state));
  const fields = wanted.fields.map(({ index, value }) => ({ index, value: machine.value(value, state) }));
  return (envelope) =>
    Number(wanted.from !== undefined && from !== envelope.from) +
    Number(wanted.to !== undefined && to !== envelope.to) +
    fields.filter(({ index, value }) => !sameValue(value, envelope.fields.get(index))).length;
}

/** Whether the label has the wanted picks. Order matters only among the names that it has several times. */
function hasPicks(
  wanted: readonly { readonly name: string; readonly value: Value | undefined }[],
  picks: readonly Named[],
): boolean {
  const isRepeated = (name: string): boolean =>
    [picks, wanted].some((all) => all.filter((one) => one.name === name).length > 1);
  let last = -1;
  return wanted.every(({ name, value }) => {
    const isWanted = (pick: Named): boolean => pick.name === name && sameValue(value, pick.value);
    if (!isRepeated(name)) return picks.some(isWanted);
    last = picks.findIndex((pick, at) => at > last && isWanted(pick));
    return last >= 0;
  });
}

export const sameValue = (first: Value | undefined, second: Value | undefined): boolean =>
  first !== undefined && second !== undefined && is(first, second);

/** Whether two labels of the same model denote the same step, regardless of the state. */
export function sameLabel(first: Label, second: Label): boolean {
  return (
    first.action === second.action &&
    first.self === second.self &&
    first.forged === second.forged &&
    first.handshake?.handler === second.handshake?.handler &&
    sameNamed(first.parameters, second.parameters) &&
    sameNamed(first.picks, second.picks) &&
    sameEnvelope(first.envelope, second.envelope)
  );
}

function sameNamed(first: readonly Named[], second: readonly Named[]): boolean {
  return (
    first.length === second.length &&
    first.every((item, index) => item.name === second[index]?.name && sameValue(item.value, second[index]?.value))
  );
}

export function sameEnvelope(first: Envelope | undefined, second: Envelope | undefined): boolean {
  if (first === undefined || second === undefined) return first === second;
  return (
    first.message === second.message &&
    first.from === second.from &&
    first.to === second.to &&
    is(first.fields, second.fields)
  );
}
