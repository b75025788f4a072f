/** `postgres` and `redis`: stores for `explore` that are real, private servers. */

import { join, resolve } from "node:path";
import { isOptionsObject, validateOptions } from "../base/options/index.ts";
import {
  createdStores,
  DatabaseThread,
  openStores,
  runSetup,
  ServerError,
  type ServerKind,
  servers,
} from "../explore/databases/index.ts";
import { currentActivity, epoch, heldValues, realmOf } from "../explore/runtime/index.ts";
import { secretMask } from "../host/secrets.ts";
import { type Caller, callerOf, errorAt } from "./caller.ts";
import { files } from "./model-file.ts";

/** Options of {@link postgres} and {@link redis}. */
export interface ServerOptions {
  /**
   * Creates the initial data, once. It is SQL (for Redis, one command per line), or a function that gets the store's
   * URL and does real I/O. While the function runs, `DATABASE_URL` or `REDIS_URL` and their relatives point at the
   * store, and neither it nor the Node programs that it starts can connect elsewhere. Other programs need `allow`,
   * except clients such as `psql`.
   *
   * SQL can be the output of `pg_dump --no-owner --no-acl`. Redis commands are quoted as in redis-cli, and a line that
   * starts with `#` is a comment.
   *
   * The variables include `DIRECT_URL`, `POSTGRES_URL`, `PGHOST`, `DB_HOST`, `REDIS_HOST`, and any other that holds
   * such a URL, in the environment or in a `.env` file. Those for the other kind of server name a host that does not
   * exist, so a seed script cannot flush your real cache. A program's HTTP request, such as a check for updates, only
   * gets an error. The function may connect to the `url` of a store of the other kind, and to a second store of its own
   * kind if that has a `setup` function too.
   *
   * Shell text may use Node programs, database clients, esbuild, and common utilities such as `cat`. It is refused if
   * it has any other command, or if its commands are not evident, as with `eval` or `$TOOL migrate`. `psql` does not
   * read `~/.psqlrc`.
   *
   * Await every query. After the function has returned, the guard keeps blocking your existing connections until the
   * function's promises have settled. That misses a query that takes a callback, and a connection that a pool opens
   * later. If the function has opened a connection of its own, only those of yours stay blocked that have sent
   * something during it.
   */
  readonly setup?: string | ((url: string) => unknown);
  /**
   * Exempts addresses (`host:port`), programs and scripts from the guard of `setup`. Each refusal prints its entry.
   * What an entry names runs unchecked, and so does every native program that it starts.
   */
  readonly allow?: readonly string[];
  /** The folder of the server's programs (default: PATH, and the folders of conda, Debian and Homebrew). */
  readonly bin?: string;
  /**
   * Whether every order of statements is run, without merging states that look alike (default false). It is much
   * slower. Merging can hide a bug that depends on the order of index entries, such as which of two rows with equal
   * priority `ORDER BY priority LIMIT 1` returns.
   */
  readonly exact?: boolean;
  /** The server's time during `setup`, and the default for the option `now` of `explore` (default: 1 January 2030). */
  readonly now?: Date | number | string;
}

/** Options of {@link postgres}. */
export interface PostgresOptions extends ServerOptions {
  /**
   * Where a request that writes pauses, so that others can overlap with it: before it commits (`"commits"`, the
   * default), also before each writing statement and after each row (`"rows"`), or nowhere (`"none"`), which misses
   * common races. The default finds races of `NOT EXISTS`, `max(id) + 1`, `CREATE TABLE IF NOT EXISTS` and checks in
   * functions and triggers, and a missing retry after error 40001. `"rows"` costs more with each row, so use two or
   * three. With `delays`, a pause counts as one delay.
   */
  readonly overlap?: "commits" | "rows" | "none";
  /**
   * The database's collation, such as `"en_US.UTF-8"` or the ICU locale `"de-DE"`. The default, C, sorts text by its
   * bytes. If the operating system lacks the locale, ICU's is used, which may sort punctuation differently.
   */
  readonly collation?: string;
}

/** Options of {@link redis}. */
export interface RedisOptions extends ServerOptions {
  /** Whether `SCAN` and its relatives return `COUNT` items at a time (`"pages"`, the default), or all at once (`"whole"`). */
  readonly scans?: "pages" | "whole";
}

/**
 * A private server. Nodes connect to it with their own clients, and conditions see its committed `Data`. In a node,
 * localhost:5432 and localhost:6379 lead to it too, if it is the only store of its kind. No password is needed there,
 * but a client of PostgreSQL must use its `database` and `user`. A client in a node may insist on TLS, but `setup` may
 * not. Between searches, `url` accepts real connections.
 */
export interface ServerStore<Data> {
  readonly url: string;
  /** The parts of `url`. */
  readonly host: string;
  readonly port: number;
  readonly user: string;
  readonly password: string;
  readonly database: string;
  /** Deletes the data. That also happens when the process ends. */
  close(): Promise<void>;
  /** Only carries the type. */
  readonly "~data"?: Data;
}

/**
 * By table, the rows in the order of the primary key. A table outside `public` is named `schema.table`. Values are
 * those of `to_json`, so a timestamp is a string. So is an integer beyond 2⁵³.
 */
// biome-ignore lint/suspicious/noExplicitAny: the types of columns cannot be derived from `setup`
export type PostgresData = Record<string, any[]>;

/**
 * By key, the value: a string, an object for a hash, an array for a list, a sorted array for a set, `{ member: score }`
 * for a sorted set, or `[{ id, fields }]` for a stream. A score is a number, `"inf"` or `"-inf"`. Bytes that are not
 * UTF-8 are in hexadecimal, after `\x`. A missing or expired key is `undefined`, and a key in database 2 is named
 * `db2/key`.
 */
// biome-ignore lint/suspicious/noExplicitAny: a key can hold any of Redis's types
export type RedisData = Record<string, any>;

/**
 * Creates a PostgreSQL database for `explore`, on a server that runs in a temporary folder until the process ends.
 *
 * `now()` is the virtual time plus a few microseconds, which increase from one transaction to the next. If your code
 * compares such a time with `new Date()`, the search runs twice: with requests that take no time, and that take 1 ms.
 *
 * @example
 * const db = await postgres({ setup: (url) => migrate(url) });
 * const buyer = ({ load }) => load("./shop.js").buy("seat 1");
 * await explore({
 *   stores: { db },
 *   env: { DATABASE_URL: db.url },
 *   nodes: { a: buyer, b: buyer },
 *   atEnd: ({ db }) => db.bookings.length === 1,
 * });
 */
export function postgres<Data = PostgresData>(options: PostgresOptions = {}): Promise<ServerStore<Data>> {
  return enqueue("postgres", options, callerOf(postgres));
}

/** Like {@link postgres}, for Redis or Valkey. */
export function redis<Data = RedisData>(options: RedisOptions = {}): Promise<ServerStore<Data>> {
  return enqueue("redis", options, callerOf(redis));
}

/** An address is never quoted, since it may hold a password. */
function problemWith(kind: ServerKind, options: unknown): string | undefined {
  const isAddress = (name: string) => /^(?:url|uri|connection\w*|host|port|database|socket)$/.test(name);
  if (!isOptionsObject(options) || Object.keys(options).some(isAddress))
    return "expected options such as `{ setup }`. Lockstep starts a private server, and accepts no URL of an existing one";
  const validated = validateOptions(kind, options);
  return "problem" in validated ? validated.problem : undefined;
}

let sharedThread: DatabaseThread | undefined;
let queue: Promise<unknown> = Promise.resolve();

/** Each `setup` has the environment to itself. */
async function enqueue<Data>(
  kind: ServerKind,
  options: PostgresOptions & RedisOptions,
  caller: Caller,
): Promise<ServerStore<Data>> {
  const activity = currentActivity();
  if (activity)
    throw activity.refuse("usage", `calls \`${kind}()\``, `Call it before the search: \`const db = await ${kind}()\`.`);
  const problem = problemWith(kind, options);
  if (problem) throw errorAt(caller, `${kind}(): ${problem}`);
  const entry: { store?: ServerStore<Data> } = {};
  createdStores.push(entry);
  const created = queue.then(() => createStore<Data>(kind, options));
  queue = created.catch(() => {});
  try {
    entry.store = await created;
    return entry.store;
  } catch (error) {
    throw error instanceof ServerError ? errorAt(caller, secretMask().text(error.message)) : secretMask().data(error);
  }
}

async function createStore<Data>(
  kind: ServerKind,
  {
    setup,
    allow = [],
    bin,
    exact = false,
    now: time,
    overlap = "commits",
    collation,
    scans,
  }: PostgresOptions & RedisOptions,
): Promise<ServerStore<Data>> {
  if (!sharedThread || sharedThread.failure)
    sharedThread = new DatabaseThread(join(files.packageFolder, "dist", "database-thread.js"));
  const thread = sharedThread;
  const now = time === undefined ? undefined : new Date(time).getTime();
  const { port, url } = await thread.call("create", kind, {
    bin: bin && resolve(bin),
    env: { ...process.env },
    now: now ?? epoch,
    overlap,
    collation,
  });
  openStores.set(port, { kind, hasSetupFunction: typeof setup === "function" });
  const close = async () => {
    // A node's copy of a script passes the `close` of an earlier search.
    if (currentActivity()) return;
    openStores.delete(port);
    await thread.call("close", port);
  };
  try {
    if (typeof setup === "string") await thread.call("runScript", port, setup);
    else if (setup) {
      const preload = join(files.packageFolder, "dist", "setup-guard.cjs");
      await runSetup(setup, { kind, url, allowed: allow, preload, env: realmOf(setup).process.env });
      if (!(await thread.call("wasUsed", port)))
        process.emitWarning(
          `the \`setup\` of ${kind}() never reached the private server, so the store is empty. ` +
            "Check that it awaits its work, and that its programs use the URL that `setup` receives: a program in `allow` may have changed another database.",
        );
    }
    await thread.call("snapshot", port);
  } catch (error) {
    await close();
    throw error instanceof ServerError ? new ServerError(`the \`setup\` of ${kind}() fails: ${error.message}`) : error;
  }
  const { hostname: host, username: user, password, pathname } = new URL(url);
  const store = Object.freeze({ url, host, port, user, password, database: pathname.slice(1), close });
  for (const constant of [store, close]) heldValues.set(constant, () => []);
  servers.set(store, { kind, port, thread, isExact: exact, now, overlap, hasWholeScans: scans === "whole" });
  return store;
}
