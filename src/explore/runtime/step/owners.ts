/**
 * Tracks which node, store or check the running code belongs to, also outside a step and after its search. Code that runs
 * there is *stray*: something that the search does not control has resumed it.
 */
import { AsyncLocalStorage, createHook } from "node:async_hooks";
import { cached } from "../../../base/support/index.ts";
import { type CallSite, fileOf, framesAbove } from "../../../instrumentation/interception/index.ts";
import { atSite, NodeError } from "../errors/node-error.ts";
import { callerSite } from "../errors/source-lines.ts";

export interface Owner {
  /** The subject of error messages, such as `node shop`. */
  readonly who: string;
}

/** Every promise, timer and native request that an owner's code creates inherits the owner. */
const context = new AsyncLocalStorage<Owner | undefined>();
/** The owners of the running search, and the first thing that their stray code was stopped from doing. */
let search: { readonly owners: Map<string, Owner>; refusal?: NodeError } | undefined;

/** Before Node 24, a storage slows down every promise. It is needed only while something can still resume an owner. */
let liveOwners = 0;
const collected = new FinalizationRegistry(() => --liveOwners === 0 && context.disable());

export function beginOwners(): void {
  search = { owners: new Map() };
}

export function endOwners(): void {
  search = undefined;
}

/** Why the running search has no verdict, if its stray code has been stopped. */
export const strayRefusal = (): NodeError | undefined => search?.refusal;

export const ownerNamed = (who: string): Owner =>
  cached(search?.owners ?? new Map<string, Owner>(), who, () => {
    const owner = { who };
    liveOwners++;
    collected.register(owner, undefined);
    return owner;
  });

export const contextOwner = (): Owner | undefined => context.getStore();

/** Makes `owner` that of the running code, and returns the previous one. Unlike `run`, it adds no frame to the stack. */
export function enterOwner(owner: Owner | undefined): Owner | undefined {
  const previous = context.getStore();
  if (owner !== previous) context.enterWith(owner);
  return previous;
}

const nativeOwners = new Map<number, Owner>();
const nativeHook = createHook({ before: (id) => nativeOwners.has(id) && enterOwner(nativeOwners.get(id)) });

/** Keeps the owner for the callbacks of an add-on's async resource, to which Node 26 passes no context. */
export function ownNativeWork(asyncId: number, owner: Owner): void {
  nativeOwners.set(asyncId, owner);
  nativeHook.enable();
}

/** Ends the URL of a node's copy of one of the user's modules. */
const copyQuery = "?node";
/** Deep enough to get from a socket to the caller of `fetch`. */
const maxFrames = 60;
let hasCopies = false;

export function urlOfCopy(url: string): string {
  hasCopies = true;
  return url + copyQuery;
}

/** The owner of a function in a module's copy, which any code may call. */
const someNode: Owner = { who: "a node" };

/** The owner of the running code. Only the stack shows it if the test has called a function of a copy directly. */
export function strayOwner(): Owner | undefined {
  const owner = context.getStore();
  if (owner || !hasCopies) return owner;
  const frames = framesAbove(strayOwner, maxFrames);
  const isInCopy = (frame: NodeJS.CallSite) => fileOf(frame).endsWith(copyQuery) && !frame.isAsync();
  return frames.some(isInCopy) ? someNode : undefined;
}

const strayAdvice =
  "Something that the search does not control has resumed its code, such as an emitter, a queue or a promise of the test. " +
  "Create that inside the node, or get its module with the node's `load`.";

const stops = new WeakSet<object>();
const warnings = new Set<string>();

/** Whether an error comes from `stopError`, perhaps through a wrapper such as that of `fetch`. */
export const isStop = (error: unknown): boolean => stops.has(error as object) || stops.has(Object(error).cause);

const isSearching = (owner: Owner): boolean =>
  search !== undefined && (owner === someNode || search.owners.get(owner.who) === owner);

/** Returns an error that does not end the process if nothing catches it. `warns` makes it visible in that case too. */
export function stopError(finding: string, site: CallSite, warns: boolean, advice?: string): NodeError {
  const error = new NodeError("io", finding, site, advice);
  const { message } = error;
  stops.add(error);
  if (warns && warnings.size < warnings.add(message).size) process.emitWarning(message, "LockstepWarning");
  return error;
}

/** Refuses the owner's search, or warns if that has ended. Returns the error for the stray code. */
export function stopStray(owner: Owner, what: string): NodeError {
  const previous = enterOwner(undefined);
  const site = callerSite();
  const when = isSearching(owner) ? "outside its steps" : "after its search has ended";
  const finding = `${owner.who} ${what}${atSite(site)} ${when}, which Lockstep has prevented.`;
  const error = stopError(finding, site, !isSearching(owner), strayAdvice);
  if (isSearching(owner)) search!.refusal ??= error;
  enterOwner(previous);
  return error;
}

/** Takes an exception that stray code has not caught. After the search, it concerns nothing that is still running. */
export function absorbStrayError(owner: Owner, error: unknown): void {
  if (!isSearching(owner) || isStop(error)) return;
  const text = String(Object(error).message ?? error);
  search!.refusal ??= new NodeError("io", `${owner.who} throws outside its steps: ${text}.`, undefined, strayAdvice);
}
