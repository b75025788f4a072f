/** Postconditions for a node. The model does not cover clients or timers. */
import { type Call, effectsOf } from "lockstep";
import { suspectsOf } from "./monitor.ts";

export const contract = {
  "a node sends one heartbeat to every peer in each period": (call: Call) => {
    const { me, input } = call;
    const { sent, timers } = effectsOf(call);
    const reached = sent.filter(({ type }) => type === "Heartbeat").map(({ to }) => to);
    if (`${reached}` !== `${input?.type === "beat" ? me.peers : []}`)
      return `${me.name} sends heartbeats to [${reached}]`;
    const expected = ["start", "restart", "beat"].includes(input?.type) ? "beat period" : "";
    const started = timers.map(({ type, after }) => `${type} ${after}`);
    return `${started}` === expected ? undefined : `${me.name} starts the timers [${started}], expected [${expected}]`;
  },

  "a watcher is notified once when its list of suspects is out of date": (call: Call) => {
    const { me, before, input, after } = call;
    if (!input) return undefined;
    const suspects = suspectsOf(after);
    const hasChanged = `${suspects}` !== `${suspectsOf(before)}`;
    const notified: string[] = hasChanged ? [...before.watchers] : [];
    const waiting: string[] = hasChanged ? [] : [...before.watchers];
    if (input.type === "watch") (`${input.known}` === `${suspects}` ? waiting : notified).push(input.from);
    if (`${after.watchers}` !== `${[...new Set(waiting)]}`)
      return `${me.name} has the wrong watchers: [${after.watchers}]`;
    const [leader] = me.nodes.Node.filter((name: string) => !suspects.includes(name));
    const expected = notified.map((to) => `view ${to}: ${leader} without [${suspects}]`);
    const given = effectsOf(call)
      .sent.filter(({ type }) => type !== "Heartbeat")
      .map((view) => `${view.type} ${view.to}: ${view.leader} without [${view.suspects}]`);
    return `${given}` === `${expected}` ? undefined : `${me.name} sends (${given}), expected (${expected})`;
  },
};
