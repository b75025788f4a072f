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
   * Creates the initial data, once. It is SQL (for Redis, one command per line), or a function that gets the store's URL and
   * does real I/O. While the function runs, `DATABASE_URL` or `REDIS_URL` and their relatives point at the store, and
   * neither it nor the Node programs that it starts can connect elsewhere. Other programs need `allow`, except clients such as `psql`.
   */
  readonly setup?: string | ((url: string) => unknown);
  /** Exempts addresses (`host:port`), programs and scripts from the guard of `setup`. Each refusal prints its entry. */
  readonly allow?: readonly string[];
  /** The folder of the server's programs (default: PATH, and the folders of conda, Debian and Homebrew). */
  readonly bin?: string;
  /** Whether every order of statements is run, without merging states that look alike (default false). It is much slower. */
  readonly exact?: boolean;
  /** The server's time during `setup`, and the default for the option `now` of `explore` (default: 1 January 2030). */
  readonly now?: Date | number | string;
}

/** Options of {@link postgres}. */
export interface PostgresOptions extends ServerOptions {
  /**
   * Where a request that writes pauses, so that others can overlap with it: before it commits (`"commits"`, the default),
   * also before each writing statement and after each row (`"rows"`), or nowhere (`"none"`), which misses common races.
   */
  readonly overlap?: "commits" | "rows" | "none";
  /** The database's collation, such as `"en_US.UTF-8"` or the ICU locale `"de-DE"`. The default, C, sorts text by its bytes. */
  readonly collation?: string;
}

/** Options of {@link redis}. */
export interface RedisOptions extends ServerOptions {
  /** Whether `SCAN` and its relatives return `COUNT` items at a time (`"pages"`, the default), or all at once (`"whole"`). */
  readonly scans?: "pages" | "whole";
}

/** A private server. Nodes connect to it with their own clients, and conditions see its committed `Data`. */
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

/** By table, the rows in the order of the primary key. A table outside `public` is named `schema.table`. */
// biome-ignore lint/suspicious/noExplicitAny: the types of columns cannot be derived from `setup`
export type PostgresData = Record<string, any[]>;

/** By key, the value. */
// biome-ignore lint/suspicious/noExplicitAny: a key can hold any of Redis's types
export type RedisData = Record<string, any>;

/**
 * Creates a PostgreSQL database for `explore`, on a server that runs in a temporary folder until the process ends.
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
