/**
 * Timer durations and the timing rules that follow from them: no server starts an election while it still hears from a
 * leader, and messages are not retransmitted too often. The contract requires that timers are started when needed.
 */
import type { Protocol } from "lockstep";
import type { Obligations, ServerCall } from "./obligations.ts";

/** Ranges in milliseconds. */
export const waits = {
  /**
   * §5.2: randomized each time, so that two servers rarely become candidates together. It is longer than in the paper,
   * so that a slow disk write does not depose a leader.
   */
  election: [500, 1000],
  /** §5.6: much shorter than the election timeout, so that followers hear from the leader many times within it. */
  retry: [80, 80],
} as const;

export const timingOf =
  (obligations: Obligations, times: NonNullable<Protocol["waits"]> = waits) =>
  (now: () => number) => {
    /** The earliest time at which each timer may fire, by server. */
    const timers: { [server: string]: { type: string; about?: string; earliest: number }[] } = {};
    function timerOf(
      { name }: ServerCall["me"],
      { type, peer, follower }: { type: string; peer?: string; follower?: string },
    ) {
      const about = peer ?? follower;
      timers[name] ??= [];
      const known = timers[name].find((timer) => timer.type === type && timer.about === about);
      if (!known) timers[name].push({ type, about, earliest: 0 });
      return known ?? timers[name].at(-1)!;
    }

    return {
      "§5.2, §5.6: no server starts an election or retransmits before its timeout": (call: ServerCall) => {
        const { me, input } = call;
        const early = input?.from === me.name ? timerOf(me, input).earliest - now() : 0;
        for (const timer of obligations.timers(call)) {
          const wait = timer.after === 0 ? 0 : times[timer.after]![0];
          timerOf(me, timer).earliest = now() + wait;
        }
        return early > 0 ? `the ${input?.type} of ${me.name} happens ${early} ms too early` : undefined;
      },
    };
  };
