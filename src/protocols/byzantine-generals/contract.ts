/**
 * Postconditions for a loyal general that the model does not require: act immediately, retransmit, and keep the timers
 * running.
 */
import { type Call, effectsOf, type Protocol } from "lockstep";
import { callsOf, commanderOf, isCommander, isInnermost, keyOf, othersIn } from "./calls.ts";
import type { State } from "./general.ts";

const isWaiting = ({ round, decision }: State): boolean => round > 0 && decision === null;
const missingCalls = ({ me, after }: Call) =>
  isWaiting(after) ? callsOf(me).filter((call) => !after.values[keyOf(call)]) : [];
const sentIn = (call: Call, type: string) => effectsOf(call).sent.filter((message) => message.type === type);
/** Whether the general has just started waiting, or has resumed waiting after a restart. */
const startsWaiting = ({ input, before, after }: Call): boolean =>
  input !== undefined && isWaiting(after) && (before.round === 0 || input.type === "restart");

function describeMismatch(found: readonly string[], expected: readonly string[]): string | undefined {
  if (found.length + expected.length === 0) return undefined;
  const [is, should] = [found, expected].map((list) => list.toSorted().join("; ") || "nothing");
  return is === should ? undefined : `expected ${should}, got ${is}`;
}

export const contract: Protocol["contract"] = {
  "rounds advance only on begin and endRound": ({ input, before, after }) => {
    if (!input) return undefined;
    const advances = input.type === "begin" ? before.round === 0 : input.type === "endRound" && isWaiting(before);
    return describeMismatch([`round ${after.round}`], [`round ${before.round + Number(advances)}`]);
  },

  "an awaited value is accepted": (call) => {
    const { input, me } = call;
    if (input?.type !== "Oral" || input.from !== commanderOf(input.call, me) || call.after.values[keyOf(input.call)])
      return undefined;
    return missingCalls(call).map(keyOf).includes(keyOf(input.call)) ? "the value is still missing" : undefined;
  },

  // The model does not record messages sent to traitors, but a loyal general cannot know which generals are traitors.
  "a new value is relayed to all other lieutenants": (call) => {
    const { me, input, steps, before, after } = call;
    if (steps.length === 0 || (input?.type !== "Oral" && input?.type !== "endRound")) return undefined;
    const newCalls = callsOf(me).filter(
      (one) => !isInnermost(one, me) && before.values[keyOf(one)] !== after.values[keyOf(one)],
    );
    return describeMismatch(
      sentIn(call, "Oral").map(({ to }) => to),
      newCalls.flatMap((one) => othersIn(one, me)),
    );
  },

  "a lieutenant decides once it has all values": (call) =>
    call.steps.length > 0 && isWaiting(call.after) && missingCalls(call).length === 0
      ? "the lieutenant is still waiting"
      : undefined,

  "A1: missing values are requested": (call) => {
    const senders = call.input?.type === "remind" ? missingCalls(call).map((one) => commanderOf(one, call.me)) : [];
    return describeMismatch(
      sentIn(call, "Listening").map(({ to }) => to),
      startsWaiting(call) ? call.me.peers : [...new Set(senders)],
    );
  },

  "A1: values are resent on request": (call) => {
    const { input, me, after } = call;
    if (input?.type !== "Listening") return undefined;
    const asker = { ...me, name: input.from, peers: [me.name, ...me.peers.filter((name) => name !== input.from)] };
    const expected = (isCommander(asker) ? [] : callsOf(asker))
      .filter((one) => commanderOf(one, me) === me.name)
      .filter((one) => (isCommander(me) ? after.decision : after.values[keyOf(one.slice(0, -1))]));
    const sent = sentIn(call, "Oral").map(({ to, call: one }) => `${keyOf(one)} to ${to}`);
    return describeMismatch(
      sent,
      expected.map((one) => `${keyOf(one)} to ${input.from}`),
    );
  },

  "A3: timers run while waiting, and other inputs do not reset them": (call) => {
    const expected = Object.entries({ endRound: "round", remind: "remind" }).filter(
      ([type]) => startsWaiting(call) || (isWaiting(call.after) && call.input?.type === type),
    );
    const started = effectsOf(call).timers.map(({ type, after }) => `${type} after ${after}`);
    return describeMismatch(
      started,
      expected.map((timer) => timer.join(" after ")),
    );
  },

  "the decision is reported to a client on request": (call) =>
    describeMismatch(
      sentIn(call, "report").map(({ to, decision }) => `${decision} to ${to}`),
      call.input?.type === "question" ? [`${call.after.decision} to ${call.input.from}`] : [],
    ),
};
