/** What is owed beside the model, which knows neither the clients of a session nor timers. */
import { type Call, effectsOf, isSame } from "lockstep";

/** Why a session does not begin an operation, if it does not. */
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
  const hasNews = input.type === "Update" ? before.clock !== after.clock : !isSame(before.known, after.known);
  return hasNews ? me.nodes.Session.flatMap((name: string) => (after.waiting[name] ? `${name} 0` : [])) : [];
}

export const contract = {
  "an operation is begun once, or else answered": (call: Call) => {
    const { me, input, after } = call;
    if (input?.type !== "get" && input?.type !== "put") return undefined;
    const due = replyTo(call);
    if (!due) return after.request ? undefined : `${me.name} does not begin`;
    return isSame(effectsOf(call).sent, [{ ...due, to: input.from }])
      ? undefined
      : `${me.name} does not answer ${due.type}`;
  },

  "a result is stored, and then told": (call: Call) => {
    const { me, before, input, after, steps } = call;
    if (!before?.request || after.request) return undefined;
    const { from: to, number } = before.caller;
    const last = { number, result: before.request.value !== null || (input.write?.value ?? null) };
    const due = [{ ...before.clients, [to]: last }, [{ type: "done", to, ...last }]];
    return isSame([steps[0]!.store?.clients, effectsOf(call).sent], due)
      ? undefined
      : `${me.name} does not store and tell the result of ${to}`;
  },

  "a session asks until it is answered, and for a get each replica in turn": (call: Call) => {
    const { me, before, input, after } = call;
    if (!input || !after.request || (before.request && !["timeout", "restart"].includes(input.type))) return undefined;
    const { sent, timers } = effectsOf(call);
    if (sent.length !== 1 || timers.length !== 1) return `${me.name} does not ask, now and later`;
    const mustMove = input.type === "timeout" && after.request.value === null && me.nodes.Replica.length > 1;
    return mustMove && sent[0]!.to === before.caller.replica ? `${me.name} asks the same replica again` : undefined;
  },

  "a replica keeps gossiping, and looks at what waits when there are news": (call: Call) => {
    if (!call.input || !call.after.waiting) return undefined;
    const { sent, timers } = effectsOf(call);
    if (call.input.type === "gossip" && sent.length !== 1) return `${call.me.name} does not say once what it has`;
    const [started, due] = [timers.map(({ peer, session, after }) => `${peer ?? session} ${after}`), timersOf(call)];
    return `${started}` === `${due}` ? undefined : `${call.me.name} starts the timers [${started}], and not [${due}]`;
  },
};
