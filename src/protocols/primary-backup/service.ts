/** The state machine for committed requests: a key–value store that records its last response to each client. */
import { isSame, type PersistentMap, persistentMap } from "lockstep";

/** A client numbers its requests 1, 2, …, and has one request outstanding at a time. */
export interface Request {
  readonly client: string;
  readonly sequence: number;
  readonly kind: "get" | "put" | "cas";
  readonly key: string;
  readonly value?: unknown;
  readonly expected?: unknown;
}

export interface Service {
  readonly values: PersistentMap<string, unknown>;
  readonly sessions: PersistentMap<string, { readonly sequence: number; readonly result: unknown }>;
}

export const emptyService: Service = { values: persistentMap(), sessions: persistentMap() };

export function apply({ values, sessions }: Service, request: Request): Service {
  const { client, sequence, kind, key, value } = request;
  const current = values.get(key, null);
  const writes = kind === "put" || (kind === "cas" && matches(request, current));
  return {
    values: writes ? values.set(key, value) : values,
    sessions: sessions.set(client, { sequence, result: kind === "get" ? current : writes }),
  };
}

/**
 * Whether a `cas` finds its expected value. One that was logged before data version 2 lacks `structural`. It never
 * matched a list or an object, and must keep that result when it is replayed.
 */
const matches = (cas: { readonly expected?: unknown; readonly structural?: boolean }, current: unknown): boolean =>
  cas.structural ? isSame(cas.expected, current) : cas.expected === current;
