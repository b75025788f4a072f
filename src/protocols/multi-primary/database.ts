/**
 * The database that writes are executed on. It is a persistent data structure, so a rollback just returns to an earlier
 * version.
 */
import { isSame, type PersistentMap, persistentMap } from "lockstep";

export interface Request {
  readonly client: string;
  readonly sequence: number;
  readonly kind: "get" | "put" | "cas";
  readonly key: string;
  readonly value?: unknown;
  /** The dependency check of a `cas` (Terry et al., §4.2). */
  readonly expected?: unknown;
}

export interface Database {
  readonly values: PersistentMap<string, unknown>;
  /**
   * The results of all requests, not only each client's last, because requests made at different primaries may be
   * executed in any order.
   */
  readonly results: PersistentMap<string, unknown>;
}

export const empty: Database = { values: persistentMap(), results: persistentMap() };

export const idOf = ({ client, sequence }: Request): string => `${client} ${sequence}`;

/**
 * Executes a write. A request that was retried at another primary appears in the log twice, and only its first
 * occurrence takes effect.
 */
export function execute(database: Database, { request }: { readonly request: Request }): Database {
  const { values, results } = database;
  if (results.has(idOf(request))) return database;
  const { kind, key, value } = request;
  const current = values.get(key, null);
  const writes = kind === "put" || (kind === "cas" && matches(request, current));
  return {
    values: writes ? values.set(key, value) : values,
    results: results.set(idOf(request), kind === "get" ? current : writes),
  };
}

/**
 * Whether a `cas` finds its expected value. One that was logged before data version 2 lacks `structural`. It never
 * matched a list or an object, and must keep that result when it is replayed.
 */
const matches = (cas: { readonly expected?: unknown; readonly structural?: boolean }, current: unknown): boolean =>
  cas.structural ? isSame(cas.expected, current) : cas.expected === current;
