/**
 * Checks the guarantees of the weaker consistency levels independently of the protocol's version vectors. In simulation
 * every written value is unique, so a value identifies its write.
 */
import type { NodeContext } from "lockstep";
import { compare, type Write } from "./database.ts";
import type { State as Replica } from "./replica.ts";
import type { State as Session } from "./session.ts";

type States = ReadonlyMap<string, Replica | Session>;

export function properties({ level, RYW, MR, WFR, MW }: NodeContext["parameters"]) {
  const writes = new Map<unknown, Write>();
  /** For each write, the writes that must precede it. */
  const causes = new Map<unknown, readonly unknown[]>();
  const applied = new Map<string, Set<unknown>>();
  /** For each session, the writes that its gets must reflect and the writes that its puts must follow. */
  const pasts = new Map<string, { get: unknown[]; put: unknown[] }>();
  const last = new Map<string, Replica | Session>();
  const isAfter = (one: unknown, other: unknown) =>
    !writes.has(one) || !writes.has(other) || compare(writes.get(one)!, writes.get(other)!) >= 0;

  function checkReplica(name: string, state: Replica, before?: Replica): string | undefined {
    if (state.writes === before?.writes) return undefined;
    const here = applied.get(name) ?? new Set();
    const all = Object.values(state.writes).flat();
    for (const write of all.filter(({ value }) => !here.has(value))) {
      const { value, origin } = write;
      writes.set(value, write);
      const early = causes.get(value)?.find((cause) => !here.has(cause) || !isAfter(value, cause));
      if (early !== undefined) return `${name} applied ${value} before ${early}`;
      if (origin === name && level !== "Eventual") causes.set(value, [...here]);
      applied.set(name, here.add(value));
    }
    return all.length === here.size ? undefined : `${name} has lost or duplicated a write`;
  }

  function checkSession(name: string, { request, clients }: Session, before?: Session): string | undefined {
    const past = pasts.get(name) ?? { get: [], put: [] };
    pasts.set(name, past);
    if (request && !causes.has(request.value)) causes.set(request.value, [...past.put]);
    if (request || !before?.request) return undefined;
    const { key, value } = before.request;
    const seen = value ?? clients[before.caller!.from]!.result;
    const missed = past.get.find((one) => writes.get(one)?.key === key && (seen === null || !isAfter(seen, one)));
    if (value === null && missed !== undefined) return `${name} reads ${seen} after ${missed}`;
    if (seen !== null && (value === null ? MR : RYW)) past.get.push(seen);
    if (seen !== null && (value === null ? WFR : MW)) past.put.push(seen);
    return undefined;
  }

  return {
    CausalOrderAndSessionGuarantees(states: States) {
      for (const [name, state] of states) {
        const before = last.get(name);
        if (state === before) continue;
        last.set(name, state);
        const why =
          "writes" in state
            ? checkReplica(name, state, before as Replica)
            : checkSession(name, state, before as Session);
        if (why) return why;
      }
      return undefined;
    },
  };
}

/** The liveness goal: no request is waiting and the replicas have converged. */
export function missing(states: States): string | undefined {
  let first: Replica["latest"] | undefined;
  for (const [name, state] of states) {
    if ("writes" in state ? Object.values(state.waiting).some(Boolean) : state.request)
      return `a request is waiting at ${name}`;
    if (!("writes" in state)) continue;
    first ??= state.latest;
    const isSame = first.every((write, key) => state.latest.has(key) && compare(write, state.latest.get(key)!) === 0);
    if (!isSame || first.size !== state.latest.size) return `${name} has not converged`;
  }
  return undefined;
}
