/**
 * Runs a store's `setup` function, which does real I/O, and keeps it away from the user's own databases.
 *
 * Migrations often drop tables, and find their database through variables, files or an open pool. So the guard sits on
 * sockets, where the source of an address does not matter. It is never removed, since a function may forget to await
 * its migration. Native programs are refused, apart from the usual clients: a network namespace would confine them, but
 * exists only on Linux, and containers often forbid it.
 */
import { AsyncLocalStorage } from "node:async_hooks";
import { mkdtempSync, rmSync } from "node:fs";
import type { Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { inspect } from "node:util";
import v8 from "node:v8";
import { ServerError, type ServerKind } from "../core/server.ts";
import { setupVariables, textAt } from "./environment.ts";
import {
  type GuardedSetup,
  guardChildren,
  guardConnections,
  guardWrites,
  isOlderThan,
  isSilentSince,
  uptime,
} from "./guard.ts";
import { type Refusal, refusalsFile, type SetupPolicy } from "./policy.ts";
import { writeWrappers } from "./wrappers.ts";

/** The open stores of this process, by port. */
export const openStores = new Map<number, { readonly kind: ServerKind; readonly hasSetupFunction: boolean }>();

export interface SetupOptions extends Pick<SetupPolicy, "kind" | "url" | "allowed" | "preload"> {
  /** The `process.env` that `setup` sees. Under Jest, it is a copy. */
  readonly env: NodeJS.ProcessEnv;
}

/** Whether a request of a `setup` that has ended may still be waiting for a connection. Called before each write. */
type MayHaveQueued = (socket: Socket) => boolean;

/** Follows the work that a `setup` has started. Undefined until the guard is installed. */
let context: AsyncLocalStorage<GuardedSetup> | undefined;
let running: GuardedSetup | undefined;
/** The `setup` functions that ended while a promise of theirs was still pending. */
const unfinished = new Map<GuardedSetup, MayHaveQueued>();

function installGuard(): AsyncLocalStorage<GuardedSetup> {
  const storage = new AsyncLocalStorage<GuardedSetup>();
  const findSetup = () => storage.getStore();
  guardConnections(findSetup);
  guardWrites(
    findSetup,
    (socket) => running ?? [...unfinished].find(([, mayHaveQueued]) => mayHaveQueued(socket))?.[0],
    (port) => openStores.has(port),
  );
  guardChildren(findSetup);
  return storage;
}

const isPending = (promise: Promise<unknown>): boolean => /^[^{]*\{\s*<pending>/.test(inspect(promise, { depth: 0 }));

/**
 * Tracks the promises that `setup` creates. The caller calls the result when `setup` has ended. Earlier connections
 * then stay guarded until all have settled. For example, `() => { pool.query(sql) }` leaves the query's promise.
 *
 * Drivers also leave promises that never settle, such as one for each open connection of pg. So if `setup` has opened
 * `sockets` of its own, an earlier connection is released if it was idle: its next write does not follow an answer.
 */
function trackPromises(setup: GuardedSetup, sockets: readonly Socket[]): () => void {
  const startTime = uptime();
  const pending = new Set<Promise<unknown>>();
  // The hooks slow down every promise of the process, so they end with `setup`.
  const stopHooks = v8.promiseHooks.createHook({
    init: (promise) => context!.getStore() === setup && pending.add(promise),
    settled: (promise) => pending.delete(promise),
  });
  return () => {
    stopHooks();
    if (pending.size === 0) return;
    const endTime = uptime();
    const idle = new WeakSet<Socket>();
    unfinished.set(setup, (socket) => {
      if (sockets.length > 0 && isSilentSince(socket, startTime)) idle.add(socket);
      return isOlderThan(socket, endTime) && !idle.has(socket) && [...pending].some(isPending);
    });
  };
}

function messageOf(subject: string, { what, entry, isProgram }: Refusal): string {
  const condition = isProgram
    ? ". If it connects only to the URL that `setup` receives, or to no database"
    : "; use the URL that `setup` receives. If no data of yours is at risk";
  return `${subject} ${what}${condition}, add \`allow: [${JSON.stringify(entry)}]\``;
}

/** Returns a function that restores the variables. */
function setVariables(env: NodeJS.ProcessEnv, variables: NodeJS.ProcessEnv): () => void {
  const before = Object.fromEntries(Object.keys(variables).map((name) => [name, env[name]]));
  for (const [name, value] of Object.entries(variables))
    if (value === undefined) delete env[name];
    else env[name] = value;
  return () => void setVariables(env, before);
}

/** Prisma's native engine and pg-native connect without Node's sockets, to an address that they may already have read. */
function refuseNativeClients(allowed: readonly string[]): void {
  const libraries = textAt("/proc/self/maps") ?? String(Object(process.report.getReport()).sharedObjects);
  const entry = libraries.match(/\blib(?:query_engine|pq\b)/g)?.find((name) => !allowed.includes(name));
  const what = `could reach your own database through the native client \`${entry}\`, which was loaded before it`;
  if (entry) throw new ServerError(messageOf("it", { what: `${what}. Import that client inside \`setup\``, entry }));
}

/**
 * Throws `ServerError` if the guard has refused something, even if `setup` has caught that error or ignored a program's
 * exit code. The environment belongs to the whole process, so calls must not overlap.
 */
export async function runSetup(setup: (url: string) => unknown, { env, ...options }: SetupOptions): Promise<void> {
  if (!context) refuseNativeClients(options.allowed);
  context ??= installGuard();
  // A `setup` may fill a cache from the database, or share a client with an earlier `setup`.
  const ports = [...openStores].flatMap(([port, one]) =>
    one.kind !== options.kind || one.hasSetupFunction ? port : [],
  );
  const folder = mkdtempSync(join(tmpdir(), "lockstep-setup-"));
  const policy: SetupPolicy = { ...options, ports, folder, startTime: Date.now() };
  writeWrappers(policy);
  const restores = Array.from(new Set([process.env, env]), (one) => setVariables(one, setupVariables(policy, one)));
  const sockets: Socket[] = [];
  let failure: { readonly error: unknown } | undefined;
  await new Promise<unknown>((end) => {
    const fail = (error: unknown) => {
      failure ??= { error };
      end(undefined);
    };
    const guarded: GuardedSetup = {
      policy,
      refuse(refusal) {
        if (running !== guarded && !failure)
          process.emitWarning(messageOf("work that `setup` did not await was stopped, because it", refusal));
        const error = new ServerError(messageOf("it", refusal));
        fail(error);
        return error;
      },
      // A refused connection stays pending, so that the client does not try again.
      onConnect: (socket) => void (running === guarded && sockets.push(socket)),
    };
    running = guarded;
    restores.push(trackPromises(guarded, sockets));
    context!.run(guarded, async () => setup(policy.url)).then(end, fail);
  });
  running = undefined;
  for (const restore of restores) restore();
  for (const socket of sockets) socket.unref();
  const refusals = (textAt(join(folder, refusalsFile))?.match(/.+\n/g) ?? []).map((line): Refusal => JSON.parse(line));
  rmSync(folder, { recursive: true, force: true });
  const refusal = refusals.find(({ isOptional }) => !isOptional);
  if (refusal) throw new ServerError(messageOf("a program that it runs", refusal));
  if (failure && refusals[0])
    throw new ServerError(
      `${Object(failure.error).message}\n${messageOf("A possible cause is that a program", refusals[0])}`,
    );
  if (failure) throw failure.error;
}
