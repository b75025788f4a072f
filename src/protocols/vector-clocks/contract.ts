/** What a site owes beside its model, which knows neither contents nor clients nor timers. */
import { type Call, effectsOf, isSame } from "lockstep";

/** Whether the client has read what it wants to replace. */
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
  "the journal has every event": ({ me, after: { journal, clock } }: Call) =>
    journal.length < clock[me.name] ? `${me.name} can't say when its latest event was` : undefined,

  "a change is made if its base is current, and the client is told what is held": (call: Call) => {
    const { me, before, input, after, steps } = call;
    if (!["read", "update", "reconcile"].includes(input?.type)) return undefined;
    const isMade = input.type !== "read" && isCurrent(call);
    if (isMade ? before.file === after.file || after.file.content !== input.content : before !== after)
      return `${me.name} ${isMade ? "does not write" : "writes"} ${input.content}`;
    const { file, rival, clock } = after;
    const due = { type: isMade || input.type === "read" ? "holds" : "stale", to: input.from, file, rival, clock };
    return steps.length === 1 && isSame(effectsOf(call).sent, [due])
      ? undefined
      : `${me.name} does not end by answering ${due.type}`;
  },

  "events are ordered by their times": (call: Call) =>
    call.input?.type === "order" &&
    !isSame(effectsOf(call).sent, [{ type: "ordered", to: call.input.from, order: orderOf(call) }])
      ? `${call.me.name} does not answer ${orderOf(call)}`
      : undefined,

  "peers are sent the file again and again": (call: Call) => {
    const { me, input } = call;
    const { sent, timers } = effectsOf(call);
    if (input?.type === "send" && sent.length !== 1) return `${me.name} does not send its copy once`;
    const due = input?.type === "send" ? [input.peer] : input?.type.endsWith("start") ? me.peers : [];
    return `${timers.map(({ peer }) => peer)}` === `${due}`
      ? undefined
      : `${me.name} does not start the timers of [${due}]`;
  },
};
