/**
 * Finds the user's line for each statement, and the request that it serves. An ORM, a pool or a command queue writes a
 * statement when that line is no longer on the stack. But the line has caused a promise, and the answer to the statement
 * settles it. This captures stacks for every promise, so it is used only for the run that a trace shows.
 */
import { createHook, executionAsyncResource } from "node:async_hooks";
import { promiseHooks } from "node:v8";
import { type CallSite, fileOf, packageOf } from "../../../instrumentation/interception/index.ts";
import { callerSite, currentFrames, isOwn } from "../errors/source-lines.ts";
import { currentActivity, outsideActivity } from "../step/activity.ts";

export interface StatementSite extends CallSite {
  /** Counts the requests that this incarnation of the node has received, from 1. Undefined if none has caused the statement. */
  readonly request?: number | undefined;
  /** Counts the steps of this incarnation up to the one in which the line ran. */
  readonly step?: number;
}

/** Leaves out the functions that only await: one that has returned the ORM's promise is missing among them. */
function runningLine(frames: readonly NodeJS.CallSite[]): CallSite | undefined {
  const site = callerSite(frames.filter((frame) => !frame.isAsync()));
  return site.file !== undefined && packageOf(site.file) === undefined ? site : undefined;
}

/** Whether Lockstep's own code has triggered the hook that is running. */
function isOwnWork(frames: readonly NodeJS.CallSite[]): boolean {
  const files = frames.map(fileOf);
  const belowHook = files.slice(files.findIndex((file) => file.startsWith("node:")));
  const file = belowHook.find((one) => !/^(?:node:|$)/.test(one));
  return file !== undefined && isOwn(file);
}

export class StatementLines {
  /** The line and the request that have caused each promise, tick and timer. */
  readonly #origins = new WeakMap<object, StatementSite>();
  /** The pending promises that a line of the user's has caused, oldest first. */
  readonly #pending = new Map<object, StatementSite>();
  #requests = 0;
  #steps = 0;
  /** The origin of the work that the current step begins. */
  #stepOrigin: StatementSite = {};

  /** The best guess for a statement that is being written. */
  current(): StatementSite {
    return outsideActivity(() => {
      const origin = this.#originOf(currentFrames());
      if (origin.file !== undefined) return { ...origin };
      return { ...([...this.#pending.values()].at(-1) ?? callerSite()), request: origin.request };
    });
  }

  /** Watches a step until the result is called. If the step answers a statement, its `site` is corrected. */
  watch(site: CallSite | undefined, isRequest = false): () => void {
    this.#steps++;
    const correct = site && this.#corrector(site);
    this.#stepOrigin = isRequest ? { request: ++this.#requests } : {};
    const creations = createHook({
      init: (_id, type, _trigger, resource) => this.#noteCreation(resource, type === "PROMISE"),
    }).enable();
    const stop = promiseHooks.onSettled((promise) => {
      correct?.(promise);
      this.#pending.delete(promise);
      this.#noteResolution(promise);
    });
    return () => {
      creations.disable();
      stop();
    };
  }

  /**
   * The statement belongs to the first pending promise that its answer settles. But a pool may first hand the connection to
   * a caller that has come later, so an older promise wins if the driver settles it in the same callback.
   */
  #corrector(site: CallSite): (settled: object) => void {
    const ranks = new Map(Array.from(this.#pending.keys(), (promise, rank) => [promise, rank]));
    let best: { readonly rank: number; readonly callback: object } | undefined;
    return (promise) => {
      const rank = ranks.get(promise);
      if (rank === undefined) return;
      const callback = executionAsyncResource();
      if (best && (rank > best.rank || callback !== best.callback || this.#origins.get(callback)?.file)) return;
      best = { rank, callback };
      Object.assign(site, this.#pending.get(promise));
    };
  }

  #originOf(frames: readonly NodeJS.CallSite[]): StatementSite {
    const inherited = this.#origins.get(executionAsyncResource()) ?? this.#stepOrigin;
    const line = runningLine(frames);
    return line ? { ...line, request: inherited.request, step: this.#steps } : inherited;
  }

  #noteCreation(resource: object, isPromise: boolean): void {
    if (!currentActivity()) return;
    outsideActivity(() => {
      const frames = currentFrames();
      // The promises of a socket belong to no request, since requests share the socket.
      if (isPromise && isOwnWork(frames)) return;
      const origin = this.#originOf(frames);
      this.#origins.set(resource, origin);
      if (isPromise && origin.file !== undefined) this.#pending.set(resource, origin);
    });
  }

  /** If an async function returns a query builder, the query runs on behalf of the function's promise. */
  #noteResolution(promise: object): void {
    const line = currentActivity() && outsideActivity(() => runningLine(currentFrames()));
    if (line) this.#origins.set(promise, { ...line, request: this.#origins.get(promise)?.request, step: this.#steps });
  }
}
