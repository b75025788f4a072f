/**
 * Calls the functions of a real system with a time limit, and catches the errors that it leaves unhandled. If a call never
 * yields, no timer fires, so a thread terminates it through the inspector.
 */

import timers from "node:timers";
import { fileURLToPath } from "node:url";
import { isMainThread, Worker } from "node:worker_threads";
import type { Supervisor } from "../base/support/index.ts";
import { isError } from "../base/support/index.ts";
import type { CallGuard, CallOptions, CallResult, GuardedWork } from "../conformance/system/index.ts";
import { cancellable } from "./cancellable.ts";
import { terminateMainThread } from "./deadline.ts";
import { displayPath } from "./display-paths.ts";
import { renewEnvironmentWatch } from "./environment-watch.ts";
import { isOwnSource } from "./own-modules.ts";

/** A system may install a fake clock, which also replaces the functions of `node:timers`. */
const { setTimeout, clearTimeout, setImmediate } = timers;
const now = (): number => process.uptime() * 1000;

const tickMilliseconds = 100;
/** A timer may be this late, so `wait` polls for the rest. */
const timerSlackMilliseconds = 1.5;
/** After an interrupt, a pending call gets this long, so that `stop` finds whatever that call creates. */
const graceMilliseconds = 2000;
/** The thread stops a call that is still running this long after its time limit. */
const overdueMilliseconds = 500;
/** The shared word holds the number of the running call, or one of these. */
const [idle, terminating] = [0, -1];

const watchdog = `
  const { workerData: { running, limit }, parentPort } = require("node:worker_threads");
  let [call, since] = [${idle}, 0];
  setInterval(() => {
    const current = Atomics.load(running, 0);
    if (current !== call) [call, since] = [current, performance.now()];
    if (call === ${idle} || performance.now() - since < limit) return;
    if (Atomics.compareExchange(running, 0, call, ${terminating}) !== call) return;
    // If the word stays for another limit, an overlapping call has entered a loop of its own.
    since = performance.now();
    ${terminateMainThread("parentPort.postMessage(call)")}
  }, ${tickMilliseconds});`;

/** An exit would skip `stop`, and a test runner would take the code 0 for a pass. */
function refuseExit(code?: unknown): never {
  throw new Error(`process.exit(${code ?? ""}) was called`);
}
let [openGuards, realExit] = [0, process.exit];

export class NodeCallGuard implements CallGuard {
  readonly now = now;
  readonly #timeout: number;
  readonly #supervisor: Supervisor;
  readonly #running = new Int32Array(new SharedArrayBuffer(4));
  readonly #watchdog: Worker | undefined;
  #calls = 0;
  #hasTerminated = false;
  #uncaught: CallResult<never> | undefined;
  #onTerminated: (() => void) | undefined;

  /** `timeout` is in milliseconds. The caller must call `close`. */
  constructor(timeout: number, supervisor: Supervisor) {
    this.#timeout = timeout;
    this.#supervisor = supervisor;
    process.on("uncaughtException", this.#onUncaught).on("unhandledRejection", this.#onUncaught);
    if (openGuards++ === 0) [realExit, process.exit] = [process.exit, refuseExit];
    if (process.listenerCount("SIGHUP") === 0) process.on("SIGHUP", this.#hangUp);
    // A debugger may pause a call for any time.
    if (!isMainThread || !process.features.inspector || process.getBuiltinModule("node:inspector").url()) return;
    const workerData = { running: this.#running, limit: timeout + overdueMilliseconds };
    this.#watchdog = new Worker(watchdog, { eval: true, env: {}, execArgv: [], workerData })
      .on("error", () => this.#onTerminated?.())
      .on("message", () => this.#onTerminated?.());
  }

  readonly #onUncaught = (error: unknown): void => {
    this.#uncaught ??= { uncaught: error, place: placeOf(error) };
  };

  /** A closed terminal must stop the system too. */
  readonly #hangUp = (): void => void process.kill(process.pid, "SIGTERM");

  async wait(milliseconds: number, other: Promise<unknown>): Promise<void> {
    let end = now() + milliseconds;
    const ended = other.then(() => (end = 0));
    if (milliseconds > timerSlackMilliseconds) {
      let timer: NodeJS.Timeout | undefined;
      await Promise.race([
        ended,
        new Promise((resolve) => (timer = setTimeout(resolve, milliseconds - timerSlackMilliseconds))),
      ]);
      clearTimeout(timer);
    }
    while (now() < end) await new Promise((resolve) => setImmediate(resolve));
  }

  async call<T>(work: GuardedWork<T>, options: CallOptions = {}): Promise<CallResult<T>> {
    const result = await this.#race(work, options);
    renewEnvironmentWatch();
    const uncaught = this.#uncaught;
    this.#uncaught = undefined;
    return uncaught ?? result;
  }

  #race<T>(work: GuardedWork<T>, { mustFinish, delay = 0 }: CallOptions): Promise<CallResult<T>> {
    const nextNumber = (): number => (this.#calls++ % 2 ** 30) + 1;
    let [call, deadline] = [nextNumber(), now() + delay + this.#timeout];
    let abandonAt = Infinity;
    let isOver = false;
    const renew = (since: number): boolean => {
      const next = nextNumber();
      if (isOver || now() > deadline || Atomics.compareExchange(this.#running, 0, call, next) !== call) return false;
      [call, deadline] = [next, since + this.#timeout];
      return true;
    };
    const start = () => work(renew);
    return new Promise((resolve) => {
      const finish = (result: CallResult<T>): void => {
        if (isOver) return;
        if (Atomics.compareExchange(this.#running, 0, call, idle) === terminating) {
          // The thread has already decided to terminate a task. It must hit this one, and not the caller.
          for (const end = now() + overdueMilliseconds; now() < end; );
          timer = setTimeout(tick, tickMilliseconds);
          return;
        }
        isOver = true;
        clearTimeout(timer);
        resolve(now() > deadline ? { ended: "timeout" } : result);
      };
      const tick = (): void => {
        this.#supervisor.showAgain();
        if (!mustFinish && (this.#uncaught || this.#supervisor.poll()))
          abandonAt = Math.min(abandonAt, now() + graceMilliseconds);
        if (now() > Math.min(deadline, abandonAt)) finish({ ended: "abandoned" });
        else timer = setTimeout(tick, tickMilliseconds);
      };
      let timer = setTimeout(tick, Math.min(tickMilliseconds, this.#timeout + 1));
      this.#onTerminated = () => {
        if (Atomics.compareExchange(this.#running, 0, terminating, idle) !== terminating) return;
        this.#hasTerminated = true;
        finish({ ended: "timeout" });
      };
      Atomics.store(this.#running, 0, call);
      // The call gets a microtask of its own, so that terminating it does not unwind the caller.
      new Promise<void>((resolve) => (delay > 0 ? setTimeout(resolve, delay) : resolve()))
        .then(isMainThread ? start : () => this.#inScript(start))
        // Signals and unhandled rejections arrive only between tasks.
        .finally(() => new Promise((resolve) => setImmediate(resolve)))
        .then(
          (value) => finish({ value }),
          (error: unknown) => finish({ error, place: placeOf(error) }),
        );
    });
  }

  /** In a test runner's thread, only the part of a call before its first `await` can be stopped. */
  #inScript<T>(work: () => T | PromiseLike<T>): T | PromiseLike<T> {
    const done = cancellable(work, this.#timeout, false);
    return "value" in done ? done.value : new Promise<never>(() => {});
  }

  close(): void {
    process.off("uncaughtException", this.#onUncaught).off("unhandledRejection", this.#onUncaught);
    if (--openGuards === 0) process.exit = realExit;
    process.off("SIGHUP", this.#hangUp);
    // See `terminateMainThread` for why such a thread must stay alive.
    if (this.#hasTerminated) this.#watchdog?.unref();
    else void this.#watchdog?.terminate();
  }
}

/** The innermost frame of an error's stack that belongs neither to Node nor to Lockstep. */
function placeOf(error: unknown): string | undefined {
  const stack = isError(error) ? String(error.stack) : "";
  for (const [, name = "", line] of stack.matchAll(
    /^ +at (?:[^(]*\(|async )?((?:file:\/\/\/|\/|\w:\\).*):(\d+):\d+\)?$/gm,
  )) {
    const file = name.startsWith("file:") ? fileURLToPath(name) : name;
    if (!isOwnSource(file)) return `${displayPath(file)}:${line}`;
  }
  return undefined;
}
