/**
 * The failure detector of one node (Chandra and Toueg, figure 10). Its clock is its own heartbeat: a node that was paused has not
 * counted the time in which it could not listen, and blames nobody for it.
 */
import { isSame, type Process, rules, type Turn } from "lockstep";
import type { Node } from "./model.ts";

export interface Peer {
  readonly epoch: number;
  /** How many beats it may be silent for. */
  readonly timeout: number;
  /** How many of them are left. It is suspected when one more has passed, and then has none. */
  readonly credit: number | null;
}

export interface State {
  readonly epoch: number;
  /** Itself among them, never silent. */
  readonly peers: { readonly [name: string]: Peer };
  /** Clients who wait for the suspects to change. */
  readonly watchers: readonly string[];
}

export interface View {
  readonly type: "view";
  readonly suspects: readonly string[];
  /** The first node that is not suspected. At last it is the same everywhere, and up: Ω (Chandra, Hadzilacos and Toueg). */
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
  /** Peers are watched from the start: one that crashes before its first heartbeat has to be suspected, too. */
  recover: ({ epoch = 0 }, { nodes, parameters: { Timeout } }) => ({
    epoch,
    peers: Object.fromEntries(nodes.Node.map((name) => [name, { epoch: 0, timeout: Timeout, credit: Timeout }])),
    watchers: [],
  }),

  step: rules<Node, Own>({
    start: awaitBeat,

    /** On the disk before any heartbeat has it: peers ignore an epoch that goes back. */
    restart(turn) {
      const epoch = turn.state.epoch + 1;
      turn.update({ epoch });
      turn.store({ epoch });
      awaitBeat(turn);
    },

    /** Tasks 1 and 2. Suspects get heartbeats as well, or two nodes that suspect each other would do so for ever. */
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

    /** Answered as soon as the suspects are not the `known` ones: at once, without any. */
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
