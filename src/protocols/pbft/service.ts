/**
 * The replicated service: a key–value store, plus the last reply to each client, which prevents duplicate execution
 * (§4.1).
 */

export interface Invocation {
  readonly client: string;
  /** Increases with each request. A client has one request outstanding at a time. */
  readonly timestamp: number;
  readonly operation: {
    readonly kind: "get" | "put" | "cas";
    readonly key: string;
    readonly value?: unknown;
    readonly expected?: unknown;
  };
}

/** A serialized invocation. It also serves as its own digest. */
export type Request = string;
/** §4.4: a no-op that fills a gap in the sequence numbers. */
export const nullRequest = "NullRequest";

export const requestOf = ({ client, timestamp, operation: { kind, key, value, expected } }: Invocation): Request =>
  JSON.stringify([client, timestamp, kind, key, value, expected]);

export function invocationOf(request: Request): Invocation {
  const [client, timestamp, kind, key, value, expected] = JSON.parse(request);
  return { client, timestamp, operation: { kind, key, value, expected } };
}

export type Outcome = readonly [request: Request, sequence: number, value: unknown];

/** The service state. It uses arrays so that equal histories serialize to equal snapshots. */
export type Service = readonly [values: Table<unknown>, outcomes: Table<Outcome>];
type Table<Item> = readonly (readonly [string, Item])[];

const lookUp = <Item>(table: Table<Item>, key: string) => table.find(([other]) => other === key)?.[1];
const put = <Item>(table: Table<Item>, key: string, item: Item): Table<Item> => [...new Map(table).set(key, item)];

/**
 * The outcome of this request or of a later one from the same client. Undefined if the request has not been executed
 * yet.
 */
export function outcomeSince([, outcomes]: Service, request: Request): Outcome | undefined {
  const { client, timestamp } = invocationOf(request);
  const last = lookUp(outcomes, client);
  return last && invocationOf(last[0]).timestamp >= timestamp ? last : undefined;
}

export function apply(service: Service, request: Request, sequence: number): Service {
  if (request === nullRequest || outcomeSince(service, request)) return service;
  const [values, outcomes] = service;
  const { client, operation } = invocationOf(request);
  const { kind, key, value, expected } = operation;
  const old = lookUp(values, key) ?? null;
  const replied = (result: unknown) => put(outcomes, client, [request, sequence, result]);
  if (kind === "get") return [values, replied(old)];
  const writes = kind === "put" || old === expected;
  return [writes ? put(values, key, value) : values, replied(writes)];
}
