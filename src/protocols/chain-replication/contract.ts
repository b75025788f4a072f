/** What is owed beside the model, which knows neither replies nor timers, and lets every message go unheard. */
import { type Call, effectsOf } from "lockstep";
import type { Update } from "./objects.ts";

const sends = (call: Call, type: string): number => effectsOf(call).sent.filter((one) => one.type === type).length;
const isEnd = ({ me, after }: Call, end: 0 | -1): boolean =>
  after.phase === "Serving" && after.chain.at(end) === me.name;

/** Who is due which kind of answer. What replies say is judged by the clients' history. */
function answersDue(call: Call): readonly string[] {
  const { before, input, after } = call;
  const redirect = (client: string, end: number) => [
    `${client}: ask ${after.phase === "Serving" ? after.chain.at(end) : null}`,
  ];
  if (input.type === "query") return isEnd(call, -1) ? [input.from] : redirect(input.from, -1);
  if (input.type === "update") {
    const { client } = input.update;
    if (!isEnd(call, 0)) return redirect(client, 0);
    return after.hist.slice(after.acked).some((one: Update) => one.client === client) ? [] : [client];
  }
  return isEnd(call, -1) && input.type !== "Copy"
    ? after.hist.slice(before.acked).map((one: Update) => one.client)
    : [];
}

export const contract = {
  "clients get a reply from the right end, and are redirected elsewhere": (call: Call) => {
    if (!call.input) return undefined;
    const answers = effectsOf(call).sent.flatMap(({ type, to, server }) =>
      type === "reply" ? [to] : type === "redirect" ? [`${to}: ask ${server}`] : [],
    );
    if (effectsOf(call).sent.some(({ type, sequence }) => type === "reply" && !sequence))
      return `${call.me.name} does not say what it replies to`;
    const due = answersDue(call);
    return `${answers}` === `${due}` ? undefined : `${call.me.name} answers [${answers}], and not [${due}]`;
  },

  "nothing leaves before it is written": ({ me, steps }: Call) =>
    steps.length > 1 ? `${me.name} sends before it has written` : undefined,

  "a failed server is taken out, unless it alone has the history": ({ input, after }: Call) => {
    if (input?.type !== "notice") return undefined;
    if (!(input.server in after.incarnations)) return "the master is not told who has failed";
    if (!after.chain.includes(input.server)) return undefined;
    const complete = after.extending ? after.chain.slice(0, -1) : after.chain;
    return `${complete}` === input.server ? undefined : `${input.server} stays in the chain`;
  },

  "what may be lost is sent again": (call: Call) => {
    const { me, before, input, after } = call;
    const isDue =
      me.name === "master"
        ? input && after.epoch > 0 && (after !== before || ["announce", "restart"].includes(input.type))
        : ["start", "restart", "repeat"].includes(input?.type);
    if (isDue && effectsOf(call).timers.length === 0) return `${me.name} starts no timer`;
    if (!isDue || after.phase !== "Serving") return undefined;
    return sends(call, "Forward") === after.hist.length - after.acked ? undefined : `${me.name} does not repeat Sent`;
  },

  "an acknowledgement goes up the chain when it is news, or was lost": (call: Call) => {
    const { me, before, input, after } = call;
    if (!input || after.phase !== "Serving" || isEnd(call, 0) || after.acked === 0) return undefined;
    const isNews = ["acked", "epoch", "phase"].some((field) => after[field] !== before[field]);
    const wasLost = input.type === "Forward" && input.epoch === after.epoch && input.number <= after.acked;
    const count = sends(call, "Ack");
    return count === Number(isNews || wasLost) ? undefined : `${me.name} acknowledges ${count} times`;
  },

  "only what is new is written": (call: Call) =>
    effectsOf(call).written.some((fields) => Object.keys(fields).every((name) => fields[name] === call.before[name]))
      ? `${call.me.name} writes what is written already`
      : undefined,
};
