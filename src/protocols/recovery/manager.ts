/** The configuration manager. It forms the first configuration, and then accepts the first proposal for each epoch. */
import { type Process, rules, type Turn } from "lockstep";
import type { Manager as ModelManager } from "./model.ts";
import { type Configuration, forEachReplica, namesOf, unconfigured } from "./state.ts";

type Manager = ModelManager<string>;

interface Extensions {
  readonly inputs: { readonly type: "announce" };
}

export const manager: Process<Manager, Extensions> = {
  recover: (disk, me) => ({ config: disk.config ?? unconfigured(me), registered: forEachReplica(me, null) }),

  step: rules<Manager, Extensions>({
    Register(turn, { from, disk }) {
      const { config, registered } = turn.state;
      const founders = turn.me.nodes.Replica.slice(0, turn.me.parameters.Founders);
      if (config.epoch > 0 || !founders.includes(from) || registered[from]) return;
      const members = { ...registered, [from]: disk };
      if (namesOf(members).length < founders.length) turn.update({ registered: members });
      else install(turn, { ...config, epoch: 1, members });
    },

    Propose(turn, { config }) {
      if (config.epoch === turn.state.config.epoch + 1) install(turn, config);
    },

    announce,
    restart: announce,
  }),

  status: ({ config }) => ({ epoch: config.epoch, primary: config.primary, members: namesOf(config.members) }),
};

function install(turn: Turn<Manager, Extensions>, config: Configuration): void {
  turn.keep({ config });
  turn.update({ registered: forEachReplica(turn.me, null) });
  announce(turn);
}

/** Sends the configuration periodically, which is how a restarted replica learns its role. */
function announce({ state: { config }, me, send, later }: Turn<Manager, Extensions>): void {
  if (config.epoch === 0) return;
  send({ type: "Install", to: me.nodes.Replica, config });
  later({ type: "announce", after: "heartbeat" });
}
