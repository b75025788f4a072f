/**
 * The configuration manager (§2.2). It arbitrates between proposed configurations, and is not involved in data
 * replication or failure detection.
 */
import { type NodeContext, type Process, rules, type Turn } from "lockstep";
import type { Manager } from "./model.ts";

export type Configuration = Manager["state"]["config"];

interface Own {
  readonly inputs: { readonly type: "announce" };
}

export function firstConfiguration({ nodes, parameters }: NodeContext): Configuration {
  const [primary, ...backups] = nodes.Replica.slice(0, parameters.Founders);
  return { version: 0, primary, backups };
}

export const manager: Process<Manager, Own> = {
  recover: (disk, me) => ({ config: disk.config ?? firstConfiguration(me) }),

  step: rules<Manager, Own>({
    Propose(turn, { config }) {
      if (config.version !== turn.state.config.version + 1) return;
      turn.keep({ config });
      announce(turn);
    },
    announce,
    restart: announce,
  }),
};

/** Sends the configuration periodically. This is how a restarted replica learns that it is now a candidate. */
function announce({ state: { config }, me, send, later }: Turn<Manager, Own>): void {
  if (config.version === 0) return;
  send({ type: "Install", to: me.nodes.Replica, config });
  later({ type: "announce", after: "beacon" });
}
