/**
 * Confirms a trace of `withSharedSlack`. That model gives a send room beside any message that may be a duplicate,
 * because a state does not say which are. A trace does: if `Begin` was never duplicated, `End` cannot pass it at capacity 1.
 */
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
  const declared = createMachine(withReplacingSends(model));
  let state = trace.initial;
  let copies: readonly Envelope[] = [];
  for (const step of trace.steps) {
    const { label, target, sent } = step;
    if (sent.length > 0 && !attempt(declared, state, copies, label).steps.some((one) => sendsAllOf(one, step)))
      return false;
    state = target;
    if (label.action.kind === "duplication") copies = [...copies, label.envelope!];
    // Of equal messages, the duplicate is the last to leave.
    copies = without(copies, without(copies, envelopesOf(declared, state).flat()));
  }
  if (!failing?.label) return true;
  const { refusals } = attempt(declared, state, copies, failing.label);
  return refusals.some(({ failure }) => failure?.span.start === failing.failure.span.start);
}

function attempt(machine: Machine, state: State, copies: readonly Envelope[], label: Label) {
  const { action, self, envelope } = label;
  const values = machine.model.variables.map((one) =>
    (one.process?.members ?? [undefined]).map((owner) => state.get(one, owner)),
  );
  const envelopes = envelopesOf(machine, state).map((all) => {
    const rest = without(all, copies);
    // The message that the step receives has to stay, and frees its room anyway.
    const isLost = envelope && all.some((one) => isSame(one, envelope)) && !rest.some((one) => isSame(one, envelope));
    return isLost ? [envelope, ...rest] : rest;
  });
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

const envelopesOf = ({ model }: Machine, state: State): readonly (readonly Envelope[])[] =>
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
