/**
 * A site holds a copy of a file with its version vector (Parker et al.), and a journal of its events, each with a
 * vector timestamp (Mattern). The site's clock is the timestamp of its latest event.
 */
import { type Process, rules, type Turn } from "lockstep";
import type { Site } from "./model.ts";
import { compare, increment, join, type Order, type Vector } from "./vector.ts";

interface File {
  readonly version: Vector;
  readonly content: unknown;
}

interface Event {
  readonly clock: Vector;
  /** For a receive event: the site and number of the send event. */
  readonly cause?: readonly [site: string, event: number];
}

interface Files {
  readonly file: File;
  /** A conflicting copy, kept until a client reconciles the two. */
  readonly rival: File | null;
}

interface Disk extends Files {
  readonly journal: readonly Event[];
}

export interface State extends Disk {
  readonly clock: Vector;
}

export type Copy = File & { readonly type: "Copy"; readonly clock: Vector };

export type Answer =
  | (Files & { readonly type: "holds" | "stale"; readonly clock: Vector })
  | { readonly type: "ordered"; readonly order: Order | null };

/**
 * A request to change the file. `base` is the version that the client read, or for `reconcile`, the join of both
 * versions.
 */
interface Change {
  readonly type: "update" | "reconcile";
  readonly base?: Vector;
  readonly content: unknown;
}

/** The model's types without its messages, which are redefined below because a `Copy` also carries content here. */
type Names = Omit<Site, "inputs" | "sends"> & { readonly inputs: never; readonly sends: never };

interface Own {
  readonly state: State;
  readonly disk: Disk;
  readonly inputs:
    | Change
    | Copy
    | { readonly type: "read" }
    | { readonly type: "order"; readonly event: number; readonly clock?: Vector }
    | { readonly type: "send"; readonly peer: string };
  readonly sends: (Answer | Copy) & { readonly to: string };
}

type SiteTurn = Turn<Names, Own>;

export const site: Omit<Process<Names, Own>, "shows"> = {
  recover({ journal = [], ...files }, { nodes }) {
    const zero = Object.fromEntries(nodes.Site.map((name) => [name, 0]));
    return {
      file: { version: zero, content: null },
      rival: null,
      ...files,
      journal,
      clock: journal.at(-1)?.clock ?? zero,
    };
  },

  step: rules<Names, Own>({
    read: (turn, { from }) => answer(turn, from, "holds"),

    /** Compares the n-th event of this site with an event of any site, whose timestamp the client supplies. */
    order({ state, send }, { from, event, clock = {} }) {
      const own = state.journal[event - 1];
      send({ type: "ordered", to: from, order: own ? compare(own.clock, clock) : null });
    },

    update: (turn, request) => change(turn, request, turn.state.file.version, turn.state.rival),

    /**
     * Parker: the result dominates both copies. It also counts as an update, because two sites may reconcile
     * differently.
     */
    reconcile(turn, request) {
      const { file, rival } = turn.state;
      if (rival) change(turn, request, join(file.version, rival.version), null);
      else answer(turn, request.from, "stale");
    },

    /**
     * The event is written to disk before the message is sent. Otherwise its timestamp could be reused after a crash.
     */
    send(turn, { peer }) {
      record(turn, { clock: turn.state.clock });
      turn.send({ type: "Copy", to: peer, clock: turn.state.clock, ...turn.state.file });
      turn.later({ type: "send", peer, after: "gossip" });
    },

    /** Receiving a copy is an event, but not an update. */
    Copy(turn, { from, clock, version, content }) {
      const { file, rival } = turn.state;
      const order = compare(version, file.version);
      if (order === "after") {
        const isOpen = rival && compare(version, rival.version) === "concurrent";
        turn.keep({ file: { version, content }, rival: isOpen ? rival : null });
      } else if (order === "concurrent" && !rival) turn.keep({ rival: { version, content } });
      record(turn, { clock: join(turn.state.clock, clock), cause: [from, clock[from]!] });
    },

    start: startGossip,
    restart: startGossip,
  }),
};

function startGossip({ me, later }: SiteTurn): void {
  for (const peer of me.peers) later({ type: "send", peer, after: "gossip" });
}

/**
 * Applies a change only if the client has read the version that it replaces. A duplicated request is therefore applied
 * only once.
 */
function change(turn: SiteTurn, request: Change & { from: string }, replaced: Vector, rival: File | null): void {
  const { from, base = {}, content } = request;
  const isCurrent = compare(base, replaced) === "equal";
  if (isCurrent) {
    turn.keep({ file: { version: increment(replaced, turn.me.name), content }, rival });
    record(turn, { clock: turn.state.clock });
  }
  answer(turn, from, isCurrent ? "holds" : "stale");
}

/** Mattern: each event increments its own site's entry, so that it is later than everything that precedes it. */
function record(turn: SiteTurn, following: Event): void {
  const event = { ...following, clock: increment(following.clock, turn.me.name) };
  turn.update({ clock: event.clock, journal: [...turn.state.journal, event] });
  turn.append({ journal: [event] });
}

function answer({ state: { file, rival, clock }, send }: SiteTurn, to: string, type: "holds" | "stale"): void {
  send({ type, to, file, rival, clock });
}
