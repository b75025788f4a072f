/**
 * The format of a checkpoint: a chain of segments with entries of the store and of its client sessions. The first
 * segments are a full copy, and the later ones have the entries that have changed since.
 */
import type { NodeContext } from "lockstep";
import { emptyService, type Request, type Service } from "../primary-backup/service.ts";

export interface Segment {
  /** The number of log records that were applied when it was written. */
  readonly position: number;
  readonly data: string;
  /** Covers the position, the data and all earlier segments. */
  readonly checksum: number;
}

export type Checkpoint = readonly Segment[];

const initialChecksum = 0x811c9dc5;

/** The least size that a segment counts for, which limits their number. */
const minSegmentSize = 4096;

/** FNV-1a, 32 bits. */
function hash(previous: number, position: number, data: string): number {
  const text = `${position} ${data}`;
  let value = previous | 0;
  for (let at = 0; at < text.length; at++) value = Math.imul(value ^ text.charCodeAt(at), 0x01000193);
  return value >>> 0;
}

/** The checksum of the first `count` segments. */
export const checksumOf = (checkpoint: Checkpoint, count = checkpoint.length): number =>
  checkpoint[count - 1]?.checksum ?? initialChecksum;

export const positionOf = (checkpoint: Checkpoint): number => checkpoint.at(-1)?.position ?? 0;

export const sizeOf = (segments: readonly Segment[]): number =>
  segments.reduce((sum, { data }) => sum + Math.max(minSegmentSize, data.length), 0);

/** Verifies the segments from the index `start`. */
export const isIntact = (checkpoint: Checkpoint, start = 0): boolean =>
  checkpoint.every(
    ({ position, data, checksum }, at) => at < start || checksum === hash(checksumOf(checkpoint, at), position, data),
  );

const segmentAfter = (earlier: Checkpoint, position: number, data: string): Segment => ({
  position,
  data,
  checksum: hash(checksumOf(earlier), position, data),
});

/** Appends the named entries in segments of about `size` characters. They are sorted, so that replicas write the same. */
function withEntries(
  earlier: Checkpoint,
  position: number,
  service: Service,
  names: Record<keyof Service, Iterable<string>>,
  size: number,
): Checkpoint {
  const groups: { values: string[]; sessions: string[]; length: number }[] = [];
  for (const table of ["values", "sessions"] as const)
    for (const name of [...new Set(names[table])].filter(isName).sort()) {
      const entry = JSON.stringify([name, service[table].get(name)]);
      if ((groups.at(-1)?.length ?? size) + entry.length > size) groups.push({ values: [], sessions: [], length: 0 });
      groups.at(-1)![table].push(entry);
      groups.at(-1)!.length += entry.length;
    }
  const all = [...earlier];
  for (const { values, sessions } of groups)
    all.push(segmentAfter(all, position, `{"values":[${values}],"sessions":[${sessions}]}`));
  return all;
}

export const fullCopy = (position: number, service: Service, size: number): Checkpoint =>
  withEntries([], position, service, { values: service.values.keys(), sessions: service.sessions.keys() }, size);

/**
 * Returns the checkpoint of `service`, which is the result of `records` after `earlier`. It is a new full copy only once
 * the changes are as large as the last one, so the average cost of a record does not grow with the store.
 */
export function nextCheckpoint(
  earlier: Checkpoint,
  records: readonly Request[],
  service: Service,
  size: number,
): Checkpoint {
  const position = positionOf(earlier) + records.length;
  const base = earlier.filter((segment) => segment.position === earlier[0]!.position);
  if (sizeOf(earlier) >= 2 * sizeOf(base)) return fullCopy(position, service, size);
  const values = records.filter(({ kind, key }) => kind !== "get" && service.values.has(key)).map(({ key }) => key);
  return withEntries(earlier, position, service, { values, sessions: records.map(({ client }) => client) }, size);
}

/** Applies the entries of segments. No entry is ever removed, so `earlier` may be any state before their position. */
export function decode(segments: readonly Segment[], earlier = emptyService): Service {
  let { values, sessions } = earlier;
  for (const { data } of segments) {
    const entries = JSON.parse(data);
    for (const [key, value] of entries.values) values = values.set(key, value);
    for (const [client, session] of entries.sessions) sessions = sessions.set(client, session);
  }
  return { values, sessions };
}

/** The default is the model's, for a text of it that lacks the parameter. */
export const chunkSizeOf = ({
  parameters,
  maxMessageSize = Infinity,
}: Pick<NodeContext, "parameters" | "maxMessageSize">): number =>
  // A piece may have two chunks, and a character three bytes.
  Math.min(parameters.ChunkSize ?? 500_000, maxMessageSize / 12);

/** Before data version 3, a key or a client could be an object. No request can find it again, and sorting it may throw. */
const isName = (name: unknown): boolean => Object(name) !== name;
