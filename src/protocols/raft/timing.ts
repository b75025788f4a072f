/**
 * How long timers run, and what that promises: nobody starts an election while a leader can still be heard, and a message is not
 * repeated all the time. That a timer is started when it has to be is in the contract.
 */
import type { Protocol } from "lockstep";
import type { Dues, ServerCall } from "./dues.ts";

/** Milliseconds. */
export const waits = {
  /**
   * §5.2: drawn anew each time, so that seldom two servers become candidates together. Longer than in the paper: no leader is given
   * up because its disk took a moment.
   */
  election: [500, 1000],
  /** §5.6: a leader is heard many times in such a time. */
  retry: [80, 80],
} as const;

export const timingOf =
  (dues: Dues, times: NonNullable<Protocol["waits"]> = waits) =>
  (now: () => number) => {
    /** By server, for each timer: the first moment at which it may come. */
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
      "§5.2, §5.6: nobody starts an election or sends a message again before its time": (call: ServerCall) => {
        const { me, input } = call;
        const early = input?.from === me.name ? timerOf(me, input).earliest - now() : 0;
        for (const timer of dues.timers(call)) {
          const wait = timer.after === 0 ? 0 : times[timer.after]![0];
          timerOf(me, timer).earliest = now() + wait;
        }
        return early > 0 ? `it is ${early} ms too early for the ${input?.type} of ${me.name}` : undefined;
      },
    };
  };
