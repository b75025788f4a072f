/**
 * A register replica with the query, update and merge methods of a state-based object (Shapiro et al., §2.1). It
 * replies without contacting other replicas. Clients that send the version vector they last saw get the session
 * guarantees of Terry et al. (PDIS 1994, §4).
 */
import { type Process, rules, type Turn } from "lockstep";
import type { Replica } from "./model.ts";
import { hasSeen, policies, resolve, type Version } from "./policies.ts";
import { covers, join, type VersionVector } from "./version-vector.ts";

/** The state that replicas exchange. */
export interface Payload {
  readonly versions: readonly Version[];
  readonly time: number;
  /** Covers every write that this replica has received, including discarded ones. */
  readonly clock: VersionVector;
}

export interface State extends Payload {
  /** The sequence number of each client's last write at this replica. */
  readonly sessions: { readonly [client: string]: number };
}

interface Request {
  readonly sequence: number;
  /** The `clock` from the last reply that the client received. */
  readonly seen?: VersionVector;
}

export type Answer = { readonly sequence: number } & (
  | { readonly type: "holds"; readonly values: readonly unknown[]; readonly clock: VersionVector }
  | { readonly type: "behind" }
);

/** Overrides the model's inputs and messages, because versions carry values here but not in the model. */
type Names = Omit<Replica, "inputs" | "sends"> & { readonly inputs: never; readonly sends: never };

interface Own {
  readonly state: State;
  readonly disk: State;
  readonly inputs:
    | (Request & { readonly type: "read" })
    | (Request & { readonly type: "write"; readonly value: unknown })
    | { readonly type: "send"; readonly peer: string }
    | (Payload & { readonly type: "State" });
  readonly sends: (Answer | (Payload & { readonly type: "State" })) & { readonly to: string };
}

type Turning = Turn<Names, Own>;

export const replica: Process<Names, Own> = {
  recover(disk, { nodes, parameters: { policy } }) {
    if (!(policy in policies)) throw new Error(`replicas do not converge with ${policy}`);
    const clock = Object.fromEntries(nodes.Replica.map((name) => [name, 0]));
    return { versions: [], time: 0, clock, sessions: {}, ...disk };
  },

  step: rules<Names, Own>({
    /** Query. */
    read(turn, { from, sequence, seen = {} }) {
      if (covers(turn.state.clock, seen)) answer(turn, from, sequence);
      else turn.send({ type: "behind", to: from, sequence });
    },

    /**
     * Update. A retried request is answered but not executed again, because it would overwrite later writes by other
     * clients.
     */
    write(turn, { from, sequence, seen = {}, value }) {
      const { state, me } = turn;
      if (!covers(state.clock, seen)) return turn.send({ type: "behind", to: from, sequence });
      if (!(sequence <= state.sessions[from]!)) {
        const time = state.time + 1;
        const clock = { ...state.clock, [me.name]: state.clock[me.name]! + 1 };
        merge(turn, { versions: [{ value, writer: me.name, time, clock }], time, clock });
        turn.keep({ sessions: { ...state.sessions, [from]: sequence } });
        spread(turn);
      }
      answer(turn, from, sequence);
    },

    /** §2.2, eventual delivery: the full state is sent periodically, so no acknowledgements are needed. */
    send(turn, { peer }) {
      const { versions, time, clock } = turn.state;
      if (versions.length > 0) turn.send({ type: "State", to: peer, versions, time, clock });
      turn.later({ type: "send", peer, after: "gossip" });
    },

    State(turn, theirs) {
      if (!covers(turn.state.clock, theirs.clock)) merge(turn, theirs);
    },

    start: spread,
    restart: spread,
  }),
};

/** §2.3: computes the least upper bound. A write that was already seen is either still present or was discarded. */
function merge(turn: Turning, theirs: Payload): void {
  const { versions, time, clock } = turn.state;
  const news = theirs.versions.filter((version) => !hasSeen(clock, version));
  turn.keep({
    versions: resolve([...versions, ...news], policies[turn.me.parameters.policy]!),
    time: Math.max(time, theirs.time),
    clock: join(clock, theirs.clock),
  });
}

function spread(turn: Turning): void {
  for (const peer of turn.me.peers) turn.later({ type: "send", peer, after: 0 });
}

function answer({ state: { versions, clock }, send }: Turning, to: string, sequence: number): void {
  send({ type: "holds", to, sequence, values: versions.map(({ value }) => value), clock });
}
