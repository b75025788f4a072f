/**
 * Replay protection without a handshake, as in Kerberos (RFC 4120, §3.2.3): a separate definition, for the model
 * channel-timestamps.spec. Times are whole seconds.
 */
import { type Process, type Protocol, rules } from "lockstep";
import { hmac } from "./hmac.ts";
import { key } from "./packets.ts";

interface Stamp {
  readonly time: number;
  readonly nonce: string;
}

const clock = { clock: "now", unit: 1000 } as const;
const secondsOf = (milliseconds: number): number => Math.floor(milliseconds / 1000);
const macOf = (server: string, { time, nonce }: Stamp): string =>
  hmac(key, JSON.stringify(["request", server, time, nonce]));

const client: Process = {
  readings: ({ parameters }) => ({ request: { now: clock, nonce: { nonce: parameters.MaxRequests } } }),
  inputs: ({ nodes }) => nodes.Server!.map((server: string) => ({ type: "request", from: "application", server })),
  recover: () => ({}),
  step: rules({
    request({ send }, { server, now, nonce }) {
      const stamp = { time: secondsOf(now), nonce };
      send({ type: "Request", to: server, server, stamp, mac: macOf(server, stamp) });
    },
  }),
};

const server: Process = {
  readings: { Request: { now: clock }, restart: { now: clock } },
  recover: () => ({ cache: [], earliest: 0 }),
  step: rules({
    Request({ state, me, update, send }, { stamp, mac, now }) {
      const cache: readonly Stamp[] = state.cache;
      const isCurrent = ({ time }: Stamp) => Math.abs(time - secondsOf(now)) <= me.parameters.Skew;
      if (mac !== macOf(me.name, stamp) || !isCurrent(stamp) || stamp.time < state.earliest) return;
      if (cache.some(({ time, nonce }) => time === stamp.time && nonce === stamp.nonce)) return;
      update({ cache: [...cache.filter(isCurrent), stamp] });
      send({ type: "execute", to: "application", nonce: stamp.nonce });
    },

    /** The cache is lost, and it may have held requests from a client whose clock is ahead. */
    restart({ me, update }, { now }) {
      update({ earliest: secondsOf(now) + me.parameters.Skew + 1 });
    },
  }),
};

export const timestamps: Protocol = {
  model: "models/channel-timestamps.spec",
  grow: ["MaxTime", "MaxRequests"],
  processes: { Client: client, Server: server },
  values: { Nonce: (number) => `client#${number}` },
  messages: { Request: ({ server, stamp }) => ({ stamp, tag: { Mac: ["key1", server, stamp] } }) },
  // The attacker combines a MAC that it has overheard with any stamp.
  forgery: ({ stamp, tag }) => ({ server: tag.Mac[1], stamp, mac: macOf(tag.Mac[1], tag.Mac[2]) }),
};
