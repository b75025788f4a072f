/** Postconditions that the model does not cover. The model has no clients or timers. */
import { type Call, effectsOf, isSame } from "lockstep";
import { newestOf } from "./coordinator.ts";
import type { Copy } from "./replica.ts";

const answersOf = (call: Call) => effectsOf(call).sent.filter(({ type }) => type === "done" || type === "busy");

export const contract = {
  "a request is either started once or answered immediately": (call: Call) => {
    const { me, before, input, after } = call;
    if (input?.type !== "read" && input?.type !== "write") return undefined;
    const { from: to, sequence } = input;
    const last = before.sessions[to];
    const expected =
      sequence <= last?.sequence ? { type: "done", ...last } : before.operation && { type: "busy", sequence };
    if (!expected) return isSame(after.operation, input) ? undefined : `${me.name} does not start the operation`;
    return isSame(effectsOf(call).sent, [{ ...expected, to }])
      ? undefined
      : `${me.name} does not reply with ${expected.type}`;
  },

  "a result is persisted before it is sent": (call: Call) => {
    const { me, before, input, after, steps } = call;
    if (!before?.operation || after.operation) return undefined;
    const { from: to, type, sequence, chosen } = before.operation;
    const last = after.sessions[to];
    const isStored = isSame(steps.at(-1)!.store?.sessions, { ...before.sessions, [to]: last });
    const result = type === "write" || (chosen ?? newestOf([...Object.values<Copy>(before.replies), input.copy])).value;
    const isSent = steps.at(-1)!.send && isSame(answersOf(call), [{ type: "done", to, sequence, result }]);
    return isStored && isSent ? undefined : `${me.name} does not persist and send the result for ${to}`;
  },

  "requests are resent until a quorum has replied": (call: Call) => {
    const { me, before, input, after } = call;
    if (!input || !after.operation) return undefined;
    const { sent, timers } = effectsOf(call);
    if (input.type !== "retry" && input.type !== "restart" && before.operation === after.operation) return undefined;
    const isAskedOnce = sent.length + Object.keys(after.replies).length === me.nodes.Replica.length;
    return isAskedOnce && timers.length === 1
      ? undefined
      : `${me.name} does not contact exactly the missing replicas and start a retry timer`;
  },

  "a read that already has a write quorum repairs if and only if the replies differ": (call: Call) => {
    const { me, before, input, after } = call;
    if (input?.type !== "Holds" || !before.operation || after.operation || !me.parameters.AwaitsRepair)
      return undefined;
    const agree = Object.values(before.replies).every((copy) => isSame(copy, input.copy));
    const repairs = effectsOf(call).sent.some(({ type }) => type === "Store");
    return repairs === agree ? `${me.name} ${agree ? "repairs unnecessarily" : "leaves a replica stale"}` : undefined;
  },

  "only changed state is written to disk": (call: Call) =>
    effectsOf(call).written.length > 0 && isSame(call.before, call.after)
      ? `${call.me.name} rewrites unchanged state`
      : undefined,
};
