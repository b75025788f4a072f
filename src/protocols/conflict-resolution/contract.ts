/** Postconditions for a replica. The model does not cover values, clients or timers. */
import { type Call, effectsOf, isSame } from "lockstep";
import type { State } from "./replica.ts";

interface ReplicaCall extends Call {
  readonly before?: State;
  readonly after: State;
}

const isBehind = ({ me, before, input }: ReplicaCall): boolean =>
  me.nodes.Replica.some((name: string) => input.seen?.[name] > before!.clock[name]!);

const isUpdate = (call: ReplicaCall): boolean =>
  call.input?.type === "write" &&
  !isBehind(call) &&
  call.input.sequence > (call.before!.sessions[call.input.from] ?? 0);

export const contract = {
  "a replica replies with its values, unless the client has seen newer writes": (call: ReplicaCall) => {
    const { me, input, after } = call;
    if (input?.type !== "read" && input?.type !== "write") return undefined;
    const held = { type: "holds", values: after.versions.map(({ value }) => value), clock: after.clock };
    const expected = { ...(isBehind(call) ? { type: "behind" } : held), to: input.from, sequence: input.sequence };
    if (!isSame(effectsOf(call).sent, [expected])) return `${me.name} does not reply with ${JSON.stringify(expected)}`;
    return call.steps.at(-1)!.send ? undefined : `${me.name} replies before it persists its state`;
  },

  "a write is executed exactly once and stores its value": (call: ReplicaCall) => {
    const { me, before, input, after } = call;
    if (input?.type !== "write") return undefined;
    if (!isUpdate(call))
      return isSame(before, after) ? undefined : `${me.name} executes a duplicate or premature write`;
    const isWritten =
      after.time > before!.time &&
      after.versions.every(({ time, value }) => time < after.time || value === input.value);
    if (!isWritten) return `${me.name} does not write ${input.value}`;
    const sessions = { ...before!.sessions, [input.from]: input.sequence };
    return isSame([after.sessions, effectsOf(call).written[0]?.sessions], [sessions, sessions])
      ? undefined
      : `${me.name} does not record the write in the session table, so a retry would execute it again`;
  },

  "state is sent to peers immediately after a write, and periodically": (call: ReplicaCall) => {
    const { me, input, after } = call;
    const { sent, timers } = effectsOf(call);
    const isSending = input?.type === "send";
    if (isSending && after.time > 0 && sent.length !== 1) return `${me.name} does not send its state exactly once`;
    const atOnce = isUpdate(call) || input?.type === "start" || input?.type === "restart" ? me.peers : [];
    const expected = isSending ? [`send ${input.peer} gossip`] : atOnce.map((peer) => `send ${peer} 0`);
    const started = timers.map(({ type, peer, after }) => `${type} ${peer} ${after}`);
    return `${started}` === `${expected}`
      ? undefined
      : `${me.name} starts the timers [${started}], expected [${expected}]`;
  },

  "only changed state is written to disk": (call: ReplicaCall) =>
    effectsOf(call).written.length > 0 && isSame(call.before?.clock, call.after.clock)
      ? `${call.me.name} rewrites unchanged state`
      : undefined,
};
