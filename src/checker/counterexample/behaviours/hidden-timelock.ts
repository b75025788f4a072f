/**
 * Detects a timelock that the bound of an urgent action hides. A heartbeat with `bound beats < MaxBeats` that does not
 * restart its timer stops time, but the search only sees it reach its bound. So does a correct retry that a reply would
 * stop. The two differ in what further steps could do, so a timelock is reported only if no bound would end it.
 */
import { type Action, isSystemAction } from "../../../language/ir/index.ts";
import type { Label, Machine, State } from "../../interpreter/index.ts";
import { boundCountersOf, mayAffectEnabling } from "./influence.ts";
import { isSystemStep, isTrueIn } from "./timelock.ts";

/**
 * Whether `start` is a timelock for all values of the bounds. It explores the states that follow, with the counters of
 * the bounds held at their values in `start`. Time must be blocked in all of them. If some steps are still cut, one urgent
 * action must be enabled throughout, and out of their reach. Returns false after `maxStates` states.
 */
export function isTimelockBeyondBounds(machine: Machine, start: State, maxStates: number): boolean {
  const { model } = machine;
  const blocked = model.behaviours.atoms[model.behaviours.timelock!.blocked];
  const counters = boundCountersOf(model);
  const withCountersHeld = (state: State): State =>
    machine.assemble(
      model.variables.flatMap((variable) =>
        (variable.process?.members ?? [undefined]).map((owner) =>
          (counters.has(variable) ? start : state).get(variable, owner),
        ),
      ),
      model.networks.map(({ id }) => state.envelopes(id)),
    );
  const states = new Map([[machine.key(start), start]]);
  const cut = new Set<Action>();
  let alwaysEnabled: readonly Label[] | undefined;
  for (const state of states.values()) {
    if (states.size > maxStates || !isTrueIn(machine, blocked, state)) return false;
    const { steps, cuts, failures } = machine.expand(state);
    const ended = [...cuts, ...failures.map(({ label }) => label)].filter(isSystemStep);
    for (const { label, target } of steps.filter(({ label }) => isSystemStep(label))) {
      const next = withCountersHeld(target);
      if (model.constraints.every((formula) => isTrueIn(machine, formula, next))) states.set(machine.key(next), next);
      else ended.push(label);
    }
    for (const { action, handshake } of ended) cut.add(action).add(handshake?.handler ?? action);
    const urgent = [...ended, ...steps.map(({ label }) => label)].filter(({ action }) => action.urgent);
    alwaysEnabled = (alwaysEnabled ?? urgent).filter((one) =>
      urgent.some(({ action, self }) => action === one.action && self === one.self),
    );
  }
  const others = model.actions.filter((action) => isSystemAction(action) && action.kind !== "tick");
  return cut.size === 0 || alwaysEnabled!.some(({ action }) => !mayAffectEnabling(model, cut, others, action));
}
