/**
 * The failure detector of one node (Chandra and Toueg, figure 10). It measures time in its own heartbeat periods, so a
 * node that was paused does not count the pause as silence of its peers.
 */
import { isSame, type Process, rules, type Turn } from "lockstep";
import type { Node } from "./model.ts";

export interface Peer {
  readonly epoch: number;
  /** The number of heartbeat periods for which the peer may be silent. */
  readonly timeout: number;
  /** The number of periods remaining. One period after this reaches 0, the peer is suspected and it becomes null. */
  readonly credit: number | null;
}

export interface State {
  readonly epoch: number;
  /** Includes this node, which is never suspected. */
  readonly peers: { readonly [name: string]: Peer };
  /** Clients that are waiting for the list of suspects to change. */
  readonly watchers: readonly string[];
}

export interface View {
  readonly type: "view";
  readonly suspects: readonly string[];
  /**
   * The first node that is not suspected. Eventually all nodes agree on a leader that is up: Ω (Chandra, Hadzilacos and
   * Toueg).
   */
  readonly leader: string;
}

interface Own {
  readonly state: State;
  readonly inputs: { readonly type: "watch"; readonly known?: readonly string[] };
  readonly sends: View & { readonly to: string };
}

type Turning = Turn<Node, Own>;

export const suspectsOf = ({ peers }: State): readonly string[] =>
  Object.keys(peers).filter((name) => peers[name]!.credit === null);

export const monitor: Omit<Process<Node, Own>, "shows"> = {
  /** Peers are monitored from the start, so that a peer that crashes before its first heartbeat is also suspected. */
  recover: ({ epoch = 0 }, { nodes, parameters: { Timeout } }) => ({
    epoch,
    peers: Object.fromEntries(nodes.Node.map((name) => [name, { epoch: 0, timeout: Timeout, credit: Timeout }])),
    watchers: [],
  }),

  step: rules<Node, Own>({
    start: awaitBeat,

    /** Persist the new epoch before sending it in a heartbeat, because peers ignore an epoch that goes backwards. */
    restart(turn) {
      const epoch = turn.state.epoch + 1;
      turn.update({ epoch });
      turn.store({ epoch });
      awaitBeat(turn);
    },

    /**
     * Tasks 1 and 2. Suspected peers also get heartbeats; otherwise two nodes that suspect each other would do so
     * forever.
     */
    beat(turn) {
      const { state, me } = turn;
      turn.send({ type: "Heartbeat", to: me.peers, epoch: state.epoch });
      revise(turn, Object.fromEntries(me.peers.map((name) => [name, aged(state.peers[name]!)])));
      awaitBeat(turn);
    },

    /** Task 3. */
    Heartbeat(turn, { from, epoch }) {
      const peer = turn.state.peers[from]!;
      if (epoch < peer.epoch) return;
      const wasMistake = peer.credit === null && epoch === peer.epoch;
      const timeout = wasMistake ? Math.min(peer.timeout + 1, turn.me.parameters.Longest) : peer.timeout;
      revise(turn, { [from]: { epoch, timeout, credit: timeout } });
    },

    /**
     * A long poll that is answered as soon as the suspects differ from `known`. Without `known`, it is answered
     * immediately.
     */
    watch(turn, { from, known }) {
      const { watchers } = turn.state;
      if (!isSame(known, suspectsOf(turn.state))) tell(turn, from);
      else if (!watchers.includes(from)) turn.update({ watchers: [...watchers, from] });
    },
  }),
};

const aged = (peer: Peer): Peer => ({ ...peer, credit: peer.credit ? peer.credit - 1 : null });

function awaitBeat({ later }: Turning): void {
  later({ type: "beat", after: "period" });
}

function revise(turn: Turning, changes: State["peers"]): void {
  const before = turn.state;
  turn.update({ peers: { ...before.peers, ...changes } });
  if (isSame(suspectsOf(before), suspectsOf(turn.state))) return;
  for (const watcher of before.watchers) tell(turn, watcher);
  turn.update({ watchers: [] });
}

function tell({ state, me, send }: Turning, to: string): void {
  const suspects = suspectsOf(state);
  send({ type: "view", to, suspects, leader: me.nodes.Node.find((name) => !suspects.includes(name))! });
}
