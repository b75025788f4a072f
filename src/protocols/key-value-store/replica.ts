/**
 * A replica of the key–value store. It persists a log of writes in the order in which it applied them. Section numbers
 * refer to Terry et al.
 */
import { type Process, rules, type Turn } from "lockstep";
import {
  covers,
  type Database,
  empty,
  has,
  join,
  nextFor,
  tableOf,
  type Vector,
  type Write,
  withWrite,
} from "./database.ts";
import type { Replica, Session } from "./model.ts";

type Request = NonNullable<Session["state"]["request"]>;

export interface State extends Database {
  readonly waiting: { readonly [session: string]: Request | null };
  /** The version vectors of the other replicas. Used only for strong consistency. */
  readonly known: { readonly [replica: string]: Vector };
}

interface Own {
  readonly state: State;
  readonly inputs: { readonly type: "serve"; readonly session: Session["name"] };
}

type Turning = Turn<Replica, Own>;

export const replica: Omit<Process<Replica, Own>, "shows"> = {
  recover({ log = [] }, { nodes }) {
    const first = empty(nodes.Replica);
    return {
      ...log.reduce(withWrite, first),
      waiting: tableOf(nodes.Session, null),
      known: tableOf(nodes.Replica, first.clock),
    };
  },

  step: rules<Replica, Own>({
    Ask(turn, { from, request }) {
      const last = lastPutOf(turn, from);
      if (last && request.id.sequence < last.id.sequence) return;
      turn.update({ waiting: { ...turn.state.waiting, [from]: request } });
      serve(turn, from);
    },

    serve: (turn, { session }) => serve(turn, session),

    /**
     * §4, C2: a write is applied only after its dependencies. A write that arrives too early is dropped, and
     * anti-entropy resends it.
     */
    Update(turn, { write }) {
      if (has(turn.state.clock, write) || !covers(turn.state.clock, write.after)) return;
      apply(turn, write);
      turn.send({ type: "Have", to: turn.me.peers, clock: turn.state.clock });
      wake(turn);
    },

    /** Acknowledges writes and requests the next missing one. */
    Have(turn, { from, clock }) {
      const { known } = turn.state;
      const write = nextFor(turn.state, clock);
      if (write) turn.send({ type: "Update", to: from, write });
      if (turn.me.parameters.level !== "Strong" || covers(known[from]!, clock)) return;
      turn.update({ known: { ...known, [from]: join(known[from]!, clock) } });
      wake(turn);
    },

    gossip(turn, { peer }) {
      turn.send({ type: "Have", to: peer, clock: turn.state.clock });
      turn.later({ type: "gossip", peer, after: "gossip" });
    },

    start: meetPeers,
    restart: meetPeers,
  }),
};

function meetPeers({ me, later }: Turning): void {
  for (const peer of me.peers) later({ type: "gossip", peer, after: 0 });
}

const lastPutOf = ({ state, me }: Turning, session: string): Write | undefined =>
  state.writes[me.name]!.findLast(({ id }) => id.session === session);

/** §4: a request waits until this replica has the writes that the session requires. */
function serve(turn: Turning, session: Session["name"]): void {
  const request = turn.state.waiting[session];
  if (!request || !covers(turn.state.clock, request.needs)) return;
  const write = request.value === null ? turn.state.latest.get(request.key, null) : accept(turn, request);
  if (write && turn.me.parameters.level === "Strong" && !isEverywhere(turn, write)) return;
  turn.update({ waiting: { ...turn.state.waiting, [session]: null } });
  turn.send({ type: "Answer", to: session, id: request.id, write, clock: turn.state.clock });
}

/**
 * Whether every replica has the write. From then on, no read can return an older value and no new write can be ordered
 * before it.
 */
const isEverywhere = ({ state, me }: Turning, write: Write): boolean =>
  me.peers.every((peer) => peer === write.origin || has(state.known[peer]!, write));

/** §4, C1: a new write is ordered after all writes at this replica. A retried put returns the original write. */
function accept(turn: Turning, { id, key, value, needs }: Request): Write {
  const { state, me } = turn;
  const last = lastPutOf(turn, id.session);
  if (last?.id.sequence === id.sequence) return last;
  const after = me.parameters.level === "Eventual" ? { ...needs, [me.name]: state.clock[me.name] } : state.clock;
  const write = { id, key, value: value!, origin: me.name, time: state.time + 1, after };
  apply(turn, write);
  turn.send({ type: "Update", to: me.peers, write });
  return write;
}

function apply(turn: Turning, write: Write): void {
  turn.update(withWrite(turn.state, write));
  turn.append({ log: [write] });
}

/** Rechecks the waiting requests after a state change. */
function wake({ state, me, later }: Turning): void {
  for (const session of me.nodes.Session) if (state.waiting[session]) later({ type: "serve", session, after: 0 });
}
