/**
 * Leads a guided walk along a *route*: the actions of a counterexample from a smaller configuration, in order, without
 * their processes and arguments. A larger configuration needs more steps of some of them. For example, the route
 * `prepare, promise, accept` may have to become `prepare, promise, promise, promise, accept`.
 */
import type { Generator } from "./generator.ts";

/** Indices of actions. */
export type Route = readonly number[];

/** Draws a step of an action with these weights, and returns whether there is one. */
type DrawStep = (weights: readonly number[]) => boolean;

/** The chance in 16 that a walk repeats an action, by the action's weight. */
const repetitions: Readonly<Record<number, number>> = { 1: 0, 6: 10, 36: 15 };
/** While the next action is disabled, a walk takes steps of up to this many earlier ones. */
const maxLookBack = 3;

/** Returns the function that draws each step of one walk. `taken` has the actions that led to its first state. */
export function routeFollower(
  route: Route,
  weights: readonly number[],
  taken: readonly number[],
  draw: Generator,
  drawStep: DrawStep,
): () => boolean {
  const lookBack = draw(maxLookBack + 1);
  const drawAmong = (from: number, to: number) => {
    const allowed = new Array<number>(weights.length).fill(0);
    for (let at = Math.max(0, from); at < to; at++) allowed[route[at]!] = weights[route[at]!]!;
    return drawStep(allowed);
  };
  let place = taken.reduce((at, action) => Math.max(at, route.indexOf(action, at)), 0);
  if (taken.length > 0) place += draw(2);
  /** The place of the latest step that was not of an earlier action. */
  let latest = -1;
  return () => {
    for (; place < route.length; place++) {
      if (drawAmong(place, place + 1)) {
        latest = place;
        if (draw(16) >= repetitions[weights[route[place]!]!]!) place += 1;
        return true;
      }
      if (route[latest] !== route[place] && drawAmong(place - lookBack, place)) {
        latest = -1;
        return true;
      }
    }
    return drawAmong(0, route.length);
  };
}
