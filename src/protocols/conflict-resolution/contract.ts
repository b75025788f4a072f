/** What a replica owes beside its model, which knows neither values nor clients nor timers. */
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
  "a client is told what is held, unless it has seen more": (call: ReplicaCall) => {
    const { me, input, after } = call;
    if (input?.type !== "read" && input?.type !== "write") return undefined;
    const held = { type: "holds", values: after.versions.map(({ value }) => value), clock: after.clock };
    const due = { ...(isBehind(call) ? { type: "behind" } : held), to: input.from, sequence: input.sequence };
    if (!isSame(effectsOf(call).sent, [due])) return `${me.name} does not answer ${JSON.stringify(due)}`;
    return call.steps.at(-1)!.send ? undefined : `${me.name} answers before it has written`;
  },

  "a write is executed once, with its value": (call: ReplicaCall) => {
    const { me, before, input, after } = call;
    if (input?.type !== "write") return undefined;
    if (!isUpdate(call)) return isSame(before, after) ? undefined : `${me.name} executes a write that it must not`;
    const isWritten =
      after.time > before!.time &&
      after.versions.every(({ time, value }) => time < after.time || value === input.value);
    if (!isWritten) return `${me.name} does not write ${input.value}`;
    const sessions = { ...before!.sessions, [input.from]: input.sequence };
    return isSame([after.sessions, effectsOf(call).written[0]?.sessions], [sessions, sessions])
      ? undefined
      : `${me.name} would execute a write again`;
  },

  "peers hear of a write at once, and of everything again and again": (call: ReplicaCall) => {
    const { me, input, after } = call;
    const { sent, timers } = effectsOf(call);
    const isSending = input?.type === "send";
    if (isSending && after.time > 0 && sent.length !== 1) return `${me.name} does not send its state once`;
    const atOnce = isUpdate(call) || input?.type === "start" || input?.type === "restart" ? me.peers : [];
    const due = isSending ? [`send ${input.peer} gossip`] : atOnce.map((peer) => `send ${peer} 0`);
    const started = timers.map(({ type, peer, after }) => `${type} ${peer} ${after}`);
    return `${started}` === `${due}` ? undefined : `${me.name} starts the timers [${started}], and not [${due}]`;
  },

  "only news are written": (call: ReplicaCall) =>
    effectsOf(call).written.length > 0 && isSame(call.before?.clock, call.after.clock)
      ? `${call.me.name} writes what is written already`
      : undefined,
};
