/** The state machine for committed requests: a key–value store that records its last response to each client. */
import { type PersistentMap, persistentMap } from "lockstep";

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

export function apply(
  { values, sessions }: Service,
  { client, sequence, kind, key, value, expected }: Request,
): Service {
  const current = values.get(key, null);
  const writes = kind === "put" || (kind === "cas" && expected === current);
  return {
    values: writes ? values.set(key, value) : values,
    sessions: sessions.set(client, { sequence, result: kind === "get" ? current : writes }),
  };
}
