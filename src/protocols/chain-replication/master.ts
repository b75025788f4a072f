/**
 * The master (§3.1). It removes failed servers from the chain, adds new ones, and sends each server the current
 * configuration.
 */
import { type NodeContext, type Process, rules, type Turn } from "lockstep";
import type { Master, Server } from "./model.ts";

interface Own {
  readonly inputs: { readonly type: "announce" };
}

export const foundersOf = ({ nodes, parameters }: NodeContext): readonly Server["name"][] =>
  nodes.Server.slice(0, parameters.Founders);

export const master: Process<Master, Own> = {
  recover(disk, me) {
    const chain = foundersOf(me);
    const incarnations = Object.fromEntries(me.nodes.Server.map((name) => [name, chain.includes(name) ? 1 : 0]));
    return { epoch: 0, chain, extending: false, incarnations, ...disk };
  },

  detector: (server) => ({ type: "notice", server }),

  step: rules<Master, Own>({
    notice(turn, { server }) {
      const { state } = turn;
      if (!state.chain.includes(server)) return;
      const chain = state.chain.filter((other) => other !== server);
      const extending = state.extending && server !== state.chain.at(-1);
      // If no other server has the history, keep this one in the chain and wait for it to restart.
      if (chain.length > (extending ? 1 : 0)) publish(turn, { epoch: state.epoch + 1, chain, extending });
    },

    Join(turn, { from, incarnation }) {
      const { epoch, chain, extending, incarnations } = turn.state;
      if (incarnation <= incarnations[from]!) return;
      const next = { epoch: epoch + 1, incarnations: { ...incarnations, [from]: incarnation } };
      if (chain.includes(from)) publish(turn, next);
      else if (!extending) publish(turn, { ...next, chain: [...chain, from], extending: true });
    },

    Copied(turn, { epoch }) {
      if (turn.state.extending && epoch === turn.state.epoch) publish(turn, { extending: false });
    },

    announce,
    restart: announce,
  }),
};

function publish(turn: Turn<Master, Own>, changes: Partial<Master["state"]>): void {
  turn.keep(changes);
  announce(turn);
}

/**
 * Sends the configuration periodically, because it is never acknowledged. Every server already knows the initial chain.
 */
function announce({ state: { incarnations, ...configuration }, send, later }: Turn<Master, Own>): void {
  if (configuration.epoch === 0) return;
  for (const to of configuration.chain)
    send({ type: "Configure", to, ...configuration, incarnation: incarnations[to]! });
  later({ type: "announce", after: "repeat" });
}
