/** Postconditions that the model does not cover. The model has no timers and no clients of a session. */
import { type Call, effectsOf, isSame } from "lockstep";
import type { Write } from "./database.ts";

/** The reply that a session must send instead of starting the operation, if any. */
function replyTo({ me, before, input: { type, from, number, key, value, replica } }: Call) {
  if (key === undefined || !me.nodes.Replica.includes(replica) || (type === "put" && value === undefined))
    return { type: "malformed", number };
  if (number <= before.clients[from]?.number) return { type: "done", ...before.clients[from] };
  return before.request && { type: "busy", number };
}

/** The timers that a replica has to start. */
function timersOf({ me, before, input, after }: Call): readonly string[] {
  if (input.type === "gossip") return [`${input.peer} gossip`];
  if (input.type.endsWith("start")) return me.peers.map((peer) => `${peer} 0`);
  const hasChanged = input.type === "Update" ? before.clock !== after.clock : !isSame(before.known, after.known);
  return hasChanged ? me.nodes.Session.flatMap((name: string) => (after.waiting[name] ? `${name} 0` : [])) : [];
}

export const contract = {
  "an operation is either started once or answered immediately": (call: Call) => {
    const { me, input, after } = call;
    if (input?.type !== "get" && input?.type !== "put") return undefined;
    const expected = replyTo(call);
    if (!expected) return after.request ? undefined : `${me.name} does not start the operation`;
    return isSame(effectsOf(call).sent, [{ ...expected, to: input.from }])
      ? undefined
      : `${me.name} does not reply with ${expected.type}`;
  },

  "a result is persisted before it is sent": (call: Call) => {
    const { me, before, input, after, steps } = call;
    if (!before?.request || after.request) return undefined;
    const { from: to, number } = before.caller;
    const last = { number, result: before.request.value !== null || (input.write?.value ?? null) };
    const expected = [{ ...before.clients, [to]: last }, [{ type: "done", to, ...last }]];
    return isSame([steps[0]!.store?.clients, effectsOf(call).sent], expected)
      ? undefined
      : `${me.name} does not persist and send the result for ${to}`;
  },

  "a session retries until it gets a reply, and retries a get at the next replica": (call: Call) => {
    const { me, before, input, after } = call;
    if (!input || !after.request || (before.request && !["timeout", "restart"].includes(input.type))) return undefined;
    const { sent, timers } = effectsOf(call);
    if (sent.length !== 1 || timers.length !== 1)
      return `${me.name} does not send exactly one request and start a retry timer`;
    const mustMove = input.type === "timeout" && after.request.value === null && me.nodes.Replica.length > 1;
    return mustMove && sent[0]!.to === before.caller.replica ? `${me.name} retries at the same replica` : undefined;
  },

  "a replica keeps gossiping, and rechecks waiting requests when its state changes": (call: Call) => {
    if (!call.input || !call.after.waiting) return undefined;
    const { sent, timers } = effectsOf(call);
    if (call.input.type === "gossip" && sent.length !== 1)
      return `${call.me.name} does not send exactly one gossip message`;
    const [started, expected] = [
      timers.map(({ peer, session, after }) => `${peer ?? session} ${after}`),
      timersOf(call),
    ];
    return `${started}` === `${expected}`
      ? undefined
      : `${call.me.name} starts the timers [${started}], expected [${expected}]`;
  },

  "after an update, the latest write to its key wins and the logical clock covers every write": (call: Call) => {
    const { me, before, input, after } = call;
    if (input?.type !== "Update" || before.clock === after.clock) return undefined;
    // The log is grouped by origin in ascending order, so the last write with the highest time wins a tie.
    const log: readonly Write[] = me.nodes.Replica.flatMap((origin: string) => after.writes[origin]);
    const rivals = log.filter(({ key }) => key === input.write.key);
    const winner = rivals.findLast(({ time }) => rivals.every((other) => other.time <= time));
    if (!isSame(after.latest.get(input.write.key), winner)) return `${me.name} lets the wrong write win`;
    return log.some(({ time }) => time > after.time)
      ? `${me.name} has a logical clock that is behind its log`
      : undefined;
  },
};
