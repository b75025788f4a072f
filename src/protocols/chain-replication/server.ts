/** A chain server (§3). It is the head, the tail, both or neither, according to the master's latest configuration. */
import { type Process, rules, type Turn } from "lockstep";
import { foundersOf } from "./master.ts";
import type { Server as Names } from "./model.ts";
import { apply, type Objects, replay, type Update } from "./objects.ts";

/** Differs from the model's inputs: `query` has fields, and `join` is not an input. */
type Server = Omit<Names<Update>, "inputs"> & {
  readonly inputs: Exclude<Names<Update>["inputs"], { readonly type: "join" | "query" }>;
};

export type State = Server["state"] & {
  readonly objects: Objects;
  /** The length of the history prefix that is copied to a new tail. Later updates are forwarded. */
  readonly copied: number;
};

export type Answer =
  | { readonly type: "reply"; readonly sequence: number; readonly result: unknown }
  | { readonly type: "redirect"; readonly server: string | null };

interface Own {
  readonly state: State;
  readonly inputs:
    | { readonly type: "query"; readonly sequence: number; readonly key: string }
    | { readonly type: "repeat" };
  readonly sends: Answer & { readonly to: string };
}

type Turning = Turn<Server, Own>;

export const server: Process<Server, Own> = {
  recover({ hist = [], acked = 0, incarnation = 1 }, me) {
    const chain = foundersOf(me);
    const phase = chain.includes(me.name) ? "Serving" : "Outside";
    return { hist, acked, incarnation, epoch: 0, chain, phase, objects: replay(hist), copied: 0 };
  },

  step: rules<Server, Own>({
    /** Query processing. */
    query(turn, { from, sequence, key }) {
      const { chain, objects } = turn.state;
      if (serves(turn, chain.at(-1)!, from))
        turn.send({ type: "reply", to: from, sequence, result: objects.values.get(key, null) });
    },

    /** Update processing. If the tail's reply was lost, the head replies to the retry. */
    update(turn, { update }) {
      const { chain, objects, acked } = turn.state;
      if (!serves(turn, chain[0]!, update.client)) return;
      const session = objects.sessions.get(update.client);
      if (!session || session.sequence < update.sequence) accept(turn, update);
      else if (session.number <= acked) reply(turn, update);
    },

    Forward(turn, { epoch, number, update }) {
      if (turn.state.phase !== "Serving" || epoch !== turn.state.epoch) return;
      if (number === turn.state.hist.length + 1) accept(turn, update);
      else if (number <= turn.state.acked) acknowledge(turn);
    },

    Ack(turn, { epoch, number }) {
      if (turn.state.phase !== "Serving" || epoch !== turn.state.epoch || number <= turn.state.acked) return;
      turn.keep({ acked: number });
      acknowledge(turn);
    },

    /** §3.1. The master resends the configuration periodically, which also resends the copy until it arrives. */
    Configure(turn, { epoch, chain, extending, incarnation }) {
      const { state, me } = turn;
      if (incarnation !== state.incarnation || epoch < state.epoch) return;
      if (epoch > state.epoch) {
        if (extending && chain.at(-1) === me.name) return turn.update({ epoch, chain, phase: "Copying" });
        turn.update({ epoch, chain, phase: "Serving", copied: state.hist.length });
        passOn(turn, state.acked);
        if (turn.state.acked === state.acked) acknowledge(turn);
      }
      if (extending && chain.at(-2) === me.name)
        turn.send({ type: "Copy", to: chain.at(-1)!, epoch, hist: state.hist.slice(0, turn.state.copied) });
    },

    /** §3.1, extending a chain. */
    Copy(turn, { epoch, hist }) {
      if (epoch !== turn.state.epoch) return;
      if (turn.state.phase === "Copying") {
        turn.keep({ hist, acked: hist.length });
        turn.update({ phase: "Serving", objects: replay(hist) });
        acknowledge(turn);
      }
      turn.send({ type: "Copied", to: "master", epoch });
    },

    /** The chain may have been reconfigured while this server was down, so it must rejoin. */
    restart(turn) {
      turn.keep({ incarnation: turn.state.incarnation + 1 });
      turn.update({ phase: "Outside" });
      repeat(turn);
    },

    start: repeat,
    repeat,
  }),
};

const neighbour = ({ state: { chain }, me }: Turning, side: 1 | -1) => chain[chain.indexOf(me.name) + side];

/** Returns whether this server is the given end of the chain. If not, redirects the client to that end, if known. */
function serves({ state, me, send }: Turning, end: string, client: string): boolean {
  const server = state.phase === "Serving" ? end : null;
  if (server !== me.name) send({ type: "redirect", to: client, server });
  return server === me.name;
}

function accept(turn: Turning, update: Update): void {
  const { hist, objects } = turn.state;
  turn.update({ hist: [...hist, update], objects: apply(objects, update, hist.length) });
  turn.append({ hist: [update] });
  passOn(turn, hist.length);
}

/** Reply generation: forwards all but the first `after` updates to the successor. The tail replies to them instead. */
function passOn(turn: Turning, after: number): void {
  const { hist, epoch } = turn.state;
  const updates = hist.slice(after);
  const to = neighbour(turn, 1);
  if (to) {
    for (const [at, update] of updates.entries())
      turn.send({ type: "Forward", to, epoch, number: after + at + 1, update });
  } else if (updates.length > 0) {
    turn.keep({ acked: hist.length });
    for (const update of updates) reply(turn, update);
    acknowledge(turn);
  }
}

/** A client only waits for its most recent update. */
function reply({ state, send }: Turning, { client }: Update): void {
  const { sequence, result } = state.objects.sessions.get(client)!;
  send({ type: "reply", to: client, sequence, result });
}

function acknowledge(turn: Turning): void {
  const { epoch, acked } = turn.state;
  const to = neighbour(turn, -1);
  if (to && acked > 0) turn.send({ type: "Ack", to, epoch, number: acked });
}

function repeat(turn: Turning): void {
  const { phase, incarnation, acked } = turn.state;
  if (phase === "Outside") turn.send({ type: "Join", to: "master", incarnation });
  if (phase === "Serving") passOn(turn, acked);
  turn.later({ type: "repeat", after: "repeat" });
}
