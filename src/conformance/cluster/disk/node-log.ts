/**
 * The durable log of one node, in its data folder: who it belongs to, when it was started, and the records of its core.
 * Opening it gives what survived. What was torn is cut off; damage to what was durable, or the data of another node, is
 * refused: going on with less than it promised to keep, a node could break the promises of the protocol.
 */
import { isDeepStrictEqual } from "node:util";
import type { EventLine, FaultLine, Json } from "../../../base/log/index.ts";
import { type Failure, isFailure } from "../outside/failure.ts";
import { either, list, literal, natural, record, type Shape, text, truth } from "../outside/shape.ts";
import { encodeRecord, firstRecordOf, scanRecords } from "./record-format.ts";
import type { Storage } from "./storage.ts";

/** New logs get this version. A log of release 7ab3765 has the same records under `log/1`, and keeps that number. */
export const logVersion = "log/2";
const readableVersions = ["log/1", logVersion] as const;

/** The first record: whose log this is. */
export interface Identity {
  readonly lockstep: (typeof readableVersions)[number];
  readonly protocol: string;
  readonly node: string;
  readonly nodes: readonly string[];
}

/** A start of the node: on which boot of the machine, and whether it wrote a trace. */
export interface Start {
  readonly boot: string;
  readonly traced: boolean;
}

/** A line of the trace that tells of something durable. */
export type DurableLine = EventLine | RestartLine;
export type RestartLine = FaultLine & { readonly fault: "restart"; readonly start: number };

/** A record, and the trace's lines of the step that wrote it: the step is in the trace if and only if it is durable. */
export interface Entry<R> {
  readonly record: R;
  readonly events: readonly DurableLine[];
}

export interface NodeLog<R> {
  /** What was there when it was opened. */
  readonly entries: readonly Entry<R>[];
  readonly starts: readonly Start[];
  /** Bytes of a torn write that were cut off. */
  readonly torn: number;
  begin(start: Start): void;
  append(entry: Entry<R>): void;
  sync(): void;
  /** All bytes of it. */
  readonly size: number;
  /** Puts one record in the place of all others, whole or not at all. It has to stand for what they say. */
  condense(record: R): void;
  close(): void;
}

const startShape = record({ start: record({ boot: text, traced: truth }) });
/** Who writes a trace line into the log has made it; here it is enough to know whose number it has. */
const numbered = either(record({ node: text, i: natural }), record({ fault: literal("restart"), start: natural }));
const lineShape: Shape<DurableLine> = (value) => (numbered(value) ? (value as DurableLine) : undefined);

const identityShape = record({ lockstep: literal(...readableVersions), protocol: text, node: text, nodes: list(text) });

export const identityIn = (bytes: Buffer): Identity | undefined => identityShape(firstRecordOf(bytes));

/** Whether a log was cut off while its first record was written: it is then a prefix of that record. */
export const isTornIdentity = (bytes: Buffer, identity: Identity): boolean =>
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

interface LogContents<R> extends Pick<NodeLog<R>, "entries" | "starts" | "torn"> {
  /** Undefined for a new log. */
  readonly identity: Identity | undefined;
  /** The length of its whole records. */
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
  if (first === undefined && !isTornIdentity(bytes, identity))
    return refuse("is not the log of a node, or its beginning is damaged", "choose another data folder");
  if (first !== undefined && !isDeepStrictEqual(found, { ...identity, lockstep: found?.lockstep }))
    return refuse(`is ${ownerOf(first)}`, hintFor(identity));
  if (damagedAt !== undefined)
    return refuse(
      `is damaged at byte ${damagedAt}: what stands there was durable, and later records rely on it`,
      "restore the file, or give this node up: with less than it has promised to keep it must not go on",
    );

  const [entries, starts]: [Entry<R>[], Start[]] = [[], []];
  const known = either(startShape, record({ record: shape, events: list(lineShape) }));
  for (const [place, content] of rest.entries()) {
    const item = known(content);
    if (!item) return refuse(`holds something else than a record of ${identity.protocol}: its record ${place + 2}`);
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
): NodeLog<R> | Failure {
  const contents = readNodeLog(storage.read(), identity, shape, path);
  if (isFailure(contents)) return contents;
  const { identity: found, entries, starts, end, torn } = contents;
  let [length, synced] = [end, end];
  const write = (content: unknown) => {
    const encoded = encodeRecord(content, synced);
    storage.append(encoded);
    length += encoded.length;
  };
  const sync = () => {
    storage.sync();
    synced = length;
  };
  // What was written and survived may not be synced yet, but from now on others rely on it.
  if (torn > 0) storage.truncate(end);
  else storage.sync();
  if (found === undefined) write(identity);
  const begun = [...starts];
  return {
    entries,
    starts,
    torn: found === undefined ? 0 : torn,
    begin(start) {
      begun.push(start);
      write({ start });
      sync();
    },
    append: write,
    sync,
    get size() {
      return length;
    },
    condense(content) {
      const records = [found ?? identity, ...begun.map((start) => ({ start })), { record: content, events: [] }];
      const bytes = Buffer.concat(records.map((one) => encodeRecord(one, 0)));
      storage.replace(bytes);
      [length, synced] = [bytes.length, bytes.length];
    },
    close: () => storage.close(),
  };
}

function ownerOf(found: Json): string {
  const owner = record({ protocol: text, node: text, nodes: list(text) })(found);
  return owner
    ? `the log of ${owner.node}, one of ${owner.nodes.join(", ")} of ${owner.protocol}`
    : "the log of something else";
}

const hintFor = ({ node, nodes, protocol }: Identity) =>
  `this is ${node}, one of ${nodes.join(", ")} of ${protocol}: give it the folder that it had before, or a new one`;
