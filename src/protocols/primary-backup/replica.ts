/** A replica (§2): the primary, a backup, or a candidate that is catching up to become a backup again. */
import { type Process, rules, type Turn } from "lockstep";
import { firstConfiguration } from "./manager.ts";
import type { Replica as Names } from "./model.ts";
import { apply, emptyService, type Request, type Service } from "./service.ts";

type Replica = Names<Request>;
type Name = Replica["name"];

export type State = Replica["state"] & { readonly service: Service };

export type Answer =
  | { readonly type: "response"; readonly sequence: number; readonly result: unknown }
  | { readonly type: "redirect"; readonly primary: string };

interface Own {
  readonly state: State;
  readonly sends: Answer & { readonly to: string };
}

type Turning = Turn<Replica, Own>;

/** The maximum number of requests resent to a peer with one beacon. */
const batch = 64;

export const replica: Process<Replica, Own> = {
  recover({ prepared = [], committed = 0, ...disk }, me) {
    const first = { config: firstConfiguration(me), proposal: null, reconciled: true, inherited: 0 };
    const service = prepared.slice(0, committed).reduce(apply, emptyService);
    return { ...first, ...disk, prepared, committed, service, acked: nothingFrom(me.nodes.Replica) };
  },

  step: rules<Replica, Own>({
    /** §2.1. A retried request does not get a second serial number, even at a new primary. */
    request(turn, { request }) {
      const { config, prepared, committed, service } = turn.state;
      const { client, sequence } = request;
      if (!isPrimary(turn)) return turn.send({ type: "redirect", to: client, primary: config.primary });
      if (sequence <= (service.sessions.get(client)?.sequence ?? 0)) return respond(turn, request);
      if (prepared.slice(committed).some((other) => other.client === client && other.sequence >= sequence)) return;
      prepare(turn, request);
      commit(turn);
      turn.send({ type: "Prepare", to: turn.me.peers, version: config.version, serial: prepared.length + 1, request });
    },

    Prepare(turn, message) {
      if (!hears(turn, message) || !turn.state.reconciled || message.serial !== turn.state.prepared.length + 1) return;
      prepare(turn, message.request);
      report(turn);
    },

    Prepared(turn, message) {
      const { from, serial } = message;
      const { acked, config, committed, proposal } = turn.state;
      if (!hears(turn, message) || serial < acked[from]!) return;
      turn.update({ acked: { ...acked, [from]: serial } });
      if (proposal || config.backups.includes(from)) commit(turn);
      // §2.4, addition of a secondary.
      else if (serial >= committed) propose(turn, [...config.backups, from].sort());
    },

    Commit(turn, message) {
      const { reconciled, prepared } = turn.state;
      if (hears(turn, message) && reconciled) applyUpTo(turn, Math.min(message.serial, prepared.length));
    },

    /** The peer has timed out (§2.3). Proposes to remove the secondary or to replace the primary (§2.4). */
    suspect(turn, { peer }) {
      const { config, proposal } = turn.state;
      if (proposal || !watched(turn).includes(peer)) return;
      const others = config.backups.filter((name) => name !== peer && name !== turn.me.name);
      propose(turn, others);
    },

    Install(turn, { config }) {
      const { state, me } = turn;
      if (config.version <= state.config.version) return;
      const leads = config.primary === me.name;
      turn.keep({ config, proposal: null, reconciled: leads, inherited: leads ? state.prepared.length : 0 });
      turn.update({ acked: nothingFrom(me.nodes.Replica) });
      if (leads) commit(turn);
      report(turn);
      watch(turn, watched(turn));
    },

    /** §2.4, reconciliation. Requests that the primary prepared after taking over follow as `Prepare` messages. */
    Fetch(turn, message) {
      if (!hears(turn, message)) return;
      const { from, version, serial } = message;
      turn.send({
        type: "Reconcile",
        to: from,
        version,
        requests: turn.state.prepared.slice(serial, turn.state.inherited),
      });
    },

    Reconcile(turn, message) {
      const { reconciled, prepared, committed } = turn.state;
      if (!hears(turn, message) || reconciled) return;
      turn.keep({ prepared: [...prepared.slice(0, committed), ...message.requests], reconciled: true });
      report(turn);
    },

    beacon,
    start: begin,
    restart: begin,
  }),
};

const isPrimary = ({ state, me }: Turning): boolean => state.config.primary === me.name;
const nothingFrom = (names: readonly Name[]) => Object.fromEntries(names.map((name) => [name, 0]));

function prepare(turn: Turning, request: Request): void {
  turn.update({ prepared: [...turn.state.prepared, request] });
  turn.append({ prepared: [request] });
}

/**
 * §2.1. While a proposal is pending, the primary waits for the backups of both the old and the proposed configuration.
 */
function commit(turn: Turning): void {
  const { config, proposal, prepared, acked } = turn.state;
  const awaited = [...config.backups, ...(proposal?.backups ?? [])];
  const applied = applyUpTo(turn, Math.min(prepared.length, ...awaited.map((name) => acked[name]!)));
  for (const request of applied) respond(turn, request);
  if (applied.length > 0) report(turn);
}

function applyUpTo(turn: Turning, serial: number): readonly Request[] {
  const { prepared, committed, service } = turn.state;
  if (serial <= committed) return [];
  const requests = prepared.slice(committed, serial);
  turn.keep({ committed: serial });
  turn.update({ service: requests.reduce(apply, service) });
  return requests;
}

/** A client only waits for its most recent request. */
function respond({ state, send }: Turning, { client }: Request): void {
  send({ type: "response", to: client, ...state.service.sessions.get(client)! });
}

/** The primary sends its commit point. Other replicas report how much they have prepared, or ask to reconcile. */
function report(turn: Turning): void {
  const { config, reconciled, prepared, committed } = turn.state;
  const { version, primary } = config;
  if (isPrimary(turn)) turn.send({ type: "Commit", to: turn.me.peers, version, serial: committed });
  else if (reconciled) turn.send({ type: "Prepared", to: primary, version, serial: prepared.length });
  else turn.send({ type: "Fetch", to: primary, version, serial: committed });
}

/** §2.3: sends a heartbeat and resends unacknowledged messages. */
function beacon(turn: Turning): void {
  const { config, proposal, prepared, acked, inherited } = turn.state;
  for (const to of isPrimary(turn) ? turn.me.peers : []) {
    const after = Math.max(acked[to]!, inherited);
    for (const [at, request] of prepared.slice(after, after + batch).entries())
      turn.send({ type: "Prepare", to, version: config.version, serial: after + at + 1, request });
  }
  report(turn);
  if (proposal) turn.send({ type: "Propose", to: "manager", config: proposal });
  turn.later({ type: "beacon", after: "beacon" });
}

function begin(turn: Turning): void {
  beacon(turn);
  watch(turn, watched(turn));
}

/**
 * The peers that this replica monitors. A candidate monitors none, because it may be missing committed requests and
 * must not take over.
 */
function watched(turn: Turning): readonly Name[] {
  const { primary, backups } = turn.state.config;
  if (isPrimary(turn)) return backups;
  return backups.includes(turn.me.name) ? [primary] : [];
}

function watch(turn: Turning, peers: readonly Name[]): void {
  for (const peer of peers) turn.later({ type: "suspect", peer, after: "silence" });
}

/** Returns whether a message has the current configuration version. If so, also resets the sender's failure timer. */
function hears(turn: Turning, { from, version }: { readonly from: Name; readonly version: number }): boolean {
  if (version !== turn.state.config.version) return false;
  watch(turn, [from]);
  return true;
}

function propose(turn: Turning, backups: readonly Name[]): void {
  const proposal = { version: turn.state.config.version + 1, primary: turn.me.name, backups };
  turn.keep({ proposal });
  turn.send({ type: "Propose", to: "manager", config: proposal });
}
