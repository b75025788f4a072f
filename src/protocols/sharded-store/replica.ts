/**
 * A node's replica of one shard, and its form on disk: the parts of a copy, a checkpoint with the other keys, and a log
 * of the commands applied since. No step of a move writes the whole shard, since the pause would look like a failure.
 */
import type { NodeContext } from "lockstep";
import type { Node } from "./model.ts";
import { apply, type Command, emptySnapshot, restore, type Snapshot, type Store } from "./store.ts";
import type { Name } from "./types.ts";

/**
 * What a node does with a shard in an epoch. A `Frozen` replica is the source of a move, or has received its copy. An
 * `Absent` shard is served by `group`.
 */
export type Role = NonNullable<Node["state"]["roles"][number]>;

export interface Replica extends Role {
  readonly store: Store;
  /** At a primary: the last commands applied, which some backup has not acknowledged. */
  readonly pending: readonly Command[];
  /** At a primary: the version that each backup is known to have. */
  readonly acked: { readonly [backup: string]: number };
  /** The length of the log. */
  readonly logged: number;
  /** Which of the two lists of parts on disk belongs to the checkpoint. The other receives the next copy. */
  readonly slot: number;
  /** At the source of a move: the keys in the order in which they are sent, which a restart does not change. */
  readonly sortedKeys: readonly string[] | null;
  /** At a recipient: the keys received so far. After a restart, the copy begins again. */
  readonly incoming: { readonly epoch: number; readonly values: Store["values"] } | null;
}

interface Checkpoint extends Role {
  readonly slot?: number;
  readonly snapshot: Snapshot;
  readonly pending: readonly Command[];
}

/** Each shard has its own fields, so that a write to one does not rewrite the others. */
export interface Disk {
  readonly [field: `checkpoint${number}`]: Checkpoint;
  readonly [field: `log${number}`]: readonly Command[];
  readonly [field: `parts${number}_${number}`]: Snapshot["values"];
  /** A role that is newer than the checkpoint, and the length of the log when it began. */
  readonly [field: `role${number}`]: (Role & { readonly logged: number }) | null;
}

type Context = Pick<NodeContext<Node>, "name" | "nodes">;

const absent: Checkpoint = { epoch: 0, group: [], phase: "Absent", snapshot: emptySnapshot, pending: [] };

export const isPrimary = ({ phase, group }: Role, node: Name): boolean => phase === "Serving" && group[0] === node;

/** The version that every replica is known to have. */
export const committedOf = ({ store, pending }: Replica): number => store.version - pending.length;

/** The acknowledgements when `backups` have `version`, and nothing is known of the other nodes. */
export const ackedBy = (me: Context, backups: readonly Name[], version: number): Replica["acked"] =>
  Object.fromEntries(me.nodes.Node.map((node) => [node, backups.includes(node) ? version : 0]));

/** Acknowledgements are not stored, so a primary with backups treats its whole log as pending. */
export function recoverReplica(disk: Partial<Disk>, shard: number, me: Context): Replica {
  const checkpoint = disk[`checkpoint${shard}`] ?? absent;
  const { snapshot, slot = 0 } = checkpoint;
  const newer = disk[`role${shard}`];
  const { epoch, group, phase } = newer ?? checkpoint;
  const role = { epoch, group, phase };
  const values = [...(disk[`parts${shard}_${slot}`] ?? []), ...snapshot.values];
  const log = (disk[`log${shard}`] ?? []).map(identified);
  const sessions = snapshot.sessions.map(
    ([client, last]) => [nameOf(client), { ...last, sequence: last.sequence ?? 0 }] as const,
  );
  const pending = newer ? log.slice(newer.logged) : [...checkpoint.pending.map(identified), ...log];
  return {
    ...role,
    store: log.reduce(apply, restore({ ...snapshot, values, sessions })),
    pending: isPrimary(role, me.name) && role.group.length > 1 ? pending : [],
    acked: ackedBy(me, [], 0),
    logged: log.length,
    slot,
    sortedKeys: null,
    incoming: null,
  };
}

/** The disk fields that replace a shard's checkpoint and empty its log. */
export function checkpointOf(shard: number, { epoch, group, phase, slot, pending }: Replica, snapshot: Snapshot): Disk {
  const checkpoint: Checkpoint = { epoch, group, phase, slot, snapshot, pending };
  return { [`checkpoint${shard}`]: checkpoint, [`log${shard}`]: [], [`role${shard}`]: null } as Disk;
}

export const roleOf = (shard: number, { epoch, group, phase, logged }: Replica) =>
  ({ [`role${shard}`]: { epoch, group, phase, logged } }) as object;

/** What to store or append to change a list of parts. */
export const partsOf = (shard: number, slot: number, values: Snapshot["values"]) =>
  ({ [`parts${shard}_${slot}`]: values }) as object;

/** What to append to the disk to log a command. */
export const logEntryOf = (shard: number, command: Command) => ({ [`log${shard}`]: [command] }) as object;

/** A checkpoint is due when the log is as long as the store is large, which keeps the cost per command constant. */
export const isCheckpointDue = ({ store, logged }: Replica): boolean =>
  logged >= store.values.size + store.sessions.size;

/** Before data version 3, a request could lack its client or its sequence number, which messages between nodes need. */
const identified = ({ client, sequence = 0, operation }: Command): Command => ({
  client: nameOf(client),
  sequence,
  operation,
});

const nameOf = (client: unknown): string => (typeof client === "string" ? client : JSON.stringify(client ?? null));
