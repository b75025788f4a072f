/** A node's replica of one shard, and its form on disk: a checkpoint, followed by a log of the commands applied since. */
import type { NodeContext } from "lockstep";
import type { Node } from "./model.ts";
import { apply, type Command, emptySnapshot, restore, type Snapshot, type Store, snapshotOf } from "./store.ts";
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
}

interface Checkpoint extends Role {
  readonly snapshot: Snapshot;
  readonly pending: readonly Command[];
}

/** Each shard has its own fields, so that a write to one does not rewrite the others. */
export interface Disk {
  readonly [field: `checkpoint${number}`]: Checkpoint;
  readonly [field: `log${number}`]: readonly Command[];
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
  const { snapshot, pending, ...role } = disk[`checkpoint${shard}`] ?? absent;
  const log = disk[`log${shard}`] ?? [];
  return {
    ...role,
    store: log.reduce(apply, restore(snapshot)),
    pending: isPrimary(role, me.name) && role.group.length > 1 ? [...pending, ...log] : [],
    acked: ackedBy(me, [], 0),
    logged: log.length,
  };
}

/** The disk fields that replace a shard's checkpoint and empty its log. */
export function checkpointOf(shard: number, { epoch, group, phase, store, pending }: Replica): Disk {
  const checkpoint: Checkpoint = { epoch, group, phase, snapshot: snapshotOf(store), pending };
  return { [`checkpoint${shard}`]: checkpoint, [`log${shard}`]: [] } as Disk;
}

/** What to append to the disk to log a command. */
export const logEntryOf = (shard: number, command: Command) => ({ [`log${shard}`]: [command] }) as object;

/** A checkpoint is due when the log is as long as the store is large, which keeps the cost per command constant. */
export const isCheckpointDue = ({ store, logged }: Replica): boolean =>
  logged >= store.values.size + store.sessions.size;
