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
    /** By server and input: the first moment at which it may come. */
    const earliest = new Map<string, number>();
    const nameOf = ({ me }: ServerCall, timer: { type: string; peer?: string; follower?: string }) =>
      `${me.name} ${timer.type} ${timer.peer ?? timer.follower}`;

    return {
      "§5.2, §5.6: nobody starts an election or sends a message again before its time": (call: ServerCall) => {
        const { me, input } = call;
        const early = input?.from === me.name ? (earliest.get(nameOf(call, input)) ?? 0) - now() : 0;
        for (const timer of dues.timers(call)) {
          const wait = timer.after === 0 ? 0 : times[timer.after]![0];
          earliest.set(nameOf(call, timer), now() + wait);
        }
        return early > 0 ? `it is ${early} ms too early for the ${input?.type} of ${me.name}` : undefined;
      },
    };
  };
