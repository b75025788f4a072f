/** What a node owes beside its model, which knows neither clients nor timers. */
import { type Call, effectsOf } from "lockstep";
import { suspectsOf } from "./monitor.ts";

export const contract = {
  "a node beats once in each period, for everybody": (call: Call) => {
    const { me, input } = call;
    const { sent, timers } = effectsOf(call);
    const reached = sent.filter(({ type }) => type === "Heartbeat").map(({ to }) => to);
    if (`${reached}` !== `${input?.type === "beat" ? me.peers : []}`) return `${me.name} beats for [${reached}]`;
    const due = ["start", "restart", "beat"].includes(input?.type) ? "beat period" : "";
    const started = timers.map(({ type, after }) => `${type} ${after}`);
    return `${started}` === due ? undefined : `${me.name} starts the timers [${started}], and not [${due}]`;
  },

  "who watches is told once, when it does not know the suspects": (call: Call) => {
    const { me, before, input, after } = call;
    if (!input) return undefined;
    const suspects = suspectsOf(after);
    const hasChanged = `${suspects}` !== `${suspectsOf(before)}`;
    const told: string[] = hasChanged ? [...before.watchers] : [];
    const waiting: string[] = hasChanged ? [] : [...before.watchers];
    if (input.type === "watch") (`${input.known}` === `${suspects}` ? waiting : told).push(input.from);
    if (`${after.watchers}` !== `${[...new Set(waiting)]}`) return `${me.name} has [${after.watchers}] waiting`;
    const [leader] = me.nodes.Node.filter((name: string) => !suspects.includes(name));
    const due = told.map((to) => `view ${to}: ${leader} without [${suspects}]`);
    const given = effectsOf(call)
      .sent.filter(({ type }) => type !== "Heartbeat")
      .map((view) => `${view.type} ${view.to}: ${view.leader} without [${view.suspects}]`);
    return `${given}` === `${due}` ? undefined : `${me.name} tells (${given}), and not (${due})`;
  },
};
