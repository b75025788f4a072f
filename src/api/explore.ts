/** The `explore` function: searches the orders of calls, answers, timers, failures and crashes in async code. */

import { requireNode } from "../base/source/index.ts";
import type { ExploreOutcome, SavedFailure } from "../explore/index.ts";
import type { OperationResult, OperationsOutcome } from "../explore/operations/index.ts";
import { preloadFetchClasses } from "../host/fetch-classes.ts";
import { disk } from "../host/host.ts";
import { printableLines, type WithSummary } from "../output/report/index.ts";
import { runExploration } from "../runs/exploration.ts";
import { exploreHandler } from "../runs/explore-calls.ts";
import type { ModelOptions } from "../runs/jobs.ts";
import { callerOf, errorAt } from "./caller.ts";
import type { WithChecks } from "./code-checks.ts";
import { concludeCall } from "./conclude.ts";
import type { ServerStore } from "./database-stores.ts";
import { libraryEnvironment } from "./environment.ts";
import { concludeExploration, libraryWording } from "./exploration-report.ts";
import { diagnosticsError, files, type ModelText } from "./model-file.ts";
import { recordingCall } from "./recording.ts";
import type { WithAcceptedWarnings } from "./warnings.ts";

/** The store that an entry of `stores` stands for: the object itself, or what the function returns. */
type StoreOf<Given> = Given extends () => infer Store ? Awaited<Store> : Given;

/** What a condition sees of an entry of `stores`: the committed data of a server, or else the store. */
type ViewOf<Given> = "~data" extends keyof Given
  ? Given extends ServerStore<infer Data>
    ? Data
    : StoreOf<Given>
  : StoreOf<Given>;

/** What a caller receives for the result of a method: `undefined` for the store itself, and an array for an iterator. */
type RemoteResult<Result, Store> = 0 extends 1 & Result
  ? Result
  : [Result, Store] extends [Store, Result]
    ? undefined
    : Result extends IterableIterator<infer Item>
      ? Item[]
      : Result;

/** A store as a node sees it: only its methods, each of which returns a promise. */
export type Remote<Store> = {
  readonly [Name in keyof Store as Name extends string
    ? Store[Name] extends (...args: never[]) => unknown
      ? Name
      : never
    : never]: Store[Name] extends (...args: infer Args) => infer Result
    ? (...args: Args) => Promise<RemoteResult<Awaited<Result>, Store>>
    : never;
};

/** The objects in a store, whose methods a node calls as in `db.orders.find()`. */
type Namespaces<Store> = {
  readonly [Name in keyof Store as Store[Name] extends readonly unknown[] | Date | ((...args: never[]) => unknown)
    ? never
    : Store[Name] extends object
      ? [Extract<Store[Name][keyof Store[Name]], object>] extends [never]
        ? never
        : Name
      : never]: Remote<Store[Name]> & Namespaces<Store[Name]>;
};

/**
 * Returns the node's own copy of a module and of its imports, or a promise of it if one of them has top-level `await`.
 * A path is relative to the calling file. For types, write `load<typeof import("./shop.ts")>("./shop.ts")`. With
 * `main: true`, the module is the program's entry point, as in `if (require.main === module) app.listen(80)`. The node
 * then also has the `process.argv` of `node server.js`.
 *
 * It takes ES modules, CommonJS, TypeScript, JSON and package names, and the `paths` of `tsconfig.json` apply. The
 * module's top-level code runs in the node, with the node's clock and random values. Each node has its own copy of the
 * global variables that its modules create or assign, so `globalThis.client ??= new Client()` creates one client in
 * each node. An `import()` in such a module completes in a step of its own. In a module that a test has imported, it
 * needs a literal specifier.
 */
// biome-ignore lint/suspicious/noExplicitAny: a module's type cannot be derived from its path
export type Load = <Module = any>(specifier: string | URL, options?: { readonly main?: boolean }) => Module;

/** The handles that a node gets. Other nodes are untyped, because their types would depend on this one. */
export type NodeHandles<Stores, Names extends PropertyKey = never> = {
  readonly [Name in keyof Stores]: Remote<StoreOf<Stores[Name]>>;
  // biome-ignore lint/suspicious/noExplicitAny: see above
} & { readonly [Name in Names]: any };

/** The argument of a node's function: the handles with their namespaces, and `load` unless a handle has that name. */
export type NodeWorld<Stores, Names extends PropertyKey = never> = NodeHandles<Stores, Names> & {
  readonly [Name in keyof Stores]: Stores[Name] extends ServerStore<unknown>
    ? Stores[Name]
    : Namespaces<StoreOf<Stores[Name]>>;
} & Omit<{ readonly load: Load }, keyof Stores | Names>;

/** The argument of `always`, `atEnd`, `atUntil` and `as`: each store, and what each node has returned since its last start. */
export type ExploredWorld<Stores, Results, Shown = unknown> = {
  readonly [Name in keyof Stores]: ViewOf<Stores[Name]>;
} & {
  readonly [Name in keyof Results]: (Name extends keyof Shown ? Shown[Name] : Awaited<Results[Name]>) | undefined;
};

/** How each operation has ended, for the conditions. It is undefined for one that is running, or is not in this pair. */
type OperationResults<Operations extends PropertyKey> = {
  readonly [Name in Operations]: OperationResult | undefined;
};

/** The function of an operation or of the final read. `prepared` is a copy of the result of `prepare`. */
type Operation<Stores, Names extends PropertyKey = never> = (
  // biome-ignore lint/suspicious/noExplicitAny: for a response, it is the parsed body
  handles: NodeWorld<Stores, Names> & { readonly prepared: any },
  name: string,
) => unknown;

/** Options of {@link explore}. */
export interface ExploreOptions<
  Stores,
  Names extends PropertyKey,
  Results,
  Shown = unknown,
  Operations extends PropertyKey = never,
> extends Pick<ModelOptions, "config" | "set"> {
  /**
   * What the nodes share, and what survives their crashes. A store is an object whose methods each take effect in one
   * step. The search works on copies; for a store with `#private` fields or closures, give a function that creates it.
   * `postgres` and `redis` create stores that are real servers. PGlite, pg-mem and ioredis-mock do not work as stores.
   *
   * A method may be `async`, and may read `Date.now()`. An error that it throws reaches the caller. A handle also has
   * the methods of nested objects, as in `db.orders.find()`.
   *
   * Arguments and results are copied. Copies keep `undefined`, bigints, dates, maps, sets, buffers, the public fields
   * of instances, and the class and `code` of errors. If a method returns the store itself, the caller gets
   * `undefined`, and an iterator arrives as an array. An argument may be a function, as in
   * `db.transaction(async (tx) => …)`. It runs within the method's atomic step, and can use the variables of its node.
   * Unlike other calls, such a call never arrives after its caller has got an error or has crashed.
   *
   * An HTTP request goes to the node that it names, or else to the method `fetch` of the store `http`. That gets the
   * URL and `{ method, headers, body }`, and returns `{ status, headers, body }` or a `Response`. A redirect from it is
   * not followed. If the API needs timers or calls of its own, make `http` a node that returns an object with that
   * method, or that listens.
   */
  readonly stores?: Stores;
  /**
   * The code to explore. Each function is called at every start of its node, and must create everything that the node
   * changes, or get it from `load`. Other nodes can call the methods of what it returns. Those calls wait until the
   * function has returned. To watch a node while it works, let it return an object at once, or record its progress in a
   * store.
   *
   * A node that listens gets the HTTP requests for its name. Without a port, they reach its server on the scheme's
   * default port, or else its first server. A response has no trailers and no `Date` header. If one with
   * `Connection: close` breaks, the real `fetch` may report another error than the virtual one, or none. A restart
   * takes no virtual time, unless the start-up waits for a timer.
   *
   * While a node runs, these functions are virtual, also under a test runner's fake timers, and also if a module has
   * kept a reference to one:
   *
   * - Timers, including `setImmediate` and `AbortSignal.timeout`, fire on the virtual clock. An `unref`ed timer fires
   *   only if something else keeps the node running, such as a server or a connection that is not `unref`ed itself.
   * - `Date`, `Temporal.Now` and `Intl.DateTimeFormat` show the virtual time. `performance.now` and `process.hrtime`
   *   start at 0.
   * - `Math.random` and the random functions of `crypto` give a fixed sequence for each node and restart.
   * - The asynchronous functions of `crypto`, `zlib`, `node:fs`, WebAssembly and native add-ons complete in a step of
   *   their own.
   * - The first result for a file, or its absence, holds for the whole search. Writes are discarded, and watchers never
   *   report a change.
   * - `process.memoryUsage()` and `process.cpuUsage()` give the values of an idle process. Listeners for signals,
   *   `exit` and `beforeExit` are never called.
   *
   * Other I/O is refused, even if something outside the search resumes the node's code. That guard does not stop native
   * add-ons, `node:sqlite`, an HTTP/2 session of the test, or data that a client of the test has buffered for a node.
   * Nor does it stop a function that a node has stored and the test itself calls, unless that function is in one of
   * your files that came from `load`.
   */
  readonly nodes: { readonly [Name in Names]: unknown } & {
    readonly [Name in keyof Results]: (handles: NodeWorld<Stores, Names>, name: string) => Results[Name];
  };
  /**
   * Requests or calls to search for races. Each pair, and each operation with itself, runs concurrently, by default
   * with one delay. A run fails if no serial order gives its outcome: the data in all stores, and the status of each
   * operation or whether it threw. Generated ids, tokens and times are ignored. `nodes` may then be empty.
   *
   * Each operation runs as a node of its own. The copy of `pay` is named `pay2`.
   *
   * A status comes from the returned `Response`, from a field `status` or `statusCode` of the result or the error, or
   * from a returned number. A GraphQL or JSON-RPC error in the body counts as a failed status, and its code is
   * compared. Conditions see `{ status, body }` or `{ error }` for an operation that has ended, and are checked in the
   * concurrent runs.
   *
   * Generated ids and random values may differ as long as the references to them agree, but those of `setup` and
   * `prepare` are compared exactly. Only PostgreSQL's sequences count as generated ids. The order of items does not
   * matter in tables, Redis lists, or the arrays and sets of object stores and results. It does matter in an array
   * inside a row or a JSON value. It is also a race if the last event of a list, a stream or a table contradicts the
   * data, unless the events have their own `version`, `revision` or `seq`.
   *
   * Requests to other hosts, other than GET, HEAD, OPTIONS and GraphQL queries, are compared by method, URL and body,
   * and published messages by channel and payload. Their order may differ. Requests to one URL with the same
   * idempotency key count once. The key can be a header, such as `Idempotency-Key`, or a field, such as
   * `idempotency_key` or `ClientToken`. If the store `http` records a request in its data, that data is compared
   * instead. A request from a service to another node counts only if that node makes no calls itself, and `finalRead`
   * does not ask it.
   *
   * `faults` apply to the serial runs too, in which each operation may get the whole budget. So a loss that a crash can
   * also cause in a serial run is no race. If a timer never stops, the outcomes are compared at `until`. Without it,
   * Lockstep chooses the end, and the verdict names the timer.
   */
  readonly operations?: { readonly [Name in Operations]: unknown } & {
    readonly [name: string]: Operation<Stores, Names>;
  };
  /** Runs before the operations, for example to log in. They get its result as `prepared`, or its body if it is a response. */
  readonly prepare?: (handles: NodeWorld<Stores, Names>, name: string) => unknown;
  /** Runs after the operations. Its result is part of the outcome, so that state in a node's memory is compared too. */
  readonly finalRead?: Operation<Stores, Names>;
  /**
   * The operations that are also repeated after a crash or a lost answer, and must then leave the data of a single run.
   * The operation starts again if it throws or gets a status of 500 or more, possibly while its first attempt is still
   * running. It gets at most two attempts, and with several `nodes` one more for each of the `refusals`. Its requests
   * and messages must be those of a single run too, except that an identical PUT or DELETE may be repeated. Statuses
   * and `finalRead` are not compared, so a later attempt may answer "already paid". An operation that is meant to
   * insert a row each time fails this check.
   */
  readonly idempotent?: readonly string[];
  /** Whether the bodies of the operations' responses, or what else they return, are compared too (default false). */
  readonly bodies?: boolean;
  /**
   * Tables, columns and keys that are not compared, such as `"db.users.last_seen"` or `"cache.hits:*"`. A `*` matches
   * any text. `"cache.sess:*.(expiry)"` leaves out only the expiry of keys, and `"list.body.total"` a part of an
   * operation's body. Requests and messages have paths such as `"http.POST:bank.example/refunds"`,
   * `"cache.PUBLISH:orders"` and `"db.NOTIFY:orders"`.
   */
  readonly ignore?: readonly string[];
  /**
   * The cache entries, which a race may remove, such as `["kv.price:*"]`. Without this list, a guess gives a warning.
   * With `caches: []`, no entry may be missing.
   */
  readonly caches?: readonly string[];
  /**
   * Pairs of operations whose outcomes are not compared. A list of one name accepts that the operation never succeeds.
   * A text accepts the warning that prints it, such as `"errors of db.save"`. The conditions and errors of an accepted
   * pair are still checked.
   */
  readonly accept?: readonly (readonly string[] | string)[];
  /** Explores only this pair of operations. A single name selects its retry. */
  readonly case?: readonly string[];
  /** How often each fault may happen in one run (default 0). */
  readonly faults?: {
    /** A node loses its memory and timers, and starts again. The calls that it has made may still arrive. */
    readonly crash?: number;
    /** A call's connection is reset or closed, before or after the call takes effect. It may still arrive later. */
    readonly fail?: number;
    /**
     * Time moves to the next timer, past the end of a lease, or by one of `stalls`, although calls or answers are pending.
     * Those may then outlast further timers.
     */
    readonly late?: number;
    /**
     * A `postgres` or `redis` store ends all connections, idle ones too, and refuses new ones for a while. Committed
     * data stays. Open transactions roll back, and locks, subscriptions and Redis's script cache are lost. Each node
     * notices in a later step, so another may take over a lock before its holder knows.
     */
    readonly outage?: number;
    /**
     * A node freezes while the clock and the other nodes go on. It keeps its memory and connections, and later
     * continues. A call that it has just made does not arrive until then.
     */
    readonly pause?: number;
  };
  /**
   * The virtual time after which no fault begins and no call stays slow, which leaves the code time to make `atUntil`
   * true. A pause that has begun by then can last for another `maxPause`.
   */
  readonly faultsUntil?: number;
  /**
   * The length of the longest pause in milliseconds (default: `until`, half of it with `atUntil`, and an hour without
   * it). `late` moves the clock this far past a time in a store. That ends a lease of which the store has only the
   * start, as in `locked_at`.
   */
  readonly maxPause?: number;
  /**
   * The length of the longest outage: how often it refuses each node (default 3). Attempts at the same instant count
   * once. The search tries every number up to that. It also limits the connection errors that each client gets while a
   * crashed HTTP server restarts.
   */
  readonly refusals?: number;
  /** Checked in every state. It must return `true`, or only assert. */
  readonly always?: (world: ExploredWorld<Stores, Results, Shown> & OperationResults<Operations>) => unknown;
  /** Checked in every state in which nothing is left to do. It must return `true`, or only assert. */
  readonly atEnd?: (world: ExploredWorld<Stores, Results, Shown> & OperationResults<Operations>) => unknown;
  /**
   * Checked at the time `until` in every run, even if its nodes never stop. It must return `true`, or only assert. If a
   * run ends earlier, the clock is moved to `until` for the check.
   */
  readonly atUntil?: (world: ExploredWorld<Stores, Results, Shown> & OperationResults<Operations>) => unknown;
  /** Whether advice fails too, such as that about a fault or a stand-in without an effect (default false). */
  readonly strict?: boolean;
  /** Environment variables of the nodes, in addition to the real ones. `undefined` removes one. */
  readonly env?: { readonly [name: string]: string | undefined };
  /**
   * Packages that are loaded once for all nodes, because they are slow to evaluate or cannot be evaluated twice. Use it
   * when a report suggests it, or for a package that patches Node's own modules. It slows down small searches. Native
   * add-ons, reflect-metadata and the packages of test runners are always shared.
   */
  readonly share?: readonly string[];
  /**
   * Replaces modules that the nodes load. A key is a package, one of Node's modules, or a path. A value is `"noop"` for
   * a module that does nothing, the path of another module, the exports, or a function that returns them, which is
   * called like a node's function. `"real"` turns a built-in stand-in off.
   *
   * Paths are relative to the file that gives the options, and a package need not be installed. Stand-ins do not apply
   * within the packages in `share`. A function is called at the first import after each start, and returns the default
   * export in the property `default`. All nodes share an object, but each gets its own copy of a module. If that module
   * imports the one that it replaces, it gets the original.
   *
   * `"noop"` covers a package's subpaths too. It calls a callback only if that is passed to a method named `send…`,
   * `verify`, `publish`, `upload`, `connect`, `close` or `end`. So it does not suit middleware, or a wrapper such as
   * `tracer.trace(name, work)`.
   *
   * With the built-in stand-ins, pino's transports do not run, and Sentry's `init` does nothing. To inspect Sentry's
   * events, pass `defaultIntegrations: false`, and add a store `http` or a `transport`. OpenTelemetry's spans and
   * contexts work without automatic instrumentation, and its HTTP exporters send to the store `http`, if there is one.
   */
  readonly standIns?: {
    readonly [module: string]:
      | string
      | ((handles: NodeWorld<Stores, Names>, name: string) => unknown)
      | object
      | undefined;
  };
  /** The time at the start (default: 1 January 2030, or the real time if the initial data holds times near it). */
  readonly now?: Date | number | string;
  /**
   * `false` turns off the automatic reductions: ignoring the order of a store's maps and sets, merging the states of
   * database servers, merging the orders of independent requests, sharing stateless packages, and taking shortcuts
   * through polls that find nothing. By default, the last three start when a search gets large, and with `true` at
   * once.
   */
  readonly reduce?: boolean;
  /** Jumps of the clock in milliseconds, for code that reads it without setting a timer. Each counts as `late`. */
  readonly stalls?: readonly number[];
  /** The virtual time in milliseconds after which no timer fires (default: no limit). */
  readonly until?: number;
  /**
   * Whether the calls from one node to one target arrive in order, and so do their answers (default false). A call that
   * has failed, or whose node has crashed, does not hold up later ones, as if the node had reconnected.
   */
  readonly ordered?: boolean;
  /**
   * The values that each call of `Math.random` may return. By default, it returns one seeded sequence. A call in your
   * own code is then a warning. The values do not count as delays.
   */
  readonly random?: readonly number[];
  /** For a node, the data that checks see in place of its result. */
  readonly shows?: {
    readonly [Name in keyof Shown]: (
      result: Name extends keyof Results ? Awaited<Results[Name]> : never,
    ) => Shown[Name];
  };
  /**
   * Whether the states in which a node awaits nothing count as one if it holds the same data (default false). A pass
   * then names this assumption, and a counterexample is confirmed without it. Without it, a node's state is identified
   * by all the inputs that it has received, so a node that serves forever has infinitely many. Its data is everything
   * that its returned value and its timers can reach.
   */
  readonly mergeIdle?: boolean;
  /**
   * A model that every run must follow. Each change of `as` must match one visible step of the model, or one of
   * `sequences`. The model's invariants and step invariants must hold.
   *
   * A step is visible if it changes a variable that `as` returns. Invariants are checked at the start, after each
   * change, and after each hidden step that a change needs, but not in the middle of a sequence. Step invariants are
   * checked for each step that a change matches.
   */
  readonly model?: string | URL | ModelText;
  /**
   * Returns some of the model's variables. Those of a process are in an object under its name. For one instance of the
   * model per order, job or other entity, return a Map from each id to such an object.
   *
   * Keys are strings or numbers. A new key must have the values of an initial state, or be one change away from one. A
   * key in the initial data may start in a later state in which the invariants hold; if `as` leaves variables out, the
   * model must be able to reach that state. A key may disappear in a `terminal` state, or if the model has a step back
   * to the initial values.
   */
  readonly as?: (world: ExploredWorld<Stores, Results, Shown> & OperationResults<Operations>) => object;
  /**
   * The model's parameters that may take larger values to fit a run, such as `["MaxTerm", "MaxLog"]`. Every other
   * number in the model is then a rule. Without this list, a run that exceeds a size is inconclusive. To let a literal
   * range such as `0..3` grow, write it with a parameter.
   */
  readonly grow?: readonly string[];
  /**
   * Sequences of the model's actions that one transaction may perform, such as `[["approve", "pay"]]`. `"add+"` stands
   * for one or more steps of `add`. A sequence lists all visible steps in order, and their guards still apply. An
   * action of a process can be written as `"Worker.add"`.
   */
  readonly sequences?: readonly (readonly string[])[];
  /**
   * Runs only the schedules with at most this many delays (default `"all"`, or 1 with `operations`). Without a delay,
   * requests run one after the other, in reverse order, or in turns. A delay holds one step back while other work goes
   * on. Faults cost no delay. It cannot be combined with `seeds`, and has no effect on `replay`.
   */
  readonly delays?: number | "all";
  /**
   * Samples random runs instead of exploring all: this many, or those with these seeds. With faults, as many runs with
   * placed faults come first. Those have no seed, and a list of seeds omits them. A seed gives the same run only within
   * one release.
   */
  readonly seeds?: number | readonly number[];
  /** Runs only a saved failure: the `replay` property of an error, or a file that `traceOut` wrote. */
  readonly replay?: SavedFailure | string | URL;
  /**
   * Maximum number of states to explore. Without it and `maxTime`, a search ends at 20 million, when the nodes have
   * 100,000 states of their own, or after 2 million steps of their code. A search that reaches any limit is
   * inconclusive.
   */
  readonly maxStates?: number;
  /** Maximum number of steps in one run (default 10,000). Polls that find nothing before `until` do not count. */
  readonly maxDepth?: number;
  /** Time limit in seconds (default: no limit). With `operations`, it is for all pairs together. */
  readonly maxTime?: number;
  /** Memory limit in bytes (default: most of the free memory). */
  readonly maxMemory?: number;
  /** Once aborted, the search stops and the promise rejects with the signal's reason. */
  readonly signal?: AbortSignal;
  /** The name of the code in reports. */
  readonly name?: string;
  /**
   * A file for an HTML report. It is written whatever the verdict, and includes the source files that the trace names.
   */
  readonly html?: string | URL;
  /** A file in which a failure is saved for `replay`. */
  readonly traceOut?: string | URL;
}

/** The result of {@link explore}. */
export type ExploreResult = Extract<ExploreOutcome, { readonly verdict: "holds" }> &
  WithChecks &
  WithSummary &
  WithAcceptedWarnings & {
    /** Set with `operations`. The other fields then sum up its cases. */
    readonly operations?: OperationsOutcome;
  };

/** The error with which {@link explore} rejects, unless its options are invalid. Its message is the whole report. */
export interface ExploreError extends Error, WithChecks {
  /** A search that fails only because of a warning is `inconclusive`. */
  readonly verdict: "violated" | "inconclusive" | "error";
  /** With `operations`, it has the first failure, and all cases in its field `operations`. */
  readonly result: ExploreOutcome & WithChecks & WithSummary & { readonly operations?: OperationsOutcome };
  /** Set for a violation. It can be passed back as an option. */
  readonly replay?: SavedFailure;
}

/**
 * Runs unchanged async code, and searches the orders of its calls, answers and timers, with the given faults. Besides
 * `always` and `atEnd`, it checks for exceptions, unhandled rejections and nodes that wait forever. The result states
 * the bounds and assumptions of the search.
 *
 * The promise rejects with an {@link ExploreError} if a check fails, with a trace, if anything remains undecided, or if
 * there is a warning. Searches in one thread run one after the other, also in concurrent tests.
 *
 * @example
 * test("an order is charged once", () => explore({
 *   stores: { db: new Map(), bank: new Bank() },
 *   nodes: { shop: ({ db, bank }) => new Checkout(db, bank).pay("o1").catch(() => {}) },
 *   faults: { crash: 1, fail: 1 },
 *   always: ({ bank }) => Object.keys(bank.charges).length < 2,
 * }));
 */
export async function explore<
  Stores extends { readonly [name: string]: object } = Record<never, never>,
  Names extends PropertyKey = string,
  Results = unknown,
  Shown = unknown,
  Operations extends PropertyKey = never,
>(options: ExploreOptions<Stores, Names, Results, Shown, Operations>): Promise<ExploreResult> {
  requireNode("`explore`");
  preloadFetchClasses();
  const caller = callerOf(explore);
  // An invalid signal is reported together with the other options.
  const signal = typeof options?.signal?.throwIfAborted === "function" ? options.signal : undefined;
  signal?.throwIfAborted();
  const handler = exploreHandler();
  if (handler) return concludeCall(caller, (await handler(options, caller.file)).record, "") as ExploreResult;
  return recordingCall([options], async () => {
    const explored = await runExploration(options, {
      ...libraryWording(caller, options?.name),
      file: caller.file,
      files: { ...disk, ...files },
      environment: libraryEnvironment(undefined),
    });
    if ("problem" in explored) throw errorAt(caller, printableLines(explored.problem));
    if ("diagnostics" in explored) throw diagnosticsError(caller, explored.diagnostics);
    if (explored.outcome.verdict === "inconclusive") signal?.throwIfAborted();
    return concludeExploration(explored, caller) as ExploreResult;
  });
}
