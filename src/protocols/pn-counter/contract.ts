/** What a replica owes beside its model, which knows neither clients nor timers. It does its own sums. */
import { type Call, effectsOf } from "lockstep";
import type { Counter, Vector } from "./counter.ts";

const text = JSON.stringify;
const total = (vector: Vector) => Object.values(vector).reduce((all, one) => all + one);
const balance = ({ P, N }: Counter) => total(P) - total(N);
export const payloadOf = ({ P, N }: Counter): string => text([P, N]);

const signs: { readonly [type: string]: number } = { increment: 1, decrement: -1 };
const isNew = ({ before, input }: Call) =>
  input?.type in signs && !(input.sequence <= before.sessions[input.from]?.sequence);
const hasNews = ({ before, after }: Call) => before && before !== after && payloadOf(before) !== payloadOf(after);

export const contract = {
  "an update counts once, or is refused for good": (call: Call) => {
    const { me, before, input, after } = call;
    if (!(input?.type in signs)) return undefined;
    if (!isNew(call)) return text(before) === text(after) ? undefined : `${me.name} executes an update again`;
    const { type, from, amount, sequence } = input;
    const isOverdrawn = me.parameters.Guarded && type === "decrement" && amount > balance(before);
    const isRefused = isOverdrawn || amount < 1 || amount % 1 !== 0;
    const due = isRefused ? 0 : signs[type]! * amount;
    if (balance(after) !== balance(before) + due) return `${me.name} does not change its value by ${due}`;
    const sessions = { ...before.sessions, [from]: { sequence, isRefused } };
    const isKept = [after, effectsOf(call).written[0]].every((place) => text(place?.sessions) === text(sessions));
    return isKept ? undefined : `${me.name} does not remember the update`;
  },

  "a client that still waits is told the value": (call: Call) => {
    const { me, input, after } = call;
    if (input?.type !== "read" && !(input?.type in signs)) return undefined;
    const { sequence, isRefused } = input.type === "read" ? input : after.sessions[input.from];
    const answer = [isRefused ? "refused" : "counted", input.from, sequence, balance(after)];
    const due = sequence === input.sequence ? text([answer]) : "[]";
    const given = text(effectsOf(call).sent.map(({ type, to, sequence, value }) => [type, to, sequence, value]));
    return given === due ? undefined : `${me.name} answers ${given}, and not ${due}`;
  },

  "peers hear news at once, and again until they acknowledge them": (call: Call) => {
    const { me, input, after } = call;
    const { sent, timers } = effectsOf(call);
    const isOwed = input?.type === "send" && after.acked[input.peer] < total(after.P) + total(after.N);
    if (isOwed && sent.length !== 1) return `${me.name} does not send its state once`;
    const atOnce = hasNews(call) || input?.type === "restart" ? me.peers : [];
    const due = isOwed ? [`send ${input.peer} retry`] : atOnce.map((peer) => `send ${peer} 0`);
    const started = timers.map(({ type, peer, after }) => `${type} ${peer} ${after}`);
    return `${started}` === `${due}` ? undefined : `${me.name} starts the timers [${started}], and not [${due}]`;
  },

  "only news are written, and before anybody is told": (call: Call) => {
    if (effectsOf(call).written.length === 0) return undefined;
    if (!isNew(call) && !hasNews(call)) return `${call.me.name} writes what is written already`;
    return call.steps[0]!.store ? undefined : `${call.me.name} answers before it has written`;
  },
};
