/**
 * Postconditions for each step. The model does not require them, because it has no data or clients, loses no messages,
 * and may always do nothing.
 */
import { type Call, effectsOf, isSame } from "lockstep";
import { rankOf, type State } from "./state.ts";

interface SiteCall extends Call {
  readonly before?: State;
  readonly after: State;
}

const responseOf = (call: Call) => effectsOf(call).sent.find(({ to }) => to === call.input.from);

export const contract = {
  "a write is accepted before the vote and refused after it": (call: SiteCall) => {
    const { me, input, before, after } = call;
    if (input?.type !== "write") return undefined;
    const isOpen = after.phase === "Initial" && me.name !== me.nodes.Site[0];
    const workspace = { ...before!.workspace, ...(isOpen && { [input.account]: input.balance }) };
    return responseOf(call)?.type === (isOpen ? "written" : "refused") && isSame(after.workspace, workspace)
      ? undefined
      : `${me.name} does not ${isOpen ? "accept" : "refuse"} the write`;
  },

  "an outcome query is answered with the phase and the committed balances": (call: SiteCall) => {
    const { me, input, after } = call;
    if (input?.type !== "outcome") return undefined;
    const answer = responseOf(call);
    return answer?.phase === after.phase && isSame(answer.balances, after.phase === "Committed" ? after.redo : {})
      ? undefined
      : `${me.name} does not send its current outcome to ${input.from}`;
  },

  "a site votes yes unless an account is overdrawn, and first persists the writes": (call: SiteCall) => {
    const { me, input, before, after } = call;
    if (input?.type !== "Transaction" || before!.phase === after.phase) return undefined;
    const yes = after.phase === "Waiting";
    if (yes === Math.min(...Object.values(before!.workspace)) < 0) return `${me.name} votes ${yes ? "yes" : "no"}`;
    return yes && !isSame(effectsOf(call).written[0]?.redo, before!.workspace)
      ? `${me.name} could not redo the writes after a crash`
      : undefined;
  },

  "a site does not wait for a site that has failed": ({ me, input, after }: SiteCall) => {
    const { recovering, operational, coordinator } = after;
    if (input?.type !== "notice" || recovering) return undefined;
    if (operational.includes(input.site)) return `${me.name} still considers ${input.site} operational`;
    return operational[0] === me.name && rankOf(coordinator, me) < rankOf(me.name, me)
      ? `${me.name} does not take over`
      : undefined;
  },

  "there are no redundant writes, messages or timers": (call: SiteCall) => {
    const { me, before, after } = call;
    const { written, sent, timers } = effectsOf(call);
    const hasChanged = (["phase", "coordinator", "recovering"] as const).some(
      (field) => before?.[field] !== after[field],
    );
    if (written.length > Number(hasChanged)) return `${me.name} makes a redundant write to disk`;
    if (new Set(sent.map(({ type, to }) => `${type} ${to}`)).size < sent.length)
      return `${me.name} sends the same message twice`;
    if (sent.some(({ to }) => after.answers.some((site) => site === to)))
      return `${me.name} sends a request to a site that has already responded`;
    return timers.length > 1 ? `${me.name} starts its timer twice` : undefined;
  },
};
