/**
 * A node's durable log, in its data folder: its owner, its starts, and the implementation's records. Opening the log
 * returns what survived and truncates a torn write. Corruption of durable data, or another node's data, is rejected: a
 * node that continued without data it had promised to keep could violate the protocol.
 *
 * The first record has the format version, and identifies the model, this node and all nodes. A record follows for each
 * start, and for each step that writes: the fields that it replaced (`store`), the items that it appended (`append`),
 * and the events that still wait to be logged. A record with the protocol's `dataVersion` is absent for version 1. In
 * the format `log/1`, a journal is read unchanged if it names the model, and is migrated if it names the protocol.
 */
import { isDeepStrictEqual } from "node:util";
import type { EventLine, FaultLine, Json } from "../../../base/log/index.ts";
import { type Failure, isFailure } from "../outside/failure.ts";
import { either, list, literal, natural, record, type Shape, text, truth } from "../outside/shape.ts";
import { encodeRecord, encodeRecords, firstRecordOf, headerLength, type Scan, scanRecords } from "./record-format.ts";
import type { Storage } from "./storage.ts";
import type { SyncMarker } from "./sync-marker.ts";

/** New logs get this version. A log of release 7ab3765 has the same records under `log/1`, and keeps that number. */
export const logVersion = "log/2";
const readableVersions = ["log/1", logVersion] as const;

/** The first record, which identifies the log's owner. */
export interface Identity {
  readonly lockstep: (typeof readableVersions)[number];
  readonly protocol: string;
  readonly node: string;
  readonly nodes: readonly string[];
}

/** One start of the node: the machine's boot id, and whether the node wrote a trace. */
export interface Start {
  readonly boot: string;
  readonly traced: boolean;
}

/** A trace line that describes a durable change. */
export type DurableLine = EventLine | RestartLine;
export type RestartLine = FaultLine & { readonly fault: "restart"; readonly start: number };

/**
 * A record, with the trace lines of the step that wrote it. Storing them together means that the step is in the trace
 * if and only if it is durable.
 */
export interface Entry<R> {
  readonly record: R;
  readonly events: readonly DurableLine[];
}

export interface NodeLog<R> {
  /** The entries present when the log was opened. */
  readonly entries: readonly Entry<R>[];
  readonly starts: readonly Start[];
  /** The number of bytes of a torn write that were truncated. */
  readonly torn: number;
  begin(start: Start): void;
  /** Appends entries with a single write. */
  append(...entries: readonly Entry<R>[]): void;
  sync(): void;
  /** The size of the log in bytes. */
  readonly size: number;
  /** Atomically replaces all entries with these, and syncs. */
  compact(...entries: readonly Entry<R>[]): void;
  close(): void;
}

const startShape = record({ start: record({ boot: text, traced: truth }) });
/** Trace lines in the log were written by the node itself, so only their node and number are validated. */
const numbered = either(record({ node: text, i: natural }), record({ fault: literal("restart"), start: natural }));
const lineShape: Shape<DurableLine> = (value) => (numbered(value) ? (value as DurableLine) : undefined);

const identityShape = record({ lockstep: literal(...readableVersions), protocol: text, node: text, nodes: list(text) });

export const identityIn = (bytes: Buffer): Identity | undefined => identityShape(firstRecordOf(bytes));

/** Whether a log was cut off while its first record was written: it is then a prefix of that record. */
const isTornIdentity = (bytes: Buffer, identity: Identity): boolean =>
  readableVersions.some((lockstep) => {
    const whole = encodeRecord({ ...identity, lockstep }, 0);
    return bytes.length < whole.length && whole.subarray(0, bytes.length).equals(bytes);
  });

/** Refuses a log of a later version. The version is searched as text, because such a log may frame its records differently. */
export function refusalOfVersion(bytes: Buffer, path: string): Failure | undefined {
  const version = /"lockstep": ?"(log\/[\w.]+)"/.exec(bytes.toString("latin1", 0, 1024))?.[1];
  if (version === undefined || readableVersions.some((known) => known === version)) return undefined;
  return {
    about: "data",
    failure: `\`${path}\` has the format ${version}, from a newer version of Lockstep`,
    hint: `this version reads ${readableVersions.join(" and ")}: upgrade Lockstep; the file was not changed`,
  };
}

export interface Outline extends Omit<Scan, "contents"> {
  readonly starts: number;
  /** Whether the first invalid record is a snapshot. Those are written atomically, so a crash cannot tear them. */
  readonly endsInSnapshot: boolean;
}

/** Verifies the checksums of a log, without decoding its records. */
export function outlineOf(bytes: Buffer): Outline {
  const begins = (content: Buffer, prefix: string) => content.toString("latin1", 0, prefix.length) === prefix;
  const { contents, ...scan } = scanRecords(bytes, (content) => begins(content, '{"start":'));
  const endsInSnapshot = begins(bytes.subarray(scan.end + headerLength), '{"record":{"disk":');
  return { ...scan, starts: contents.filter(Boolean).length, endsInSnapshot };
}

export const unreadableText = "is not the log of a node, or its beginning is damaged";
export const corruptionText = (at: number): string =>
  `is corrupt at byte ${at}: that data was durable, and later records depend on it`;

interface LogContents<R> extends Pick<NodeLog<R>, "entries" | "starts" | "torn"> {
  /** Undefined for a new log. */
  readonly identity: Identity | undefined;
  /** The total length of its complete records. */
  readonly end: number;
}

/** Checks and decodes a log, and changes nothing. */
export function readNodeLog<R>(
  bytes: Buffer,
  identity: Identity,
  shape: Shape<R>,
  path: string,
): LogContents<R> | Failure {
  const newer = refusalOfVersion(bytes, path);
  if (newer) return newer;
  const { contents, end, torn, damagedAt } = scanRecords(bytes);
  const refuse = (failure: string, hint?: string): Failure => ({
    about: "data",
    failure: `\`${path}\` ${failure}`,
    hint,
  });

  const [first, ...rest] = contents;
  const found = identityShape(first);
  if (first === undefined && !isTornIdentity(bytes, identity)) return refuse(unreadableText);
  if (first !== undefined && !isDeepStrictEqual(found, { ...identity, lockstep: found?.lockstep }))
    return refuse(`is ${ownerOf(first)}`, hintFor(identity));
  if (damagedAt !== undefined) return refuse(corruptionText(damagedAt));

  const [entries, starts]: [Entry<R>[], Start[]] = [[], []];
  const known = either(startShape, record({ record: shape, events: list(lineShape) }));
  for (const [index, content] of rest.entries()) {
    const item = known(content);
    if (!item) return refuse(`has a record that is not valid for ${identity.protocol}: record ${index + 2}`);
    if ("start" in item) starts.push(item.start);
    else entries.push(item as Entry<R>);
  }
  return { identity: found, entries, starts, end, torn };
}

export function openNodeLog<R>(
  storage: Storage,
  identity: Identity,
  shape: Shape<R>,
  path: string,
  marker?: SyncMarker,
): NodeLog<R> | Failure {
  const contents = readNodeLog(storage.read(), identity, shape, path);
  if (isFailure(contents)) return contents;
  const { identity: found, entries, starts, end, torn } = contents;
  let [length, synced] = [end, end];
  const begun = [...starts];
  const write = (...contents: readonly unknown[]) => {
    const encoded = Buffer.concat(contents.map((content) => encodeRecord(content, synced)));
    storage.append(encoded);
    length += encoded.length;
  };
  const sync = () => {
    storage.sync();
    synced = length;
    marker?.write({ starts: begun.length, length });
  };
  // Data that survived may not be synced yet, and from now on other nodes will depend on it.
  if (torn > 0) storage.truncate(end);
  else storage.sync();
  if (found === undefined) write(identity);
  return {
    entries,
    starts,
    torn: found === undefined ? 0 : torn,
    begin(start) {
      begun.push(start);
      write({ start });
      sync();
      marker?.sync();
    },
    append: write,
    sync,
    get size() {
      return length;
    },
    compact(...kept) {
      const records = [found ?? identity, ...begun.map((start) => ({ start })), ...kept];
      const bytes = encodeRecords(records);
      // A crash leaves either log, so the marker must hold for both.
      marker?.write({ starts: begun.length, length: Math.min(synced, bytes.length) });
      marker?.sync();
      storage.replace(bytes);
      [length, synced] = [bytes.length, bytes.length];
    },
    close() {
      marker?.close();
      storage.close();
    },
  };
}

function ownerOf(found: Json): string {
  const owner = record({ protocol: text, node: text, nodes: list(text) })(found);
  return owner
    ? `the log of node ${owner.node} of ${owner.protocol} (nodes ${owner.nodes.join(", ")})`
    : "the log of an unknown owner";
}

const hintFor = ({ node, nodes, protocol }: Identity) =>
  `this is node ${node} of ${protocol} (nodes ${nodes.join(", ")}): use its previous data folder, or a new one`;
