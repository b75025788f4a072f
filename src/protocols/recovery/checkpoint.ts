/** The format of a checkpoint: the serialized store with its client sessions, a log position and a checksum. */
import { persistentMap } from "lockstep";
import { emptyService, type Service } from "../primary-backup/service.ts";

export interface Checkpoint {
  /** The number of log records that it covers. */
  readonly position: number;
  readonly data: string;
  /** Covers the position and all of the data. In a part, it is that of the whole checkpoint. */
  readonly checksum: number;
}

/** FNV-1a, 32 bits. */
function checksumOf(position: number, data: string): number {
  const text = `${position} ${data}`;
  let hash = 0x811c9dc5;
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  return hash >>> 0;
}

export const isIntact = ({ position, data, checksum }: Checkpoint): boolean => checksum === checksumOf(position, data);

/** Keys are sorted, so that all replicas write the same checkpoint for the same position. */
export function encode(position: number, { values, sessions }: Service): Checkpoint {
  const data = JSON.stringify({
    values: [...values.keys()].sort().map((key) => [key, values.get(key)]),
    sessions: [...sessions.keys()].sort().map((client) => [client, sessions.get(client)]),
  });
  return { position, data, checksum: checksumOf(position, data) };
}

export function decode({ data }: Checkpoint): Service {
  const { values, sessions } = JSON.parse(data);
  return { values: persistentMap(values), sessions: persistentMap(sessions) };
}

export const emptyCheckpoint: Checkpoint = encode(0, emptyService);

/** Returns one of `parts` slices of equal size, numbered from 1. */
export function partOf(checkpoint: Checkpoint, part: number, parts: number): Checkpoint {
  const size = Math.ceil(checkpoint.data.length / parts);
  return { ...checkpoint, data: checkpoint.data.slice((part - 1) * size, part * size) };
}

export const joinParts = (parts: readonly Checkpoint[]): Checkpoint => ({
  ...parts[0]!,
  data: parts.map(({ data }) => data).join(""),
});
