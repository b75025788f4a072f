/** Asks the server which sessions wait for which, and decides how a wait can end. */
import { ServerError } from "../core/server.ts";
import { decodeAll, type Message } from "./messages.ts";
import type { Session } from "./session.ts";
import { refusalText } from "./sql-text.ts";
import type { WorkingCopy } from "./working-copy.ts";

/** By process id, the processes that it waits for. */
export type Waits = ReadonlyMap<number, readonly number[]>;

const waitsSql = "select p, to_json(pg_blocking_pids(p) || pg_safe_snapshot_blocking_pids(p)) from unnest($1::int[]) p";

/** Leaves out the processes that are only ahead in a lock's queue. */
const holdersSql = `select w.pid, json_agg(h.pid) from pg_lock_status() w join pg_lock_status() h
  on ${["locktype", "relation", "page", "tuple", "virtualxid", "transactionid", "classid", "objid"].map((column) => `w.${column} is not distinct from h.${column}`).join(" and ")}
  where w.pid = any ($1::int[]) and not w.granted and h.granted and h.pid = any (pg_blocking_pids(w.pid)) group by 1`;

export async function waitsOf(copy: WorkingCopy, sessions: Iterable<Session>, sql = waitsSql): Promise<Waits> {
  const pids = [...sessions].flatMap(({ running, backend }) => (running && !running.pause ? backend.pid : []));
  const rows = pids.length > 0 ? await copy.query(sql, `{${pids}}`) : [];
  // A request that waits for the admin connection has reached a pause, whose event has not arrived yet.
  const isSession = (pid: number): boolean => pid !== copy.admin.pid;
  return new Map(rows.map(([pid, holders]) => [Number(pid), JSON.parse(holders!).filter(isSession)]));
}

function isOnCycle(pid: number, waits: Waits): boolean {
  const reached = new Set(waits.get(pid));
  for (const one of reached) for (const next of waits.get(one) ?? []) reached.add(next);
  return reached.has(pid);
}

/** The server would resolve such a cycle by reordering a queue, which cannot be done from outside. */
export async function refuseQueueCycles(copy: WorkingCopy, sessions: Iterable<Session>, waits: Waits): Promise<void> {
  const hasCycle = (graph: Waits) => [...graph.keys()].some((pid) => isOnCycle(pid, graph));
  if (hasCycle(waits) && !hasCycle(await waitsOf(copy, sessions, holdersSql)))
    throw new ServerError(
      refusalText("a deadlock that the server resolves by reordering a lock's queue", "take the locks in one order"),
    );
}

export interface WaitEnd {
  readonly at: number;
  /** The SQLSTATE and the message with which the request fails. Undefined if it has got its lock. */
  readonly error?: readonly [string, string];
  /** Whether it depends on which of the request's statements is waiting. `at` is then the earliest time. */
  readonly isUncertain?: boolean;
}

/** Any member of a deadlock may be its victim. */
export function endOfWait({ backend: { pid }, running }: Session, waits: Waits): WaitEnd {
  if (running!.pause || waits.get(pid)!.length === 0) return { at: Number.NEGATIVE_INFINITY };
  if (isOnCycle(pid, waits)) return { at: Number.NEGATIVE_INFINITY, error: ["40P01", "deadlock detected"] };
  const { start, waitStart, code, possibleTimeouts } = running!;
  if (/lockstep\.lock_timeout/.test(code))
    throw new ServerError(
      refusalText(
        "a `lock_timeout` that a waiting function sets",
        "set it with `set_config`, or with SET LOCAL before the statement",
      ),
    );
  const ends = possibleTimeouts.map((timeouts): WaitEnd => {
    const [lock, statement] = [waitStart + timeouts.lock_timeout, start + timeouts.statement_timeout];
    return lock < statement
      ? { at: lock, error: ["55P03", "canceling statement due to lock timeout"] }
      : { at: statement, error: ["57014", "canceling statement due to statement timeout"] };
  });
  const first = ends.reduce((one, other) => (other.at < one.at ? other : one));
  return { ...first, isUncertain: ends.some(({ at, error }) => at !== first.at || error![0] !== first.error![0]) };
}

/** Cancels a waiting request, and replaces the error in its answer. */
export async function failWait(session: Session, [code, text]: readonly [string, string]): Promise<Message[]> {
  const answer = await session.cancel();
  const [error] = decodeAll("E", answer);
  const handler =
    /\b(?:when|or) (others|deadlock_detected|lock_not_available|transaction_rollback|sqlstate '(?:40|55)\w+')/.exec(
      session.running!.code,
    );
  if (code !== "57014" && (error?.code !== "57014" || (handler && error.where?.includes("PL/pgSQL"))))
    throw new ServerError(
      refusalText(
        `the error "${text}" in a function that may catch it (WHEN ${handler?.[1] ?? "query_canceled"})`,
        "handle it in the client",
      ),
    );
  return answer.map((one) => (one.type === "E" ? { ...one, body: `SERROR\0VERROR\0C${code}\0M${text}\0\0` } : one));
}

/** When the server would close a session for one of its timeouts, and the name of that timeout. */
export function expiryOf({
  timeouts,
  isInTransaction,
  running,
  idleStart,
  transactionStart,
}: Session): readonly [number, string] {
  const idle = isInTransaction ? "idle_in_transaction_session_timeout" : "idle_session_timeout";
  const idleEnd = running ? Number.POSITIVE_INFINITY : idleStart + timeouts[idle];
  const end = isInTransaction ? transactionStart + timeouts.transaction_timeout : Number.POSITIVE_INFINITY;
  return end < idleEnd ? [end, "transaction_timeout"] : [idleEnd, idle];
}
