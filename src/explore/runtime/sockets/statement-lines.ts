/**
 * Finds the user's line for each statement, and the request that it serves. An ORM, a pool or a command queue writes a
 * statement when that line is no longer on the stack. But the line has caused a promise, and the answer to the statement
 * settles it. This captures stacks for every promise, so it is used only for the run that a trace shows.
 */
import { createHook, executionAsyncResource } from "node:async_hooks";
import { types } from "node:util";
import v8 from "node:v8";
import { type CallSite, fileOf } from "../../../instrumentation/interception/index.ts";
import { callerSite, currentFrames, isOwn } from "../errors/source-lines.ts";
import { currentActivity, type NodeServices, outsideActivity } from "../step/activity.ts";
import { HandleContext } from "../step/handle-context.ts";
import { runningLines, type StackLine, withCallers } from "./stack-lines.ts";

export interface StatementSite extends CallSite {
  /** Counts the requests that this incarnation of the node has received, from 1. Undefined if none has caused the statement. */
  readonly request?: number | undefined;
  /** Counts the steps of this incarnation up to the one in which the line ran. */
  readonly step?: number | undefined;
  /** The line and its callers in the user's files. */
  readonly stack?: readonly StackLine[] | undefined;
  /** The same in the package of an application, which that line has called or started. */
  readonly packaged?: readonly StackLine[] | undefined;
}

const hasLine = (site: StatementSite | undefined): boolean => (site?.stack ?? site?.packaged) !== undefined;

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
  /** The pending promises that a line of the application has caused, oldest first. */
  readonly #pending = new Map<object, StatementSite>();
  #requests = 0;
  #steps = 0;
  /** The origin of the work that the current step begins. */
  #stepOrigin: StatementSite = {};

  /** The best guess for a statement that is being written. */
  current(): StatementSite {
    const node = currentActivity()?.node;
    return outsideActivity(() => {
      const origin = this.#originOf(currentFrames(), node);
      if (origin.file !== undefined) return { ...origin };
      const latest = [...this.#pending.values()].findLast(({ file }) => file !== undefined) ?? callerSite();
      return { ...latest, request: origin.request, packaged: origin.packaged };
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
    const stop = v8.promiseHooks.onSettled((promise) => {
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
      if (best && (rank > best.rank || callback !== best.callback || hasLine(this.#origins.get(callback)))) return;
      best = { rank, callback };
      Object.assign(site, { stack: undefined }, this.#pending.get(promise));
    };
  }

  get #inherited(): StatementSite {
    return this.#origins.get(executionAsyncResource()) ?? this.#stepOrigin;
  }

  /** Returns the inherited origin itself if none of the application's lines is running. */
  #originOf(frames: readonly NodeJS.CallSite[], node: NodeServices | undefined): StatementSite {
    const inherited = this.#inherited;
    const { own, packaged } = runningLines(frames, node);
    if (own.length + packaged.length === 0) return inherited;
    // Any other callback may run on behalf of another caller, as that of a pool does.
    const earlier = types.isPromise(executionAsyncResource()) ? inherited : {};
    const inPackage = { packaged: packaged.length > 0 ? withCallers(packaged, earlier.packaged) : undefined };
    if (own.length === 0) return { ...inherited, ...inPackage };
    const { file, line } = own[0]!;
    const stack = withCallers(own, earlier.stack);
    return { file, line, stack, ...inPackage, request: inherited.request, step: this.#steps };
  }

  #noteCreation(resource: object, isPromise: boolean): void {
    const activity = currentActivity();
    // Requests share a socket or a server, so its context and its promises belong to none of them.
    if (!activity || resource instanceof HandleContext) return;
    outsideActivity(() => {
      const frames = currentFrames();
      if (isPromise && isOwnWork(frames)) return;
      const origin = this.#originOf(frames, activity.node);
      this.#origins.set(resource, origin);
      if (isPromise && hasLine(origin)) this.#pending.set(resource, origin);
    });
  }

  /** If an async function returns a query builder, the query runs on behalf of the function's promise. */
  #noteResolution(promise: object): void {
    const activity = currentActivity();
    const origin = activity && outsideActivity(() => this.#originOf(currentFrames(), activity.node));
    if (origin && origin !== this.#inherited)
      this.#origins.set(promise, { ...origin, request: this.#origins.get(promise)?.request });
  }
}
