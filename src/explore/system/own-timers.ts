/** Records which of the timers that the user's own code sets have had their turn. */
import { abandoned, type CallSite, type NodeEffect, type NodeState } from "../runtime/index.ts";
import type { Move } from "./moves.ts";

/** The timers that one line sets. */
export interface OwnTimer {
  readonly delay: number;
  readonly site: CallSite;
  readonly isExercised: boolean;
  /** Whether it was set in the same step as a call, as a timeout is. */
  readonly racesCall: boolean;
}

export const lineKeyOf = ({ file, line }: CallSite): string => `${file}:${line}`;

export class OwnTimers {
  readonly #set = new Map<string, Pick<OwnTimer, "delay" | "site">>();
  readonly #besideCalls = new Set<string>();
  readonly #fired = new Set<string>();
  /** The lines of the timers that have overtaken a call or had an effect, as a sleep or a poll does. */
  readonly #effective = new Set<string>();

  /** A timeout that fires only after it has lost its race has not run the code that handles it. */
  get all(): readonly OwnTimer[] {
    return Array.from(this.#set, ([key, { delay, site }]) => {
      const racesCall = this.#besideCalls.has(key);
      return { delay, site, racesCall, isExercised: (racesCall ? this.#effective : this.#fired).has(key) };
    });
  }

  /** Call it for each distinct step of a node, with the node's states before and after that step. */
  add(state: NodeState, { kind, argument }: Move<unknown>, effects: readonly NodeEffect[], next: NodeState): void {
    const fired = kind === "timer" && state.timers.find(({ timer }) => timer === argument);
    if (fired) this.#fired.add(lineKeyOf(fired.site));
    if (fired && (effects.length > 0 || state.calls.length > 0)) this.#effective.add(lineKeyOf(fired.site));
    if (next.timers.length === 0) return;
    for (const effect of effects) {
      // A timer of at most 1 ms is tried both before and after a call.
      if (effect.kind !== "setTimer" || effect.delay <= 1 || effect.site.isInPackage) continue;
      const [key, running] = [lineKeyOf(effect.site), next.timers.find(({ timer }) => timer === effect.timer)];
      if (running && !this.#set.has(key)) this.#set.set(key, effect);
      if (running?.repeats === false && effects.some((one) => one.kind === "call" && one.call !== abandoned))
        this.#besideCalls.add(key);
    }
  }
}
