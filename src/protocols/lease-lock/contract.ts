/**
 * Postconditions that the model does not cover. The model has no applications or data, and lets a client give up at any
 * time.
 */
import { type Call, effectsOf } from "lockstep";
import { intervalOf, leaseOf } from "./terms.ts";

const text = JSON.stringify;
const describeMismatch = ({ me }: Call, verb: string, actual: readonly string[], expected: readonly string[]) =>
  `${actual}` === `${expected}` ? undefined : `${me.name} ${verb} [${actual}], expected [${expected}]`;
const of = (kind: string, rule: (call: Call) => string | undefined) => (call: Call) =>
  call.input && kind in call.me.names ? rule(call) : undefined;

const hasToken = ({ before, input }: Call) => before.lease !== null && input.token === before.lease.token;
const isRelease = (call: Call) => call.input.type === "idle" || (call.input.type === "release" && hasToken(call));
const isEnd = (call: Call) => isRelease(call) || ["first", "second"].includes(call.input.type);
const isAsking = ({ before, input }: Call) => input.type === (before.owner ? "ask" : "acquire");

/** The reply or notification that the application must receive. */
function expectedNotifications(call: Call): readonly string[] {
  const { before, input, after } = call;
  const { type, from } = input;
  if (type === "access") return hasToken(call) ? [] : [`lost ${from} ${input.token}`];
  if (type === "acquire" && after.owner !== from) return [`busy ${from}`];
  if (after.lease && (type === "acquire" || !before.lease)) return [`acquired ${after.owner} ${after.lease.token}`];
  if (type === "acquire") return [`waiting ${from}`];
  return before.lease && !after.lease ? [`lost ${before.owner} ${before.lease.token}`] : [];
}

export const contract = {
  "a client serves one application until it releases the lock or the lease expires": of("Client", (call) => {
    const { before, input, after } = call;
    const owner = isEnd(call) ? null : (before.owner ?? (input.type === "acquire" ? input.from : null));
    return describeMismatch(call, "serves", [after.owner], [owner]);
  }),

  "a client forwards its application's requests and reports the lock status": of("Client", (call) => {
    const { before, input } = call;
    const held = before.lease?.token;
    const expected = [
      ...(isAsking(call) ? [held ? `Renew service ${held}` : "Acquire service"] : []),
      ...(isRelease(call) && held ? [`Release service ${held}`] : []),
      ...(input.type === "access" && hasToken(call) ? [`Access storage ${held}`] : []),
      ...expectedNotifications(call),
    ];
    const sent = effectsOf(call).sent.map(({ type, to, token = "" }) => `${type} ${to} ${token}`.trim());
    return describeMismatch(call, "sends", sent, expected);
  }),

  "a client renews in time, and starts an idle timer for its application": of("Client", (call) => {
    const { me, input, after } = call;
    const isHeard = input.type === "acquire" ? after.owner === input.from : input.type === "access" && hasToken(call);
    const expected = [
      ...(isAsking(call) ? [`ask ${intervalOf(me)}`] : []),
      ...(isHeard ? [`idle ${leaseOf(me)}`] : []),
    ];
    const own = effectsOf(call).timers.filter(({ type }) => type === "ask" || type === "idle");
    const started = own.map(({ type, after }) => `${type} ${after}`);
    return describeMismatch(call, "starts the timers", started, expected);
  }),

  "only the timer of the current lease or request fires": of("Client", ({ me, before, input: { type } }) =>
    ["first", "second"].includes(type) && type !== before.pending && type !== before.lease?.expiry
      ? `${me.name} did not cancel its ${type} timer`
      : undefined,
  ),

  "storage replies, and executes each write once unless its token is stale": of("Storage", (call) => {
    const { me, before, input, after } = call;
    if (input.type !== "Access") return undefined;
    const { application, token, sequence, value } = input;
    const isFenced = me.parameters.Fencing && token < before.highest;
    const isExecuted = !isFenced && value !== null && !((sequence ?? Infinity) <= before.sessions[application]);
    const last = sequence ?? before.sessions[application] ?? 0;
    const expected = isExecuted ? { value, sessions: { ...before.sessions, [application]: last } } : before;
    const { sent, written } = effectsOf(call);
    for (const kept of [after, { ...before, ...written[0] }])
      if (text([kept.value, kept.sessions]) !== text([expected.value, expected.sessions]))
        return `storage ${isExecuted ? "does not persist the write" : "executes a stale or duplicate write"}`;
    const answers = sent.map((one) => `${one.type} ${one.to} ${one.token}`);
    const answer = isFenced ? "lost" : value === null ? "read" : "written";
    return describeMismatch(call, "replies with", answers, [`${answer} ${application} ${token}`]);
  }),

  "only changed state is written to disk": (call: Call) =>
    effectsOf(call).written.length > 0 && text(call.before) === text(call.after)
      ? `${call.me.name} rewrites unchanged state`
      : undefined,
};
