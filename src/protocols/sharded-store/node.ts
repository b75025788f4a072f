/** A storage node. For each shard it is the primary, a backup, one end of a move, or uninvolved. */
import { type Process, persistentMap, rules, type Turn } from "lockstep";
import type { Node as Names } from "./model.ts";
import { type Part, partOf } from "./parts.ts";
import {
  ackedBy,
  checkpointOf,
  committedOf,
  type Disk,
  isCheckpointDue,
  isPrimary,
  logEntryOf,
  partsOf,
  type Replica,
  type Role,
  recoverReplica,
  roleOf,
} from "./replica.ts";
import { shardOf } from "./ring.ts";
import { apply, type Command, emptySnapshot, restore, type Snapshot, type Store, snapshotOf } from "./store.ts";
import {
  type Answer,
  type ByShard,
  byShard,
  type HandOver,
  mapShards,
  type Name,
  type Placement,
  routesOf,
  shardsOf,
} from "./types.ts";

/** These messages carry more than in the model, which has no keys or values. `Fetch` shares its type with `Part`. */
type Extended =
  | HandOver
  | { readonly type: "Fetch"; readonly shard: number; readonly epoch: number; readonly count: number }
  | (Part & { readonly shard: number; readonly epoch: number })
  | ({
      readonly type: "Replicate";
      readonly shard: number;
      readonly epoch: number;
      readonly version: number;
    } & Command);

type Node = Omit<Names<string>, "inputs" | "sends"> & {
  readonly inputs: Exclude<Names<string>["inputs"], { readonly type: Extended["type"] | "request" }>;
  readonly sends: Exclude<Names<string>["sends"], { readonly type: Extended["type"] }>;
};

export interface NodeState {
  readonly replicas: ByShard<Replica>;
}

interface Extensions {
  readonly state: NodeState;
  readonly disk: Disk;
  readonly inputs:
    | (Extended & { readonly from: Name })
    | ({ readonly type: "request" } & Command)
    | { readonly type: "resend" };
  readonly sends: (Extended | Answer) & { readonly to: string };
}

type NodeTurn = Turn<Node, Extensions>;

/** The maximum number of commands that are resent to a backup at once. */
const maxResent = 64;

/** The part of a snapshot that the model has. */
export const dataOf = ({ version, sessions }: Snapshot | Store) => ({
  version,
  sessions: Array.from(sessions, ([client, session]) => ({
    client,
    sequence: session.sequence,
    version: session.version,
  })),
});

export const node: Process<Node, Extensions> = {
  recover: (disk, me) => ({ replicas: byShard(me, (shard) => recoverReplica(disk, shard, me)) }),

  step: rules<Node, Extensions>({
    /** Reads are replicated too, so a primary that has been replaced cannot answer them. */
    request(turn, { client, sequence, operation }) {
      const shard = shardOf(operation.key, turn.me.parameters.Shards);
      const { replicas } = turn.state;
      const replica = replicas[shard]!;
      if (!isPrimary(replica, turn.me.name))
        return turn.send({ type: "redirect", to: client, sequence, routes: routesOf(replicas) });
      const command = { client, sequence, operation };
      const session = replica.store.sessions.get(client);
      if (!session || session.sequence < sequence) execute(turn, shard, command);
      else if (session.version <= committedOf(replica)) reply(turn, shard, command);
    },

    Replicate(turn, { from, shard, epoch, version, client, sequence, operation }) {
      const replica = turn.state.replicas[shard]!;
      if (!serves(replica, epoch) || version > replica.store.version + 1) return;
      if (version > replica.store.version) append(turn, shard, { client, sequence, operation });
      turn.send({ type: "Ack", to: from, shard, epoch, version: turn.state.replicas[shard]!.store.version });
    },

    Ack(turn, { from, shard, epoch, version }) {
      const replica = turn.state.replicas[shard]!;
      if (!serves(replica, epoch) || version <= replica.acked[from]!) return;
      change(turn, shard, { acked: { ...replica.acked, [from]: version } });
      commit(turn, shard);
    },

    Configure(turn, { placements }) {
      const shards = shardsOf(turn.me);
      // A node that has lost its disk stays silent until the controller suspects it and takes it out of its groups.
      if (shards.some((shard) => isLost(turn, shard, placements[shard]!))) return;
      for (const shard of shards) configure(turn, shard, placements[shard]!);
      report(turn);
    },

    /** The old group cannot reply without the source, so the copy has every command that is ever answered there. */
    HandOver(turn, { shard, epoch, group, activeEpoch }) {
      const replica = turn.state.replicas[shard]!;
      if (replica.epoch < activeEpoch) return;
      if (epoch > replica.epoch) become(turn, shard, { epoch, group: [], phase: "Frozen" });
      else if (epoch < replica.epoch || !isFrozen(replica)) return;
      sendPart(turn, shard, 0, group);
      report(turn);
    },

    /** The first part is resent with each `HandOver`. Only its duplicates are answered, so that requests do not multiply. */
    Part(turn, { from, shard, epoch, first, values }) {
      const replica = turn.state.replicas[shard]!;
      if (epoch <= replica.epoch || epoch < (replica.incoming?.epoch ?? 0)) return;
      let received = receivedOf(replica, epoch);
      if (first === received.size) {
        received = withEntries(received, values);
        change(turn, shard, { incoming: { epoch, values: received } });
        turn[first === 0 ? "store" : "append"](partsOf(shard, 1 - replica.slot, values));
      } else if (first > 0) return;
      turn.send({ type: "Fetch", to: from, shard, epoch, count: received.size });
    },

    Fetch(turn, { from, shard, epoch, count }) {
      const replica = turn.state.replicas[shard]!;
      if (isFrozen(replica) && replica.epoch === epoch) sendPart(turn, shard, count, [from]);
    },

    /** The copy replaces the replica, which may have commands that the source never received. */
    Copy(turn, { shard, epoch, first, snapshot }) {
      const replica = turn.state.replicas[shard]!;
      const received = receivedOf(replica, epoch);
      if (epoch <= replica.epoch || first > received.size) return;
      const store = { ...restore(snapshot), values: withEntries(received, snapshot.values) };
      change(turn, shard, { store, logged: 0, slot: first > 0 ? 1 - replica.slot : replica.slot });
      become(turn, shard, { epoch, group: [], phase: "Frozen" });
      turn.store({
        ...checkpointOf(shard, turn.state.replicas[shard]!, snapshot),
        ...partsOf(shard, replica.slot, []),
      });
      report(turn);
    },

    resend,
    start: resend,
    restart: resend,
  }),

  shows: {
    roles: ({ replicas }) => mapShards(replicas, ({ epoch, group, phase }) => ({ epoch, group, phase })),
    data: ({ replicas }) => mapShards(replicas, ({ store }) => dataOf(store)),
    acked: ({ replicas }) => mapShards(replicas, ({ acked }) => acked),
  },

  status({ replicas }, me) {
    const where = (holds: (replica: Replica) => boolean) => shardsOf(me).filter((shard) => holds(replicas[shard]!));
    return {
      primary: where((replica) => isPrimary(replica, me.name)),
      backup: where((replica) => replica.phase === "Serving" && !isPrimary(replica, me.name)),
      frozen: where(isFrozen),
      keys: Object.values(replicas).reduce((sum, { store }) => sum + store.values.size, 0),
    };
  },
};

const serves = (role: Role, epoch: number): boolean => role.phase === "Serving" && role.epoch === epoch;
const isFrozen = ({ phase }: Role): boolean => phase === "Frozen";
const othersOf = ({ state, me }: NodeTurn, shard: number) =>
  state.replicas[shard]!.group.filter((other) => other !== me.name);

function change(turn: NodeTurn, shard: number, changes: Partial<Replica>): Replica {
  const replica = { ...turn.state.replicas[shard]!, ...changes };
  turn.update({ replicas: { ...turn.state.replicas, [shard]: replica } });
  return replica;
}

function checkpoint(turn: NodeTurn, shard: number): void {
  const replica = change(turn, shard, { logged: 0 });
  turn.store({ ...checkpointOf(shard, replica, snapshotOf(replica.store)), ...partsOf(shard, replica.slot, []) });
}

function sendPart(turn: NodeTurn, shard: number, first: number, recipients: readonly Name[]): void {
  const { epoch, store, sortedKeys } = turn.state.replicas[shard]!;
  const keys = sortedKeys ?? [...store.values.keys()].sort();
  const { parameters, maxMessageSize = Infinity } = turn.me;
  // A character may have three bytes, and the message also needs room for one more value and the sessions.
  const part = partOf(store, keys, first, Math.min(parameters.PartSize, maxMessageSize / 12));
  if (part.type === "Part") change(turn, shard, { sortedKeys: keys });
  for (const to of recipients) if (to !== turn.me.name) turn.send({ ...part, to, shard, epoch });
}

/** The keys that have arrived for a move. */
const receivedOf = ({ incoming }: Replica, epoch: number): Store["values"] =>
  incoming?.epoch === epoch ? incoming.values : persistentMap();

const withEntries = (values: Store["values"], entries: Snapshot["values"]): Store["values"] =>
  entries.reduce((all, [key, value]) => all.set(key, value), values);

/** Applies a command and makes it durable. */
function append(turn: NodeTurn, shard: number, command: Command): void {
  const { store, logged } = turn.state.replicas[shard]!;
  const replica = change(turn, shard, { store: apply(store, command), logged: logged + 1 });
  if (isCheckpointDue(replica)) checkpoint(turn, shard);
  else turn.append(logEntryOf(shard, command));
}

function execute(turn: NodeTurn, shard: number, command: Command): void {
  const { epoch, store, pending } = turn.state.replicas[shard]!;
  change(turn, shard, { pending: [...pending, command] });
  append(turn, shard, command);
  for (const to of othersOf(turn, shard))
    turn.send({ type: "Replicate", to, shard, epoch, version: store.version + 1, ...command });
  commit(turn, shard);
}

/** Replies to the pending commands that every backup has acknowledged. */
function commit(turn: NodeTurn, shard: number): void {
  const replica = turn.state.replicas[shard]!;
  const { store, pending, acked } = replica;
  const version = Math.min(store.version, ...othersOf(turn, shard).map((backup) => acked[backup]!));
  const count = Math.max(0, version - committedOf(replica));
  change(turn, shard, { pending: pending.slice(count) });
  for (const command of pending.slice(0, count)) reply(turn, shard, command);
}

/** A client only waits for its last command. */
function reply({ state, send }: NodeTurn, shard: number, { client, sequence }: Command): void {
  const session = state.replicas[shard]!.store.sessions.get(client)!;
  if (session.sequence === sequence) send({ type: "reply", to: client, sequence, result: session.result });
}

/** Every node of an active group has been filled, so one that is behind must have lost its disk. */
const isLost = ({ state, me }: NodeTurn, shard: number, { epoch, group }: Placement): boolean =>
  group.includes(me.name) && state.replicas[shard]!.epoch < epoch;

/** Follows a placement, unless the replica already does or is past it. */
function configure(turn: NodeTurn, shard: number, { epoch, group }: Placement): void {
  const replica = turn.state.replicas[shard]!;
  if (epoch < replica.epoch || (epoch === replica.epoch && !isFrozen(replica))) return;
  const isMember = group.includes(turn.me.name);
  become(turn, shard, { epoch, group, phase: isMember ? "Serving" : "Absent" });
  if (isMember) return;
  // The epoch remains, so that an old copy cannot bring the shard back.
  change(turn, shard, { store: restore(emptySnapshot) });
  checkpoint(turn, shard);
}

/**
 * Changes the role, and discards an unfinished copy. Clients retry the commands that were pending, and the sessions tell
 * the next primary whether it has them.
 */
function become(turn: NodeTurn, shard: number, role: Role): void {
  const backups = isPrimary(role, turn.me.name) ? role.group.slice(1) : [];
  const acked = ackedBy(turn.me, backups, turn.state.replicas[shard]!.store.version);
  const replica = change(turn, shard, { ...role, pending: [], acked, sortedKeys: null, incoming: null });
  turn.store({ ...roleOf(shard, replica), ...partsOf(shard, 1 - replica.slot, []) });
}

function report({ state, send }: NodeTurn): void {
  const filled = mapShards(state.replicas, (replica) => (isFrozen(replica) ? replica.epoch : 0));
  send({ type: "Report", to: "controller", filled });
}

/** Resends the commands that a backup has not acknowledged. */
function resend(turn: NodeTurn): void {
  for (const shard of shardsOf(turn.me)) {
    const replica = turn.state.replicas[shard]!;
    const { epoch, pending, acked } = replica;
    for (const to of othersOf(turn, shard)) {
      const first = committedOf(replica) + 1;
      const missing = pending
        .map((command, at) => ({ version: first + at, ...command }))
        .filter(({ version }) => version > acked[to]!);
      for (const entry of missing.slice(0, maxResent)) turn.send({ type: "Replicate", to, shard, epoch, ...entry });
    }
  }
  turn.later({ type: "resend", after: "resend" });
}
