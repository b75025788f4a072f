/**
 * Postconditions that the model does not cover. The model has no replies or timers, and allows any message to be
 * ignored.
 */
import { type Call, effectsOf, isSame } from "lockstep";
import type { Update } from "./objects.ts";

const sends = (call: Call, type: string): number => effectsOf(call).sent.filter((one) => one.type === type).length;
const isEnd = ({ me, after }: Call, end: 0 | -1): boolean =>
  after.phase === "Serving" && after.chain.at(end) === me.name;

/** The clients that must get a reply or a redirect. */
function expectedReplies(call: Call): readonly string[] {
  const { before, input, after } = call;
  const redirect = (client: string, end: number) => [
    `${client}: redirect to ${after.phase === "Serving" ? after.chain.at(end) : null}`,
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

/** The value of a key after a history, computed independently of the implementation's objects. */
function valueAfter(hist: readonly Update[], key: string): unknown {
  let current: unknown = null;
  for (const update of hist)
    if (update.key === key && (update.expected === undefined || update.expected === current)) current = update.value;
  return current;
}

/** The sequence number and result that a reply must have: those of the query, or of the client's last update. */
function expectedContent({ input, after }: Call, client: string): readonly unknown[] {
  const hist: readonly Update[] = after.hist;
  if (input.type === "query") return [input.sequence, valueAfter(hist, input.key)];
  const at = hist.findLastIndex((update) => update.client === client);
  if (at < 0) return [];
  const { sequence, key, expected } = hist[at]!;
  return [sequence, expected === undefined || expected === valueAfter(hist.slice(0, at), key)];
}

export const contract = {
  "the correct end of the chain replies, and other servers redirect": (call: Call) => {
    if (!call.input) return undefined;
    const answers = effectsOf(call).sent.flatMap(({ type, to, server }) =>
      type === "reply" ? [to] : type === "redirect" ? [`${to}: redirect to ${server}`] : [],
    );
    if (effectsOf(call).sent.some(({ type, sequence }) => type === "reply" && !sequence))
      return `${call.me.name} sends a reply without a sequence number`;
    const expected = expectedReplies(call);
    return `${answers}` === `${expected}`
      ? undefined
      : `${call.me.name} replies to [${answers}], expected [${expected}]`;
  },

  "state is persisted before messages are sent": ({ me, steps }: Call) =>
    steps.length > 1 ? `${me.name} sends before it persists its state` : undefined,

  "a failed server is removed, unless it has the only copy of the history": ({ input, after }: Call) => {
    if (input?.type !== "notice") return undefined;
    if (!(input.server in after.incarnations)) return "the failure notice does not name a known server";
    if (!after.chain.includes(input.server)) return undefined;
    const complete = after.extending ? after.chain.slice(0, -1) : after.chain;
    return `${complete}` === input.server ? undefined : `${input.server} stays in the chain`;
  },

  "messages that may be lost are retransmitted": (call: Call) => {
    const { me, before, input, after } = call;
    const isDue =
      me.name === "master"
        ? input && after.epoch > 0 && (after !== before || ["announce", "restart"].includes(input.type))
        : ["start", "restart", "repeat"].includes(input?.type);
    if (isDue && effectsOf(call).timers.length === 0) return `${me.name} starts no timer`;
    if (!isDue || after.phase !== "Serving") return undefined;
    return sends(call, "Forward") === after.hist.length - after.acked
      ? undefined
      : `${me.name} does not resend the updates in Sent`;
  },

  "an acknowledgement is sent upstream when it is new or was lost": (call: Call) => {
    const { me, before, input, after } = call;
    if (!input || after.phase !== "Serving" || isEnd(call, 0) || after.acked === 0) return undefined;
    const isNew = ["acked", "epoch", "phase"].some((field) => after[field] !== before[field]);
    const wasLost = input.type === "Forward" && input.epoch === after.epoch && input.number <= after.acked;
    const count = sends(call, "Ack");
    return count === Number(isNew || wasLost) ? undefined : `${me.name} sends ${count} acknowledgements`;
  },

  "only changed state is written to disk": (call: Call) =>
    effectsOf(call).written.some((fields) => Object.keys(fields).every((name) => fields[name] === call.before[name]))
      ? `${call.me.name} rewrites unchanged state`
      : undefined,

  "a reply has the result that the history implies": (call: Call) => {
    const wrong = effectsOf(call).sent.find(
      ({ type, to, sequence, result }) => type === "reply" && !isSame([sequence, result], expectedContent(call, to)),
    );
    return wrong && `${call.me.name} replies to ${wrong.to} with the wrong sequence number or result`;
  },

  "the head accepts every new update": (call: Call) => {
    if (call.input?.type !== "update" || !isEnd(call, 0)) return undefined;
    const { client, sequence } = call.input.update;
    return call.after.hist.some((one: Update) => one.client === client && one.sequence >= sequence)
      ? undefined
      : `${call.me.name} drops an update`;
  },
};
