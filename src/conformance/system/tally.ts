/** Counts what the runs of a system have done, for the verdict. */

import { cached } from "../../base/support/index.ts";
import type { Machine } from "../../checker/interpreter/index.ts";
import type { Action, Bound, Property } from "../../language/ir/index.ts";
import type { Call } from "./calls.ts";
import type { RunListener } from "./driver.ts";
import { showsView } from "./observation.ts";
import type { View } from "./positions.ts";

export class Tally {
  runs = 0;
  calls = 0;
  /** How many calls took each action. */
  readonly taken = new Map<Action, number>();
  /** By the text of the bound. */
  readonly cuts = new Map<string, { readonly bound: Bound; steps: number }>();
  readonly cutActions = new Map<Action, Bound>();
  readonly unreached: Set<Property>;
  /** Whether an answer was compared, or the system has shown a change. Otherwise, empty handlers would pass too. */
  hasSeenEffect = false;
  readonly #machine: Machine;
  #firstView: View = [];

  constructor(machine: Machine) {
    this.#machine = machine;
    this.unreached = new Set(machine.model.properties.filter(({ kind }) => kind === "reachable"));
  }

  readonly addCut = ({ handled: { action } }: Call, bound: Bound | undefined): void => {
    if (!bound) return;
    cached(this.cuts, bound.text, () => ({ bound, steps: 0 })).steps++;
    this.cutActions.set(action, bound);
  };

  add(...[{ candidates, view, answer }, last]: Parameters<RunListener>): void {
    if (last) this.calls++;
    else this.#firstView = view;
    this.hasSeenEffect ||= answer !== undefined || !showsView(this.#firstView, { view });
    const steps = candidates.flatMap((one) => one.steps);
    for (const action of new Set(steps.map(({ label }) => label.action)))
      this.taken.set(action, (this.taken.get(action) ?? 0) + 1);
    const states = [
      ...steps.map(({ target }) => target),
      ...(last ? [] : candidates.map((one) => one.previous!.state)),
    ];
    for (const claim of this.unreached)
      if (states.some((state) => this.#machine.value(claim.formula, state))) this.unreached.delete(claim);
  }
}
