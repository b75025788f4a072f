/**
 * Postconditions for a replica. The model does not cover clients or timers. Sums are computed independently of the
 * implementation.
 */
import { type Call, effectsOf } from "lockstep";
import type { Counter, Vector } from "./counter.ts";

const text = JSON.stringify;
const total = (vector: Vector) => Object.values(vector).reduce((all, one) => all + one);
const balance = ({ P, N }: Counter) => total(P) - total(N);
export const payloadOf = ({ P, N }: Counter): string => text([P, N]);

const signs: { readonly [type: string]: number } = { increment: 1, decrement: -1 };
const isNew = ({ before, input }: Call) =>
  input?.type in signs && !(input.sequence <= before.sessions[input.from]?.sequence);
const hasChanged = ({ before, after }: Call) => before && before !== after && payloadOf(before) !== payloadOf(after);

export const contract = {
  "an update is either counted once or permanently refused": (call: Call) => {
    const { me, before, input, after } = call;
    if (!(input?.type in signs)) return undefined;
    if (!isNew(call)) return text(before) === text(after) ? undefined : `${me.name} executes an update again`;
    const { type, from, amount, sequence } = input;
    const isOverdrawn = me.parameters.Guarded && type === "decrement" && amount > balance(before);
    const isRefused = isOverdrawn || amount < 1 || amount % 1 !== 0;
    const expected = isRefused ? 0 : signs[type]! * amount;
    if (balance(after) !== balance(before) + expected) return `${me.name} does not change its value by ${expected}`;
    const sessions = { ...before.sessions, [from]: { sequence, isRefused } };
    const isKept = [after, effectsOf(call).written[0]].every((copy) => text(copy?.sessions) === text(sessions));
    return isKept ? undefined : `${me.name} does not record the update in the session table`;
  },

  "a waiting client is sent the value": (call: Call) => {
    const { me, input, after } = call;
    if (input?.type !== "read" && !(input?.type in signs)) return undefined;
    const { sequence, isRefused } = input.type === "read" ? input : after.sessions[input.from];
    const answer = [isRefused ? "refused" : "counted", input.from, sequence, balance(after)];
    const expected = sequence === input.sequence ? text([answer]) : "[]";
    const actual = text(effectsOf(call).sent.map(({ type, to, sequence, value }) => [type, to, sequence, value]));
    return actual === expected ? undefined : `${me.name} replies with ${actual}, expected ${expected}`;
  },

  "changes are sent to peers immediately, and resent until acknowledged": (call: Call) => {
    const { me, input, after } = call;
    const { sent, timers } = effectsOf(call);
    const mustSend = input?.type === "send" && after.acked[input.peer] < total(after.P) + total(after.N);
    if (mustSend && sent.length !== 1) return `${me.name} does not send its state exactly once`;
    const atOnce = hasChanged(call) || input?.type === "restart" ? me.peers : [];
    const expected = mustSend ? [`send ${input.peer} retry`] : atOnce.map((peer) => `send ${peer} 0`);
    const started = timers.map(({ type, peer, after }) => `${type} ${peer} ${after}`);
    return `${started}` === `${expected}`
      ? undefined
      : `${me.name} starts the timers [${started}], expected [${expected}]`;
  },

  "only changed state is written to disk, and before any message is sent": (call: Call) => {
    if (effectsOf(call).written.length === 0) return undefined;
    if (!isNew(call) && !hasChanged(call)) return `${call.me.name} rewrites unchanged state`;
    return call.steps[0]!.store ? undefined : `${call.me.name} replies before it persists its state`;
  },
};
