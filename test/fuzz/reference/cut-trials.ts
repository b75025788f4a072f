/** Reference semantics of a cut: an instance whose body would block without the bounds is disabled, and not cut. */
import { type Act, isOfCode, type Label, type Step } from "./actions.ts";
import { keyOf, type Notes, type State, Undecided } from "./state.ts";
import type { World } from "./world.ts";

export const isRedelivery = ({ messages, networks, notice }: World, { envelope, kind }: Label): boolean =>
  kind === "handler" &&
  networks[(messages.find(({ name }) => name === envelope?.message) ?? notice!).network]!.discipline === "set";

export function differOnlyInGhosts({ state, kinds }: World, one: State, other: State): boolean {
  const ghostsIn = (fields: World["state"]) =>
    fields.filter(({ storage }) => storage === "ghost").map(({ name }) => name);
  const ghosts = [
    ...ghostsIn(state),
    ...kinds.flatMap(({ sort, fields }) =>
      sort.members.flatMap((member) => ghostsIn(fields).map((name) => `${member}.${name}`)),
    ),
  ];
  const at = { ...one.at, ...Object.fromEntries(ghosts.map((name) => [name, other.at[name]!])) };
  return keyOf({ ...one, at }) === keyOf(other);
}

/** Whether the text has a statement that may block, or calls a procedure. */
const mayBlock = ({ networks }: World, text: string): boolean =>
  /\brequire\b|\bpick (?!\w+ in fresh)|\bdo\w*\(/.test(text) ||
  (/\b(send|broadcast|reply)\b/.test(text) &&
    networks.some(({ overflow, capacity }) => overflow === "block" || capacity === 0));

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
      !notes.asksEnabled &&
      step.kind === "to" &&
      isRedelivery(world, step.label) &&
      differOnlyInGhosts(world, step.to, state);
    // With such a network, the checker may not be able to tell.
    if (tried.some(isIdle) && world.networks.some(({ overflow }) => overflow === "bound")) throw new Undecided();
    const goingOn = new Set(tried.filter((step) => !isIdle(step)).map(instanceOf));
    const kept = steps.filter((step) => !isCut(step) || goingOn.has(instanceOf(step)));
    // The checker goes on past a failure or an exhausted `fresh` if blocking does not depend on it. This reference cannot.
    const completing = new Set(tried.filter((step) => step.kind === "to" && !isIdle(step)).map(instanceOf));
    const open = kept.filter((step) => isCut(step) && !completing.has(instanceOf(step)));
    const mayBeIdle = ({ label }: Step): boolean =>
      isRedelivery(world, label) && tried.some((step) => step.kind === "failed");
    if (open.length > 0 && (open.some(mayBeIdle) || mayBlock(world, act.lines().join("\n")))) throw new Undecided();
    if (kept.length < steps.length && (unbounded.orderShows || unbounded.hasOverfilledSet)) throw new Undecided();
    return kept;
  },
});
