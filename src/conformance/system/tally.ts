/** Counts what the runs of a system have done, for the verdict. */

import { cached } from "../../base/support/index.ts";
import type { Machine } from "../../checker/interpreter/index.ts";
import type { Action, Bound, Property } from "../../language/ir/index.ts";
import type { HandledAction } from "./binding.ts";
import type { Call } from "./calls.ts";
import type { RunListener } from "./driver.ts";
import { showsView, type View } from "./observation.ts";
import { type MadeCall, orderIn } from "./orders.ts";
import type { Candidate } from "./transitions.ts";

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
  /** `ordered`: the system showed which of two calls took effect first. `reversed`: that was the one that started later. */
  readonly overlaps = { total: 0, withFault: 0, ordered: 0, reversed: 0 };
  readonly overlapped = new Set<HandledAction>();
  /** The calls with an unknown outcome, by their action, and the actions that have had a known one. */
  readonly unknown = new Map<HandledAction, number>();
  readonly known = new Set<HandledAction>();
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

  add(...[{ candidates, explanations, view }, last]: Parameters<RunListener>): void {
    const made = last?.made ?? [];
    if (!last) this.#firstView = view;
    this.addCalls(made, explanations);
    this.hasSeenEffect ||= made.some(({ answer }) => answer !== undefined) || !showsView(this.#firstView, { view });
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

  /** A step that has failed has no explanations. */
  addCalls(made: readonly MadeCall[], explanations: readonly Candidate[] = []): void {
    this.calls += Math.max(made.length, explanations.length > 0 ? 0 : 1);
    for (const { call, isUnknown } of made)
      if (isUnknown) this.unknown.set(call.handled, (this.unknown.get(call.handled) ?? 0) + 1);
      else this.known.add(call.handled);
    const isDuring = (one: MadeCall, { start, end = Infinity }: MadeCall): boolean =>
      start < one.start && one.start < end;
    const together = made.filter((one) => made.some((other) => isDuring(one, other) || isDuring(other, one)));
    if (together.length === 0) return;
    for (const { call } of together) this.overlapped.add(call.handled);
    const hasFault = together.some(({ call }) => call.handled.action.kind !== "action");
    this.overlaps.total++;
    if (hasFault) this.overlaps.withFault++;
    if (hasFault || made.length > 2 || made.some(({ isUnknown }) => isUnknown)) return;
    const firsts = new Set(explanations.map((candidate) => orderIn(candidate, made)[0]));
    if (firsts.size === 1) this.overlaps.ordered++;
    if (firsts.size === 1 && firsts.has(made[1])) this.overlaps.reversed++;
  }
}
