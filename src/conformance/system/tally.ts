/** Counts what the runs of a system have done, for the verdict. */

import { cached } from "../../base/support/index.ts";
import { meetsClaim } from "../../checker/interpreter/index.ts";
import type { Action, Bound, Property } from "../../language/ir/index.ts";
import type { HandledAction } from "./binding.ts";
import type { Call } from "./calls.ts";
import type { RunListener, RunStep } from "./driver.ts";
import { agrees, showsView, type View } from "./observation.ts";
import { type MadeCall, orderIn } from "./orders.ts";
import type { Candidate, Transitions } from "./transitions.ts";

export class Tally {
  runs = 0;
  calls = 0;
  /** How many calls took each action. */
  readonly taken = new Map<Action, number>();
  /** By the text of the bound. */
  readonly cuts = new Map<string, { readonly bound: Bound; steps: number }>();
  readonly cutActions = new Map<Action, Bound>();
  readonly unreached: Set<Property>;
  /** The number of events that the system has emitted. */
  events = 0;
  /** `ordered`: the system showed which of two calls took effect first. `reversed`: that was the one that started later. */
  readonly overlaps = { total: 0, withFault: 0, ordered: 0, reversed: 0 };
  readonly overlapped = new Set<HandledAction>();
  readonly server = { stalls: 0, faultsAtWrites: 0, killedStarts: 0 };
  unknownCalls = 0;
  /** The actions that were enabled at a call with an unknown outcome, and at one with a known outcome. */
  readonly unanswered = new Set<HandledAction>();
  readonly answered = new Set<HandledAction>();
  readonly #transitions: Transitions;
  /** An `effect` is an event, a shown change, or an answer other than that of a refusal. */
  readonly #seen = { effect: false, answer: false, choice: false };
  #firstView: View = [];

  constructor(transitions: Transitions) {
    this.#transitions = transitions;
    this.unreached = new Set(transitions.machine.model.properties.filter(({ kind }) => kind === "reachable"));
  }

  /**
   * False if empty handlers would pass too, or a system that refuses every call wherever the model lets it, as one with
   * wrong credentials does. If the model itself refuses every call, as with a capacity of 0, the refusals are evidence.
   */
  get hasSeenEffect(): boolean {
    return this.#seen.effect || (this.#seen.answer && !this.#seen.choice);
  }

  readonly addCut = ({ handled: { action } }: Call, bound: Bound | undefined): void => {
    if (!bound) return;
    cached(this.cuts, bound.text, () => ({ bound, steps: 0 })).steps++;
    this.cutActions.set(action, bound);
  };

  add(...[{ candidates, explanations, view }, last]: Parameters<RunListener>): void {
    const made = last?.made ?? [];
    if (last) this.addCalls(last, explanations);
    else this.#firstView = view;
    this.events += last?.events.length ?? 0;
    const isMoreThanRefusal = ({ call: { handled }, answer }: MadeCall): boolean =>
      answer !== undefined &&
      !agrees(answer, this.#transitions.machine.value(handled.answer!.initial.value, candidates[0]!.state));
    this.#seen.answer ||= made.some(({ answer }) => answer !== undefined);
    this.#seen.choice ||= last?.hasChoice === true;
    this.#seen.effect ||=
      this.events > 0 || made.some(isMoreThanRefusal) || (!last?.isUnshown && !showsView(this.#firstView, { view }));
    const steps = candidates.flatMap((one) => one.steps);
    for (const action of new Set(steps.map(({ label }) => label.action)))
      this.taken.set(action, (this.taken.get(action) ?? 0) + 1);
    const isMet = (claim: Property): boolean =>
      candidates.some(({ previous, steps }) => {
        const states = [previous!.state, ...steps.map(({ target }) => target)];
        return states.some(
          (state, at) => (at > 0 || !last) && meetsClaim(this.#transitions.machine, claim, state, states[at - 1]),
        );
      });
    for (const claim of this.unreached) if (isMet(claim)) this.unreached.delete(claim);
  }

  /** A step that has failed has no explanations. */
  addCalls({ made, from }: RunStep, explanations: readonly Candidate[] = []): void {
    this.calls += Math.max(made.length, 1);
    if (made[0]?.heldAt) this.server[made[1]?.call.handled.action.kind === "action" ? "stalls" : "faultsAtWrites"]++;
    for (const { call, isUnknown, kills = [] } of made) {
      this.server.killedStarts += kills.length;
      const isEnabled = ({ state }: Candidate): boolean => this.#transitions.take(state, call).steps.length > 0;
      if (isUnknown) this.unknownCalls++;
      if (isUnknown && from.candidates.some(isEnabled)) this.unanswered.add(call.handled);
      if (!isUnknown && explanations[0]?.effects.some((one) => one.step && one.call.handled === call.handled))
        this.answered.add(call.handled);
    }
    const isDuring = (one: MadeCall, { start, end = Infinity, isBlocking }: MadeCall): boolean =>
      !isBlocking && start < one.start && one.start < end;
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
