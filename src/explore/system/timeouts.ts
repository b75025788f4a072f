/** Finds the timers that race a call and never win, so that the code which handles their timeout has not run. */
import { abandoned, type CallSite, type NodeEffect, type NodeState } from "../runtime/index.ts";
import type { Move } from "./moves.ts";

interface Timeout {
  readonly delay: number;
  readonly site: CallSite;
}

const keyOf = ({ file, line }: CallSite): string => `${file}:${line}`;

export class Timeouts {
  /** By line, the timers that were set in the same step as a call. */
  readonly #besideCalls = new Map<string, Timeout>();
  /** The lines of the timers that have overtaken a call or had an effect, as a sleep or a poll does. */
  readonly #effective = new Set<string>();

  get untested(): readonly Timeout[] {
    return [...this.#besideCalls].flatMap(([key, timeout]) => (this.#effective.has(key) ? [] : timeout));
  }

  /** Call it for each distinct step of a node, with the node's states before and after that step. */
  add(state: NodeState, { kind, argument }: Move<unknown>, effects: readonly NodeEffect[], next: NodeState): void {
    const fired = kind === "timer" && state.timers.find(({ timer }) => timer === argument);
    if (fired && (effects.length > 0 || state.calls.length > 0)) this.#effective.add(keyOf(fired.site));
    if (next.timers.length === 0 || !effects.some((one) => one.kind === "call" && one.call !== abandoned)) return;
    for (const effect of effects) {
      // A timer of at most 1 ms is tried both before and after the call, and the timeouts of drivers would be noise.
      if (effect.kind !== "setTimer" || effect.delay <= 1 || effect.site.isInPackage) continue;
      const running = next.timers.find(({ timer }) => timer === effect.timer);
      if (running?.repeats === false) this.#besideCalls.set(keyOf(effect.site), effect);
    }
  }
}
