/** What writes are executed on. It is persistent, so an earlier database is all that a rollback needs. */
import { type PersistentMap, persistentMap } from "lockstep";

export interface Request {
  readonly client: string;
  readonly sequence: number;
  readonly kind: "get" | "put" | "cas";
  readonly key: string;
  readonly value?: unknown;
  /** Of `cas`: its dependency check (Terry et al., §4.2). */
  readonly expected?: unknown;
}

export interface Database {
  readonly values: PersistentMap<string, unknown>;
  /** Of all requests, not only a client's last: those that it makes at different primaries may be executed in any order. */
  readonly results: PersistentMap<string, unknown>;
}

export const empty: Database = { values: persistentMap(), results: persistentMap() };

export const idOf = ({ client, sequence }: Request): string => `${client} ${sequence}`;

/** A request that was repeated at another primary is in the log twice, and counts where it comes first. */
export function execute(database: Database, { request }: { readonly request: Request }): Database {
  const { values, results } = database;
  if (results.has(idOf(request))) return database;
  const { kind, key, value, expected } = request;
  const current = values.get(key, null);
  const writes = kind === "put" || (kind === "cas" && expected === current);
  return {
    values: writes ? values.set(key, value) : values,
    results: results.set(idOf(request), kind === "get" ? current : writes),
  };
}
