/** What the nodes owe beside their model, which knows neither applications nor data, and lets a client give up at any time. */
import { type Call, effectsOf } from "lockstep";
import { intervalOf, leaseOf } from "./terms.ts";

const text = JSON.stringify;
const differs = ({ me }: Call, does: string, given: readonly string[], due: readonly string[]) =>
  `${given}` === `${due}` ? undefined : `${me.name} ${does} [${given}], and not [${due}]`;
const of = (kind: string, rule: (call: Call) => string | undefined) => (call: Call) =>
  call.input && kind in call.me.names ? rule(call) : undefined;

const hasToken = ({ before, input }: Call) => before.lease !== null && input.token === before.lease.token;
const isRelease = (call: Call) => call.input.type === "idle" || (call.input.type === "release" && hasToken(call));
const isEnd = (call: Call) => isRelease(call) || ["first", "second"].includes(call.input.type);
const isAsking = ({ before, input }: Call) => input.type === (before.owner ? "ask" : "acquire");

/** The answer or the news that an application is owed. */
function newsOf(call: Call): readonly string[] {
  const { before, input, after } = call;
  const { type, from } = input;
  if (type === "access") return hasToken(call) ? [] : [`lost ${from} ${input.token}`];
  if (type === "acquire" && after.owner !== from) return [`busy ${from}`];
  if (after.lease && (type === "acquire" || !before.lease)) return [`acquired ${after.owner} ${after.lease.token}`];
  if (type === "acquire") return [`waiting ${from}`];
  return before.lease && !after.lease ? [`lost ${before.owner} ${before.lease.token}`] : [];
}

export const contract = {
  "a client serves one application, until that lets go or the lease ends": of("Client", (call) => {
    const { before, input, after } = call;
    const owner = isEnd(call) ? null : (before.owner ?? (input.type === "acquire" ? input.from : null));
    return differs(call, "serves", [after.owner], [owner]);
  }),

  "a client passes on what its application wants, and tells it where it stands": of("Client", (call) => {
    const { before, input } = call;
    const held = before.lease?.token;
    const due = [
      ...(isAsking(call) ? [held ? `Renew service ${held}` : "Acquire service"] : []),
      ...(isRelease(call) && held ? [`Release service ${held}`] : []),
      ...(input.type === "access" && hasToken(call) ? [`Access storage ${held}`] : []),
      ...newsOf(call),
    ];
    const sent = effectsOf(call).sent.map(({ type, to, token = "" }) => `${type} ${to} ${token}`.trim());
    return differs(call, "sends", sent, due);
  }),

  "a client asks again in time, and waits for its application": of("Client", (call) => {
    const { me, input, after } = call;
    const isHeard = input.type === "acquire" ? after.owner === input.from : input.type === "access" && hasToken(call);
    const due = [...(isAsking(call) ? [`ask ${intervalOf(me)}`] : []), ...(isHeard ? [`idle ${leaseOf(me)}`] : [])];
    const own = effectsOf(call).timers.filter(({ type }) => type === "ask" || type === "idle");
    const started = own.map(({ type, after }) => `${type} ${after}`);
    return differs(call, "starts the timers", started, due);
  }),

  "only the timer of a lease or of a request runs out": of("Client", ({ me, before, input: { type } }) =>
    ["first", "second"].includes(type) && type !== before.pending && type !== before.lease?.expiry
      ? `${me.name} has not stopped its ${type} timer`
      : undefined,
  ),

  "storage answers, and executes a write once unless it is fenced off": of("Storage", (call) => {
    const { me, before, input, after } = call;
    if (input.type !== "Access") return undefined;
    const { application, token, sequence, value } = input;
    const isFenced = me.parameters.Fencing && token < before.highest;
    const isExecuted = !isFenced && value !== null && !(sequence <= before.sessions[application]);
    const due = isExecuted ? { value, sessions: { ...before.sessions, [application]: sequence } } : before;
    const { sent, written } = effectsOf(call);
    for (const kept of [after, { ...before, ...written[0] }])
      if (text([kept.value, kept.sessions]) !== text([due.value, due.sessions]))
        return `storage ${isExecuted ? "does not keep the write" : "writes what it must not"}`;
    const answers = sent.map((one) => `${one.type} ${one.to} ${one.token}`);
    const answer = isFenced ? "lost" : value === null ? "read" : "written";
    return differs(call, "answers", answers, [`${answer} ${application} ${token}`]);
  }),

  "only news are written": (call: Call) =>
    effectsOf(call).written.length > 0 && text(call.before) === text(call.after)
      ? `${call.me.name} writes what is written already`
      : undefined,
};
