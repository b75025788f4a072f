/**
 * A replica of the counter (§2.2.1, §3.1.3). It replies from its local state without coordination, and resends its
 * state to each peer until the peer acknowledges it.
 */
import { type Process, rules, type Turn } from "lockstep";
import { type Counter, countOf, merged, type Vector, versionOf, zeros } from "./counter.ts";
import type { Replica } from "./model.ts";

interface Disk extends Counter {
  /** Each client's last update at this replica, for deduplication. Merging is idempotent, but updating is not. */
  readonly sessions: { readonly [client: string]: { readonly sequence: number; readonly isRefused: boolean } };
}

export interface State extends Disk {
  /** The latest version of this replica's state that each peer has acknowledged. */
  readonly acked: Vector;
}

interface Update {
  readonly type: "increment" | "decrement";
  readonly from: string;
  readonly amount: number;
  readonly sequence: number;
}

export interface Answer {
  readonly type: "counted" | "refused";
  readonly sequence: number;
  readonly value: number;
}

/** Overrides the model's inputs, because updates carry a sequence number here. */
type Names = Omit<Replica, "inputs"> & { readonly inputs: Exclude<Replica["inputs"], Pick<Update, "type">> };

interface Own {
  readonly state: State;
  readonly disk: Disk;
  readonly inputs: Update | { readonly type: "read"; readonly sequence: number };
  readonly sends: Answer & { readonly to: string };
}

type Turning = Turn<Names, Own>;

export const replica: Process<Names, Own> = {
  recover(disk, { nodes }) {
    const none = zeros(nodes.Replica);
    return { P: none, N: none, sessions: {}, acked: none, ...disk };
  },

  step: rules<Names, Own>({
    increment: (turn, request) => update(turn, request, "P", true),

    /**
     * §3.1.4: the guard sees only the updates that have reached this replica, so the counter can still go below zero.
     */
    decrement(turn, request) {
      update(turn, request, "N", !turn.me.parameters.Guarded || request.amount <= countOf(turn.state));
    },

    read({ state, send }, { from, sequence }) {
      send({ type: "counted", to: from, sequence, value: countOf(state) });
    },

    send({ state, send, later }, { peer }) {
      if (state.acked[peer]! >= versionOf(state)) return;
      send({ type: "State", to: peer, P: state.P, N: state.N });
      later({ type: "send", peer, after: "retry" });
    },

    /** Changes are forwarded, because their origin may fail before it has reached every replica. */
    State(turn, message) {
      const theirs = message as Counter;
      const both = merged(turn.state, theirs);
      if (versionOf(both) > versionOf(turn.state)) {
        turn.keep(both);
        spread(turn);
      }
      turn.send({ type: "Ack", to: message.from, version: versionOf(theirs) });
    },

    Ack({ state: { acked }, update }, { from, version }) {
      update({ acked: { ...acked, [from]: Math.max(acked[from]!, version) } });
    },

    restart: spread,
  }),
};

function update(turn: Turning, { from, sequence, amount }: Update, side: keyof Counter, isAllowed: boolean): void {
  const { state, me } = turn;
  const last = state.sessions[from]?.sequence;
  if (last === undefined || sequence > last) {
    // Amounts must be positive, because the next merge would undo a decrease of an entry.
    const isRefused = !(isAllowed && Number.isSafeInteger(amount) && amount > 0);
    turn.keep({ sessions: { ...state.sessions, [from]: { sequence, isRefused } } });
    if (!isRefused) {
      turn.keep({ [side]: { ...state[side], [me.name]: state[side][me.name]! + amount } });
      spread(turn);
    }
  } else if (sequence !== last) return;
  const type = turn.state.sessions[from]!.isRefused ? "refused" : "counted";
  turn.send({ type, to: from, sequence, value: countOf(turn.state) });
}

function spread(turn: Turning): void {
  for (const peer of turn.me.peers) turn.later({ type: "send", peer, after: 0 });
}
