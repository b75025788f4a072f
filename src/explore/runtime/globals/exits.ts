/**
 * Guards the exits of the process, which are sockets, processes, threads and writes to the disk, against all code that has
 * an owner. The guards lie below the hooks of a search, and stay after it, since stray code may run at any later time.
 *
 * Too many things can resume a node's code outside a step to disarm each of them, so every step runs in an async
 * context that names its owner. A function's place in the source does not make it owned, since a later test may call
 * the same function. A write to a connection of the test is dropped, because throwing would corrupt the test's client.
 */

import fs, { constants } from "node:fs";
import { Socket } from "node:net";
import { Worker } from "node:worker_threads";
import { isReportingVariables } from "../../../base/support/index.ts";
import {
  bindingOf,
  type IoFunction,
  ioFunctions,
  isStandardOutput,
  methodsOf,
  PropertyPatches,
  startsThread,
  usesFiles,
  usesUdp,
  writesToSocket,
} from "../../../instrumentation/interception/index.ts";
import { callingPackages, currentFrames } from "../errors/source-lines.ts";
import { currentActivity, isInActivity } from "../step/activity.ts";
import { absorbStrayError, contextOwner, isStop, stopError, stopStray, strayOwner } from "../step/owners.ts";
import type { AnyFunction } from "./patches.ts";
import { realNextTick } from "./real-functions.ts";
import { isNativeImport, refuseIo } from "./real-io.ts";

interface Exit extends IoFunction {
  /** Whether a call reaches nothing that needs protection. */
  isHarmless?(self: never, given: readonly unknown[]): boolean;
  /** Stands in for a call that is prevented. Without it, the call throws. */
  drop?(self: never, given: readonly unknown[]): unknown;
  /** Precedes a call that is allowed. */
  before?(self: never): void;
}

const guards = new WeakSet<object>();

export const isGuard = (value: object): boolean => guards.has(value);

function guard(owner: object, key: string, handler: ProxyHandler<AnyFunction>): void {
  const original: unknown = Reflect.get(owner, key);
  if (typeof original !== "function" || guards.has(original)) return;
  const guarded = new Proxy(original as AnyFunction, handler);
  guards.add(guarded);
  new PropertyPatches().replace(owner, key, guarded);
}

/** A test runner sends the output of `console.log` in a message, and a loader talks to its thread. */
function isMessageOfTool(): boolean {
  const frames = currentFrames();
  return isNativeImport(frames) || /^(?:vitest|tinypool|jest-worker)$/.test(callingPackages(frames)[0] ?? "");
}

/** Returns the error for a call that must not happen, and reports it. */
function objection({ what, isMessage, isHarmless }: Exit, self: unknown, given: readonly unknown[]): Error | undefined {
  const activity = currentActivity();
  if ((!activity && isInActivity()) || isHarmless?.(self as never, given)) return undefined;
  if (activity) return refuseIo(activity, what);
  const owner = strayOwner();
  return owner && !(isMessage && isMessageOfTool()) ? stopStray(owner, what) : undefined;
}

function guardExit(exit: Exit): void {
  guard(exit.owner, exit.key, {
    apply(target, self, given) {
      const error = objection(exit, self, given);
      if (!error) exit.before?.(self as never);
      if (!error) return Reflect.apply(target, self, given);
      if (!exit.drop) throw error;
      return exit.drop(self as never, given);
    },
    construct(target, given, newTarget) {
      const error = objection(exit, undefined, given);
      if (error) throw error;
      return Reflect.construct(target, given, newTarget);
    },
  });
}

const writesToDisk = "writes to the disk";
const readsFiles = /^(?:access|exists|[fl]?stat|read|realpath|close|opendir|watch|ReadFileJob)/;
const writeFlags = constants.O_WRONLY | constants.O_RDWR | constants.O_CREAT | constants.O_TRUNC;

function fileExits({ owner, key }: IoFunction): Exit[] {
  if (readsFiles.test(key === "run" ? owner.constructor.name : key)) return [];
  const isHarmless = (_: unknown, [target, flags]: readonly unknown[]) =>
    key.startsWith("open") ? (Number(flags) & writeFlags) === 0 : isStandardOutput(target);
  return [{ owner, key, what: writesToDisk, isHarmless }];
}

type RealSocket = Socket & { readonly fd?: number; readonly _handle?: { readonly writeBuffer?: unknown } };

const cutSockets = new WeakSet<Socket>();
const cutMessage =
  "This connection is unusable, because Lockstep has prevented a node's write to it, and the client still expects the reply. Create a new client.";

/**
 * Cuts off a socket whose client would take the next reply for that of a dropped request. It must not see the connection
 * close either: ioredis would reconnect and send the request again.
 */
function cutOff(socket: RealSocket): void {
  if (!socket._handle || socket.listenerCount("data") + socket.listenerCount("readable") === 0) return;
  cutSockets.add(socket);
  Reflect.set(socket._handle, "onread", () => {});
}

/**
 * A write is dropped. The socket belongs to a client of the test, which an exception would leave in a state that it does
 * not expect. That client may wait for an answer forever, which must not keep the process alive.
 */
function socketExit(key: string): Exit {
  const isInternal = key.startsWith("_");
  return {
    owner: Socket.prototype,
    key,
    what: writesToSocket,
    // A virtual socket has no native handle, and its own `_write`.
    isHarmless: ({ fd, _handle }: RealSocket) => isStandardOutput(fd) || (!isInternal && !_handle?.writeBuffer),
    before(socket: Socket) {
      if (!cutSockets.has(socket)) return;
      if (key === "write") throw stopError(cutMessage, {}, true);
      if (key === "end") socket.destroy();
    },
    drop(socket: Socket, given) {
      cutOff(socket);
      const done = given.findLast((one) => typeof one === "function");
      // While a `_write` is pending, the test's writes are buffered, and would be sent in the owner's context.
      if (isInternal) done?.();
      else if (done) realNextTick(done);
      return socket.unref();
    },
  };
}

function listExits(): Exit[] {
  const exits = ioFunctions().flatMap((one): Exit | Exit[] => {
    if (one.what === usesFiles) return fileExits(one);
    return one.what === writesToSocket ? socketExit(one.key) : one.key === "Worker" ? [] : one;
  });
  // A busy socket buffers a write, and sends it later from its own context.
  exits.push(socketExit("write"), socketExit("end"));
  const add = (
    owner: object | undefined,
    keys: RegExp,
    what: string,
    traits?: Pick<Exit, "isMessage" | "isHarmless">,
  ) => exits.push(...methodsOf(owner, keys).map((key) => ({ owner: owner!, key, what, ...traits })));
  // A function that was kept before the guards were installed still goes through these.
  const native = (binding: string, name: string) => bindingOf(binding)?.[name]?.prototype;
  for (const handle of [native("tcp_wrap", "TCP"), native("pipe_wrap", "Pipe")])
    add(handle, /^(?:connect|listen)/, "uses a socket");
  add(native("udp_wrap", "UDP"), /^send/, usesUdp);
  add(native("process_wrap", "Process"), /^kill$/, "sends a signal");
  const stream = Object.getPrototypeOf(native("pipe_wrap", "Pipe") ?? Object.prototype);
  add(stream, /^write(?!QueueSize)/, "sends a message to a process", {
    isMessage: true,
    isHarmless: ({ fd }: RealSocket) => isStandardOutput(fd) || isReportingVariables(),
  });
  add(realProcess, /^_kill$/, "sends a signal");
  // The constructor calls that of its parent class before it starts the thread.
  exits.push({ owner: Worker, key: "__proto__", what: startsThread });
  // Node would open the file or call the listener later, when the stack shows no owner. A step has hooks for both.
  exits.push({ owner: fs, key: "createWriteStream", what: writesToDisk, isHarmless: isInActivity });
  for (const key of ["on", "addListener", "prependListener"])
    exits.push({ owner: realProcess, key, what: "adds a listener to `process`", isHarmless: isInActivity });
  return exits;
}

/** Under Jest, the global `process` is a copy. */
const realProcess = process.getBuiltinModule("node:process");

/** Keeps the exceptions of stray code from ending the process, and from the test runner's listeners. */
const emitHandler: ProxyHandler<AnyFunction> = {
  apply(target, self, given) {
    const [event, error, origin] = given;
    if (!/^(?:uncaughtException|unhandledRejection)/.test(String(event))) return Reflect.apply(target, self, given);
    const owner = contextOwner();
    if (owner) absorbStrayError(owner, error);
    // With this origin, the exception has ended the top level of the main module, which must not exit with 0.
    return owner || (isStop(error) && origin !== "unhandledRejection") ? true : Reflect.apply(target, self, given);
  },
};

let exits: readonly Exit[] | undefined;

/** Called before each search, since a test that restores a mock may have removed a guard. */
export function guardExits(): void {
  exits ??= listExits();
  for (const exit of exits) guardExit(exit);
  guard(realProcess, "emit", emitHandler);
}
