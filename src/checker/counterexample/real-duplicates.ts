/**
 * Confirms a trace of `withSharedSlack`. That model gives a send room beside any message that may be a duplicate,
 * because a state does not say which are. A trace does: if `Begin` was never duplicated, `End` cannot pass it at capacity 1.
 */
import { cached } from "../../base/support/index.ts";
import { type Model, withReplacingSends } from "../../language/ir/index.ts";
import {
  createMachine,
  type Envelope,
  type Failure,
  is,
  type Label,
  type Machine,
  type State,
  type Step,
} from "../interpreter/index.ts";
import type { Trace } from "./behaviours/trace.ts";

/**
 * Whether the declared `model` allows each step of the trace, once the waiting duplicates are taken out of its networks.
 * `failing` is a step that has to fail after them.
 */
export function keepsCapacities(
  model: Model,
  trace: Trace,
  failing?: { readonly label?: Label; readonly failure: Failure },
): boolean {
  const machines = new Map<number | undefined, Machine>();
  const declared: MachineFor = (received) =>
    cached(machines, received, () => createMachine(withReplacingSends(model, received)));
  let state = trace.initial;
  let copies: readonly Envelope[] = [];
  for (const step of trace.steps) {
    const { label, target, sent } = step;
    if (sent.length > 0 && !attempt(declared, state, copies, label).steps.some((one) => sendsAllOf(one, step)))
      return false;
    state = target;
    if (label.action.kind === "duplication") copies = [...copies, label.envelope!];
    // Of equal messages, the duplicate is the last to leave.
    copies = without(copies, without(copies, envelopesOf(model, state).flat()));
  }
  if (!failing?.label) return true;
  const { refusals } = attempt(declared, state, copies, failing.label);
  return refusals.some(({ failure }) => failure?.span.start === failing.failure.span.start);
}

/** Returns the machine for a step that handles a duplicate of the network `received`, or none. */
type MachineFor = (received?: number) => Machine;

function attempt(machineFor: MachineFor, state: State, copies: readonly Envelope[], label: Label) {
  const { action, self, envelope } = label;
  const { model } = machineFor();
  const values = model.variables.map((one) =>
    (one.process?.members ?? [undefined]).map((owner) => state.get(one, owner)),
  );
  const inFlight = envelopesOf(model, state);
  const rest = inFlight.map((all) => without(all, copies));
  const has = (networks: typeof inFlight): boolean => networks.flat().some((one) => isSame(one, envelope!));
  // A duplicate that the step receives has to stay.
  const received = envelope && has(inFlight) && !has(rest) ? envelope.message.network : undefined;
  const envelopes = rest.map((all, network) => (network === received ? [envelope!, ...all] : all));
  const machine = machineFor(received);
  return machine.take(machine.stateWith(values, envelopes), {
    action,
    self,
    parameters: new Map(label.parameters.map(({ name, value }) => [name, value])),
    envelope: envelope && ((one) => isSame(one, envelope)),
    forgeries: label.forged && envelope ? [envelope] : undefined,
  });
}

const sendsAllOf = (step: Step, wanted: Step): boolean => {
  const kept = ({ sent }: Step) => sent.flatMap(({ envelope, dropped }) => (dropped ? [] : envelope));
  return without(kept(wanted), kept(step)).length === 0;
};

const envelopesOf = (model: Model, state: State): readonly (readonly Envelope[])[] =>
  model.networks.map(({ id }) =>
    state.envelopes(id).flatMap(({ envelope, count }) => Array<Envelope>(count).fill(envelope)),
  );

const isSame = (one: Envelope, other: Envelope): boolean =>
  one.message === other.message && one.from === other.from && one.to === other.to && is(one.fields, other.fields);

/** Removes the last occurrence of each item of `removed`. */
function without(all: readonly Envelope[], removed: readonly Envelope[]): readonly Envelope[] {
  return removed.reduce((rest, item) => {
    const at = rest.findLastIndex((one) => isSame(one, item));
    return at < 0 ? rest : rest.toSpliced(at, 1);
  }, all);
}
