/** Postconditions for a site. They cover what the model omits: file contents, clients and timers. */
import { type Call, effectsOf, isSame } from "lockstep";

/** Whether the request is based on the version that it would replace. */
function isCurrent({ me, before: { file, rival }, input: { type, base } }: Call): boolean {
  const other = type === "update" ? file : rival;
  const isRead = (site: string) => (base?.[site] ?? 0) === Math.max(file.version[site], other.version[site]);
  return other !== null && me.nodes.Site.every(isRead);
}

function orderOf({ me, before, input }: Call): string | null {
  const own = before.journal[input.event - 1];
  if (!own) return null;
  const signs = me.nodes.Site.map((site: string) => Math.sign(own.clock[site] - (input.clock?.[site] ?? 0)));
  return ["equal", "before", "after", "concurrent"][Number(signs.includes(-1)) + 2 * Number(signs.includes(1))]!;
}

export const contract = {
  "the journal records every event": ({ me, after: { journal, clock } }: Call) =>
    journal.length < clock[me.name] ? `${me.name} has no journal entry for its latest event` : undefined,

  "a change is applied if its base is current, and the reply has the stored copies": (call: Call) => {
    const { me, before, input, after, steps } = call;
    if (!["read", "update", "reconcile"].includes(input?.type)) return undefined;
    const isApplied = input.type !== "read" && isCurrent(call);
    if (isApplied ? before.file === after.file || after.file.content !== input.content : before !== after)
      return `${me.name} ${isApplied ? "does not write" : "writes"} ${input.content}`;
    const { file, rival, clock } = after;
    const expected = {
      type: isApplied || input.type === "read" ? "holds" : "stale",
      to: input.from,
      file,
      rival,
      clock,
    };
    return steps.length === 1 && isSame(effectsOf(call).sent, [expected])
      ? undefined
      : `${me.name} does not end the step with the reply ${expected.type}`;
  },

  "events are ordered by their vector timestamps": (call: Call) =>
    call.input?.type === "order" &&
    !isSame(effectsOf(call).sent, [{ type: "ordered", to: call.input.from, order: orderOf(call) }])
      ? `${call.me.name} does not answer ${orderOf(call)}`
      : undefined,

  "the file is sent to each peer periodically": (call: Call) => {
    const { me, input } = call;
    const { sent, timers } = effectsOf(call);
    if (input?.type === "send" && sent.length !== 1) return `${me.name} does not send its copy exactly once`;
    const expected = input?.type === "send" ? [input.peer] : input?.type.endsWith("start") ? me.peers : [];
    return `${timers.map(({ peer }) => peer)}` === `${expected}`
      ? undefined
      : `${me.name} does not start the timers for [${expected}]`;
  },
};
