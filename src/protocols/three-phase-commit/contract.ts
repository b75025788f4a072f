/** What a step owes beside the model, which has no data and no clients, loses no message, and may always wait. */
import { type Call, effectsOf, isSame } from "lockstep";
import { rankOf, type State } from "./state.ts";

interface SiteCall extends Call {
  readonly before?: State;
  readonly after: State;
}

const sentBack = (call: Call) => effectsOf(call).sent.find(({ to }) => to === call.input.from);

export const contract = {
  "a write is taken until the vote, and refused after it": (call: SiteCall) => {
    const { me, input, before, after } = call;
    if (input?.type !== "write") return undefined;
    const isOpen = after.phase === "Initial" && me.name !== me.nodes.Site[0];
    const workspace = { ...before!.workspace, ...(isOpen && { [input.account]: input.balance }) };
    return sentBack(call)?.type === (isOpen ? "written" : "refused") && isSame(after.workspace, workspace)
      ? undefined
      : `${me.name} does not ${isOpen ? "take" : "refuse"} the write`;
  },

  "whoever asks is told the phase, and what is committed": (call: SiteCall) => {
    const { me, input, after } = call;
    if (input?.type !== "outcome") return undefined;
    const answer = sentBack(call);
    return answer?.phase === after.phase && isSame(answer.balances, after.phase === "Committed" ? after.redo : {})
      ? undefined
      : `${me.name} does not tell ${input.from} how things stand`;
  },

  "a site votes yes unless an account is overdrawn, with the writes on its disk": (call: SiteCall) => {
    const { me, input, before, after } = call;
    if (input?.type !== "Transaction" || before!.phase === after.phase) return undefined;
    const yes = after.phase === "Waiting";
    if (yes === Math.min(...Object.values(before!.workspace)) < 0) return `${me.name} votes ${yes ? "yes" : "no"}`;
    return yes && !isSame(effectsOf(call).written[0]?.redo, before!.workspace)
      ? `${me.name} could not redo the writes after a crash`
      : undefined;
  },

  "nobody waits for a site that has failed": ({ me, input, after }: SiteCall) => {
    const { recovering, operational, coordinator } = after;
    if (input?.type !== "notice" || recovering) return undefined;
    if (operational.includes(input.site)) return `${me.name} still counts on ${input.site}`;
    return operational[0] === me.name && rankOf(coordinator, me) < rankOf(me.name, me)
      ? `${me.name} does not take over`
      : undefined;
  },

  "nothing is written, sent or timed for nothing": (call: SiteCall) => {
    const { me, before, after } = call;
    const { written, sent, timers } = effectsOf(call);
    const isNews = (["phase", "coordinator", "recovering"] as const).some((field) => before?.[field] !== after[field]);
    if (written.length > Number(isNews)) return `${me.name} writes what is written already`;
    if (new Set(sent.map(({ type, to }) => `${type} ${to}`)).size < sent.length)
      return `${me.name} says something twice`;
    if (sent.some(({ to }) => after.answers.some((site) => site === to))) return `${me.name} asks who has answered`;
    return timers.length > 1 ? `${me.name} starts its timer twice` : undefined;
  },
};
