/**
 * The replicated service: a key–value store, plus the last reply to each client, which prevents duplicate execution
 * (§4.1).
 */
import { isSame } from "lockstep";
import { type Archive, extended, segmentLength } from "./archive.ts";

export interface Invocation {
  readonly client: string;
  /** Increases with each request. A client has one request outstanding at a time. */
  readonly timestamp: number;
  readonly operation: {
    readonly kind: "get" | "put" | "cas";
    readonly key: string;
    readonly value?: unknown;
    readonly expected?: unknown;
    readonly structural?: boolean;
  };
}

/** A serialized invocation. It also serves as its own digest. */
export type Request = string;
/** §4.4: a no-op that fills a gap in the sequence numbers. */
export const nullRequest = "NullRequest";

export const requestOf = ({
  client,
  timestamp,
  operation: { kind, key, value, expected, structural },
}: Invocation): Request =>
  JSON.stringify([client, timestamp, kind, key, value, expected, ...(structural ? [true] : [])]);

export function invocationOf(request: Request): Invocation {
  const [client, timestamp, kind, key, value, expected, structural] = JSON.parse(request);
  return { client, timestamp, operation: { kind, key, value, expected, ...(structural && { structural }) } };
}

export type Outcome = readonly [request: Request, sequence: number, value: unknown];

/** The service state. It uses arrays so that equal histories serialize to equal snapshots. */
export type Service = readonly [values: Table<unknown>, outcomes: Table<Outcome>, archive?: Archive];
type Table<Item> = readonly (readonly [string, Item])[];

/** What a checkpoint signs: the recent values, the outcomes, and the length and digest of the archive if there is one. */
export const snapshotOf = ([values, outcomes, archive]: Service): string =>
  JSON.stringify(archive ? [values, outcomes, archive.segments.length, archive.digest] : [values, outcomes]);

export function serviceOf(snapshot: string, archive: Archive | null): Service {
  const [values, outcomes] = JSON.parse(snapshot);
  return archive ? [values, outcomes, archive] : [values, outcomes];
}

const lookUp = <Item>(table: Table<Item>, key: string) => table.find(([other]) => other === key)?.[1];
const put = <Item>(table: Table<Item>, key: string, item: Item): Table<Item> => [...new Map(table).set(key, item)];

/**
 * The outcome of this request or of a later one from the same client. Undefined if the request has not been executed
 * yet.
 */
export function outcomeSince([, outcomes]: Service, request: Request): Outcome | undefined {
  const { client, timestamp } = invocationOf(request);
  const last = lookUp(outcomes, client);
  const latest = last && invocationOf(last[0]).timestamp;
  // Before data version 3, a timestamp could be an object. Comparing one may throw.
  if (!last || [latest, timestamp].some((one) => Object(one) === one)) return undefined;
  return latest! >= timestamp ? last : undefined;
}

export function apply(service: Service, request: Request, sequence: number): Service {
  if (request === nullRequest || outcomeSince(service, request)) return service;
  const [values, outcomes, ...archived] = service;
  const { client, operation } = invocationOf(request);
  const { kind, key, value } = operation;
  const recent = lookUp(values, key);
  const old = (recent === undefined ? archived[0]?.values.get(key) : recent) ?? null;
  const replied = (result: unknown) => put(outcomes, client, [request, sequence, result]);
  if (kind === "get") return [values, replied(old), ...archived];
  const writes = kind === "put" || matches(operation, old);
  const written = writes ? put(values, key, value) : values;
  const segment = JSON.stringify(written);
  if (segment.length <= segmentLength) return [written, replied(writes), ...archived];
  return [[], replied(writes), extended(archived[0] ?? null, [segment])!];
}

/**
 * Whether a `cas` finds its expected value. One that was logged before data version 3 lacks `structural`. It never
 * matched a list or an object, and must keep that result when it is replayed.
 */
const matches = (cas: { readonly expected?: unknown; readonly structural?: boolean }, current: unknown): boolean =>
  cas.structural ? isSame(cas.expected, current) : cas.expected === current;
