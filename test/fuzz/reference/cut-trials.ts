/** Reference semantics of a cut: an instance whose body would block without the bounds is disabled, and not cut. */
import { type Act, isOfCode, type Label, type Step } from "./actions.ts";
import { keyOf, type Notes, Undecided } from "./state.ts";
import type { World } from "./world.ts";

export const isRedelivery = ({ messages, networks }: World, { envelope, kind }: Label): boolean =>
  kind === "handler" &&
  networks[messages.find(({ name }) => name === envelope?.message)!.network]!.discipline === "set";

const instanceOf = ({ label }: Step): string => JSON.stringify(label);

export const withTriedCuts = (world: World, act: Act): Act => ({
  ...act,
  get on() {
    return act.on;
  },
  steps: (state, notes) => {
    const steps = act.steps(state, notes);
    const isCut = ({ kind, label }: Step): boolean => kind === "cut" && isOfCode(label);
    if (!steps.some(isCut)) return steps;
    const unbounded: Notes = { orderShows: false, budget: notes.budget, ignoresBounds: true };
    const tried = act.steps(state, unbounded);
    const isIdle = (step: Step): boolean =>
      !notes.asksEnabled && step.kind === "to" && isRedelivery(world, step.label) && keyOf(step.to) === keyOf(state);
    // With such a network, the checker may not be able to tell.
    if (tried.some(isIdle) && world.networks.some(({ overflow }) => overflow === "bound")) throw new Undecided();
    const goingOn = new Set(tried.filter((step) => !isIdle(step)).map(instanceOf));
    const kept = steps.filter((step) => !isCut(step) || goingOn.has(instanceOf(step)));
    if (kept.length < steps.length && (unbounded.orderShows || unbounded.hasOverfilledSet)) throw new Undecided();
    return kept;
  },
});
