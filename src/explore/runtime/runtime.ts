/** Installs the virtual globals for the duration of one search, and restores the real ones however it ends. */
import { syncBuiltinESMExports } from "node:module";
import { type CallSite, Inspector, syncImports } from "../../instrumentation/interception/index.ts";
import { ClockTests } from "./clock-tests.ts";
import { Restart } from "./errors/node-error.ts";
import { forgetSites } from "./errors/source-lines.ts";
import { hookFiles } from "./files/file-hooks.ts";
import { AddonThread } from "./globals/addon-thread.ts";
import { createResourceHook, hookPlatformListeners } from "./globals/async-resources.ts";
import { CryptoThread } from "./globals/crypto-thread.ts";
import { hookEmitters } from "./globals/emitters.ts";
import { guardExits } from "./globals/exits.ts";
import { SharedObjects } from "./globals/left-callbacks.ts";
import { hookAddons } from "./globals/native-addons.ts";
import { hookOutput } from "./globals/output.ts";
import { watchOutsidePromises } from "./globals/outside-promises.ts";
import { Patches } from "./globals/patches.ts";
import { hookProcess, type SignalListeners } from "./globals/process.ts";
import { epoch, hookReadings, IntegerDraws, readingSubstitutes, setStartTime } from "./globals/readings.ts";
import { realNow } from "./globals/real-functions.ts";
import { hookRealIo } from "./globals/real-io.ts";
import { hookResourceUsage } from "./globals/resource-usage.ts";
import { hookThreadPool } from "./globals/thread-pool.ts";
import { hookTimers } from "./globals/timers.ts";
import { hookUnannouncedWork, unannouncedWork } from "./globals/unannounced-work.ts";
import { hookHttpClients } from "./http/client-hooks.ts";
import { hookErrorStacks } from "./http/error-stacks.ts";
import { hookFetch, virtualFetch } from "./http/fetch.ts";
import { HttpHosts } from "./http/hosts.ts";
import { hookInvalidUrls } from "./http/invalid-urls.ts";
import { hookHttpServers } from "./http/server-hooks.ts";
import { OuterScope, type ScopeOptions } from "./outer-scope.ts";
import { hookTlsClients } from "./sockets/tls-clients.ts";
import { hookSockets } from "./sockets/virtual-socket.ts";
import {
  Activity,
  type Attempt,
  attempt,
  currentActivity,
  isInActivity,
  outsideActivity,
  setActivity,
} from "./step/activity.ts";
import { DiskSnapshot } from "./step/disk-snapshot.ts";
import { OuterListeners } from "./step/outer-listeners.ts";
import { beginOwners, endOwners } from "./step/owners.ts";
import { RandomStream } from "./step/random-stream.ts";
import { runTurn, terminatedTurn } from "./turn.ts";
import { copiedClasses } from "./values/classes.ts";
import { type Realm, realmOf, setUserRealm, userRealm } from "./values/realm.ts";

export interface RuntimeOptions {
  /** Whether the search lets the clock jump between steps. */
  readonly hasStalls?: boolean;
  /** The real milliseconds after which a turn counts as an endless loop (default 10,000, and none under a debugger). */
  readonly turnTimeout?: number;
}

/** The factor by which `requireTime` raises the timeout. It is large, because each attempt repeats the work. */
const timeoutGrowth = 8;

let queue: Promise<unknown> = Promise.resolve();

/** Runs `work` with a runtime. The globals belong to the whole thread, so concurrent calls run one after the other. */
export function withRuntime<Result>(
  work: (runtime: Runtime) => Promise<Result>,
  options: RuntimeOptions = {},
): Promise<Result> {
  const activity = currentActivity();
  if (activity) throw activity.refuse("usage", "starts another search", "Start it from the test instead.");
  const result = queue.then(async () => {
    const runtime = new Runtime(options);
    try {
      runtime.prepare({});
      return await work(runtime);
    } finally {
      runtime.close();
    }
  });
  queue = result.catch(() => {});
  return result;
}

export class Runtime {
  /** Undefined where Node has no inspector. */
  readonly inspector = Inspector.open();
  readonly realNow = realNow;
  readonly hosts = new HttpHosts();
  readonly addons = new AddonThread();
  readonly disk = new DiskSnapshot();
  readonly signalListeners: SignalListeners = new Map();
  readonly integerDraws = new IntegerDraws();
  readonly clockTests: ClockTests;
  /** The first `import()` that Node or a test runner has answered, which takes no step. */
  sharedImport: { readonly node: string; readonly site: CallSite } | undefined;
  /** What a pass assumes about listeners and state that the search does not control. */
  readonly assumptions = new Set<string>();
  /** In milliseconds. Undefined under a debugger. `requireTime` raises it. */
  turnTimeout: number | undefined;
  /** When the latest turn began, in real time. */
  turnStart = 0;
  readonly #resources = createResourceHook();
  readonly #crypto = new CryptoThread();
  readonly #realms = new Set<Realm>([globalThis]);
  readonly #prepared = new WeakSet<object>();
  readonly #scopes: OuterScope[] = [];
  readonly #packageScopes: OuterScope[] = [];
  #patches: Patches | undefined;
  readonly #shared = new SharedObjects();
  readonly #promiseWatches: ((() => void) | undefined)[] = [];

  constructor({ turnTimeout, hasStalls = false }: RuntimeOptions) {
    this.clockTests = new ClockTests(hasStalls);
    const isDebugged = this.inspector && process.getBuiltinModule("node:inspector").url() !== undefined;
    this.turnTimeout = isDebugged ? undefined : (turnTimeout ?? 10_000);
    forgetSites();
    copiedClasses.clear();
    guardExits();
    OuterListeners.detachAll();
    beginOwners();
    setStartTime(epoch);
    setUserRealm(globalThis);
  }

  get outerScopes(): readonly OuterScope[] {
    return this.#scopes;
  }

  /** All that is known to be shared between instances: the outer scopes, and the packages that were evaluated once. */
  get sharedScopes(): readonly OuterScope[] {
    return [...this.#packageScopes, ...this.#scopes];
  }

  addSharedScope(scope: OuterScope): void {
    this.#packageScopes.push(scope);
  }

  /**
   * Hooks the globals that the functions and objects in `roots` use, including those that their modules have captured. A plain
   * object in `roots` stands for its values. One call for all roots is faster than one for each.
   */
  prepare(roots: Readonly<Record<string, unknown>>, options?: ScopeOptions): void {
    const fresh = Object.entries(roots)
      .flatMap(([name, root]) => [[name, root] as const, ...(isRecord(root) ? Object.entries(root) : [])])
      .filter((entry): entry is [string, object] => Object(entry[1]) === entry[1])
      .filter(([, root]) => !this.#prepared.has(root));
    if (this.#patches && fresh.length === 0) return;
    for (const [, root] of fresh) this.#prepared.add(root);
    const { inspector } = this;
    const read = () => (inspector && fresh.length > 0 ? [new OuterScope(inspector, namesOf(fresh), options)] : []);
    // In a step, the hooks must stay the same, because running instances have kept them.
    if (isInActivity()) {
      const added = this.#patches!.without(read);
      this.#scopes.push(...added);
      this.#hookScopes(added);
      return;
    }
    this.#uninstall();
    for (const [, root] of fresh) {
      const realm = typeof root === "function" ? realmOf(root) : globalThis;
      if (realm === globalThis) continue;
      this.#realms.add(realm);
      setUserRealm(realm);
    }
    this.#scopes.push(...read());
    this.#install();
  }

  /** Runs synchronous work in which nodes can take steps. It must be short: a turn that takes too long is terminated. */
  turn<Result>(work: () => Result): Promise<Result> {
    return runTurn(() => {
      this.turnStart = realNow();
      return this.#shared.watching(work);
    }, this.turnTimeout);
  }

  /** Whether more than this share of a turn's timeout has passed since `start`, which defaults to the start of the turn. */
  hasSpent(share: number, start = this.turnStart): boolean {
    return realNow() - start > share * (this.turnTimeout ?? Number.POSITIVE_INFINITY);
  }

  /**
   * Call it between the steps of finite work that cannot yield. The timeout of a running turn cannot be extended. So once
   * half of it has passed, this raises the timeout of later turns, and throws `Restart`.
   */
  requireTime(): void {
    if (this.turnTimeout === undefined || !this.hasSpent(1 / 2)) return;
    this.turnTimeout *= timeoutGrowth;
    throw new Restart();
  }

  /** Calls synchronous user code at a virtual time. Returns what it throws, but throws a `NodeError` for timers and I/O. */
  atTime<Value>(
    now: number,
    run: () => Value,
    { who = "the code", seed = "" }: { readonly who?: string; readonly seed?: string } = {},
  ): Attempt<Value> & { readonly readsClock: boolean } {
    const activity = new Activity(who, now, new RandomStream(`${who} ${seed}`));
    setActivity(activity);
    const outcome = attempt(run);
    activity.end();
    if (activity.refusal) throw activity.refusal;
    const { readsClock } = activity;
    return outcome.ok
      ? { ok: true, value: outcome.value, readsClock }
      : { ok: false, error: outcome.error, readsClock };
  }

  close(): void {
    setActivity(undefined);
    endOwners();
    this.#uninstall();
    this.#crypto.close();
    this.addons.close();
    this.inspector?.close();
  }

  #install(): void {
    const patches = new Patches();
    this.#patches = patches;
    hookSockets(patches);
    hookTlsClients(patches);
    hookHttpServers(patches);
    hookHttpClients(patches);
    hookFiles(patches, this.disk);
    hookRealIo(patches, this.#shared);
    hookEmitters(patches, this.#shared);
    hookPlatformListeners(patches, this.assumptions);
    hookThreadPool(patches, this.#crypto);
    hookAddons(patches, this.addons);
    // Jest copies some globals into its context on first use, which must happen before they are hooked here.
    for (const realm of [...this.#realms].reverse()) {
      hookResourceUsage(patches, realm);
      hookInvalidUrls(patches, realm);
      hookProcess(patches, realm, this.signalListeners, this.assumptions);
      hookReadings(patches, realm, this.integerDraws);
      for (const hook of [hookTimers, hookFetch, hookOutput, hookUnannouncedWork, hookErrorStacks])
        hook(patches, realm);
    }
    patches.replace(process, "emit", interceptingEmit(process.emit as Emit));
    syncBuiltinESMExports();
    this.#hookScopes(this.#scopes);
    this.#resources.enable();
  }

  #hookScopes(scopes: readonly OuterScope[]): void {
    const shared = scopes.flatMap(({ reachable }) => [...reachable.references.keys()]);
    this.#shared.add(shared);
    const work = Object.fromEntries(unannouncedWork(userRealm()).map(({ name, substitute }) => [name, substitute]));
    for (const scope of scopes)
      scope.hookCaptured(this.#patches!, { ...readingSubstitutes, ...work, fetch: virtualFetch });
    this.#promiseWatches.push(watchOutsidePromises(shared));
  }

  #uninstall(): void {
    if (!this.#patches) return;
    this.#resources.disable();
    for (const stop of this.#promiseWatches.splice(0)) stop?.();
    this.#patches.restore();
    this.#patches = undefined;
    syncImports();
  }
}

type Emit = (this: unknown, event: string | symbol, ...given: unknown[]) => boolean;

/** Keeps a node's unhandled rejections from the test runner's listeners, which still get all others. */
const interceptingEmit = (emit: Emit): Emit =>
  function (event, ...given) {
    if (given[0] === terminatedTurn) return true;
    const node = currentActivity()?.node;
    if (node?.process.events?.listenerCount(event)) return node.process.events.emit(event, ...given);
    if (node && event === "unhandledRejection") node.threw("rejection", given[0]);
    else if (!node || event !== "rejectionHandled") return outsideActivity(() => emit.call(this, event, ...given));
    return true;
  };

const isRecord = (value: unknown): value is object =>
  typeof value === "object" && value !== null && value.constructor?.name === "Object";

/** Keeps entries with the same name apart. */
export function namesOf(entries: readonly (readonly [string, unknown])[]): object {
  const roots = new Map<string, unknown>();
  for (const [name, root] of entries) roots.set(roots.has(name) ? `${name} (${roots.size})` : name, root);
  return Object.fromEntries(roots);
}
