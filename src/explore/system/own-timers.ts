/** Records which of the timers that the user's own code sets have had their turn. */
import { cached } from "../../base/support/index.ts";
import { abandoned, type CallSite, type NodeEffect, type NodeState } from "../runtime/index.ts";
import type { Move } from "./moves.ts";

/** What has happened to any of the timers that one line sets. */
export interface OwnTimer {
  readonly delay: number;
  readonly site: CallSite;
  /** It was set in the same step as a call, as a timeout is. */
  racesCall?: boolean;
  /** It was running while a call was pending. */
  overlapsCall?: boolean;
  wasCleared?: boolean;
  /** The runtime has set a timer in its place, as a socket does when it connects. */
  wasRestarted?: boolean;
  hasFired?: boolean;
  firedDuringCall?: boolean;
  /** Its firing has made a call, a reply or another effect, as that of a sleep or a poll does. */
  hadEffect?: boolean;
}

export const lineKeyOf = ({ file, line }: CallSite): string => `${file}:${line}`;

/**
 * A timeout that fires only after it has lost its race has not run the code that handles it. Unless calls may be late, a
 * call that is pending then may well be a later one.
 */
export const isExercisedTimer = (timer: OwnTimer, mayBeLate: boolean): boolean =>
  Boolean(timer.racesCall ? timer.hadEffect || (mayBeLate && timer.firedDuringCall) : timer.hasFired);

export class OwnTimers {
  readonly #byLine = new Map<string, OwnTimer>();

  get all(): readonly OwnTimer[] {
    return [...this.#byLine.values()];
  }

  /** Call it for each distinct step of a node, with the node's states before and after that step. */
  add(state: NodeState, { kind, argument }: Move<unknown>, effects: readonly NodeEffect[], next: NodeState): void {
    const sites = new Map(state.timers.map(({ timer, site }) => [timer, site]));
    const fired = kind === "timer" ? sites.get(argument as number) : undefined;
    const isRestart = fired !== undefined && !fired.isUsersOwn;
    for (const timer of isRestart ? this.all.filter(({ wasRestarted }) => wasRestarted) : this.#at(fired)) {
      timer.hasFired = true;
      timer.hadEffect ||= effects.length > 0;
      timer.firedDuringCall ||= state.calls.length > 0;
    }
    for (const effect of effects) {
      if (effect.kind === "clearTimer")
        for (const timer of this.#at(sites.get(effect.timer))) {
          const isReplaced = (one: NodeEffect): boolean =>
            one.kind === "setTimer" && one.delay === timer.delay && !one.site.isUsersOwn;
          timer[effects.some(isReplaced) ? "wasRestarted" : "wasCleared"] = true;
        }
      if (effect.kind !== "setTimer") continue;
      const { delay, site } = effect;
      sites.set(effect.timer, site);
      // A timer of at most 1 ms is tried both before and after a call.
      if (delay <= 1 || !site.isUsersOwn) continue;
      const timer = cached(this.#byLine, lineKeyOf(site), (): OwnTimer => ({ delay, site }));
      const running = next.timers.find((one) => one.timer === effect.timer);
      timer.racesCall ||=
        running?.repeats === false && effects.some((one) => one.kind === "call" && one.call !== abandoned);
    }
    if (next.calls.length > 0)
      for (const { site } of next.timers) for (const timer of this.#at(site)) timer.overlapsCall = true;
  }

  #at(site: CallSite | undefined): readonly OwnTimer[] {
    const timer = site?.isUsersOwn && this.#byLine.get(lineKeyOf(site));
    return timer ? [timer] : [];
  }
}
