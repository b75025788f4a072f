/**
 * What the environment does has names of its own, which cards, formulas, fairness, scenarios and logs use. A model that has
 * such steps can't give their name to an action as well: `fair weak restart` would mean one of the two, and nobody could tell which.
 */

import type { Unit } from "../../syntax/tree.ts";
import type { Action } from "../model/model.ts";
import type { Context } from "../names/context.ts";
import type { Names } from "../names/names.ts";
import { collidingName, nameDeclaredAt, usesAmbiguously } from "../program/legacy.ts";
import type { FaultKind } from "../program/settings.ts";

/** Of each fault, also where its budget is 0: the next configuration may have another. */
const stepsOfFaults: Readonly<Record<FaultKind, readonly string[]>> = {
  crash: ["crash", "restart"],
  restart: ["restart"],
  loss: ["lose"],
  duplication: ["duplicate"],
  partition: ["partition", "heal"],
  pause: ["pause", "resume"],
  drift: ["drift"],
  byzantine: [],
};

/** Steps that a model writes itself. */
export const ownKinds: ReadonlySet<Action["kind"]> = new Set<Action["kind"]>(["action", "step", "handler"]);

export function refuseNamesOfEnvironment(context: Context, unit: Unit, names: Names): void {
  const causes = new Map<string, string>();
  for (const [fault, steps] of Object.entries(stepsOfFaults))
    if (names.faults.has(fault)) for (const step of steps) causes.set(step, `the model has \`fault ${fault}\``);
  for (const { kind, name } of names.actions) {
    if (kind === "tick") causes.set(name, "the model has timers");
    if (kind === "round") causes.set(name, "the model has a synchronous network");
  }
  for (const { kind, name, span } of names.actions) {
    const cause = ownKinds.has(kind) ? causes.get(name) : undefined;
    if (cause === undefined) continue;
    const message = `\`${name}\` is a step of the environment already: ${cause}`;
    const declared = nameDeclaredAt(unit, span);
    const hasProcess = !/^(?:tick|round|partition|heal|drift)$/.test(name);
    if (declared && !usesAmbiguously(unit, name, hasProcess))
      context.deprecate(collidingName(declared, `an action is called \`${name}\`, like a step of the environment`));
    else
      context.report("duplicate-name", span, message, {
        hint: "give the action another name, so that `fair`, `taken` and the cards can tell them apart",
      });
  }
}
