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
  readonly hasFired: boolean;
  readonly wasCleared: boolean;
}

export const lineKeyOf = ({ file, line }: CallSite): string => `${file}:${line}`;

export class OwnTimers {
  readonly #set = new Map<string, Pick<OwnTimer, "delay" | "site">>();
  readonly #besideCalls = new Set<string>();
  readonly #fired = new Set<string>();
  readonly #cleared = new Set<string>();
  /** The lines of the timers that have made a call, a reply or another effect, as a sleep or a poll does. */
  readonly #effective = new Set<string>();
  readonly #firedDuringCall = new Set<string>();
  /** Node sets a socket's timeout anew when it connects. These lines count as fired if a timer that is not the user's is. */
  readonly #restarted = new Set<string>();

  /**
   * A timeout that fires only after it has lost its race has not run the code that handles it. Unless calls may be late,
   * a call that is pending then may well be a later one.
   */
  list(mayBeLate: boolean): readonly OwnTimer[] {
    return Array.from(this.#set, ([key, { delay, site }]) => {
      const [racesCall, hasFired] = [this.#besideCalls.has(key), this.#fired.has(key)];
      const hasWon = this.#effective.has(key) || (mayBeLate && this.#firedDuringCall.has(key));
      const isExercised = racesCall ? hasWon : hasFired;
      return { delay, site, racesCall, hasFired, isExercised, wasCleared: this.#cleared.has(key) };
    });
  }

  /** Call it for each distinct step of a node, with the node's states before and after that step. */
  add(state: NodeState, { kind, argument }: Move<unknown>, effects: readonly NodeEffect[], next: NodeState): void {
    const fired = kind === "timer" && state.timers.find(({ timer }) => timer === argument);
    const site = fired ? fired.site : undefined;
    for (const key of site?.isUsersOwn ? [lineKeyOf(site)] : site ? this.#restarted : []) {
      this.#fired.add(key);
      if (effects.length > 0) this.#effective.add(key);
      if (state.calls.length > 0) this.#firedDuringCall.add(key);
    }
    for (const effect of effects) {
      const cleared = state.timers.find(({ timer }) => effect.kind === "clearTimer" && timer === effect.timer);
      if (cleared?.site.isUsersOwn) this.#addEnd(cleared.site, effects);
      // A timer of at most 1 ms is tried both before and after a call.
      if (effect.kind !== "setTimer" || effect.delay <= 1 || !effect.site.isUsersOwn) continue;
      const [key, running] = [lineKeyOf(effect.site), next.timers.find(({ timer }) => timer === effect.timer)];
      if (running && !this.#set.has(key)) this.#set.set(key, effect);
      if (running && !running.site.isUsersOwn) this.#addEnd(effect.site, effects);
      if (running?.repeats === false && effects.some((one) => one.kind === "call" && one.call !== abandoned))
        this.#besideCalls.add(key);
    }
  }

  /** Records that the runtime has set a timer in place of this one, or else that it was cleared. */
  #addEnd(site: CallSite, effects: readonly NodeEffect[]): void {
    const delay = this.#set.get(lineKeyOf(site))?.delay;
    const isRestarted = effects.some((one) => one.kind === "setTimer" && one.delay === delay && !one.site.isUsersOwn);
    (isRestarted ? this.#restarted : this.#cleared).add(lineKeyOf(site));
  }
}
