/**
 * Intercepts connections, writes to sockets, child processes and worker threads, so that `setup` reaches only the private
 * server. `run-setup.ts` installs it in Lockstep's process, and `preload.ts` in every Node process and thread below that.
 */
import { ChildProcess } from "node:child_process";
import { statSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { Socket } from "node:net";
import threads, { type WorkerOptions } from "node:worker_threads";
import {
  bindingOf,
  destinationOf,
  framesAbove,
  hasFrame,
  PropertyPatches,
} from "../../../instrumentation/interception/index.ts";
import { childEnvironment } from "./environment.ts";
import { absentHost, mayReach, policyVariable, type Refusal, refusalOf, type SetupPolicy } from "./policy.ts";
import { ProgramCheck } from "./program-check.ts";

export interface GuardedSetup {
  readonly policy: SetupPolicy;
  /** Set in a process that does nothing but run a client for its wrapper. */
  isRelay?: boolean;
  /** Reports what was prevented, and returns the error for the code that tried it. */
  refuse(refusal: Refusal): Error;
  /** Called for each new connection. With an `error`, it has not been opened, and stays pending unless it is destroyed. */
  onConnect(socket: Socket, error?: Error): void;
}

/** Returns the `setup` to which the running code belongs, if any. */
type FindSetup = () => GuardedSetup | undefined;
type Around = (self: never, given: unknown[], original: () => unknown) => unknown;

/** The patches stay for the life of the process, since work that `setup` did not await may run at any later time. */
function wrap(owner: object, key: string, around: Around): void {
  const wrapper = new Proxy(Reflect.get(owner, key), {
    apply: (target, self, given) => around(self as never, given, () => Reflect.apply(target, self, given)),
    construct: (target, given, type) =>
      around(undefined as never, given, () => Reflect.construct(target, given, type)) as object,
  });
  new PropertyPatches().replace(owner, key, wrapper);
}

/** Whether a Unix socket is absent or younger than `setup`, like the one on which tsx listens for its child. */
function isNewSocket(path: string, { startTime }: SetupPolicy): boolean {
  return (statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? Infinity) > startTime;
}

/** The destinations of the sockets that a `setup` was allowed to connect. */
const checkedSockets = new WeakMap<Socket, string>();
/** The clock for the age of a connection. `explore` replaces `process.uptime` while it runs. */
export const { uptime } = process;
/** When each of the other sockets connected. One that is older than the guard has no entry. */
const connectTimes = new WeakMap<Socket, number>();

/** When each socket last received data, if it has since the guard was installed. */
const readTimes = new WeakMap<Socket, number>();

/** The socket that connected. After `tls.connect({ socket })`, as in pg, that is the plain socket below the TLS one. */
const connectionOf = (socket: Socket & { _parent?: Socket }): Socket =>
  socket._parent ? connectionOf(socket._parent) : socket;

export const isOlderThan = (socket: Socket, time: number): boolean =>
  (connectTimes.get(connectionOf(socket)) ?? 0) < time;

/** Whether a connection was established before `time`, and has received nothing since. */
export const isSilentSince = (socket: Socket, time: number): boolean =>
  socket.bytesRead > 0 && (readTimes.get(socket) ?? 0) < time;

export function guardConnections(findSetup: FindSetup): void {
  wrap(Socket.prototype, "connect", function connect(socket: Socket, given, original) {
    const setup = findSetup();
    if (!setup) {
      connectTimes.set(socket, uptime());
      return original();
    }
    const { text } = destinationOf(given);
    const isOtherPipe = text.includes("/") && !/PGSQL|redis|valkey|mysql|mongo/.test(text);
    if (text.startsWith(`${absentHost}:`))
      setup.onConnect(socket, Object.assign(new Error(`getaddrinfo ENOTFOUND ${absentHost}`), { code: "ENOTFOUND" }));
    else if (mayReach(setup.policy, text) || (isOtherPipe && isNewSocket(text, setup.policy))) {
      checkedSockets.set(socket, text);
      setup.onConnect(socket);
      return original();
    } else {
      const isHttp = /:(?:80|443)$/.test(text) || hasFrame(framesAbove(connect), /^node:_http|undici/);
      setup.onConnect(socket, setup.refuse({ ...refusalOf("connects to", text), isOptional: isHttp || isOtherPipe }));
    }
    return Object.assign(socket, { connecting: true });
  });
}

/**
 * Whether one of the chunks of a write begins a PostgreSQL statement, or a Redis command other than those of an idle client.
 * A PostgreSQL message is a letter and a big-endian length, which must fit the write. Without that test, one message in
 * fifty of a protocol that starts with a little-endian length, such as esbuild's or MongoDB's, would look like a statement.
 */
function hasDatabaseRequest(chunks: readonly unknown[]): boolean {
  const buffers = chunks.map((chunk) => (Buffer.isBuffer(chunk) ? chunk : Buffer.from(String(chunk))));
  const size = buffers.reduce((sum, { length }) => sum + length, 0);
  return buffers.some((buffer) => {
    const start = buffer.toString("latin1", 0, 40);
    if (/^[QPBFd].{4}/s.test(start)) return buffer.readUInt32BE(1) >= 4 && buffer.readUInt32BE(1) < size;
    return /^\*\d+\r\n\$\d+\r\n(?!(?:ping|quit)\r\n$)/i.test(start);
  });
}

/**
 * Guards the connections that were opened outside `setup`, such as those of a pool that a module created on import.
 *
 * A client may queue a request, and send it later from its own async context: pg does so while another query is running.
 * `findUnfinished` returns a `setup` that may have queued a request on the given connection. As long as there
 * is one, a database request is refused whichever code sends it, unless it goes to a port that `isPrivate` accepts: a
 * concurrent test may be filling its own store.
 */
export function guardWrites(
  findSetup: FindSetup,
  findUnfinished: (socket: Socket) => GuardedSetup | undefined,
  isPrivate: (port: number) => boolean,
): void {
  const write: Around = (socket: Socket & { server?: object }, [data], original) => {
    const owner = findSetup();
    const setup = owner ?? findUnfinished(socket);
    // The standard output and a child's standard input cannot be read, so they are not connections.
    if (!setup || socket.server || !socket.readable) return original();
    const checked = checkedSockets.get(connectionOf(socket));
    if (checked !== undefined && (!owner || mayReach(owner.policy, checked))) return original();
    const chunks: unknown[] = Array.isArray(data) ? data.map(({ chunk }) => chunk) : [data];
    const check = () => {
      const { remoteAddress, remotePort } = socket;
      // A socket without a port is usually a pipe to another process.
      if (!(owner && remotePort) && !hasDatabaseRequest(chunks)) return original();
      const address = remotePort ? `${remoteAddress}:${remotePort}` : "a Unix socket";
      if (mayReach(setup.policy, address) || (!owner && isPrivate(remotePort!))) return original();
      setup.refuse(refusalOf("uses an open connection to", address));
      // An error would end the process if the client has no listener, and make other clients send the request again.
      return socket.unref();
    };
    return socket.connecting ? socket.once("connect", check) : check();
  };
  for (const key of ["_write", "_writev"]) wrap(Socket.prototype, key, write);
  wrap(Socket.prototype, "push", (socket: Socket, _, original) => {
    readTimes.set(socket, uptime());
    return original();
  });
}

/** What every function of `child_process` passes to the layer below it. */
interface SpawnOptions {
  readonly file: string;
  readonly args: string[];
  readonly cwd?: string;
  envPairs: string[];
}

export function guardChildren(findSetup: FindSetup): void {
  const spawn: Around = (_, given, original) => {
    const setup = findSetup();
    if (!setup) return original();
    const options = given[0] as SpawnOptions;
    const cwd = options.cwd || ".";
    const env = childEnvironment(
      setup.policy,
      Object.fromEntries(options.envPairs.map((pair) => pair.split(/=(.*)/s))),
      cwd,
    );
    const [refusal] = new ProgramCheck(setup.policy, env, cwd).program(
      [options.file, ...options.args.slice(1)],
      setup.isRelay,
    );
    if (refusal) throw setup.refuse(refusal);
    options.envPairs = Object.entries(env).map((pair) => pair.join("="));
    return original();
  };
  wrap(ChildProcess.prototype, "spawn", spawn);
  wrap(bindingOf("spawn_sync")!, "spawn", spawn);
  wrap(threads, "Worker", (_, given, original) => {
    const policy = findSetup()?.policy;
    if (!policy) return original();
    const options = (given[1] ?? {}) as WorkerOptions;
    // A thread that shares the environment cannot get its own NODE_OPTIONS.
    threads.setEnvironmentData(policyVariable, JSON.stringify(policy));
    given[1] =
      typeof options.env === "symbol"
        ? { ...options, execArgv: ["--require", policy.preload, ...(options.execArgv ?? [])] }
        : { ...options, env: childEnvironment(policy, options.env ?? process.env, ".") };
    return original();
  });
  syncBuiltinESMExports();
}
