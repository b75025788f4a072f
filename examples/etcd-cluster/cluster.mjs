// Configures an etcd cluster on the loopback interface, and sends it requests. Nothing here depends on Lockstep.
import { setTimeout } from "node:timers/promises";
import { startRelay } from "./relay.mjs";

export const names = ["m1", "m2", "m3"];
/** In milliseconds. The election timeout is an eighth of etcd's default, so that a fault costs less time. */
const [latency, heartbeat, election, requestTimeout] = [20, 25, 125, 300];

/** `lag` waits as long as a message to or from m3 takes. The other two members are close to each other. */
export const network = { lag: () => setTimeout(latency, undefined, { ref: false }) };

/** The peers of a member reach it through its relay. */
const relays = {};
/** A member names its own URL in the header of each request to a peer. */
const isFar = (name, request) => name === "m3" || request.includes(`${relays.m3.url}\r\n`);
for (const name of names)
  relays[name] = await startRelay((request) => (isFar(name, request) ? () => network.lag() : undefined));

export function commandOf({ name, folder, url, peerPort }) {
  relays[name].targetPort = peerPort;
  const flags = {
    name,
    "data-dir": folder,
    "listen-client-urls": url,
    "advertise-client-urls": url,
    "listen-peer-urls": `http://127.0.0.1:${peerPort}`,
    "initial-advertise-peer-urls": relays[name].url,
    "initial-cluster": names.map((one) => `${one}=${relays[one].url}`).join(),
    "heartbeat-interval": heartbeat,
    "election-timeout": election,
    // A member that comes back does not depose the leader.
    "pre-vote": true,
    // Only a power failure would need fsync.
    "unsafe-no-fsync": true,
  };
  return ["etcd", ...Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`)];
}

/** Removes the variables that are meant for another cluster. */
export const env = {};
for (const name in process.env) if (name.startsWith("ETCD_")) env[name] = undefined;

/** A request got no result. It may have taken effect, or may still do so. */
export class Unavailable extends Error {
  name = "Unavailable";
}

/** Sends a request to etcd's JSON gateway. Overlapping requests get their own connections. */
export async function send({ url }, path, request = {}) {
  const options = { method: "POST", body: JSON.stringify(request), signal: AbortSignal.timeout(requestTimeout) };
  const { status, text } = await fetch(`${url}/v3/${path}`, options)
    .then(async (response) => ({ status: response.status, text: await response.text() }))
    .catch((error) => {
      throw new Unavailable(error.name === "TimeoutError" ? "timed out" : "no connection");
    });
  if (status === 200) return JSON.parse(text);
  throw new (status >= 500 || status === 408 ? Unavailable : Error)(`status ${status}: ${text.trim()}`);
}

/** Repeats a request until it gets a result. */
export async function retry(request, milliseconds = 20_000) {
  for (const end = Date.now() + milliseconds; ; await setTimeout(10))
    try {
      return await request();
    } catch (error) {
      if (!(error instanceof Unavailable) || Date.now() > end) throw error;
    }
}

/** A member serves only once it has found a quorum, which a fault may prevent, so the wait is limited. */
export const awaitMember = (member) =>
  retry(() => send(member, "maintenance/status"), 2 * requestTimeout).catch(() => {});

/** Makes m1 the leader, and waits until all members can reach it. */
export async function awaitLeader(members) {
  await retry(async () => {
    const { header, leader } = await send(members.m1, "maintenance/status");
    if (leader === header.member_id) return;
    // Only the leader accepts this, and the next attempt will show whether the transfer has worked.
    for (const other of [members.m2, members.m3])
      await send(other, "maintenance/transfer-leadership", { targetID: header.member_id }).catch(() => {});
    throw new Unavailable("m1 is not the leader");
  });
  await Promise.all(names.map((name) => retry(() => send(members[name], "kv/range", { key: btoa("health") }))));
}
