/** The rows of a system's trace: each call, the model's steps for it, and what changed. */
import { actionText, actor, differences, valueFormatter } from "../../checker/counterexample/index.ts";
import { equal, type Slot, type Value } from "../../checker/interpreter/index.ts";
import type { DivergenceExplanation } from "../compare/index.ts";
import { slotsOf } from "./binding.ts";
import { type Call, callText, membersOf } from "./calls.ts";
import type { Cause, RunStep } from "./driver.ts";
import { slotName } from "./model-interface.ts";
import { eventsText, observedText } from "./observation.ts";
import { letterOf } from "./order-explanation.ts";
import type { MadeCall } from "./orders.ts";
import type { Positions } from "./positions.ts";
import type { Candidate } from "./transitions.ts";

type Row = DivergenceExplanation["rows"][number];

/** Calls that overlap share a number, and the last of their rows has the changes. `cause` is set for the last step. */
export function rowsOf(
  { call: first, made: given, events: emitted, isUnshown }: RunStep,
  candidate: Candidate,
  number: number,
  positions: Positions,
  cause: Cause | undefined,
): readonly Row[] {
  const { machine } = positions;
  const show = valueFormatter(machine);
  // If the model fails, no call is made.
  const made = given.length > 0 ? given : membersOf(first).map((call, start): MadeCall => ({ call, start }));
  const events = made.flatMap(({ start, end }) => [start, end ?? []].flat()).sort((one, other) => one - other);
  const stepsOfCalls = candidate.effects.map(({ step }) => step);
  const urgent = candidate.steps
    .filter((step) => !stepsOfCalls.includes(step))
    .map(({ label }) => actionText(label, show));
  // A single call may be a copy of the one that was planned, with another `skipsShows`.
  const isAlone = made.length === 1 && candidate.previous!.pending.length === 0;
  const late = candidate.effects.filter(({ call }) => given[0] && !isAlone && !made.some((one) => one.call === call));
  const culprits = cause && made.length > 1 ? culpritsOf(cause, made) : [];
  return made.map((one, at): Row => {
    const { call, start, end, isUnknown } = one;
    const isLast = at === made.length - 1;
    const effect = candidate.effects.find((other) => isAlone || other.call === call);
    const own = effect
      ? [effect.step ? actionText(effect.step.label, show) : "disabled"]
      : isUnknown
        ? ["pending"]
        : [];
    const interval = { name: letterOf(at), start: events.indexOf(start) };
    return {
      number,
      who: actorOf(call),
      what: callText(call, machine),
      ...(made.length > 1 && {
        overlap: { ...interval, ...(end !== undefined && !isUnknown && { end: events.indexOf(end) }) },
      }),
      ...(culprits.includes(one) && { fails: true }),
      ...(isLast && cause && !isStateKnown(cause) && { unshown: true }),
      actions: cause?.kind === "model" ? ["fails"] : [...own, ...(isLast ? urgent : [])],
      changes: [
        ...(one.heldAt ? [`its server waits ${one.heldAt}`] : []),
        ...(one.kills ?? []).map((moment) => `a start is killed ${moment}`),
        ...endingOf(one, made.length > 1 && given.length > 0, positions),
        ...(isLast ? late.map(({ call }) => `the pending ${callText(call, machine)} takes effect (model)`) : []),
        ...(isLast && emitted.length > 0 ? [`emits ${eventsText(emitted, positions.binding, machine)}`] : []),
        ...(isLast && isUnshown ? ["`shows` is not called"] : []),
        ...(isLast ? changesIn(candidate, positions, isUnshown) : []),
      ],
      sent: [],
    };
  });
}

function culpritsOf(cause: Cause, made: readonly MadeCall[]): readonly MadeCall[] {
  const own = made.filter(({ end, error, isUnknown }) =>
    cause.kind === "handler"
      ? "error" in cause.result
        ? error !== undefined && !isUnknown
        : end === undefined
      : cause.kind === "unknown" && isUnknown,
  );
  return own.length > 0 ? own : made;
}

const isStateKnown = (cause: Cause): boolean =>
  cause.kind === "difference" ? cause.observation.view !== undefined : "candidate" in cause;

const actorOf = ({ handled: { action }, self }: Call): string =>
  action.kind === "action" && !action.process
    ? "system"
    : actor({ action, self, parameters: [], picks: [], forged: false });

/** The title says what a single call threw, and that it did not return. */
function endingOf(
  { call, end, answer, error, isUnknown }: MadeCall,
  overlaps: boolean,
  { machine }: Positions,
): string[] {
  if (isUnknown) return [`unknown outcome: ${error}`];
  if (overlaps && (error !== undefined || end === undefined)) return [error ? `throws ${error}` : "does not return"];
  return answer === undefined ? [] : [`answers ${observedText(answer, call.handled.answer!.type, machine)}`];
}

/** The changes of variables that were not shown are only the model's, and are marked so. */
function changesIn(
  { state, previous }: Candidate,
  { machine, binding }: Positions,
  isUnshown = false,
): readonly string[] {
  const changesOf = (slot: Slot): readonly string[] => {
    const [before, after] = [previous!.state, state].map((one) => one.get(slot.variable, slot.owner)) as [Value, Value];
    const name = slotName(slot, machine.model);
    return equal(before, after) ? [] : differences(slot.variable.type, before, after, name, valueFormatter(machine));
  };
  const unshown = [...(isUnshown ? binding.compared : []), ...binding.uncompared.flatMap(slotsOf)];
  return [
    ...(isUnshown ? [] : binding.compared.flatMap(changesOf)),
    ...unshown.flatMap((slot) => changesOf(slot).map((text) => `${text} (model)`)),
  ];
}
