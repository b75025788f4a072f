/**
 * Postconditions for each step. The model does not require them, because it has no clients or timers, and may abort or
 * refuse for no reason.
 */
import { type Call, effectsOf } from "lockstep";
import type { Ledger } from "./service.ts";

const isWaiting = ({ after }: Call): boolean => after.begun > 0 && after.status !== "Committed";
const hasChanged = ({ before, after }: Call): boolean =>
  before !== undefined && JSON.stringify(before) !== JSON.stringify(after);

export const contract = {
  "a client query is answered with the current state": (call: Call) => {
    const { me, input, after } = call;
    if (input?.type !== "status" && input?.type !== "seat") return undefined;
    const { type, from, saga } = input;
    const known = after.status ?? after.bookings[saga]?.seat ?? null;
    const [answer, another] = effectsOf(call).sent;
    return answer !== undefined &&
      answer.type === type &&
      answer.to === from &&
      answer.saga === saga &&
      answer[type] === known &&
      !another
      ? undefined
      : `${me.name} does not send ${from} exactly one correct ${type} response`;
  },

  "§2: a saga is aborted only on request, at its deadline or after a refusal, and always then": ({
    me,
    input,
    before,
    after,
  }: Call) => {
    if (before?.status !== "Running" || input.type === "Refuse") return undefined;
    const isAborted = after.status === "Compensating" || after.status === "Aborted";
    return isAborted === ["abortSaga", "deadline"].includes(input.type)
      ? undefined
      : `${me.name} is ${after.status} after ${input.type}`;
  },

  "a coordinator that waits for a service sends its request immediately, retries it, and has a deadline": (
    call: Call,
  ) => {
    const { me, input, before, after } = call;
    if (!input || !after.status || input.type === "status") return undefined;
    const { sent, timers } = effectsOf(call);
    const mustSendRequest = isWaiting(call) && (hasChanged(call) || input.type === "retry");
    if (sent.length !== Number(mustSendRequest)) return `${me.name} sends ${sent.length} requests`;
    const isFirst = isWaiting(call) && (before.begun === 0 || input.type === "restart");
    const expected = isFirst ? "retry,deadline" : mustSendRequest ? "retry" : "";
    const started = timers.map(({ type, after }) => (type === after ? type : `${type} after ${after}`)).join();
    return started === expected ? undefined : `${me.name} starts the timers [${started}] instead of [${expected}]`;
  },

  "a service sells all of its seats, each at most once": ({ me, input, before, after }: Call) => {
    if (input?.type !== "Execute" || before.bookings[input.from]) return undefined;
    const sold = Object.values((before as Ledger).bookings).flatMap((booking) => booking?.seat ?? []);
    const seat = after.bookings[input.from]?.seat;
    const { Places } = me.parameters;
    if (seat === undefined) return sold.length < Places ? `${me.name} refuses although it has a free seat` : undefined;
    return sold.includes(seat) || seat < 1 || seat > Places ? `${me.name} has no seat ${seat} to sell` : undefined;
  },

  "a step writes to disk only if it changes the state, and only once": (call: Call) =>
    effectsOf(call).written.length > Number(hasChanged(call))
      ? `${call.me.name} makes a redundant write to disk`
      : undefined,
};
