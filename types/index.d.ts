// Generated from src/index.ts by test/integration/api/declarations.test.ts with UPDATE_DECLARATIONS=1. Do not edit.

/** Options of {@link asyncProcess}. */
export interface AsyncProcessOptions {
  /** The name under which the module exports its `AsyncService` (default: its default export). */
  readonly export?: string;
  /**
   * Whether lock-step merges states in which the service is idle and holds the same data (default `true`). The verdict
   * names this assumption. Otherwise a state is the whole history of its inputs.
   */
  readonly mergeIdle?: boolean;
  /**
   * The number of inputs that lock-step gives a node before it must reach a state that can be merged (default 5). Steps
   * beyond that are cut, and the verdict counts them.
   */
  readonly maxHistory?: number;
  /**
   * The time that `Date.now()` and `performance.now()` count in lock-step, as in `readings`: a clock of the model,
   * `{ clock: "now", unit: 1000 }`, or a list of instants, `{ clock: [0, 5000] }`. By default, only timers move it.
   */
  readonly time?: Extract<Reading, {
    readonly clock: unknown;
  }>;
}
/**
 * Creates a process from an unchanged async class or function, for `lockstep`, `simulate` and clusters. `file` is a
 * JavaScript or TypeScript module that exports an {@link AsyncService}, relative to the calling file. It is loaded in a
 * child process, where timers, clocks and random sources are virtual.
 *
 * Throws if the file does not exist or an option is invalid.
 *
 * @example
 * await lockstep("lock.spec", { Server: asyncProcess("./server.mjs") });
 */
export declare function asyncProcess(file: string | URL, options?: AsyncProcessOptions): Process;
/** Options of {@link check}. They mirror the command line: `maxStates` is `--max-states`. */
export interface CheckOptions extends ModelOptions {
  /** The names of the properties to check (default: all). `deadlock` names the deadlock check. */
  readonly only?: readonly string[];
  /** Whether advice fails the check too (default `false`). */
  readonly strict?: boolean;
  /**
   * Whether to test, after a pass, if the check would have noticed a bug. The result then has `mutation`, and a warning
   * for each weak property. It gets `maxTime` again, and at that limit the result is inconclusive.
   */
  readonly mutate?: boolean;
  /**
   * Integer parameters and finite fault budgets that may take larger values, such as `["MaxTerm", "crash.total"]`. The
   * check then also searches with each raised by one, and takes guided walks with all raised. The result has `growth`.
   * It describes the larger size if that has a violation, and is inconclusive if one is undecided. By default, guided
   * walks follow a pass, with the sizes in `cutBy` and `fullNetworks` raised by one. An empty list turns those off.
   */
  readonly grow?: readonly string[];
  /** Maximum number of states to explore (default: no limit). If it is reached, the result is inconclusive. */
  readonly maxStates?: number;
  /** Maximum search depth, where initial states have depth 1 (default: no limit). */
  readonly maxDepth?: number;
  /** Time limit in seconds (default: no limit). If it is reached, the result is inconclusive. */
  readonly maxTime?: number;
  /** The number of search threads (default: one per CPU core). */
  readonly workers?: number;
  /**
   * Whether to merge states that differ only in the names of interchangeable members. By default, symmetry reduction is
   * used where it is sound and the configuration does not expect a state count.
   */
  readonly symmetry?: "off" | "auto";
  /**
   * `off` disables the removal of dead data and partial-order reduction. By default, both are used on large models
   * where they pay, unless the configuration expects a state count. `auto` removes dead data from the start.
   */
  readonly reduce?: "off" | "auto";
  /**
   * `off` skips the audit, in which the interpreter repeats the engine's work on a sample of states after a pass. If
   * the two disagree, the promise rejects with the state and both results.
   */
  readonly audit?: "off" | "auto";
  /** Whether to take random walks instead of exploring every state. Without a violation, the result is inconclusive. */
  readonly simulate?: boolean;
  /** With `simulate`: whether to steer the walks towards rarely seen states, which finds deeper bugs. */
  readonly guided?: boolean;
  /** With `simulate`: the number of walks (default: 10,000, or 100,000 if guided). */
  readonly walks?: number;
  /** With `simulate`: the maximum number of states in a walk (default: 100, or 200 if guided). */
  readonly depth?: number;
  /** With `simulate`: walks sample a parameter or `pick` whose range has more values (default: 1,024). */
  readonly sampleAbove?: number;
  /** The random seed for the walks or the fingerprints. */
  readonly seed?: number;
  /** Memory limit of the search in bytes (default: 70% of free memory). */
  readonly maxMemory?: number;
  /**
   * A folder to which the search spills when memory is short, and in which it saves checkpoints. A relative path is
   * resolved against the working directory. The promise rejects if another search is using the folder, or if it holds an
   * unfinished search and `resume` is not set. A finished one is kept.
   */
  readonly disk?: string | URL;
  /**
   * Whether to continue the search in `disk` from its last checkpoint. The promise rejects if there is no such search,
   * or if the model or the options have changed, apart from comments, layout, limits and `workers`.
   */
  readonly resume?: boolean;
  /** Seconds between checkpoints (default: so that they take at most a tenth of the time). */
  readonly checkpointEvery?: number;
  /** Cancels the search. The promise then rejects with the signal's reason. */
  readonly signal?: AbortSignal;
}
/** The result of checking one configuration of a model. `check --json` prints the same fields. */
export interface CheckResult extends WithAcceptedWarnings, WithCheckLists, WithSummary {
  readonly model: string;
  readonly config: string;
  /**
   * `holds` exactly if the check passes. `violated`: a property is false, or a scenario or an `expect` clause fails.
   * `error`: the model failed at run time, for example with an index out of range. `inconclusive`: a limit was reached
   * first. `warning`: only a warning fails the check.
   */
  readonly verdict: "holds" | "violated" | "deadlock" | "error" | "assertion" | "inconclusive" | "warning";
  /** The outcome of the search alone. With `--all`, a violation that the file expects is only here. */
  readonly search: "holds" | "violated" | "deadlock" | "error" | "assertion" | "inconclusive";
  /** The name of the violated property, if any. */
  readonly property?: string;
  readonly error?: Diagnostic;
  /** The limit that ended the search early, such as `states`, `depth`, `time`, `memory` or `disk`. */
  readonly limit?: string;
  /** How the search used its folder. Present only with the option `disk`. */
  readonly disk?: {
    /** The largest total size of its files during this call. */
    readonly peakBytes: number;
    /** The number of states in the checkpoint from which it continued, if any. */
    readonly resumedFrom?: number;
    /** The number of states in its last checkpoint, if any. */
    readonly savedStates?: number;
    /** True if it started again, because another version of Lockstep wrote the checkpoint. */
    readonly restarted?: boolean;
    /** The folder of the stored search beside which it started, if any. That search is unchanged. */
    readonly keptFolder?: string;
    /** The I/O error that stopped it, such as a full disk. */
    readonly error?: string;
  };
  /** The bounds within which the verdict holds, such as `Clients=2, crash ≤ 1`. */
  readonly within: string;
  /** The bounds that cut steps, starting with the one that cut the most. Absent if none did, or after random walks. */
  readonly cutBy?: readonly {
    /** A parameter with its value, such as `MaxTerm = 2`, or else the source text and line of the bound. */
    readonly bound: string;
    /** The names of the parameters that set the bound. */
    readonly parameters: readonly string[];
    readonly steps: number;
  }[];
  /** The networks whose `overflow drop` or `block` affected a send, or that refused a duplicate. Absent if none did, or after a violation of safety or random walks. */
  readonly fullNetworks?: readonly {
    /** The parameter that sets the capacity, with its value, such as `InFlight = 2`, or else the network's text and line. */
    readonly bound: string;
    /** The names of the parameters that set the capacity. */
    readonly parameters: readonly string[];
    /** `error` stands for a network without an `overflow` clause, whose capacity refused a duplicate. */
    readonly overflow: "drop" | "block" | "error";
    /** The position among the model's networks, from 1. */
    readonly network: number;
  }[];
  /** The names of the model's other configurations, which this call did not check. Absent if there are none. */
  readonly otherConfigurations?: readonly string[];
  /** The names of the model's proofs, which only `prove` runs. Absent if there are none. */
  readonly proofsNotRun?: readonly string[];
  /** The invariants that no state can violate with these parameters, so that the pass does not test them. Absent if none is known. */
  readonly cannotFail?: readonly string[];
  /** The properties that hold only because they never apply with these settings. Absent if there are none. */
  readonly vacuous?: readonly string[];
  /** The wholes that `isQuorum(S)` has inferred for computed sets of integers. Absent if there are none. */
  readonly inferredQuorums?: readonly InferredQuorum[];
  readonly states: number;
  /** Present if the counts are of states without dead data: the variables and messages to which that applies. */
  readonly reduced?: {
    readonly variables: readonly string[];
    readonly messages: readonly string[];
  };
  /** Present if partial-order reduction gave the result. The counts are then the sums over its searches. */
  readonly partialOrder?: {
    readonly searches: number;
  };
  /**
   * Present if a large search stopped at a limit: why partial-order reduction gave up, or was not tried. A search that
   * goes beyond `nextAttemptAt` states would try it.
   */
  readonly partialOrderUnused?: {
    readonly tried: boolean;
    readonly reason: string;
    readonly nextAttemptAt?: number;
  };
  /**
   * The numbers of sampled states in which the interpreter agreed with the search, and with the state graph of temporal
   * properties. `skippedClaims` names the `reachable` claims that were too large for it. `off` is true with
   * `audit: "off"`. Otherwise, present only after a complete search by the engine.
   */
  readonly audit?: {
    readonly states: number;
    readonly graphStates?: number;
    readonly skippedClaims?: readonly string[];
    readonly off?: boolean;
  };
  readonly transitions: number;
  readonly depth: number;
  readonly seconds: number;
  readonly properties: readonly {
    readonly name: string;
    readonly kind: string;
    readonly verdict: "holds" | "violated" | "unreached" | "unknown" | "skipped";
    /** For a claim of progress: the steps without fairness that a bound cut while it was open. It holds if they stop. */
    readonly ifStops?: readonly string[];
    /** For a `possible` claim that holds, or a `reachable` claim that `only` names: a trace that satisfies it. */
    readonly witness?: ModelTrace;
  }[];
  /** The results of the model's scenarios (`run` declarations). */
  readonly runs: readonly ScenarioResult[];
  /** Present if the search was inconclusive, and the counterexample is from a scenario: the name of that. */
  readonly fromScenario?: string;
  /** The warnings, advice and notes, such as those about properties that hold vacuously. */
  readonly warnings: readonly Diagnostic[];
  /** A counterexample, if the verdict is a failure that has one. */
  readonly trace?: ModelTrace;
  /** False if a shorter trace may exist, as after walks. Otherwise absent. */
  readonly shortest?: boolean;
  /**
   * A violation that guided walks found only in a smaller configuration. It does not affect the verdict. To get its
   * trace, call `check` without `simulate`, with these values added to `set`, and with this `only`.
   */
  readonly smaller?: {
    /** Absent for a failed assertion. */
    readonly property?: string;
    readonly set: Readonly<Record<string, number>>;
    readonly only: readonly string[];
  };
  /** Present if a limit stopped the search: the number of states that were found but not expanded. */
  readonly queue?: number;
  /** With `mutate`, after a pass: the weak properties, and what the check makes of each edit of the model. */
  readonly mutation?: MutationResult;
  /** With `grow`, unless the configuration itself fails, or after a violation beyond the bounds: the outcome at each size. */
  readonly growth?: GrowthResult;
  /** Present if guided walks have gone beyond the bounds of a pass, and found no violation: their sizes and number. */
  readonly beyondBounds?: {
    readonly set: Readonly<Record<string, number>>;
    readonly walks: number;
    /** The properties and assertions that they have left out at some of these sizes. */
    readonly except?: readonly string[];
  };
  /**
   * The failure report as the command line prints it. It is empty if and only if the command line would exit with 0.
   */
  readonly report: string;
}
/**
 * Explores every reachable state of a model and checks its properties.
 *
 * `model` is a path, a file URL or the model's text. A relative path is resolved against the calling file's folder,
 * then against the working directory.
 *
 * The promise rejects exactly when the command fails. After a violation, a limit or a warning, the error's message is
 * the report, and `error.result` is the result. If the model or the options are invalid, the error has a `diagnostics`
 * array instead.
 *
 * @example
 * await check("lock.spec", { set: { Clients: 3 } });
 */
export declare function check(model: string | URL | ModelText, options?: CheckOptions): Promise<CheckResult>;
/** The lists on the results and errors of checks of code. */
export interface WithChecks extends WithCheckLists {
}
/** Options of {@link conform}. */
export interface ConformOptions extends Pick<ModelOptions, "set"> {
  /** How the log relates to the model. Unless it has `read`, the log must be in Lockstep's log format. */
  readonly mapping?: Mapping;
  /** The parameters that may take larger values to fit the log. It replaces the `grow` of the mapping and the header. */
  readonly grow?: readonly string[];
  /** With `read`, the number of steps to try for one key (default 50,000); otherwise of search nodes (1,000,000). */
  readonly maxStates?: number;
  /** Time limit in seconds (default: no limit). Failures that were found before it are kept. */
  readonly maxTime?: number;
  /** The maximum number of missing events to guess in one gap (default 8). */
  readonly gap?: number;
  /** Whether advice fails the check too. */
  readonly strict?: boolean;
  /** Cancels the check until its search begins. The promise then rejects with the signal's reason. */
  readonly signal?: AbortSignal;
}
/** The result of {@link conform}. `conform --json` prints the same fields. */
export interface ConformResult extends WithAcceptedWarnings, WithCheckLists, WithSummary {
  readonly model: string;
  /**
   * `rejected`: the model cannot explain an event, or a key does not finish. `violated`: it can, but an invariant or
   * assertion fails. `unknown`: a limit was reached, part of the log was not checked, or there is a warning.
   * `damaged`: a log in Lockstep's format is partly unreadable.
   */
  readonly verdict: "accepted" | "rejected" | "violated" | "unknown" | "damaged";
  readonly events: number;
  /** Present if the mapping has `read`, and all logs were read. */
  readonly keys?: KeyTotals;
  /** The failing keys by cause, largest group first. This and the other lists of keys are empty without `read`. */
  readonly failures: readonly KeyFailures[];
  readonly undecided: readonly {
    readonly reason: string;
    readonly keys: readonly string[];
  }[];
  /** The keys that the mapping's `window` or `lost` excuses. */
  readonly unchecked: readonly {
    readonly reason: string;
    readonly keys: readonly string[];
  }[];
  /** The conforming keys that have not reached a `terminal` state. */
  readonly unfinished: readonly string[];
  /** The faults that the log needs, although no line shows them. The mapping's `loggedFaults` must allow them. */
  readonly assumedFaults: readonly AssumedFaultItem[];
  /** The keys that conform only in another order than that of their times and lines. See the mapping's `ordered`. */
  readonly reorderedKeys: readonly string[];
  /** The keys that conform only if their identical lines are copies. The mapping's `repeats` must allow that. */
  readonly assumedCopies: readonly string[];
  /** The conforming keys in which different lines have the same version, and at most one is a change. */
  readonly sharedVersions: readonly string[];
  /** The actions of the model that the log never took. */
  readonly neverTaken: readonly string[];
  /** The arguments that no event supplied, as in `refund(cents)`. Absent if there are none. */
  readonly omittedArguments?: readonly string[];
  /** The warnings, advice and notes that are not accepted. Absent if there are none. */
  readonly warnings?: readonly LogWarningItem[];
  /** The report as the command line prints it. It is empty for a pass. */
  readonly report: string;
}
/**
 * Checks that one or more logs are behaviours of a model. `model` is found as by `check`.
 *
 * The promise rejects exactly when the command fails. The error's message is the report, and its `result` has the
 * details. If the model, the mapping or the options are invalid, or a log cannot be opened, it has `diagnostics` instead.
 *
 * @example
 * await conform("order.spec", ["a.log", "b.log"], { mapping });
 */
export declare function conform(model: string | URL | ModelText, logs: LogSource | readonly LogSource[], options?: ConformOptions): Promise<ConformResult>;
/**
 * A log: a path relative to the working directory, a file URL, its text, or its lines as strings or records. `file`
 * names a log in memory in the report.
 */
export type LogSource = string | URL | {
  readonly file?: string;
  readonly text: string;
} | {
  readonly file?: string;
  readonly lines: readonly (string | object)[];
};
/**
 * By table, the rows in the order of the primary key. A table outside `public` is named `schema.table`. Values are
 * those of `to_json`, so a timestamp is a string. So is an integer beyond 2⁵³.
 */
export type PostgresData = Record<string, any[]>;
/** Options of {@link postgres}. */
export interface PostgresOptions extends ServerOptions {
  /**
   * Where a request that writes pauses, so that others can overlap with it: before it commits (`"commits"`, the
   * default), also before each writing statement and after each row (`"rows"`), or nowhere (`"none"`), which misses
   * common races. The default finds races of `NOT EXISTS`, `max(id) + 1`, `CREATE TABLE IF NOT EXISTS` and checks in
   * functions and triggers, and a missing retry after error 40001. `"rows"` costs more with each row, so use two or
   * three. With `delays`, a pause counts as one delay.
   */
  readonly overlap?: "commits" | "rows" | "none";
  /**
   * The database's collation, such as `"en_US.UTF-8"` or the ICU locale `"de-DE"`. The default, C, sorts text by its
   * bytes. If the operating system lacks the locale, ICU's is used, which may sort punctuation differently.
   */
  readonly collation?: string;
}
/**
 * Creates a PostgreSQL database for `explore`, on a server that runs in a temporary folder until the process ends.
 *
 * `now()` is the virtual time plus a few microseconds, which increase from one transaction to the next. If your code
 * compares such a time with `new Date()`, the search runs twice: with requests that take no time, and that take 1 ms.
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
export declare function postgres<Data = PostgresData>(options?: PostgresOptions): Promise<ServerStore<Data>>;
/**
 * By key, the value: a string, an object for a hash, an array for a list, a sorted array for a set, `{ member: score }`
 * for a sorted set, or `[{ id, fields }]` for a stream. A score is a number, `"inf"` or `"-inf"`. Bytes that are not
 * UTF-8 are in hexadecimal, after `\x`. A missing or expired key is `undefined`, and a key in database 2 is named
 * `db2/key`.
 */
export type RedisData = Record<string, any>;
/** Options of {@link redis}. */
export interface RedisOptions extends ServerOptions {
  /** Whether `SCAN` and its relatives return `COUNT` items at a time (`"pages"`, the default), or all at once (`"whole"`). */
  readonly scans?: "pages" | "whole";
}
/** Like {@link postgres}, for Redis or Valkey. */
export declare function redis<Data = RedisData>(options?: RedisOptions): Promise<ServerStore<Data>>;
/** Options of {@link postgres} and {@link redis}. */
export interface ServerOptions {
  /**
   * Creates the initial data, once. It is SQL (for Redis, one command per line), or a function that gets the store's
   * URL and does real I/O. While the function runs, `DATABASE_URL` or `REDIS_URL` and their relatives point at the
   * store, and neither it nor the Node programs that it starts can connect elsewhere. Other programs need `allow`,
   * except clients such as `psql`.
   *
   * SQL can be the output of `pg_dump --no-owner --no-acl`. Redis commands are quoted as in redis-cli, and a line that
   * starts with `#` is a comment.
   *
   * The variables include `DIRECT_URL`, `POSTGRES_URL`, `PGHOST`, `DB_HOST`, `REDIS_HOST`, and any other that holds
   * such a URL, in the environment or in a `.env` file. Those for the other kind of server name a host that does not
   * exist, so a seed script cannot flush your real cache. A program's HTTP request, such as a check for updates, only
   * gets an error. The function may connect to the `url` of a store of the other kind, and to a second store of its own
   * kind if that has a `setup` function too.
   *
   * Shell text may use Node programs, database clients, esbuild, and common utilities such as `cat`. It is refused if
   * it has any other command, or if its commands are not evident, as with `eval` or `$TOOL migrate`. `psql` does not
   * read `~/.psqlrc`.
   *
   * Await every query. After the function has returned, the guard keeps blocking your existing connections until the
   * function's promises have settled. That misses a query that takes a callback, and a connection that a pool opens
   * later. If the function has opened a connection of its own, only those of yours stay blocked that have sent
   * something during it.
   */
  readonly setup?: string | ((url: string) => unknown);
  /**
   * Exempts addresses (`host:port`), programs and scripts from the guard of `setup`. Each refusal prints its entry.
   * What an entry names runs unchecked, and so does every native program that it starts.
   */
  readonly allow?: readonly string[];
  /** The folder of the server's programs (default: PATH, and the folders of conda, Debian and Homebrew). */
  readonly bin?: string;
  /**
   * Whether every order of statements is run, without merging states that look alike (default false). It is much
   * slower. Merging can hide a bug that depends on the order of index entries, such as which of two rows with equal
   * priority `ORDER BY priority LIMIT 1` returns.
   */
  readonly exact?: boolean;
  /** The server's time during `setup`, and the default for the option `now` of `explore` (default: 1 January 2030). */
  readonly now?: Date | number | string;
}
/**
 * A private server. Nodes connect to it with their own clients, and conditions see its committed `Data`. In a node,
 * localhost:5432 and localhost:6379 lead to it too, if it is the only store of its kind. No password is needed there,
 * but a client of PostgreSQL must use its `database` and `user`. A client in a node may insist on TLS, but `setup` may
 * not. Between searches, `url` accepts real connections.
 */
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
/** An error or a warning about a model. Lines and columns start at 1. */
export interface Diagnostic {
  /** The rule id. `npx lockstep explain RULE` describes it. */
  readonly rule: string;
  readonly message: string;
  /** Absent for an error. A `warning` fails the check, `advice` fails only a strict one, and a `note` never does. */
  readonly severity?: "warning" | "advice" | "note";
  /** For a warning: the line that accepts it. */
  readonly accept?: string;
  readonly file?: string;
  readonly line?: number;
  readonly column?: number;
  readonly endLine?: number;
  readonly endColumn?: number;
  readonly expected?: string;
  readonly found?: string;
  readonly hint?: string;
  /** An automatic fix, if one is known. */
  readonly fix?: {
    readonly title: string;
    readonly edits: readonly Readonly<Record<"file" | "oldText" | "newText", string> & Record<"line" | "column" | "endLine" | "endColumn", number>>[];
  };
}
/** The argument of `always`, `atEnd`, `atUntil` and `as`: each store, and what each node has returned since its last start. */
export type ExploredWorld<Stores, Results, Shown = unknown> = {
  readonly [Name in keyof Stores]: ViewOf<Stores[Name]>;
} & {
  readonly [Name in keyof Results]: (Name extends keyof Shown ? Shown[Name] : Awaited<Results[Name]>) | undefined;
};
/** The error with which {@link explore} rejects, unless its options are invalid. Its message is the whole report. */
export interface ExploreError extends Error, WithChecks {
  /** A search that fails only because of a warning is `inconclusive`. */
  readonly verdict: "violated" | "inconclusive" | "error";
  /** With `operations`, it has the first failure, and all cases in its field `operations`. */
  readonly result: ExploreOutcome & WithChecks & WithSummary & {
    readonly operations?: OperationsOutcome;
  };
  /** Set for a violation. It can be passed back as an option. */
  readonly replay?: SavedFailure;
}
/** Options of {@link explore}. */
export interface ExploreOptions<Stores, Names extends PropertyKey, Results, Shown = unknown, Operations extends PropertyKey = never> extends Pick<ModelOptions, "config" | "set"> {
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
  readonly nodes: {
    readonly [Name in Names]: unknown;
  } & {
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
  readonly operations?: {
    readonly [Name in Operations]: unknown;
  } & {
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
  readonly env?: {
    readonly [name: string]: string | undefined;
  };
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
    readonly [module: string]: string | ((handles: NodeWorld<Stores, Names>, name: string) => unknown) | object | undefined;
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
    readonly [Name in keyof Shown]: (result: Name extends keyof Results ? Awaited<Results[Name]> : never) => Shown[Name];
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
export type ExploreResult = Extract<ExploreOutcome, {
  readonly verdict: "holds";
}> & WithChecks & WithSummary & WithAcceptedWarnings & {
  /** Set with `operations`. The other fields then sum up its cases. */
  readonly operations?: OperationsOutcome;
};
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
export declare function explore<Stores extends {
  readonly [name: string]: object;
} = Record<never, never>, Names extends PropertyKey = string, Results = unknown, Shown = unknown, Operations extends PropertyKey = never>(options: ExploreOptions<Stores, Names, Results, Shown, Operations>): Promise<ExploreResult>;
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
export type Load = <Module = any>(specifier: string | URL, options?: {
  readonly main?: boolean;
}) => Module;
/** The handles that a node gets. Other nodes are untyped, because their types would depend on this one. */
export type NodeHandles<Stores, Names extends PropertyKey = never> = {
  readonly [Name in keyof Stores]: Remote<StoreOf<Stores[Name]>>;
} & {
  readonly [Name in Names]: any;
};
/** The argument of a node's function: the handles with their namespaces, and `load` unless a handle has that name. */
export type NodeWorld<Stores, Names extends PropertyKey = never> = NodeHandles<Stores, Names> & {
  readonly [Name in keyof Stores]: Stores[Name] extends ServerStore<unknown> ? Stores[Name] : Namespaces<StoreOf<Stores[Name]>>;
} & Omit<{
  readonly load: Load;
}, keyof Stores | Names>;
/** A store as a node sees it: only its methods, each of which returns a promise. */
export type Remote<Store> = {
  readonly [Name in keyof Store as Name extends string ? Store[Name] extends (...args: never[]) => unknown ? Name : never : never]: Store[Name] extends (...args: infer Args) => infer Result ? (...args: Args) => Promise<RemoteResult<Awaited<Result>, Store>> : never;
};
/**
 * A model that can be executed step by step. Its states are plain data, which can be stored, compared and serialized.
 */
export interface LoadedModel {
  readonly name: string;
  readonly config: string;
  /** Returns the initial states. */
  start(): readonly ModelState[];
  /**
   * Returns every step that is enabled in `state`, except those that would exceed a bound of the model. A step that ends
   * in a model error or a failed assertion has no next state, so it is omitted too, with one warning for each place.
   */
  steps(state: ModelState): readonly ModelStep[];
  /**
   * Matches an event against the model. `next` lists the states that the event can lead to from `state`; fields that
   * the event omits match anything. If `next` is empty, `why` has one line per reason: a guard that is false, with its
   * values, or how the closest step differs.
   */
  explain(state: ModelState, event: ModelEvent): {
    readonly next: readonly ModelState[];
    readonly why: readonly string[];
  };
}
/** Options of {@link load}. */
export interface LoadOptions extends ModelOptions {
  /** Once aborted, `load` rejects and `start`, `steps` and `explain` throw, all with the signal's reason. */
  readonly signal?: AbortSignal;
}
/**
 * Loads a model so that a program can step through its states. Paths are resolved, and an invalid model rejects, as for
 * {@link check}.
 *
 * @example
 * const lock = await load("lock.spec");
 * const [start] = lock.start();
 * for (const { node, action, next } of lock.steps(start)) console.log(node, action, next.messages);
 */
export declare function load(model: string | URL | ModelText, options?: LoadOptions): Promise<LoadedModel>;
/**
 * The result of {@link lockstep}. With several searches, the counts are sums, and `never` holds for all of them.
 */
export interface LockstepResult extends Report, SearchExtent, WithChecks, WithAcceptedWarnings, WithSummary {
  /** `holds` exactly if the check passes. `inconclusive` includes a warning. `error`: the code cannot be checked. */
  readonly verdict: "holds" | "violated" | "inconclusive" | "error";
  /** The values that the searches tried for each of the code's `readings`. Absent if it has none. */
  readonly readings?: readonly ReadingDomain[];
  /** What the check of a `system` has covered; with several searches, the first. The result's own `pairs` then counts positions. */
  readonly system?: SystemCoverage;
  /** The statistics of each named search, if any ran. */
  readonly searches?: {
    readonly [name: string]: Report & SearchExtent;
  };
}
/**
 * Checks that an implementation conforms to a model, by exploring every state that the two can reach together. The code
 * implements its processes. The model supplies the network, the faults, and every process type that has no code. A
 * definition with `system` is tested instead, by tours of the model.
 *
 * The promise rejects exactly when `check compare` fails: if the code takes a step that the model does not allow, if
 * anything remains undecided, or if there is a warning. The error's message shows a shortest counterexample, and its
 * `replay` property can be passed back as an option, together with its `search` property. The error has the `result`,
 * and both list the verdict of each check in `checks`. If a bound may have kept the code from doing all that the model
 * does, the error's `raise` property names it.
 *
 * @param of A model file or a whole protocol. A relative path is resolved against the calling file's folder, then the
 * folders above it, then the working directory.
 * @param processes The implementation of each process type. These override the protocol's own.
 * @param options These override the protocol's own.
 * @example
 * test("the server conforms to its model", () => lockstep("lock.spec", { Server: server }));
 */
export declare function lockstep<Kinds = UntypedKinds>(of: string | URL | Model<Kinds> | Protocol<Kinds> | SystemDefinition | ProgramSystemDefinition, processes?: ProcessesOf<NoInfer<Kinds>>, options?: Options): Promise<LockstepResult>;
/** How far a lock-step search got within its bounds. */
export interface SearchExtent {
  /** The bounds that cut steps, starting with the one that cut the most. Their `steps` add up to `cut`. */
  readonly cutBy: readonly {
    /** A parameter with its value, such as `MaxTerm = 2`, or else the source text and line of the bound. */
    readonly bound: string;
    /** The names of the parameters or fault budgets that set the bound. */
    readonly parameters: readonly string[];
    readonly steps: number;
  }[];
  /** The networks whose `overflow drop` or `block` affected a send, or that refused a duplicate. Absent if none did. */
  readonly fullNetworks?: readonly {
    /** The parameter that sets the capacity, with its value, such as `InFlight = 2`, or else the network's text and line. */
    readonly bound: string;
    /** The names of the parameters that set the capacity. */
    readonly parameters: readonly string[];
    /** `error` stands for a network without an `overflow` clause, whose capacity refused a duplicate. */
    readonly overflow: "drop" | "block" | "error";
    /** The position among the model's networks, from 1. */
    readonly network: number;
  }[];
  /**
   * The model's `reachable` claims, by whether the code reached them. A claim that reads ghosts or uses `old` may remain
   * undecided. Absent for a replay, and if a violation or a limit stopped the search.
   */
  readonly reachable?: {
    readonly reached: readonly string[];
    readonly unreached: readonly string[];
    readonly undecided: readonly string[];
  };
}
/** A model given as text. `file` names it in messages, and `use` paths are relative to it. */
export interface ModelText {
  readonly file: string;
  readonly text: string;
}
/**
 * Creates a process that is implemented by an external program, in any language. The program reads one line of JSON per
 * call and answers with one line of JSON.
 *
 * It runs in the calling file's folder. The command is not passed to a shell: spaces separate arguments, and single or
 * double quotes group them. Throws if the command cannot be split into a program and its arguments.
 *
 * @example
 * await lockstep("lock.spec", { Server: program("python3 server.py") });
 */
export declare function program(command: string): Process;
/** Options of {@link prove}. They mirror the command line. */
export interface ProveOptions extends Omit<ModelOptions, "set"> {
  /** The name of a `proof` or `check` declaration (default: the default `proof`, or else the default `check`). */
  readonly config?: string;
  /** Fixes parameters and overrides fault budgets, such as `{ Clients: 3, "crash.total": "any" }`. */
  readonly set?: ModelOptions["set"];
  /**
   * The names of the properties, lemmas and loop invariants to prove, `deadlock` or `noModelError` (default: the claims of
   * the configuration).
   */
  readonly only?: readonly string[];
  /** Whether advice fails the proof too (default `false`). */
  readonly strict?: boolean;
  /** Tries only the steps of these actions, so that no claim is proved. */
  readonly action?: readonly string[];
  /** Multiplies the solver's resource limit for each query, and the budget for finding lemmas (default: 1). */
  readonly effort?: number;
  /** Whether to search for lemmas if the induction fails (default: true). The result has them in `lemmaSearch`. */
  readonly search?: boolean;
  /**
   * Whether to write the proof beside the model (default `false`): as `NAME-proof.spec`, or as `NAME-partial.spec` if
   * claims stay open or `signal` cancels it. The promise rejects if a complete proof cannot be saved.
   */
  readonly save?: boolean;
  /** Time limit in seconds (default: no limit). If it is reached, the verdict is `not proved`. */
  readonly maxTime?: number;
  /** The random seed for the solver and the searches (default: 0). */
  readonly seed?: number;
  /** A native Z3 program to run instead of the packaged solver. */
  readonly z3?: string;
  /** A folder to which each obligation is written as an SMT-LIB file. */
  readonly smt2?: string;
  /** Cancels the proof. The promise then rejects with the signal's reason. */
  readonly signal?: AbortSignal;
}
/** The result of one proof. `prove --json` prints the same fields. */
export interface ProveResult extends ProofSummary, WithAcceptedWarnings, WithCheckLists, WithSummary {
  /** The warnings, advice and notes about the model and its settings. Absent if there are none. */
  readonly warnings?: readonly Diagnostic[];
  /** With `save`: the path of the complete proof. */
  readonly saved?: string;
  /** With `save`: the path of the partial proof. Add lemmas to it, and prove it with `search: false` and `save`. */
  readonly savedPartial?: string;
  /** For `violated` and `error`: a run from an initial state. */
  readonly trace?: ModelTrace;
  /** The failure report as the command line prints it. It is empty if and only if the proof passes. */
  readonly report: string;
}
/**
 * Proves a model's invariants, step invariants and refinements, and the absence of model errors, for all sizes. It also
 * proves temporal properties and the absence of deadlocks, if `proves` or the option `only` names them. It includes
 * the default check, up to a fixed number of states.
 *
 * `model` is a path, a file URL or the model's text, as for `check`. The promise rejects exactly when the command would
 * fail. The error then has the report as its message, and the result in `result`. If the model or the options are
 * invalid, or if there is no solver, it has `diagnostics` instead.
 *
 * @example
 * const { scope } = await prove("lock-proof.spec");
 */
export declare function prove(model: string | URL | ModelText, options?: ProveOptions): Promise<ProveResult>;
/**
 * Lets Lockstep own a server in any language. Spread the result into a `system`. Each run starts the command with an empty
 * folder and a free port, and waits until that accepts connections. The model's crashes, restarts and pauses then need no
 * handlers, and a call that one of them breaks has an unknown outcome. No process or file outlives the check.
 *
 * The command runs in the calling file's folder, without a shell. `$PORT`, `$PEER_PORT`, `$FOLDER`, `$NAME` and the model's
 * parameters are replaced in it, and the first three are in its environment too. Throws if an argument is invalid.
 *
 * @example
 * const system = {
 *   ...server("node store.mjs --port $PORT --data $FOLDER"),
 *   actions: { put: ({ url }, { value }) => fetch(`${url}/${value}`, { method: "PUT" }) },
 *   shows: async ({ url }) => (await fetch(url)).json(),
 * };
 */
export declare function server<Client = undefined, Instance = RunningServer<Client>>(command: ServerCommand, options?: OwnedServerOptions<Client, Instance>): Pick<System<Instance>, "start">;
/** Statistics of the runs at one cluster size. */
export interface SimulatedSize {
  /** The parameters and fault budgets that differ from the protocol's own size. */
  readonly set: NonNullable<Options["set"]>;
  readonly runs: number;
  readonly steps: number;
  readonly operations: number;
  /** The seeds of the runs that were validated against the model. */
  readonly validated: readonly number[];
  /** Why the size could not be run. */
  readonly skipped?: string;
}
/** Options of {@link simulate}. */
export interface SimulateOptions extends Pick<Options, "config" | "set" | "grow" | "signal" | "maxTime" | "strict" | "accept" | "continue"> {
  /**
   * The number of runs at the protocol's own size, one per seed (default: 100, or as many as `maxTime` allows). Other
   * cluster sizes get fewer.
   */
  readonly seeds?: number;
  /** The seed of the first run (default 1). Later runs count up. With `seeds: 1`, no other size is run. */
  readonly seed?: number;
  /** Replaces the protocol's `sizes`. With `[]`, only its own size is run. */
  readonly sizes?: Protocol["sizes"];
  /** Which runs to validate against the model (default: a sample, or the whole run if there is only one). */
  readonly validate?: "sample" | "all" | "none";
}
/** The result of {@link simulate}. `runs`, `steps` and `operations` cover the protocol's own size. */
export interface SimulateResult extends Assumptions, WithAcceptedWarnings, WithSummary {
  /** `holds` exactly if the simulation passes, which is only a sample. The others are those of `lockstep`. */
  readonly verdict: "holds" | "violated" | "inconclusive" | "error";
  readonly runs: number;
  /** The total number of calls into the implementation. */
  readonly steps: number;
  /** The total number of client operations. */
  readonly operations: number;
  /** Every cluster size, starting with the protocol's own. */
  readonly sizes?: readonly SimulatedSize[];
  /** The model's actions that no run took, such as `Server.on Join`. Absent if no run was validated against the model. */
  readonly neverTaken?: readonly string[];
  /** The limits of the model that have cut a run short. */
  readonly cutBy?: readonly {
    readonly bound: string;
  }[];
  /** What the walks of a `system` have covered at the last size. */
  readonly system?: SystemCoverage;
  /** The warnings, advice and notes. A simulation that passes has no warning. Absent if there were none. */
  readonly warnings?: readonly CodeWarning[];
}
/**
 * Simulates a protocol: runs all its nodes and clients in virtual time, with the faults that its model declares, once
 * per seed. It also runs other cluster sizes, and validates a sample of the runs against the model. `options.set`
 * overrides the parameters in the protocol's `runs` and `sizes`.
 *
 * The promise rejects exactly when `check simulate` fails: with the first failing run, shrunk as far as possible, if
 * anything remains undecided, or if there is a warning. The error has the `result`, and both list the verdict of each
 * check in `checks`.
 *
 * @example
 * test("the lock survives faults", () => simulate(protocol, { seeds: 1000 }));
 */
export declare function simulate(protocol: Protocol | SystemDefinition | ProgramSystemDefinition, options?: SimulateOptions): Promise<SimulateResult & WithChecks>;
/** Simulates a protocol. This signature comes last, so that `Parameters<typeof simulate>[0]` is `Protocol`. */
export declare function simulate(protocol: Protocol, options?: SimulateOptions): Promise<SimulateResult & WithChecks>;
/** A state of a model as plain data: numbers, strings, arrays and objects, encoded as in logs. */
export interface ModelState {
  /** The model's global variables, including the counters of its fault budgets. */
  readonly variables: Variables;
  /** The variables of each process, by process name. */
  readonly nodes: {
    readonly [name: string]: Variables;
  };
  /** The messages in flight, with one entry per copy. Messages in a queue appear in order. */
  readonly messages: readonly MessageView[];
}
/** One step of a model, with the field names of a log event. */
export interface ModelStep {
  /** The process that takes the step. Absent for steps of the network or the clock. */
  readonly node?: string;
  /** The name of the action, such as `timeout`, `on Vote`, `crash`, `loss` or `tick`. */
  readonly action: string;
  readonly args: Variables;
  readonly msg: {
    readonly received?: MessageView;
    readonly lost?: MessageView;
    readonly duplicated?: MessageView;
    readonly sent: readonly MessageView[];
  };
  /** The state after the step. */
  readonly next: ModelState;
}
/** An execution of a model: an initial state and a sequence of steps. */
export interface ModelTrace {
  readonly start: ModelState;
  readonly steps: readonly ModelStep[];
  /** For a lasso: the last step returns to the state reached after this many steps, and the loop repeats forever. */
  readonly loop?: number;
}
/** What a {@link Workload} yields: a request and a timeout. Without `request`, the client only waits for a message. */
export interface Ask {
  readonly to?: string;
  readonly request?: {
    readonly type: string;
  };
  /** How long to wait for a response, in milliseconds. */
  readonly within: number;
}
/**
 * One call of `step` or `recover`, with its result, as passed to the rules of a `contract`. A call of `recover` has no
 * `input`.
 */
export interface Call {
  readonly me: NodeContext;
  readonly before?: any;
  readonly input?: any;
  readonly steps: readonly Step[];
  readonly after: any;
}
/**
 * The data that a protocol transfers in one message, such as a history or a snapshot. A cluster measures it after each
 * step, and discards the step of a client's request if that would make it too large.
 *
 * @example
 * const capacity: Capacity = { data: ({ history }) => ({ "the history": history }), timeouts: ["election"] };
 */
export interface Capacity {
  /**
   * The contents of each such message, under the name that warnings use, or `undefined` if this node has none. Return
   * parts of the state rather than copies, because only what has changed is measured again.
   */
  data(state: any, me: NodeContext): {
    readonly [name: string]: unknown;
  } | undefined;
  /**
   * For a node that accepts requests whose data other nodes hold: what it has accepted, but they may not have yet. A
   * node with a large backlog may ignore a request, so its clients must retry.
   */
  backlog?(state: any, me: NodeContext): unknown;
  /** Whether a request may grow the data to 1.5 times the limit, such as a read that goes through the log. */
  mayUseReserve?(request: any, state: any): boolean;
  /** The `waits` that must outlast a transfer. Each gets 250 ms longer for every MiB of data after the first. */
  readonly timeouts?: readonly string[];
  /** How to shrink the data, for the warning and the refusal: "delete keys". */
  readonly remedy?: string;
}
/** The client that runs a {@link Workload}. */
export interface Client {
  /** The client's name. It changes after an operation whose outcome is unknown. */
  readonly name: string;
  /** The sequence number of the current operation under this name, starting at 1. */
  readonly operation: number;
  /** The names of all nodes, by process type. */
  readonly nodes: {
    readonly [kind: string]: readonly string[];
  };
  /** The values of the model's parameters. */
  readonly parameters: NodeContext["parameters"];
  /** Returns a random number in [0, 1), determined by the seed of a simulated run. */
  readonly random: () => number;
  /** What the client remembers between its operations, such as the leader. It starts empty; assign to its fields. */
  readonly memory: {
    [name: string]: any;
  };
  /** Whether this is a simulation, in which a workload may add disturbances that a real user would not want. */
  readonly isSimulated?: boolean;
  /**
   * Ends the operation without a result, like returning `undefined`, and gives the shell a reason to print, such as a
   * refusal. Lockstep always provides it; a client that a test builds may omit it.
   */
  fail?(message: string): never;
}
/**
 * A shell command that a protocol defines.
 *
 * @example
 * const where: Command = {
 *   usage: "where KEY",
 *   help: "print the node that owns a key",
 *   *run([key]) {
 *     const response = yield { to: "controller", request: { type: "locate", key }, within: 2000 };
 *     return response?.owner;
 *   },
 * };
 */
export interface Command {
  /**
   * The command's name and arguments, such as `submit JOB FILE [OUTPUT]` or `send NODE TEXT...`. The shell rejects a
   * call with the wrong number of words.
   */
  readonly usage: string;
  /** The description that `help` prints. */
  readonly help: string;
  /** Runs without using one of the model's client processes. The command can then send no message of the model. */
  readonly anonymous?: boolean;
  /** Runs the command. `words` are its arguments. */
  run(words: readonly string[], client: CommandClient): CommandRun;
}
/** The client that runs a {@link Command}. */
export interface CommandClient extends Client {
  /** The name before the command, as in `ann: set limit 5`. If given, it is also the client's `name`. */
  readonly user: string | undefined;
  /** An identifier that no other client has, even in another run of the shell. `operation` counts within it. */
  readonly session: string;
  /** Returns a new sequence number, for a command that performs more than one operation. */
  nextOperation(): number;
  /** The time in milliseconds, on a monotonic clock. */
  now(): number;
  /** Prints a line immediately. */
  print(line: string): void;
  /** Lets the shell continue, while this command runs until it returns, until `stop`, or until the shell exits. */
  detach(): void;
  /** Reads a text file, plain or gzip, in the encodings of logs. If that fails, the command ends with a usage error. */
  readFile(path: string): string;
  /**
   * Reads all records of a JSON, CSV, Avro or Parquet file, which may be compressed with gzip. If the file is unreadable
   * or malformed, the command ends with a usage error. Lockstep always provides this method; a client that a test builds
   * may omit it.
   */
  readRecords?(path: string, options: RecordOptions): readonly FileRecord[];
  /**
   * Creates a file, or replaces one that this command has read or this shell has written. For any other file with a
   * different content, or if the write fails, the command ends with a usage error.
   */
  writeFile(path: string, text: string): void;
  /** Ends the command with a usage error. */
  reject(message: string, hint?: string): never;
  /** Ends the command as refused or not carried out. */
  fail(message: string): never;
}
/**
 * A running command. Like a workload, it yields requests, and each `yield` evaluates to the next message for the
 * client, or to `undefined` after a timeout. It returns the lines to print, or `undefined` if it got no answer.
 */
export type CommandRun = Generator<Ask, string | readonly string[] | undefined, any>;
/** The side effects of one call of `step`, as flat lists. */
export interface Effects {
  /** The messages and client responses in order, with one entry per recipient. */
  readonly sent: readonly {
    readonly type: string;
    readonly to: string;
    readonly [field: string]: any;
  }[];
  /** One entry per disk write: the fields that it replaces, and the items that it appends to lists. */
  readonly written: readonly {
    readonly [field: string]: any;
  }[];
  /** The timers that are set. `after` is `null` for a timer that is cancelled. */
  readonly timers: readonly {
    readonly type: string;
    readonly after: number | string | readonly [from: number, to: number] | null;
    readonly [field: string]: any;
  }[];
}
/** What an implementation adds to its model's types (`inputs`, `sends`, `readings`) or replaces (`state`, `disk`). */
export interface Extensions {
  readonly state?: unknown;
  readonly disk?: object;
  readonly inputs?: Typed;
  readonly sends?: Typed & {
    readonly to: OneOrMany<string>;
  };
  /** The types of the fields that `readings` adds, by input type or `"*"`: `{ retry: { jitter: number } }`. */
  readonly readings?: object | undefined;
}
/**
 * Returns the messages, disk writes and timers of a call, for use in the rules of a `contract`.
 *
 * @example
 * const contract = {
 *   "answers every request": (call) =>
 *     call.input?.type === "Request" && effectsOf(call).sent.length === 0 ? "no answer was sent" : undefined,
 * };
 */
export declare function effectsOf({ steps }: Pick<Call, "steps">): Effects;
/** A record of a file. */
export interface FileRecord {
  /** Its position, with which to begin an error message: `events.csv:3` or `events.avro: record 2`. */
  readonly place: string;
  /** The wanted fields that it has. A cell of CSV is a string, and a 64-bit integer of Avro or Parquet is a `bigint`. */
  readonly fields: {
    readonly [name: string]: unknown;
  };
}
/** The end of a finished run, as passed to the checks in a definition's `output`. */
export interface FinishedRun {
  /** The final states of the running, non-Byzantine nodes, by name. */
  readonly states: ReadonlyMap<string, any>;
  /** The shared memory, if the model has any. */
  readonly shared?: any;
  readonly parameters: NodeContext["parameters"];
  /** The messages that clients sent, in order and including retries, each as `{ type, from, to, ...fields }`. */
  readonly requests: readonly any[];
  /** The messages that clients received, in order and including duplicates, in the same form. */
  readonly responses: readonly any[];
  /**
   * Whether `requests` and `responses` cover the whole run. In lock-step they do not, because a product state has no
   * history: they hold only the goal's `requests`, and the answer to each that needs one.
   */
  readonly hasAllMessages: boolean;
}
/** A progress requirement: what the nodes must achieve during a fault-free phase. */
export interface Goal {
  /**
   * The requests that clients send during the fault-free phase, in order. Each is retried until it is answered, at
   * every node in turn, or only at `to` (a node or a process type). With `once`, each recipient gets the request once
   * and no answer is required.
   */
  readonly requests?: readonly {
    readonly type: string;
    readonly to?: string;
    readonly once?: boolean;
  }[];
  /**
   * Whether `message` answers `request`; a redirect such as `notLeader` might not. By default, any message to a client
   * does.
   */
  isAnswer?(message: any, request: any): boolean;
  /** Maximum number of steps in one fault-free run of the lock-step goal check (default 3,000). If it is reached, the goal is undecided. */
  readonly maxSteps?: number;
  /**
   * Describes what the nodes have not achieved yet, or returns `undefined` if the goal is reached. `shared` is the
   * shared memory, if any.
   */
  missing(states: ReadonlyMap<string, any>, shared?: any): string | undefined;
}
/**
 * The types of one process type of a model: its node names, state, disk, messages and actions. `check types` generates
 * these.
 */
export interface Kind {
  readonly name: string;
  readonly state: object;
  readonly disk: object;
  readonly inputs: Typed & {
    readonly from: string;
  };
  readonly sends: Typed & {
    readonly to: OneOrMany<string>;
  };
  readonly actions: string;
  readonly nodes: object;
}
/** How a protocol adds and removes nodes, for the shell commands `join NODE` and `leave NODE`. */
export interface Membership {
  /**
   * The nodes that start with a new cluster (default: all). The others have no process until they join. With `--data`,
   * every node that has run before starts too.
   */
  initial?(nodes: Client["nodes"], parameters: NodeContext["parameters"]): readonly string[];
  /** Adds a node. The shell first starts the node's process, unless it is running. */
  join(node: string, client: CommandClient): CommandRun;
  /** Removes a node. If that succeeds, the shell stops the node's process. */
  leave(node: string, client: CommandClient): CommandRun;
  /**
   * Whether simulation gives each seed a second run, in which up to eight changes are made, one at a time (default:
   * true). All nodes run throughout it, whether or not they have joined, and a command that throws is a violation. If
   * the model has crashes without a restart, that run has no crashes.
   */
  readonly simulate?: boolean;
}
/** States of a stateful program that have different input histories, and were explored as one. */
export interface MergedStates {
  readonly process: string;
  /** What the states have in common: the program's `id`, what they show, or all inputs but those reported as `unchanged`. */
  readonly by: "id" | "shows" | "unchanged";
  /** The program's own wording for which states are merged. */
  readonly assumption?: string;
  /** How often a boot or a step reached a state that had another history already. */
  readonly merges: number;
  /** For how many of these the second history was continued, and its answers compared. */
  readonly tested: number;
}
/**
 * A typed reference to a model, as generated by `check types`. With it, code for a process type that the model lacks
 * does not compile.
 */
export interface Model<Kinds = UntypedKinds> {
  readonly file: string | URL;
  /**
   * The `check` of this file to use when neither the protocol nor the options name one. Unlike a protocol's `config`,
   * it is not inherited by a protocol that copies the definition and replaces its `model`.
   */
  readonly config?: string;
  /** Used for type inference only; undefined at run time. */
  readonly kinds?: Kinds;
}
/** The identity of a node and the membership of its cluster, passed to `recover` and `step`. */
export interface NodeContext<K extends Kind = Untyped> {
  /** This node's name. */
  readonly name: K["name"];
  /** The other nodes of the same process type. */
  readonly peers: readonly K["name"][];
  /** The names of all nodes, by process type. */
  readonly nodes: K["nodes"];
  /** This node's name in each of its roles (see `also`). */
  readonly names: NamesOf<K["nodes"]>;
  /**
   * The values of the model's parameters. Numbers and booleans are passed as such, and other values as text, such as
   * `"Merge"`.
   */
  readonly parameters: {
    readonly [name: string]: any;
  };
  /** In a cluster: the size limit of a message to another node, in bytes. Lock-step and simulation have none. */
  readonly maxMessageSize?: number;
}
/** A single value, or an ordered list of values. */
export type OneOrMany<T> = T | readonly T[];
/** Options of {@link lockstep}. */
export interface Options {
  /** The name of a `check` declaration of the model (default: `default`, or else the first). */
  readonly config?: string;
  /**
   * Overrides for the model's parameters and fault budgets, such as `{ Clients: 3, "crash.total": 2 }`.
   * As an option, it is merged into the definition's.
   */
  readonly set?: {
    readonly [parameter: string]: number | boolean | string;
  };
  /**
   * The model's parameters that may take larger values to fit a run, such as `["MaxTerm", "MaxLog"]`. Every other number
   * in the model is then a rule. Without it, a run that exceeds a size is undecided.
   */
  readonly grow?: readonly string[];
  /**
   * Maps the n-th value of an interchangeable type, counting from 1, to its value in the code:
   * `{ Value: (n) => command(n) }`. By default, the code sees the model's names.
   */
  readonly values?: {
    readonly [type: string]: (n: number) => unknown;
  };
  /**
   * Maximum number of product states to explore. By default, a search ends at 100 million, or when the nodes have had
   * 100,000 distinct states. At the limit, the result is inconclusive and the promise rejects, unless `partial` is set.
   */
  readonly maxStates?: number;
  /**
   * Accept a search that reaches the `maxStates` limit without finding a violation (default `false`). `maxStates` then
   * defaults to 100,000.
   */
  readonly partial?: boolean;
  /** Fail on advice too, and not only on warnings (default `false`). */
  readonly strict?: boolean;
  /**
   * The warnings that do not fail the check, each as its `accept` line names it: `["side-effect Date.now"]`. As an option,
   * it adds to the definition's list.
   */
  readonly accept?: readonly string[];
  /**
   * Maximum number of model states to visit in finding the model actions of one step of the code (default 10,000). If
   * the limit is reached, the result is inconclusive and the promise rejects.
   */
  readonly maxMatchStates?: number;
  /**
   * Further sequences of model actions that one step of the code may match, such as `[["pay", "ship"]]`. `"ship+"` stands
   * for one or more, and a first item such as `"checkout:"` limits the entry to that input. By default, a request must
   * match its own action: first, once, and not undone by the node's further actions.
   */
  readonly sequences?: readonly (readonly string[])[];
  /**
   * The named searches to run, from the definition's `searches`: a name, a list of names, or `"all"`. By default, all of
   * them run, unless `config`, `set` or `replay` asks for a single search with the definition's own settings.
   */
  readonly search?: string | readonly string[];
  /** `tables` (default), or `interpreter` for the slow reference search. Both give the same verdict. */
  readonly engine?: "tables" | "interpreter";
  /**
   * Memory limit of each search in bytes (default: 70% of free memory). If it is reached, the result is inconclusive and
   * the promise rejects.
   */
  readonly maxMemory?: number;
  /**
   * Replay this one trace instead of searching, with one string per event, as written by `check compare --test-out`.
   */
  readonly replay?: readonly string[];
  /** For a definition with `system`: the seed that orders its calls (default 1). */
  readonly seed?: number;
  /** For a definition with `system`: go on after a failure, avoid its step, and report each distinct one (default `false`). */
  readonly continue?: boolean;
  /** The format version of `replay`, as written by `--test-out`. */
  readonly replayFormat?: string;
  /**
   * Time limit in seconds, for all searches together (default: no limit). If it is reached, the result is inconclusive
   * and the promise rejects.
   */
  readonly maxTime?: number;
  /**
   * Cancels the search between two steps. The promise then rejects with the signal's reason. Only `maxTime` can stop a
   * step that never returns.
   */
  readonly signal?: AbortSignal;
}
/** Options of {@link server}. */
export interface OwnedServerOptions<Client = undefined, Instance = RunningServer<Client>> {
  /** Further environment variables, whose values may use the same variables as the command. `undefined` removes one,
   * and `NODE_OPTIONS: undefined` also leaves out the preload that holds the file operations of a Node server. */
  readonly env?: {
    readonly [name: string]: string | undefined;
  };
  /**
   * Called after each start of the process, once its port accepts connections, and repeated while it throws. The server
   * is ready when it returns, and the result is the server's `client`.
   */
  connect?(server: RunningServer<unknown>): Client | PromiseLike<Client>;
  /**
   * Called at the start of each run, when the server is ready. Its result is what the handlers get (default: the server).
   * With `members`, it gets the first one.
   */
  setup?(server: RunningServer<Client>, parameters: NodeContext["parameters"], emit?: any): Instance | PromiseLike<Instance>;
  /** Whether all runs share the processes and their folders. `setup` must then empty the data, or choose new keys. */
  readonly shared?: boolean;
  /** For a cluster: the names of the model's processes, such as `["m1", "m2", "m3"]`. Each gets a server of its own. */
  readonly members?: readonly string[];
}
/**
 * The implementation of a process type, as a deterministic state machine. Its functions must be pure and synchronous:
 * they return their effects as data and do not mutate their arguments.
 *
 * If the state lacks a variable of the model, `shows` must have a function that computes it from the state.
 *
 * @typeParam K The process type's names in the model, as generated by `check types`.
 * @typeParam O What the code adds to the model (inputs, sends) or replaces (state, disk).
 * @example
 * const counter: Process = {
 *   recover: (disk) => ({ count: disk.count ?? 0 }),
 *   step(state, input) {
 *     if (input.type !== "Increment") return undefined;
 *     const next = { count: state.count + 1 };
 *     return { state: next, store: next, send: { type: "Done", to: input.from } };
 *   },
 * };
 */
export type Process<K extends Kind = Untyped, O extends Extensions = object> = WithAbstraction<K, O> & {
  /** Returns the node's in-memory state at startup or after a crash. `disk` is `{}` on the first start. */
  recover(disk: Partial<DiskOf<K, O>>, me: NodeContext<K>): StateOf<K, O>;
  /**
   * Handles one input: a message, a timer, a client request, `start` or `restart`. Returns the effects, or `undefined`
   * to ignore the input. An array of steps is applied in order.
   */
  step(state: StateOf<K, O>, input: StepInputOf<K, O>, me: NodeContext<K>): OneOrMany<Step<K, O>> | undefined;
  /**
   * The time and the random values that `step` receives as further fields of its inputs. Lock-step tries every value of
   * their domains, simulation supplies virtual time and seeded values, and a cluster the real clock and secure ones.
   */
  readonly readings?: Readings | ((me: NodeContext<K>) => Readings);
  /**
   * Additional roles of this node: the n-th node is also the n-th process of each listed type, as when a proposer is
   * also an acceptor and a learner.
   */
  readonly also?: readonly string[];
  /** The inputs that may arrive at any time. By default, these are all of the process's actions in the model. */
  readonly inputs?: (me: NodeContext<K>) => readonly InputOf<K, O>[];
  /**
   * Actions whose callers pass only arguments in the parameters' current domains (default: none). Any other action, such
   * as `refund(id in paid)`, is also requested with arguments that its domains exclude, which the code must decline.
   */
  readonly assumeValid?: readonly string[];
  /**
   * With `"exact"`, an enabled request must take its action, once and with its arguments, and a disabled one must change
   * nothing. Only urgent actions may follow. With `"inferred"`, the code may decline any request, and further actions are
   * inferred. The default is `"exact"` if the model has no messages and the process has no `holds`.
   */
  readonly matching?: "exact" | "inferred";
  /**
   * Returns the input with which a failure detector reports that the node `failed` is down. The model's action of the
   * same name determines when it may arrive.
   */
  readonly detector?: (failed: any) => Typed;
  /**
   * Returns the messages that the node has received and is still working on, as they were given to `step`. Such a
   * message stays in flight for the model until a step has the effects of its handler. By default, a message takes
   * effect in the step that receives it.
   */
  holds?(state: StateOf<K, O>): readonly object[];
  /** The number of messages that a node may hold at once in lock-step (default 4). A step beyond it is cut. */
  readonly maxHeld?: number;
  /**
   * The model's global variables that the nodes use as shared memory (default: none). Other globals are not compared.
   */
  readonly uses?: readonly string[];
  /**
   * Variables of the model that the code does not expose (default: none). The model may give them any value that explains
   * the code's steps, and the verdict names them. With `also`, qualify a name as in `"Acceptor.round"`.
   */
  readonly uncompared?: readonly string[];
  /**
   * Returns the fields that `status` prints for this node in a cluster, such as `{ role: "leader", term: 3 }`. By
   * default, these are the model's variables.
   */
  status?(state: StateOf<K, O>, me: NodeContext<K>): object;
};
/** The implementation of each process type, keyed by its name in the model: `{ Server: server }`. */
export interface Processes {
  readonly [kind: string]: AnyProcess;
}
/**
 * A system that is an external program. It gets each call as one input, and shows its answers among its variables.
 *
 * @example
 * const system: ProgramSystem = { ...program("python3 driver.py"), answers: ["found"] };
 */
export interface ProgramSystem extends Pick<Process, "recover" | "step">, Omit<System, "start" | "actions" | "shows" | "stop" | "settle" | "skipShows" | "overlap" | "unknown"> {
}
/** A definition whose `system` is an external program. */
export interface ProgramSystemDefinition extends Omit<SystemDefinition, "system"> {
  readonly system: ProgramSystem;
}
/**
 * The definition of a protocol, which is the default export of its folder. The same definition drives lock-step
 * checking, simulation and real clusters. Only `model` and `processes` are required; most other properties enable
 * additional checks.
 *
 * @example
 * export default { model: "lock.spec", processes: { Server: server } } satisfies Protocol;
 */
export interface Protocol<Kinds = UntypedKinds> extends Omit<Options, "replay" | "replayFormat" | "maxTime" | "signal" | "search" | "engine" | "maxMemory" | "seed" | "continue"> {
  /**
   * The model file, resolved against the definition's folder and the folders above it, or the typed model that
   * `check types` generates. Of several models in a file, the first is used. `{ ...Raft, config: "small" }` also selects
   * a configuration, unless the definition has its own `config`.
   */
  readonly model: string | URL | Model<Kinds>;
  /** The implementation of each process type. */
  readonly processes: ProcessesOf<NoInfer<Kinds>>;
  /**
   * The implementations that Byzantine nodes run in simulations and clusters. Their `start` and `restart` inputs carry
   * a `seed` for choosing how to misbehave.
   */
  readonly byzantine?: ProcessesOf<NoInfer<Kinds>>;
  /**
   * For each message type that carries more data than in the model: a function that returns the fields that the model
   * sees. The recipient still gets the whole message.
   */
  readonly messages?: {
    readonly [type: string]: (fields: any) => object;
  };
  /**
   * Completes a message listed in `messages` when the model forges it in lock-step, and returns its fields. `overheard`
   * returns the in-flight messages of a type.
   */
  readonly forgery?: (message: any, overheard: (type: string) => readonly any[], sender: NodeContext) => object;
  /**
   * Bounds the lock-step search by the states of the running, non-Byzantine nodes. Return `true` to continue, `false`
   * to cut the step, or `"edge"` to check the step but not its successors.
   */
  readonly within?: (states: ReadonlyMap<string, any>, parameters: NodeContext["parameters"]) => boolean | "edge";
  /**
   * The model's properties that are not meant to hold with these settings, so that `compare` and `simulate` do not
   * evaluate them. `"all"` skips the check of the design, including its assertions.
   */
  readonly unchecked?: readonly string[] | "all";
  /**
   * Accepts a short, unfinished check of the design if `within`, `partial` or `replay` narrows the comparison. The code
   * may then reach a state that violates an invariant, and pass.
   */
  readonly partialDesign?: boolean;
  /**
   * Named lock-step searches, each of which adjusts the definition's own `config`, `set`, `within`, `maxStates` and
   * `partial`. `check compare` and `lockstep` run them all, in this order.
   */
  readonly searches?: {
    readonly [name: string]: Search;
  };
  /** The model's parameters for simulations and clusters, which can be larger than in a search: `{ Servers: 3 }`. */
  readonly runs?: Options["set"];
  /**
   * The other cluster sizes that simulation tries, each as overrides of `runs`: `[{ Servers: 4 }, { Servers: 5 }]`. By
   * default, a few larger sizes are derived from the model. With `[]`, no other size is tried.
   */
  readonly sizes?: readonly NonNullable<Options["set"]>[];
  /**
   * Named postconditions, checked after every step. Each returns an error message, or `undefined` if it holds. They
   * catch bugs that a model permits, such as a missing response, a timer that is never set, or a needless write.
   */
  readonly contract?: {
    readonly [rule: string]: (call: Call) => string | undefined;
  };
  /** The progress that the protocol must make once faults stop. It catches code that waits forever. */
  readonly goal?: Goal;
  /**
   * Named checks of a finished run's output, such as "equals the sequential answer". Each returns an error message, or
   * `undefined` if it holds. A run has finished when faults have stopped, the `goal` is reached, and every client of the
   * `workload` has returned. At least one of those two properties is required, and lock-step needs the `goal`.
   */
  readonly output?: {
    readonly [name: string]: (run: FinishedRun) => string | undefined;
  };
  /** The behaviour of clients in simulations and clusters. It catches bugs that appear only in long runs. */
  readonly workload?: Workload;
  /**
   * The sequential specification against which client histories are checked for linearizability, as for
   * `check history --object`: a name such as `kv`, or a file such as `stack.spec`.
   */
  readonly object?: string | URL;
  /**
   * Whether the protocol promises linearizability for these model parameters (default: always). If not, clients still
   * run, but simulation does not check their history.
   */
  readonly linearizable?: (parameters: NodeContext["parameters"]) => boolean;
  /** Named timer delays, as ranges in milliseconds. A timer refers to one by name in `after`. */
  readonly waits?: {
    readonly [name: string]: readonly [from: number, to: number];
  };
  /**
   * For a protocol that assumes synchrony: the longest time, in milliseconds, for which a simulated fault may delay
   * anything.
   */
  readonly longestDelay?: number;
  /**
   * For a model with `fault drift`: the largest fraction by which a slow clock lengthens timers in simulation, such as
   * 0.1.
   */
  readonly clockDrift?: number;
  /**
   * Like `contract`, but with access to the simulated time. It catches bugs such as elections that start too early or
   * retries that are too frequent. Called once per run, so the rules may keep state.
   */
  readonly timing?: (now: () => number) => {
    readonly [rule: string]: (call: Call) => string | undefined;
  };
  /**
   * Named invariants over the states of all nodes, for simulations that exceed the model's bounds. Each returns an
   * error message, or `undefined` if it holds. Called once per run, so the invariants may keep state.
   */
  readonly properties?: (parameters: NodeContext["parameters"]) => {
    readonly [name: string]: (states: ReadonlyMap<string, any>) => string | undefined;
  };
  /**
   * The requests that a cluster accepts from clients (default: any that the model allows). A definition that spreads a
   * bundled protocol inherits them only along with its `processes`, `workload` and `commands`.
   */
  readonly requests?: Requests;
  /** Additional commands for the shell of `check cluster`, by name. One may replace an operation of the `object`. */
  readonly commands?: {
    readonly [name: string]: Command;
  };
  /** How `join NODE` and `leave NODE` change the members of a cluster. By default, the membership is fixed. */
  readonly membership?: Membership;
  /** The model's parameters that may change while a cluster keeps its data folders, such as timeouts (default: none). */
  readonly tunable?: readonly string[];
  /** The version of the stored fields' layout (default: 1). A node refuses data that a later version has written to. */
  readonly dataVersion?: number;
  /** The data that must fit in one message. A cluster refuses requests that would grow it beyond `--max-data`. */
  readonly capacity?: Capacity;
  /** The serialization of messages and disk records in a cluster (default: JSON). */
  readonly encoding?: {
    encode(value: unknown): Uint8Array;
    decode(bytes: Uint8Array): unknown;
  };
}
/** The format of a file of records, and the top-level fields to read. All other fields are ignored. */
export interface RecordOptions {
  /**
   * - `json`: one array of objects, or one object on each line. Integers above 2^53 are rounded.
   * - `csv`: a header that names the columns, and cells that are separated by commas and may be quoted.
   * - `avro`: an object container file, with the codec `null`, `deflate` or `snappy`. A logical type is read as the type
   *   that stores it, so a decimal is returned as bytes.
   * - `parquet`: with Snappy, gzip, Zstandard, Brotli, LZ4 or no compression. A timestamp or date is the integer that
   *   stores it (nanoseconds for `INT96`), and a decimal is rounded to a number.
   *
   * Damage that leaves a file well-formed can go unnoticed, as when an Avro file is cut exactly at the end of a block.
   * Checksums within Zstandard data are not verified.
   */
  readonly format: "json" | "csv" | "avro" | "parquet";
  /** The fields that each record must have. A null or an empty cell counts as missing. */
  readonly required: readonly string[];
  /** The fields that a record may have (default: none). */
  readonly optional?: readonly string[];
}
/** Statistics of a lock-step search in which the code conformed to the model. */
export interface Report {
  /** The number of product states: states of the code, each combined with the model states that match it. */
  readonly pairs: number;
  /** The number of steps of the code that the model matched. */
  readonly steps: number;
  /** The number of steps that exceeded the model's bounds. Their successors were not explored. */
  readonly cut: number;
  /** The number of crashes between a write and a send that were not explored because the model has no `fault loss`. */
  readonly unsent: number;
  /** The actions of the model that the code never took. A name has its process or its guard if that tells it from another. */
  readonly never: readonly string[];
  /** The warnings, advice and notes. A check that passes has no warning. Absent if there were none. */
  readonly warnings?: readonly CodeWarning[];
  /** The variables that were left uncompared, such as `Server.nextIndex`. Absent if there are none. */
  readonly uncompared?: readonly string[];
  /** The actions listed in `assumeValid`, such as `Shop.refund`. Absent if there are none. */
  readonly assumedValid?: readonly string[];
  /**
   * The parameters, such as `Bank.withdraw(amount)`, that got only some of the values outside their domains. Absent if
   * there are none.
   */
  readonly sampled?: readonly string[];
  /** The process types whose states were merged on an assumption. Absent if there are none. */
  readonly merged?: readonly MergedStates[];
}
/** What a value must be: one of {@link RequestShapes}, or an object with a shape for each field. */
export type RequestShape = ((value: unknown, path: string) => unknown) | {
  readonly [field: string]: RequestShape;
};
/** The shapes from which {@link Requests} are built. */
export interface RequestShapes {
  /** Any value, including null. */
  readonly any: RequestShape;
  readonly text: RequestShape;
  readonly boolean: RequestShape;
  readonly number: RequestShape;
  /** A string, a number or a boolean. */
  readonly scalar: RequestShape;
  /** A scalar of at most 200 characters. */
  readonly name: RequestShape;
  /** A name to which a node can reply: a string of at most 200 characters that names no node. */
  readonly client: RequestShape;
  /** An integer from `min` (default 0) to `max` (default: the largest safe integer). */
  integer(min?: number, max?: number): RequestShape;
  oneOf(values: readonly unknown[]): RequestShape;
  list(item: RequestShape): RequestShape;
  /** An object with any keys. */
  table(item: RequestShape): RequestShape;
  /** An object whose `field` names one of the cases, and that has the fields of that case. */
  cases(field: string, cases: {
    readonly [name: string]: RequestShape;
  }): RequestShape;
  nullable(shape: RequestShape): RequestShape;
  /** A field that may be absent. It then gets the value `otherwise`, if there is one. */
  optional(shape: RequestShape, otherwise?: unknown): RequestShape;
}
/**
 * The fields of each request, by process type and request type. A node of a cluster refuses a request that does not
 * match before `step` sees it, and drops undeclared fields. One of the process's `inputs` that has no fields need not
 * be listed.
 *
 * @example
 * const requests: Requests = (is) => ({ Server: { add: { amount: is.integer(1), note: is.optional(is.text) } } });
 */
export type Requests = (is: RequestShapes, me: NodeContext) => {
  readonly [kind: string]: {
    readonly [type: string]: RequestShape;
  };
};
/** A handler for each input type. An input that has no handler is ignored. */
export type Rules<K extends Kind = Untyped, O extends Extensions = object> = {
  readonly [T in InputOf<K, O>["type"]]?: (turn: Turn<K, O>, input: OfType<StepInputOf<K, O>, T>) => void;
};
/** A server process that Lockstep owns. Its folder and its ports stay the same when it is restarted. */
export interface RunningServer<Client = undefined> {
  /** Its entry in `members`, or else `server`. */
  readonly name: string;
  /** A free port, on which it must listen at 127.0.0.1. */
  readonly port: number;
  /** A second free port, for example for the other members of a cluster. */
  readonly peerPort: number;
  /** `http://127.0.0.1:PORT`. */
  readonly url: string;
  /** A folder for its data, which is empty at the first start. */
  readonly folder: string;
  /** What `connect` has returned for the current process. */
  readonly client: Client;
  /** Aborted when the current process is killed. Use it to close a client that would reconnect. */
  readonly signal: AbortSignal;
  /** All servers by name, including this one. */
  readonly members: {
    readonly [name: string]: RunningServer<Client>;
  };
  /** Sends SIGKILL to the process and its descendants, and waits for their end. */
  kill(): Promise<void>;
  /** Kills the process if it runs, starts it again, and waits until it is ready. */
  restart(): Promise<void>;
  /** Sends SIGSTOP. */
  pause(): void;
  /** Sends SIGCONT. */
  resume(): void;
}
/**
 * Builds a `step` function from one handler per input type. Each handler receives a {@link Turn}, on which it records
 * its effects. Handlers must be synchronous: the step throws if one is `async` or a generator.
 *
 * @example
 * const step = rules({
 *   Increment({ state, keep, send }, { from }) {
 *     keep({ count: state.count + 1 });
 *     send({ type: "Done", to: from });
 *   },
 * });
 */
export declare function rules<K extends Kind = Untyped, O extends Extensions = object>(table: Rules<K, O>): StepOf<K, O>;
/**
 * A named lock-step search, as an entry of a definition's `searches`. Its `set` is merged into the definition's. Every
 * other property replaces the definition's, and an absent one is inherited.
 */
export interface Search extends Pick<Options, "config" | "set" | "maxStates" | "partial"> {
  /** Replaces the definition's `unchecked`. */
  readonly unchecked?: Protocol["unchecked"];
  /** Bounds this search like the definition's `within`. `null` removes the definition's bound. */
  readonly within?: Protocol["within"] | null;
}
/** A command line with variables such as `$PORT`, or a function that returns the program and its arguments. */
export type ServerCommand = string | ((server: RunningServer<unknown>, parameters: NodeContext["parameters"]) => readonly string[]);
/**
 * The effects of handling an input, applied in the order of these fields. A crash may occur between any two of them,
 * and between any two messages.
 */
export interface Step<K extends Kind = Untyped, O extends Extensions = object> {
  /** The complete new in-memory state. If absent, the state is unchanged. */
  readonly state?: StateOf<K, O>;
  /** Disk fields to replace; the others are kept. The write is durable, and atomic together with `append`. */
  readonly store?: Partial<DiskOf<K, O>>;
  /** Items to append to lists on the disk. */
  readonly append?: {
    readonly [F in keyof DiskOf<K, O>]?: DiskOf<K, O>[F] extends readonly unknown[] ? DiskOf<K, O>[F] : never;
  };
  /** Writes to shared memory, in the shape of the input's `shared` field: `{ r1: { vote: "Prepared" } }`. */
  readonly share?: object;
  /** Messages to send. A recipient that is not a process of the model is a client. */
  readonly send?: OneOrMany<SendOf<K, O>>;
  /**
   * Timers to set: inputs that the node receives after a delay. `after` is a number of milliseconds, a range, or a name
   * from the protocol's `waits`; `null` cancels the timer.
   */
  readonly later?: OneOrMany<TimerOf<InputOf<K, O>>>;
  /**
   * The model actions that this step corresponds to, for logs. Optional: lock-step infers the actions, and verifies
   * these if they are given.
   */
  readonly action?: OneOrMany<K["actions"]>;
}
/**
 * How to start, call and observe a real system. Every function may be async, and may do I/O.
 *
 * After a call, the system must show the result of that action, taken once with those arguments. If the action is
 * disabled, it must show no change.
 *
 * @example
 * const system: System<Account> = {
 *   start: () => new Account(),
 *   actions: { login: (account, { correct }) => account.login(correct ? "secret" : "guess") },
 *   shows: (account) => ({ locked: account.isLocked }),
 *   uncompared: ["misses"],
 * };
 */
export interface System<Instance = any> {
  /**
   * Creates a new system in its initial state, for one run. It gets the values of the model's parameters. With `events`,
   * it also gets a function `emit(event)`.
   */
  start(parameters: NodeContext["parameters"], emit?: any): Instance | PromiseLike<Instance>;
  /**
   * A handler for each action and fault, which gets the action's arguments by name. An `urgent` action without a handler
   * is one that the system takes by itself. An exception fails the check, so catch those that mean a refusal.
   */
  readonly actions: {
    readonly [action: string]: (instance: Instance, args: any) => unknown;
  };
  /** Returns the value of each variable of the model, except for ghosts and those in `uncompared` and `answers`. */
  shows?(instance: Instance): object | PromiseLike<object>;
  /** Releases the system at the end of each run, also after a failure or an interrupt. */
  stop?(instance: Instance): unknown;
  /** The variables that the system does not show. */
  readonly uncompared?: readonly string[];
  /**
   * The variables that hold answers. The handler of an action that assigns one must return the assigned value, or the
   * variable's initial value if the action is disabled or skips the assignment. It is required if an action assigns a
   * ghost that could be an answer. `[]` says that there is none.
   */
  readonly answers?: readonly string[];
  /**
   * A top-level ghost whose type is a sequence or a set. During a call, the system must `emit` what the model's steps assign
   * to it: the call's own step, and then the urgent actions. The order counts for a sequence, and repetitions always count.
   */
  readonly events?: string;
  /**
   * Whether to leave out `shows` after half of the random calls and of their starts, because reading may repair or warm
   * the system (default `true`). Write `false` if `shows` waits for the effect of a call.
   */
  readonly skipShows?: boolean;
  /** Whether `compare` follows each call by the sequences of calls that identify hidden state (default `true`). */
  readonly identify?: boolean;
  /**
   * Whether `compare` starts the system again for each sequence that identifies hidden state. A deterministic system
   * with no more states than its model then cannot differ unnoticed.
   */
  readonly complete?: boolean;
  /** The actions to call only when they are enabled. */
  readonly assumeValid?: readonly string[];
  /** The time limit of each call of these functions, in milliseconds (default 10,000). */
  readonly timeout?: number;
  /** How long after a call the system may need to show its effect, in milliseconds (default 0). */
  readonly settle?: number;
  /** The number of random calls that `compare` makes after its tours (default 2,000). Overlaps add 1.5 times as many. */
  readonly randomCalls?: number;
  /**
   * The actions and faults whose calls may overlap, or `false` for none. Some order of their model steps that respects real
   * time must explain the answers and the state. By default all may, once a handler has returned a pending promise. With
   * a list, the check is undecided if no calls overlapped.
   */
  readonly overlap?: false | readonly string[];
  /**
   * Whether an error of an action's handler, such as a timeout, means that the call may take effect later, or never. If it
   * repeats without any fault, or lasts after all faults are over, the check fails, unless the definition has
   * `accept: ["unknown-outcome"]`.
   */
  unknown?(error: any): boolean;
  /**
   * Files that `--test-out` has saved, for bugs that are not fixed yet. They are found as the model is. Each test must still
   * fail, and its last step is then avoided, with those arguments at that position. For the races and killed starts of a
   * file, `everywhere` avoids that overlap or kill with all arguments at all positions, and so can hide another such bug.
   */
  readonly knownFailures?: readonly (string | URL | {
    readonly file: string | URL;
    readonly everywhere?: boolean;
  })[];
}
/** What a check of a real system has covered. */
export interface SystemCoverage {
  readonly method: "tours" | "walks" | "replay";
  /** The seed of the tours, of the failing walk, or else of the first walk. */
  readonly seed: number;
  /** How often the system was started, and how often a handler was called. Shrinking does not count. */
  readonly runs: number;
  readonly calls: number;
  /** The actions whose answers were compared. */
  readonly answered: readonly string[];
  /** With `events`, how many were compared. */
  readonly events?: number;
  readonly tours?: {
    /** The positions that the system reached. A position is the set of model states that explain a run so far. */
    readonly positions: number;
    /** The calls that are possible at these positions, by whether the model enables them. */
    readonly enabled: number;
    readonly disabled: number;
    /** The pairs of a call and an action before it that the tours must try, and how many of these are left. */
    readonly pairs: number;
    readonly untried: number;
    /** The outcomes that the model allows, but that the system never chose. */
    readonly unseenOutcomes: number;
  };
  /** Set if there is hidden state to identify, or with `complete`. */
  readonly identification?: {
    /** How many sequences of calls identify the state that a call leads to, and how many of them were made. */
    readonly sequences: number;
    readonly made: number;
    /** False if a limit has ended the search for such sequences. */
    readonly isPlanned: boolean;
    /** The uncompared variables that no calls reveal. */
    readonly unrevealed: readonly string[];
    /** With `complete`: once all are made, a deterministic system with at most this many states cannot differ unnoticed. */
    readonly states?: number;
    /** Why there is no such guarantee. */
    readonly obstacle?: "choices" | "unshown" | "bounds" | "sampled";
  };
  /** Set if a handler that may overlap has waited, or if `overlap` is a list. */
  readonly overlaps?: {
    /** How often calls really ran at the same time, and how often one of them was a fault. */
    readonly total: number;
    readonly withFault: number;
    /** How often it showed which of two calls took effect first, and how often that was the one that started later. */
    readonly ordered: number;
    readonly reversed: number;
    /** The actions that `overlap` does not list, and those that it lists but that never overlapped. */
    readonly omitted: readonly string[];
    readonly never: readonly string[];
  };
  /** Set if `server` handles a restart of the model, or has made file operations under the preload. */
  readonly server?: {
    /** How often a file operation waited for another call, and how often a fault struck before a write of a call. */
    readonly stalls: number;
    readonly faultsAtWrites: number;
    /** How often a restart was killed and repeated. Absent if `server` handles no restart. */
    readonly killedStarts?: number;
  };
  /** Set for a definition with `unknown` or `server`. */
  readonly unknown?: {
    /** The calls with an unknown outcome, and the pairs that the tours gave up because of them. */
    readonly calls: number;
    readonly pairs: number;
    /** The actions of which no enabled call had a known outcome. */
    readonly always: readonly string[];
  };
}
/** A definition with a real system in place of `processes`. */
export interface SystemDefinition<Instance = any> extends Pick<Protocol<any>, (typeof sharedProperties)[number]> {
  readonly system: System<Instance>;
  /** Named searches, each of which adjusts these settings. */
  readonly searches?: {
    readonly [name: string]: Pick<Search, "config" | "set" | "maxStates" | "unchecked">;
  };
}
/**
 * Records the effects of one handler, in program order. Its functions may be destructured, as in
 * `({ state, send }) => …`, and throw if they are called after the handler has returned.
 */
export interface Turn<K extends Kind = Untyped, O extends Extensions = object> {
  /** The in-memory state, including the updates made so far. */
  readonly state: StateOf<K, O>;
  readonly me: NodeContext<K>;
  /** Replaces fields of the in-memory state. */
  readonly update: (changes: Partial<StateOf<K, O>>) => void;
  /** Replaces fields on the disk. Consecutive writes with no `send` between them form one atomic write. */
  readonly store: (fields: Partial<DiskOf<K, O>>) => void;
  /** Replaces fields both in memory and on the disk, like `update` followed by `store`. */
  readonly keep: (changes: Partial<DiskOf<K, O>>) => void;
  /** Appends items to lists on the disk. */
  readonly append: (items: NonNullable<Step<K, O>["append"]>) => void;
  /** Sends messages to nodes or clients. */
  readonly send: (...messages: readonly SendOf<K, O>[]) => void;
  /** Sets or cancels timers. */
  readonly later: (...timers: readonly TimerOf<InputOf<K, O>>[]) => void;
  /** Names the model action that this step corresponds to, for logs. */
  readonly action: (name: K["actions"]) => void;
}
/**
 * A generator that performs one client operation on the protocol's `object`. It yields requests, and each `yield`
 * evaluates to the response, or to `undefined` after a timeout.
 *
 * The return value is the operation's result; `undefined` means that the outcome is unknown. Returning before the first
 * request skips the operation. If the protocol has no `object`, each client runs the generator once.
 *
 * @example
 * function* workload(operation, client) {
 *   const response = yield { to: client.nodes.Server[0], request: { type: "Call", operation }, within: 500 };
 *   return response?.result;
 * }
 */
export type Workload = (operation: any, client: Client) => Generator<Ask, unknown, any>;
/**
 * Whether two values are deeply equal. Field order is ignored, and so are fields that are `undefined`. Sets and maps
 * are compared by contents. Throws on a class instance that has no `toJSON`.
 *
 * @example
 * isSame({ term: 1, vote: undefined }, { term: 1 }); // true
 */
export declare function isSame(one: unknown, other: unknown): boolean;
/**
 * An immutable map. `set` and `delete` return a new map in logarithmic time. Keys are strings or numbers, and the
 * iteration order is unspecified.
 */
export interface PersistentMap<Key, Item> extends Iterable<[Key, Item]> {
  readonly size: number;
  get(key: Key): Item | undefined;
  get<Otherwise>(key: Key, otherwise: Otherwise): Item | Otherwise;
  has(key: Key): boolean;
  set(key: Key, item: Item): PersistentMap<Key, Item>;
  delete(key: Key): PersistentMap<Key, Item>;
  keys(): IterableIterator<Key>;
  values(): IterableIterator<Item>;
  map<Other>(change: (item: Item, key: Key) => Other): PersistentMap<Key, Other>;
  filter(stays: (item: Item, key: Key) => boolean): PersistentMap<Key, Item>;
  some(holds: (item: Item, key: Key) => boolean): boolean;
  every(holds: (item: Item, key: Key) => boolean): boolean;
  findKey(holds: (item: Item, key: Key) => boolean): Key | undefined;
}
/**
 * Returns the items from index `first` on that fit into `maxBytes` of JSON, and at least one if there is any. The default
 * is half of the limit for a message to a client.
 */
export declare function pageOf<Item>(items: readonly Item[], first?: number, maxBytes?: number): readonly Item[];
/**
 * Creates a {@link PersistentMap} (default: empty) for a node's in-memory state. To store or send one, convert it to
 * entries with `[...map]`.
 *
 * @example
 * const store = persistentMap<string, number>().set("x", 1);
 * store.get("y", 0); // 0
 */
export declare const persistentMap: <Key, Item>(entries?: Iterable<readonly [Key, Item]>) => PersistentMap<Key, Item>;
/** The source of one field of an input, together with the finite domain that lock-step explores for it. */
export type Reading = 
/** The time in milliseconds. Lock-step tries these instants, and never goes backwards on one node. */
{
  readonly clock: readonly number[];
}
/**
 * The time in milliseconds. Lock-step multiplies this global variable of the model by `unit` (default 1). The
 * variable is an integer, or a map from processes to integers.
 */
 | {
  readonly clock: string;
  readonly unit?: number;
}
/** One of these values. Lock-step tries them all. */
 | {
  readonly oneOf: readonly unknown[];
}
/** An integer in this inclusive range. Lock-step tries `samples`, or else the range, of at most 32 values. */
 | {
  readonly integer: readonly number[];
  readonly samples?: readonly number[];
}
/** A number in [0, 1). Lock-step tries these values. */
 | {
  readonly fraction: readonly number[];
}
/** A string that was never used before. In lock-step, a node uses at most this many; further steps are cut. */
 | {
  readonly nonce: number;
};
/** The values that a lock-step search tried for one reading. */
export interface ReadingDomain {
  /** The process type whose code declares the reading. */
  readonly process: string;
  readonly field: string;
  /** The values in words, such as `0, 100 of 0..100`. */
  readonly values: string;
}
/**
 * The readings of a process, by input type and then by the name of the field that receives the value. Those under
 * `"*"` are added to every input.
 *
 * @example
 * const readings = { Hello: { now: { clock: [0, 1000] }, challenge: { nonce: 2 } } };
 */
export interface Readings {
  readonly [input: string]: {
    readonly [field: string]: Reading;
  };
}
/**
 * Connects an unchanged async class or function to a process type of a model. It is exported by the module that
 * {@link asyncProcess} names.
 *
 * @example
 * const server: AsyncService<LockService> = {
 *   start: ({ disk, send }) => LockService.open(disk, send),
 *   receive: (lock, { type, from }) => (type === "Request" ? lock.request(from) : lock.release()),
 *   shows: (lock) => ({ holder: lock.holder }),
 * };
 * export default server;
 */
export interface AsyncService<Service = any> {
  /** Creates the service, at the first start and after each crash. It may use the disk, but cannot wait for a message. */
  start(context: ServiceContext): Service | PromiseLike<Service>;
  /**
   * Passes a message, or an action of the model, to the service. Return a promise that settles when the service has
   * dealt with it. A rejection is reported as a failure of the code.
   */
  receive(service: Service, input: {
    readonly type: string;
    readonly from: string;
    [field: string]: any;
  }): unknown;
  /** Returns the model's variables. `disk` has the values whose writes have completed. */
  shows(service: Service, disk: {
    readonly [key: string]: any;
  }): object;
  /** The model's timers, each with the delay in milliseconds by which it is recognized: `{ lease: 4000 }`. */
  readonly timers?: {
    readonly [name: string]: number;
  };
  /** Whether disk calls complete in the order in which they were made (default `false`). */
  readonly orderedDisk?: boolean;
}
/** What an async service is created from. */
export interface ServiceContext {
  readonly disk: ServiceDisk;
  /** Sends a message to one or several nodes or clients. The promise resolves at once, and need not be awaited. */
  send(to: string | readonly string[], message: {
    readonly type: string;
    [field: string]: any;
  }): Promise<void>;
  readonly me: NodeContext;
}
/** A node's durable key–value store, for JSON data. Each call completes in a later step of its own. */
export interface ServiceDisk {
  /** Resolves with `undefined` if the key has never been written. */
  get(key: string): Promise<any>;
  getAll(): Promise<{
    [key: string]: any;
  }>;
  put(key: string, value: unknown): Promise<void>;
  /** Writes several keys atomically. */
  putAll(values: {
    readonly [key: string]: unknown;
  }): Promise<void>;
}
export type ExploreOutcome = OutcomeBase & ({
  readonly verdict: "holds";
} | {
  readonly verdict: "violated";
  readonly counterexample: Counterexample;
} | {
  readonly verdict: "inconclusive";
  readonly cause: InconclusiveCause;
  readonly reason: string;
  readonly advice: string;
  /** Set if a limit ended the search after it had covered a delay bound. */
  readonly covered?: CoveredBound;
  /** One round of the steps that the longest run keeps repeating. `first` is the number of its first step, from 1. */
  readonly repeating?: {
    readonly first: number;
    readonly steps: readonly TraceStep[];
  };
}
/** The code cannot be explored, as when it does real I/O or is not deterministic, or when `prepare` fails. */
 | {
  readonly verdict: "error";
  readonly message: string;
  readonly source?: SourceLine;
  /** The steps before the one that could not be taken. */
  readonly steps: readonly TraceStep[];
});
/** A failure that the `replay` option runs again. It is JSON. */
export interface SavedFailure {
  readonly format: string;
  /** Selects the values of `Math.random` and its relatives. Only a failure of a random run has it. */
  readonly seed?: number;
  /** What `Date.now()` returned at the start, unless it was the default. */
  readonly now?: number;
  /** The time in the initial data because of which the run started at the real time. */
  readonly dataTime?: number;
  /** The Redis stores that had `scans: "whole"`. */
  readonly wholeScans?: readonly string[];
  /** With `operations`: where it has happened. */
  readonly case?: SavedCase;
  readonly steps: readonly string[];
}
/** A case that has been explored. */
export interface OperationCase extends CaseSubject {
  /** The search of the case, unless one of its serial runs has not passed. */
  readonly outcome: ExploreOutcome;
  /** Set if `outcome` is that of a serial run: its nodes, in their order. */
  readonly serialOrder?: readonly string[];
  /** Set if `outcome` is an error in `prepare`, so that no operation has run. */
  readonly hasPrepareFailed?: boolean;
  /** Set if that is the violation. */
  readonly race?: Race;
  /** Whether `accept` names the pair, so that its outcomes were not compared. */
  readonly isAccepted: boolean;
  readonly ignored: readonly IgnoredData[];
  /** The entries of `ignore` that have matched something. */
  readonly usedIgnores: readonly string[];
  readonly serialResults: readonly SerialResult[];
  /** The virtual milliseconds of its longest run. */
  readonly longestRun?: number;
  /** The time for all of its searches. */
  readonly seconds: number;
}
/** What conditions see of an operation that has ended. */
export interface OperationResult {
  /** The HTTP status of what it has returned or thrown, if that has one. */
  readonly status?: number;
  /** The errors that its response reports under a status below 400, such as `GraphQL error FORBIDDEN`. */
  readonly bodyError?: string;
  /** The message of what it has thrown. */
  readonly error?: string;
  /** The body of its response, parsed if it is JSON, or else a copy of what it has returned. */
  readonly body?: unknown;
}
/** The result of each pair and retry. */
export interface OperationsOutcome {
  readonly cases: readonly OperationCase[];
  /** The cases that were not begun, because of an interrupt or the time limit. */
  readonly unexplored: readonly CaseSubject[];
  /** The operations that have failed in every serial run, so that their pairs say little. */
  readonly neverSucceed: readonly Required<SerialResult>[];
  /** What any of the cases has ignored by itself. */
  readonly ignored: readonly IgnoredData[];
  /** The options of these names. */
  readonly ignore: readonly string[];
  readonly accept: readonly (readonly string[])[];
  readonly bodies: boolean;
}
/** One thing that a run was asked to decide, and its verdict. */
export interface CheckItem {
  /** The group that the item belongs to: a configuration of a model, a log, a protocol. */
  readonly suite: string;
  /** The claim: `invariant Agreement`, `no deadlock`, `conforms to Raft`. */
  readonly name: string;
  /** A run passes only if each item is `holds` or `not requested`. */
  readonly verdict: "holds" | "violated" | "undecided" | "not requested" | "error";
  /** Why the verdict is not `holds`. */
  readonly reason?: string;
  /** For `holds`: what a claim of progress rests on, such as `if ask stops`. */
  readonly condition?: string;
  /** The id of the rule, for `violated` and `error`. */
  readonly rule?: string;
  readonly file?: string;
  readonly line?: number;
}
/** What `grow` has checked. */
export interface GrowthResult {
  /** The named sizes, with the configuration's own values. */
  readonly sizes: Readonly<Record<string, number>>;
  /** The search of the configuration itself, those with one size raised by one, and then the walks. */
  readonly trials: readonly {
    readonly method: "search" | "walks";
    /** The raised sizes, to add to the option `set`. Empty for the configuration itself. */
    readonly set: Readonly<Record<string, number>>;
    /** `skipped`: an `assume` is false. `error`: another error in the model, which leaves the result inconclusive. */
    readonly outcome: "passed" | "violated" | "unfinished" | "skipped" | "error";
    /** Why it has neither passed nor found a violation. */
    readonly reason?: string;
    /** The limit that left it unfinished, such as `time`. */
    readonly limit?: string;
    /** For a search, the states that it has visited. */
    readonly states?: number;
    /** For walks, their number in all rounds. */
    readonly walks?: number;
    /** A `check` declaration with these sizes. Present for a violation, and for a complete search of new sizes. */
    readonly check?: string;
  }[];
  readonly seconds: number;
}
/** A call `isQuorum(S)` of a computed set of integers. */
export interface InferredQuorum {
  /** The place of the call, as `file:line`. */
  readonly source: string;
  /** What it needs a majority of, such as `1..5`. */
  readonly whole: string;
  /** The call with that second argument, or with `…` if the whole is not made of ranges. */
  readonly explicitCall: string;
}
/** Something that a verdict does not include, because the user or the command left it out. */
export interface UncheckedItem extends Pick<CheckItem, "suite" | "name"> {
  readonly reason: string;
}
/** One edit of a model's rules, and what the check makes of it. */
export interface MutationEdit extends MutationFinding {
  readonly kind: "condition" | "quorum" | "durable" | "statement" | "comparison" | "alternative" | "send" | "fairness";
  /** The edited declaration, such as `Server.on Request`. */
  readonly declaration: string;
  /** `survived`: all selected configurations pass. `invalid`: the edited model does not compile. */
  readonly verdict: "noticed" | "survived" | "undecided" | "invalid";
  /** The first failure. A survivor has one if a retry has noticed it. */
  readonly noticedBy?: MutationFailure & {
    readonly config: string;
    readonly set?: string;
  };
  /**
   * How a survivor changes the steps. `unknown`: the first states have no new step. `same-counts`: likewise, and the
   * numbers of states and steps are the original's. Absent for fairness.
   */
  readonly effect?: "new-step" | "fewer-steps" | "unchanged" | "same-counts" | "unknown";
  /** A shortest path that ends with a new step. */
  readonly path?: {
    readonly config: string;
    /** If there are several initial states, the values that identify its own, such as `n1.active = True`. */
    readonly initial?: readonly string[];
    readonly steps: readonly string[];
  };
  /** The limit that left it or its retry undecided, such as `states`, `time`, or the model's own `capacity`. */
  readonly limit?: string;
}
/** What makes a check fail. */
export interface MutationFailure {
  readonly kind: "property" | "scenario" | "assertion" | "deadlock" | "error";
  /** The name of the property or scenario. */
  readonly name?: string;
  /** The message of an error that is only an exceeded capacity, such as a full network. */
  readonly capacity?: string;
  /** The place and the message of any other model error. */
  readonly error?: MutationFinding;
}
/** A place in a model that a mutation reports. */
export interface MutationFinding {
  readonly file: string;
  readonly line: number;
  readonly column: number;
  readonly message: string;
  /** The reason in the `// lockstep-ignore` comment that accepts it. */
  readonly accepted?: string;
}
/** The result of mutating one model. Field names match those of `check --mutate --json`. */
export interface MutationResult {
  readonly model: string;
  readonly file: string;
  /** The selected configurations that hold. An edit is noticed if one of them fails. */
  readonly configs: readonly string[];
  /** The properties that cannot be false, and the parts that are never needed. */
  readonly weakProperties: readonly (MutationFinding & {
    readonly property: string;
    readonly kind: "cannot-fail" | "conclusion" | "alternative";
  })[];
  /** The properties for which that is undecided. */
  readonly undecidedProperties: readonly string[];
  readonly edits: readonly MutationEdit[];
  /** The other configurations or larger sizes, with the verdict of the unedited model. Survivors are retried where it holds. */
  readonly retries: readonly {
    readonly config: string;
    /** A raised parameter, such as `Clients=3`. */
    readonly set?: string;
    readonly verdict: "holds" | "violated" | "undecided";
    readonly failure?: MutationFailure;
  }[];
  /** Present if the mutation ended early. */
  readonly limit?: "time" | "interrupted";
  readonly seconds: number;
  /** The part of `seconds` that the retries took. */
  readonly retrySeconds: number;
}
/** The check that a proof has included. */
export interface ProofCheck {
  /** The name of the `check` declaration. */
  readonly config: string;
  readonly states: number;
  /** Whether it has passed and decided everything. Otherwise `checks` or `notChecked` says why not. */
  readonly isComplete: boolean;
}
/** A property, lemma or loop invariant that a proof claims, or `noModelError` or `deadlock`. */
export interface ProofClaim {
  readonly name: string;
  /**
   * `invariant`, `step invariant`, `refinement`, `lemma`, `step lemma`, `loop invariant`, `no model error`, `property`
   * (a temporal one) or `no deadlock`.
   */
  readonly kind: string;
  /**
   * Only `violated` means that the claim is false. `depends`: its proof assumes claims that are not proved. `partial`:
   * the steps of the selected actions hold. `undecided`: the proof ended before it.
   */
  readonly status: "proved" | "violated" | "not inductive" | "unknown" | "unsupported" | "depends" | "partial" | "undecided";
  /** Why it is not proved. */
  readonly reason?: string;
  /** The action whose step fails or is open, or `the initial state` or `any state`. */
  readonly step?: string;
  /** For `undecided`: all steps whose attempts were cut short. `step` is the first. */
  readonly openSteps?: readonly string[];
  /** For a temporal property or `deadlock` that is `unknown`: what its proof lacks, if the claim is true. */
  readonly missing?: "lemma" | "rank";
  /** The values of arbitrary parameters in the counterexample, unless they are the defaults. */
  readonly values?: {
    readonly [parameter: string]: number;
  };
}
/** What a search for lemmas has found. */
export interface ProofLemmaSearch {
  /**
   * `exhausted`: no lemma within its limits helps. `budget`: it did all the work that `effort` allows. `violation`: a
   * sampled run violates a claim. `stopped`: a limit, an interrupt or a failure of the solver ended it.
   */
  readonly end: "found" | "exhausted" | "budget" | "violation" | "unsupported" | "stopped";
  /** Why it has not completed the proof. */
  readonly reason?: string;
  /** If it is exhausted or has used up its budget: the parts of the state that its lemmas cannot mention. */
  readonly leftOut?: readonly string[];
  /** The number of sampled states. */
  readonly states: number;
  /** The names of the lemmas that it found and that are proved. They are in `claims` too. */
  readonly lemmas: readonly string[];
  /** The text of those lemmas, with the ghosts that they need. */
  readonly declarations: string;
  /** If they complete the proof: the text of a variant with that proof, to be saved in the model's folder. */
  readonly variant?: string;
  /** Lemmas that are inductive only for `sizes`. They may be false: the proof of `claim` for all sizes fails at `step`. */
  readonly guess?: {
    readonly declarations: string;
    readonly sizes: readonly {
      readonly [parameter: string]: number;
    }[];
    readonly claim: string;
    readonly step: string;
  };
}
/** What keeps a claim from being proved. */
export interface ProofObstacle {
  /**
   * `capacity`: all is proved, except that no sequence, set or bag exceeds its capacity. `loop`: the proof only
   * approximates a loop. `step`: the search for lemmas last failed at a step. `message order`: the same, and the claim
   * is false without the order of some messages, which the search cannot state.
   */
  readonly kind: "capacity" | "loop" | "step" | "message order";
  readonly claim: string;
  /** The action at which the proof fails, or `the initial state` or `any state`. Only a `capacity` may lack it. */
  readonly step?: string;
  /** The loops, or the statement that may exceed a capacity, as `FILE:LINE`. */
  readonly places?: readonly string[];
  /** For `message order`: the names of the messages. */
  readonly messages?: readonly string[];
}
/** What a proof covers. */
export interface ProofScope {
  /** The parameters that may have any value. */
  readonly arbitrary: readonly string[];
  /** The conditions on those parameters, such as `Servers ≥ 1`. */
  readonly assumptions: readonly string[];
  /** The parameters that follow from them, such as `Nodes = 3 * F + 1`. */
  readonly computed: readonly string[];
  /** The parameters that keep one value. `reason` says why, if the model forces that. */
  readonly fixed: readonly {
    readonly name: string;
    readonly value: string;
    readonly reason?: string;
  }[];
  /** The process types and member types that have the same number of members in every instance. */
  readonly fixedTypes: readonly {
    readonly name: string;
    readonly members: number;
  }[];
  /** Each fault with its limits, such as `any number of crashes` or `no partitions`. */
  readonly faults: readonly string[];
  /** Whether the model has networks whose declared capacity the proof lifts. */
  readonly anyCapacity: boolean;
  /** The `bound` clauses and constraints. The proof covers only the runs that they do not cut. */
  readonly bounds: readonly string[];
  /** The parts of those that no parameter moves, such as `deposits < 2`. Absent if there are none. */
  readonly fixedBounds?: readonly string[];
  /** If a temporal property or `deadlock` is claimed: the fairness that its proof assumes, such as `weak Client.enter`. */
  readonly fairness?: readonly string[];
  /** Set if a temporal property may hold only because of `bounds`: `progress assumes that Client.ask stays within a bound`. */
  readonly caveat?: string;
  /** The axioms that the model exempts itself from, and the parts that a variant removes. */
  readonly exemptions: readonly string[];
  /** The wholes that `isQuorum(S)` has inferred for computed sets of integers. Absent if there are none. */
  readonly inferredQuorums?: readonly InferredQuorum[];
}
/** Selects a model in a file, and its configuration. */
export interface ModelOptions {
  /** The name of the model, if the file contains several. */
  readonly model?: string;
  /** The name of a `check` declaration of the model (default: `default`, or else the first). */
  readonly config?: string;
  /** Overrides for the model's parameters and fault budgets, such as `{ Clients: 3, "crash.total": 2 }`. */
  readonly set?: {
    readonly [parameter: string]: number | boolean | string;
  };
}
/** An event that a mapping's `read` finds in a line. */
export interface LogEvent {
  /** The entity that the event is about. Each key has its own instance of the model (default: one for the whole log). */
  readonly key?: string | number | bigint;
  /**
   * When the line was written: a Unix time in any unit, a date, or an ISO 8601 time. It requires the mapping's `lag`.
   */
  readonly time?: number | string | Date;
  /** The entity's version after the event, which rises by one with each change. It takes precedence over `time`. */
  readonly version?: number | string | bigint;
  /** The name of an action of the model. */
  readonly action: string;
  /**
   * The action's arguments, or the fields of the message that a handler received. An omitted one may have any value.
   */
  readonly args?: Readonly<Record<string, unknown>> | ReadonlyMap<string, unknown>;
  /** The values of variables after the event. */
  readonly set?: Readonly<Record<string, unknown>> | ReadonlyMap<string, unknown>;
  /** For the action of a process, the process that performed it (default: any). */
  readonly node?: string;
  /** For a handler, the process that sent the message (default: any). */
  readonly from?: string;
  /** Identifies the event within its key, so that with `repeats`, a copy is recognised even if its line differs. */
  readonly id?: string | number | bigint;
}
/** Says how a log relates to a model. */
export interface Mapping {
  /**
   * Finds the events in a line of a service's own log. `line` is the parsed record if the line is a JSON object, and
   * otherwise its text, without colour codes. A journal entry is passed whole, with its `MESSAGE` as a string. For
   * Docker's files, `source.prefix` is the record's time. Without `read`, the log must be in Lockstep's log format.
   */
  readonly read?: (line: any, source: {
    readonly file: string;
    readonly line: number;
    readonly text: string;
    readonly prefix?: string;
  }) => LogEvent | readonly LogEvent[] | undefined | null | false;
  /** How long before its `time` an event may have happened, in milliseconds. There is no default. */
  readonly lag?: number;
  /**
   * Declares that the log is an excerpt. A key that first appears within this many milliseconds of its start may have
   * begun earlier. By default, every key must begin in the log.
   */
  readonly window?: number;
  /** The number of lines that crashes may have lost, in all logs together (default 0). */
  readonly lost?: number;
  /** Matches the lines that hold no event, although they look like damaged records, such as a shortened request body. */
  readonly noise?: RegExp;
  /** Whether a line that is identical to an earlier one may be a copy of it (default false). */
  readonly repeats?: boolean;
  /**
   * Declares that the lines of each file, or those of each `node` within a file, are in the order in which their events
   * happened, whatever their times say. `lag` then applies only between files or nodes. With `"node"`, every event
   * needs a `node`, even that of a top-level action.
   */
  readonly ordered?: "file" | "node";
  /**
   * The kinds of fault that never happen without an event, or `true` for all (the default). The search may assume
   * any other fault that the model declares, so `false` allows all.
   */
  readonly loggedFaults?: boolean | readonly ("crash" | "restart" | "loss" | "duplication" | "disconnect")[];
  /**
   * A key must be in a `terminal` state within this many milliseconds of its first event, and again of each event that
   * leaves such a state.
   */
  readonly deadline?: number;
  /** Declares that the system had finished when the log ended, so that every key must end in a `terminal` state. */
  readonly complete?: boolean;
  /** Maps each logged action to one model action, to several that happen as one event, or to none. */
  readonly events?: Readonly<Record<string, string | readonly string[] | Ignored>>;
  /** Maps each logged variable to a model variable, or to none. */
  readonly variables?: Readonly<Record<string, string | Ignored>>;
  readonly messages?: Readonly<Record<string, string>>;
  readonly nodes?: Readonly<Record<string, string>>;
  /** Actions that may happen without being logged, each with a reason. */
  readonly silent?: Readonly<Record<string, string>>;
  /**
   * The actions that must occur in the log, or else the check is undecided. `true` stands for all actions and handlers
   * that are not `silent`, and is the default if `read` skips any line. If several processes have an action of the
   * same name, each of them needs an event, and one without a `node` counts for all of them.
   */
  readonly required?: boolean | readonly string[];
  /** The properties that are not to be checked on the log, each with a reason. */
  readonly properties?: Readonly<Record<string, Ignored>>;
  /** The maximum number of silent steps between two events of a node (default: 4, or the ticks of the model's longest timer). */
  readonly silentAtMost?: number;
  /** The maximum number of model states to visit in finding the actions of one event (default 10,000). */
  readonly maxMatchStates?: number;
  /** Further sequences of actions that one step of code may match. */
  readonly sequences?: readonly (readonly string[])[];
  /**
   * The parameters that may take larger values to fit the log. Every other number in the model is then a rule. By
   * default, the log's header says which they are, and otherwise a log that exceeds a size is undecided.
   */
  readonly grow?: readonly string[];
}
/** A logged event without its sequence number and clocks. An omitted field matches anything. */
export interface ModelEvent {
  readonly node: string;
  /** The step label, such as `timeout`, `on Vote` or `crash`. If omitted, any step of the node matches. */
  readonly action?: string;
  readonly args?: Variables;
  /** The values of variables after the event. */
  readonly set?: Variables;
  readonly msg?: {
    readonly received?: MessageView;
    readonly sent?: readonly MessageView[];
  };
}
/** The `acceptedWarnings` property of a result. */
interface WithAcceptedWarnings {
  /** The warnings that `// lockstep-ignore` comments accept, each with its reason. Absent if there are none. */
  readonly acceptedWarnings?: readonly (Diagnostic & {
    readonly reason: string;
  })[];
}
/** The lists of what a call decided, and of what it left out. */
interface WithCheckLists {
  /** Every requested check, with its verdict. */
  readonly checks: readonly CheckItem[];
  /** What the verdict does not include, such as a property that a variant removes. */
  readonly notChecked: readonly UncheckedItem[];
}
/** The `summary` property of a result. */
interface WithSummary {
  /** The verdict in words. */
  readonly summary: VerdictSummary;
}
/** The result of one scenario. */
interface ScenarioResult {
  readonly name: string;
  readonly passed: boolean;
  /** True if it did not pass because a bound cuts one of its steps, or a property exceeds a limit of the evaluator. Otherwise absent. */
  readonly inconclusive?: boolean;
  /** Why it did not pass. */
  readonly message?: string;
  /** The checked properties that its steps violate, which may include `deadlock`. They fail it unless its configuration expects them. */
  readonly violates?: readonly {
    readonly property: string;
    readonly step: number;
  }[];
}
/** The number of keys with each verdict. The last four add up to `total`. */
interface KeyTotals {
  readonly total: number;
  readonly conforming: number;
  readonly failing: number;
  /** Keys for which a limit was reached, or that lack lines. They make the check inconclusive. */
  readonly undecided: number;
  /** Keys that the mapping's `window` or `lost` excuses. */
  readonly unchecked: number;
}
/** The keys that fail for one cause. */
interface KeyFailures {
  readonly kind: "rejected" | "invariant" | "assertion";
  /** Set if the keys are `rejected` because they do not finish, as the mapping's `deadline` or `complete` requires. */
  readonly isOverdue?: true;
  readonly cause: string;
  /** The guard, property or statement in the model, as `file:line`. */
  readonly source?: string;
  /** Every key that fails for this cause. If the events have no keys, the only key is `""`. */
  readonly keys: readonly string[];
  /** For each of `keys`, the line at which it fails, as `file:line`. */
  readonly lines: readonly string[];
  /** The key with the fewest events before its failure. The last of `steps` fails. */
  readonly example: {
    readonly key: string;
    readonly steps: readonly ExampleStep[];
    readonly reasons: readonly string[];
    readonly hints: readonly string[];
  };
}
/** A fault that the search had to assume, although no line shows it. */
interface AssumedFaultItem {
  /** Present if the mapping has `read`. If the events have no keys, it is `""`. */
  readonly key?: string;
  /** The kind of fault, such as `restart`. */
  readonly fault: string;
  readonly node?: string;
  /** The line that follows the fault, as `file:line`. Absent after the last line, and for a Byzantine process. */
  readonly before?: string;
}
/** A message about a log or its model. */
type LogWarningItem = {
  readonly rule: string;
  readonly message: string;
  /** A `warning` fails the check, `advice` fails only a strict one, and a `note` never does. */
  readonly severity: "warning" | "advice" | "note";
  /** The line that accepts a warning, such as `repeats: true` in the mapping. */
  readonly accept?: string;
  readonly file?: string;
  readonly line?: number;
};
/** What a condition sees of an entry of `stores`: the committed data of a server, or else the store. */
type ViewOf<Given> = "~data" extends keyof Given ? Given extends ServerStore<infer Data> ? Data : StoreOf<Given> : StoreOf<Given>;
/** The function of an operation or of the final read. `prepared` is a copy of the result of `prepare`. */
type Operation<Stores, Names extends PropertyKey = never> = (handles: NodeWorld<Stores, Names> & {
  readonly prepared: any;
}, name: string) => unknown;
/** How each operation has ended, for the conditions. It is undefined for one that is running, or is not in this pair. */
type OperationResults<Operations extends PropertyKey> = {
  readonly [Name in Operations]: OperationResult | undefined;
};
/** The store that an entry of `stores` stands for: the object itself, or what the function returns. */
type StoreOf<Given> = Given extends () => infer Store ? Awaited<Store> : Given;
/** The objects in a store, whose methods a node calls as in `db.orders.find()`. */
type Namespaces<Store> = {
  readonly [Name in keyof Store as Store[Name] extends readonly unknown[] | Date | ((...args: never[]) => unknown) ? never : Store[Name] extends object ? [Extract<Store[Name][keyof Store[Name]], object>] extends [never] ? never : Name : never]: Remote<Store[Name]> & Namespaces<Store[Name]>;
};
/** What a caller receives for the result of a method: `undefined` for the store itself, and an array for an iterator. */
type RemoteResult<Result, Store> = 0 extends 1 & Result ? Result : [Result, Store] extends [Store, Result] ? undefined : Result extends IterableIterator<infer Item> ? Item[] : Result;
/** The default process types, for a model without generated types. */
interface UntypedKinds {
  readonly [kind: string]: Kind;
}
/** The implementation of each process type, keyed by its name in the model. */
type ProcessesOf<Kinds> = string extends keyof Kinds ? Processes : {
  readonly [N in keyof Kinds]?: Kinds[N] extends Kind ? ProcessFor<Kinds[N]> : never;
};
interface ProofSummary {
  readonly model: string;
  /** The name of the `proof` or `check` declaration. */
  readonly config: string;
  /**
   * `violated` and `error` (a model error) come with a real trace. After `not proved`, the claims may still be true.
   * That is also the verdict if all claims are proved, but a warning or the included check fails the proof.
   */
  readonly verdict: "proved" | "violated" | "error" | "not proved";
  /** The requested claims, and those that their proofs assume. */
  readonly claims: readonly ProofClaim[];
  /** What keeps the open claims from being proved, as far as that is known. */
  readonly obstacles?: readonly ProofObstacle[];
  /** What `check` would decide, but this proof does not claim. */
  readonly notRequested: readonly string[];
  readonly scope: ProofScope;
  /** The check that the proof has included, if that has run. */
  readonly check?: ProofCheck;
  /** The sizes at which short searches have tested the proved claims, if there are any. `isComplete`: in every state. */
  readonly otherSizes?: readonly {
    readonly values: {
      readonly [parameter: string]: number;
    };
    readonly states: number;
    readonly isComplete: boolean;
  }[];
  /** Set if a search has violated a claim that the induction had proved, which is a bug in Lockstep. */
  readonly isWithdrawn?: boolean;
  /** Set if the claims were not inductive, and a search for lemmas ran. */
  readonly lemmaSearch?: ProofLemmaSearch;
  /** The limit that ended the proof early: `time`, `memory` or `interrupted`. */
  readonly limit?: string;
  /** The number of obligations, including those that the cache answered. */
  readonly obligations: number;
  readonly seconds: number;
}
type Assumptions = Pick<Report, "merged" | "uncompared" | "assumedValid" | "sampled">;
/** A warning about the code under test, such as a side effect that a pure function would not have. */
interface CodeWarning {
  /** A whole sentence, which includes the location. */
  readonly message: string;
  /** What it is about, if its rule does not say so: a function that was called, such as `Math.random`, a variable or a property. */
  readonly call?: string;
  readonly file?: string;
  readonly line?: number;
  /** The id to pass to `lockstep explain`. */
  readonly rule?: string;
  /** How to resolve it. */
  readonly hint?: string;
  /** A `warning` fails the check, `advice` fails only a strict one, and a `note` never does. */
  readonly severity?: "warning" | "advice" | "note";
  /** For a warning: the line that accepts it. */
  readonly accept?: string;
}
type Variables = {
  readonly [variable: string]: Json;
};
/** A message as it is encoded in a trace. */
interface MessageView {
  readonly message: string;
  readonly from: string;
  readonly to: string;
  readonly fields: {
    readonly [name: string]: Json;
  };
}
interface Typed {
  readonly type: string;
}
/** The default `Kind`, for code that does not use generated types. */
interface Untyped extends Kind {
  readonly name: any;
  readonly state: any;
  readonly disk: any;
  readonly inputs: any;
  readonly sends: any;
  readonly nodes: any;
}
type NamesOf<N> = {
  readonly [kind in keyof N]?: N[kind] extends readonly (infer M)[] ? M : any;
};
type WithAbstraction<K extends Kind, O extends Extensions> = [MissingVariables<K, O>] extends [never] ? {
  readonly shows?: Abstraction<K, O>;
} : {
  readonly shows: Abstraction<K, O> & Required<Pick<Abstraction<K, O>, MissingVariables<K, O>>>;
} | {
  readonly shows?: Abstraction<K, O>;
  readonly uncompared: readonly string[];
};
type DiskOf<K extends Kind, O extends Extensions> = O extends {
  readonly disk: infer D;
} ? D : Intersection<K["disk"]>;
type StateOf<K extends Kind, O extends Extensions> = O extends {
  readonly state: infer S;
} ? S : Intersection<K["state"]>;
/** An input as `step` receives it: with its readings. */
type StepInputOf<K extends Kind, O extends Extensions> = O extends {
  readonly readings: infer R;
} ? unknown extends InputOf<K, O> ? any : WithReadings<InputOf<K, O>, R> : InputOf<K, O>;
type InputOf<K extends Kind, O extends Extensions> = InputContext & (K["inputs"] | {
  readonly type: "start" | "restart";
  readonly from: string;
} | (O extends {
  readonly inputs: infer I extends Typed;
} ? From<I> : never));
/** A `Process` with any type arguments. */
interface AnyProcess {
  recover(disk: any, me: any): unknown;
  step(state: any, input: any, me: any): OneOrMany<object> | undefined;
  readonly also?: readonly string[];
  readonly inputs?: (me: any) => readonly object[];
  readonly matching?: string;
  readonly assumeValid?: readonly string[];
  readonly readings?: Readings | ((me: any) => Readings);
  readonly detector?: (failed: any) => Typed;
  holds?(state: any): readonly object[];
  readonly maxHeld?: number;
  readonly uses?: readonly string[];
  readonly uncompared?: readonly string[];
  status?(state: any, me: any): object;
  readonly shows?: {
    readonly [variable: string]: ((state: any) => unknown) | undefined;
  };
}
/** The members of the input union `I` whose `type` includes `T`. */
type OfType<I, T> = I extends {
  readonly type: infer N;
} ? (T extends N ? I & {
  readonly type: T;
} : never) : never;
/** The type of a `Process`'s `step` function. */
type StepOf<K extends Kind, O extends Extensions> = (state: StateOf<K, O>, input: StepInputOf<K, O>, me: NodeContext<K>) => OneOrMany<Step<K, O>> | undefined;
type SendOf<K extends Kind, O extends Extensions> = K["sends"] | (O extends {
  readonly sends: infer S;
} ? S : never);
type TimerOf<I> = I extends Typed ? Omit<I, "from"> & {
  readonly after: number | string | readonly [from: number, to: number] | null;
} : never;
/** The properties that mean the same with `system` as with `processes`. */
declare const sharedProperties: readonly ["model", "config", "set", "runs", "sizes", "values", "unchecked", "maxStates", "maxMatchStates", "strict", "accept"];
interface OutcomeBase {
  /** `bounded` covers the schedules within `delays`, `random` is a sample of the schedules, and `replay` is a single one. */
  readonly mode: "exhaustive" | "bounded" | "random" | "replay";
  readonly stores: readonly string[];
  readonly nodes: readonly string[];
  /** What was checked. The last three kinds always are. */
  readonly checked: readonly ViolationKind[];
  /** Present with the option `model`. */
  readonly model?: ExploredModel;
  readonly bounds: ExploreBounds;
  /** The statuses of the HTTP responses that nodes have received from nodes, in ascending order. Absent if there are none. */
  readonly statuses?: readonly number[];
  /** The PostgreSQL and Redis stores to which no node has sent a statement. Absent if there are none. */
  readonly unusedServers?: readonly string[];
  /** Sentences that a pass depends on, such as the assumption of `mergeIdle`. */
  readonly assumptions: readonly string[];
  /** The assumptions that follow from the kind of search or store, whatever the code does. Absent if there are none. */
  readonly standardAssumptions?: readonly string[];
  /** The assumptions that a particular statement or line has caused, one of each kind. Absent if there are none. */
  readonly omissions?: readonly Omission[];
  /** What a search without a failure has done with your timers and signal listeners, and with the model's actions. */
  readonly parts?: readonly WrittenPart[];
  /** The warnings, advice and notes. */
  readonly remarks: readonly Remark[];
  /** The messages of all `remarks`. */
  readonly warnings: readonly string[];
  /** The remarks about what the search has not reached. Absent if there are none. */
  readonly unreached?: readonly UnreachedPart[];
  readonly statistics: ExploreStatistics;
  readonly seconds: number;
}
interface Counterexample {
  readonly violation: Violation;
  readonly steps: readonly TraceStep[];
  /** With `prepare`, the steps before the first operation. `steps` follows them. */
  readonly startUp?: readonly TraceStep[];
  /** Whether no failure has fewer steps. */
  readonly isShortest: boolean;
  /** The seed of the random run that failed. */
  readonly seed?: number;
  /** Every store, and the value of every node that has returned one, after the last step. */
  readonly finalState: {
    readonly [name: string]: string;
  };
  readonly replay: SavedFailure;
}
type InconclusiveCause = "maxStates" | "maxDepth" | "maxTime" | "maxMemory" | "interrupted"
/** The search has found no failure, but there is a warning. */
 | "warning"
/** No node made a call, set a timer or returned a value. */
 | "nothingHappened"
/** No run came to an end, so `atEnd` was never evaluated. */
 | "noEnd"
/** `atEnd` is false in a run that `until` has cut. */
 | "unfinishedRun"
/** A condition or `as` never read its argument, so it cannot have seen the explored states. */
 | "checkReadsNothing"
/** Every HTTP request was rejected before it reached a store. */
 | "allRejected"
/** `http` got the requests for a node that never listened. */
 | "neverListened" | "invalidUrl"
/** Data that an operation has changed was not compared, because an endless timer changes it too. */
 | "timerData"
/** The saved failure does not fit the code any more. */
 | "staleReplay"
/** `mergeIdle` merged states that behave differently. */
 | "unsoundMerge"
/** The nodes write and read a variable that they share, and that a crash does not reset. */
 | "sharedState"
/** The values that `as` returns never changed, so the model took no step. */
 | "projectionNeverChanges"
/** Fitting the model to the values of the code may have hidden a violation. */
 | "weakenedModel"
/** The values of the code exceed a size of the model that may not grow. */
 | "exceededSize"
/** The model was not searched far enough to accept or reject a step. */
 | "modelBudget";
/** The part of an unfinished search that has passed: all `schedules` with at most this many `delays`, with all faults. */
interface CoveredBound {
  readonly delays: number;
  readonly schedules: number;
}
interface TraceStep {
  /** The node or store that takes the step. Absent if time passes. */
  readonly actor?: string;
  /** The virtual time after the step, in milliseconds since the start. */
  readonly time: number;
  readonly event: TraceEvent;
  readonly effects: readonly TraceEffect[];
  readonly changes: readonly TraceChange[];
  /** With `operations`: set if the services are starting or `prepare` is running, and an operation follows. */
  readonly isStartUp?: boolean;
}
/** A line of the user's code. `file` is relative to the working directory if it is inside it. */
interface SourceLine {
  readonly file: string;
  readonly line: number;
}
/** The pair or the retry of a saved failure. */
interface SavedCase {
  readonly operations: readonly string[];
  /** Set if the failure is in a serial run: its nodes, in their order. */
  readonly serialOrder?: readonly string[];
  /** The bound of the serial runs with which outcomes were compared. */
  readonly delays: number | "all";
}
/** Two operations that run concurrently, or one that is retried. */
interface CaseSubject {
  /** Such as `order + cancel` or `pay, retried`. */
  readonly name: string;
  readonly kind: "pair" | "retry";
  readonly operations: readonly string[];
}
/** An outcome that no serial run has. */
interface Race {
  /** The nodes of the serial run with the fewest differences, in their order. */
  readonly nearest: readonly string[];
  readonly differences: readonly OutcomeDifference[];
  /** The differences of an earlier schedule, in which only the results of the operations were wrong. */
  readonly resultDifferences?: readonly OutcomeDifference[];
}
/** Something that a comparison has left out. */
interface IgnoredData {
  /** Such as `db.orders.id`. A `*` stands for the generated part of a key. For `conflict`, it is an operation. */
  readonly path: string;
  /**
   * `id`, `random` and `time` are generated values. `order` is the order of a list, `absent` a missing cache entry,
   * `expired` a server that dropped expired keys after the operations had ended, `conflict` a status of 409
   * without an effect, `unreadable` a part of a store that cannot be inspected, and `timer` data that both an operation
   * and an endless timer change.
   */
  readonly reason: "id" | "random" | "time" | "order" | "absent" | "expired" | "conflict" | "unreadable" | "timer";
}
/** How an operation, or the final read, has ended in the serial runs of one case. */
interface SerialResult {
  readonly operation: string;
  /** The first failure, such as `returns 404`. Absent if it has succeeded in one of them. */
  readonly failure?: string;
}
/** Marks an event or variable that has no counterpart in the model. The reason is shown with the verdict. */
interface Ignored {
  readonly ignore: string;
}
/** A verdict in the words of the text output. Those may change in any release, so a program should read other fields. */
interface VerdictSummary {
  /** `good` is a pass (✓), `bad` a failure (✗), and `open` anything else (?). */
  readonly tone: Tone;
  /** The result, the subject and the strength. */
  readonly headline: string;
  /** How much the absence of a violation says. Absent if the check has failed or is unfinished. */
  readonly strength?: "every state" | "sample" | "proof";
  /** The amount of work, and its time. */
  readonly figures: readonly string[];
  /** What was found to be true. */
  readonly checked: readonly string[];
  /** The sizes, faults and assumptions to which that is limited. */
  readonly within: readonly string[];
  /** What was only tried at random. */
  readonly sampled: readonly string[];
  /** What the verdict says nothing about, and why. */
  readonly leftOut: readonly string[];
  /** What has failed. */
  readonly cause?: string;
  /** What to do now. After a failure of a command, the last item repeats it. */
  readonly next: readonly NextStep[];
}
/** A step of an example. One that the log does not show has no file or line. */
interface ExampleStep {
  /** The action and its logged arguments: `pay(cents: 4999)`. */
  readonly action: string;
  /** The process that performed it, if the event or the assumed step names one. */
  readonly node?: string;
  readonly file?: string;
  readonly line?: number;
  /** The event's time in milliseconds, if its line has events with different times. */
  readonly time?: number;
}
/** An implementation of a process type, which may accept more inputs and have a different state. */
interface ProcessFor<K extends Kind> {
  recover(disk: any, me: any): unknown;
  step(state: any, input: K["inputs"], me: any): OneOrMany<object> | undefined;
  readonly also?: readonly string[];
  readonly inputs?: (me: any) => readonly object[];
  readonly readings?: Readings | ((me: any) => Readings);
  holds?(state: any): readonly object[];
  readonly matching?: string;
  readonly maxHeld?: number;
  readonly uses?: readonly string[];
  readonly uncompared?: readonly string[];
  readonly shows?: {
    readonly [variable: string]: ((state: any) => unknown) | undefined;
  };
}
/**
 * The types of the lines of a trace (see `docs/reference/formats.md`). An implementation produces events without
 * `node`, `i` and clocks, and its runtime adds them. Each kind of line is identified by a field that only it has:
 * `trace`, `action`, `fault`, `gap`, `operation` or `end`.
 */
type Json = null | boolean | number | string | readonly Json[] | {
  readonly [name: string]: Json;
};
/** The model's variables that the code's state lacks, and that `shows` must therefore provide. */
type MissingVariables<K extends Kind, O extends Extensions> = Exclude<keyof Intersection<K["state"]>, keyof StateOf<K, O>>;
/**
 * The abstraction function: computes each model variable from the code's state. If two roles of a node have a variable
 * of the same name, qualify it, as in `"Acceptor.round"`.
 */
type Abstraction<K extends Kind, O extends Extensions> = {
  readonly [V in keyof Intersection<K["state"]> | `${string}.${string}`]?: (state: StateOf<K, O>) => unknown;
};
/** Turns a union into an intersection: a node with several roles has the variables of all of them. */
type Intersection<U> = (U extends unknown ? (one: U) => void : never) extends (all: infer I) => void ? I : never;
type WithReadings<I, R> = I extends {
  readonly type: infer T;
} ? T extends unknown ? I & {
  readonly type: T;
} & FieldsAt<R, T> & FieldsAt<R, "*"> : never : never;
interface InputContext {
  /** For a node with several roles (`also`): the process that the message is addressed to. */
  readonly to?: string;
  /** The shared memory, if the model has any: `{ r1: { vote: "Working" } }`. */
  readonly shared?: any;
}
type From<I> = I extends unknown ? I & {
  readonly from: string;
} : never;
type ViolationKind = "always" | "atEnd" | "atUntil" | "exception" | "unhandledRejection" | "deadlock" | "model" | "invariant";
/** What the explored runs did in the model. An action of a process is named as in `Server.timeout`. Faults are left out. */
interface ExploredModel {
  readonly name: string;
  /** The actions that explained a change of `as`, and the others. */
  readonly exercised: readonly string[];
  readonly neverExercised: readonly string[];
  /** Those of `exercised` whose every change another action explains too. Absent if there are none. */
  readonly ambiguous?: readonly string[];
  /** The actions that write no variable that `as` shows. They count as exercised only if a change needed them. */
  readonly hidden: readonly string[];
  /** The temporal properties of the model, which are not checked. Absent if it has none. */
  readonly temporalProperties?: readonly string[];
  /** If `as` returns a Map: the number of its distinct keys in all runs. */
  readonly keys?: number;
  /** The number of keys that were past the model's initial state before the code started. */
  readonly seededKeys?: number;
  /** The parameters that were raised to fit the code's values. */
  readonly lifted: readonly {
    readonly name: string;
    readonly from: number;
    readonly to: number;
  }[];
}
/** The bounds within which a verdict holds. */
interface ExploreBounds {
  readonly faults: {
    readonly crash: number;
    readonly fail: number;
    readonly late: number;
    readonly outage?: number;
    readonly pause?: number;
  };
  /** The length of the longest pause in milliseconds. Absent without the fault `pause`. */
  readonly maxPause?: number;
  /** The maximum number of delays in a schedule. Absent without `delays`. */
  readonly delays?: number;
  readonly stalls: readonly number[];
  readonly until?: number;
  /** The time after which no fault begins. Absent without that option. */
  readonly faultsUntil?: number;
  readonly ordered: boolean;
  /** What `Date.now()` returns at the start, unless it is the default. */
  readonly now?: number;
}
/** Something that the code depends on, and that the search has left out. */
interface Omission {
  /** Such as `signal` or `sessionLock`. Later versions may add kinds. */
  readonly kind: string;
  /** The first statement, signal or node of that kind. */
  readonly subject: string;
  readonly source?: SourceLine;
  /** What was left out, and what to do about it. It is also one of the `assumptions`. */
  readonly message: string;
}
/** Something that the user wrote, and what one or more searches did with it. */
interface WrittenPart {
  /** A `timeout` is a timer that was set beside a call, and has fired only after its answer and without a visible effect. */
  readonly kind: "action" | "claim" | "message" | "fault" | "premise" | "property" | "timer" | "timeout" | "listener";
  /** `erase`, `on Clear`, `LeaderElected`, `5,000 ms timer in shop.js`. */
  readonly name: string;
  /** `left out` is allowed by a declaration, by the sizes, or because the check is only a sample. `missing` is a warning. */
  readonly status: "exercised" | "missing" | "left out";
  /** For a part of the code: its line. */
  readonly source?: {
    readonly file: string;
    readonly line: number;
  };
  /** How to exercise it. */
  readonly hint?: string;
}
/** Something that the search has noticed. A warning fails the check, advice fails a strict one, and a note never does. */
interface Remark {
  readonly severity: "warning" | "advice" | "note";
  readonly message: string;
  /** The line of the options that accepts a warning, or that turns off the default which the advice is about. */
  readonly accept?: string;
  /** Set if it is about something that the search has not reached. */
  readonly kind?: UnreachedPart["kind"];
}
/** Advice about a fault or a stand-in that the search has not reached. */
interface UnreachedPart {
  readonly kind: "fault" | "standIn";
  /** It is also one of the `warnings`. */
  readonly message: string;
}
interface ExploreStatistics {
  /** The number of distinct states. Random runs and replays count every state that they pass. */
  readonly states: number;
  readonly transitions: number;
  /** The number of steps on the longest path that was followed. */
  readonly depth: number;
  /** The number of states in which nothing is left to do. `atEnd` is checked in these. */
  readonly ends: number;
  /** The number of states that have nothing left to do but timers after `until`. `atUntil` is checked in these too. */
  readonly cut: number;
  /** The number of distinct states of single nodes. Each of them ran the code. */
  readonly nodeStates: number;
  /**
   * How often a service was started: a node that listens for HTTP requests or, with `operations`, any of `nodes`. For a
   * case, it includes the serial runs that no earlier case has made. Absent without a service.
   */
  readonly starts?: number;
  /** The number of distinct requests that real servers have run. Absent without servers. */
  readonly serverRequests?: number;
  /** The number of random runs. Absent without `seeds`. */
  readonly runs?: number;
  /** The number of schedules that were run. One that reaches a known state ends there. Absent without `delays`. */
  readonly schedules?: number;
  /** The number of random runs that were added because the exhaustive search was running out of budget. */
  readonly priorityRuns?: number;
}
interface Violation {
  readonly kind: ViolationKind;
  /** Set if the check at the end of the run is not the user's `atEnd`, but the comparison of `operations`. */
  readonly title?: string;
  /** What went wrong, such as the message of a failed assertion. It may have several lines. */
  readonly message: string;
  /** The node that threw, or that waits forever. */
  readonly node?: string;
  /** The key whose instance of the model failed, in JavaScript notation: `"a1"` with its quotes, or `7`. */
  readonly key?: string;
  /** The line that threw, or the line of the model's false guard or violated invariant. */
  readonly source?: SourceLine;
}
/** What the search decided in one step. */
type TraceEvent = {
  readonly kind: "start";
  readonly isRestart: boolean;
}
/** A call reaches its store or node. It is abandoned if its caller has crashed or was told that it failed. */
 | {
  readonly kind: "arrive";
  readonly call: TraceCall;
  readonly isAbandoned: boolean;
  /** Set if this HTTP request has arrived earlier, and the server now notices that its client has gone. */
  readonly isDisconnect?: boolean;
  readonly result?: StatementResult;
}
/** The caller receives the answer. */
 | {
  readonly kind: "answer";
  readonly call: TraceCall;
  readonly answer: TraceAnswer;
}
/** The caller receives an injected error. A call that has not arrived yet may still do so. */
 | {
  readonly kind: "fail";
  readonly call: TraceCall;
  readonly hasArrived: boolean;
  readonly error: string;
  /** Set if the caller gets the beginning of an HTTP response, or of a database's answer, before the error. */
  readonly isTruncated?: boolean;
  /** Set if the peer closes the connection normally, and does not reset it. */
  readonly isClosed?: boolean;
  /** Set if the call opens a connection, which is accepted and ends in a later step, before its handshake is answered. */
  readonly isInHandshake?: boolean;
}
/** An abandoned call is lost before it arrives. If `isDisconnect`, only the end of its HTTP connection is lost. */
 | {
  readonly kind: "lose";
  readonly call: TraceCall;
  readonly isDisconnect?: boolean;
}
/** `task` is `immediate`, or names a function that finishes in the thread pool. A timeout or an interval has none. */
 | {
  readonly kind: "timer";
  readonly ms: number;
  readonly task?: string;
  readonly source?: SourceLine;
}
/** Time passes. It is late if other steps were possible, and a stall if it does not end at a timer or an expiry. */
 | {
  readonly kind: "time";
  readonly ms: number;
  readonly isLate: boolean;
  readonly isStall: boolean;
}
/** A server ends all of its sessions, and begins to refuse connections. */
 | {
  readonly kind: "outage";
}
/**
 * With `outage` or `fail`, a node learns what has become of a connection. `recovered` is the first one that is accepted
 * after an outage, and `cut` is one that has ended with an answer still on its way. `number` counts from 1.
 */
 | {
  readonly kind: "connection";
  readonly store: string;
  readonly number: number;
  readonly status: "accepted" | "recovered" | "refused" | "ended" | "cut";
  /** Set if a `refused` connection is accepted, and ends in a later step: `closed`, or with 57P03 while `stopping` or `starting`. */
  readonly handshake?: string;
  readonly source?: SourceLine;
}
/** A node freezes, or continues after `ms` milliseconds. */
 | {
  readonly kind: "pause";
} | {
  readonly kind: "resume";
  readonly ms: number;
}
/** A node's idle polls are left out for `ms` milliseconds. */
 | {
  readonly kind: "skip";
  readonly ms: number;
} | {
  readonly kind: "crash";
};
/** What a node or store did in response to an event. */
type TraceEffect = {
  readonly kind: "call";
  readonly call: TraceCall;
}
/** It has closed the connection of an HTTP request before the end of the response. */
 | {
  readonly kind: "abort";
  readonly call: TraceCall;
}
/** It has answered a call. The caller receives the answer in a later step. */
 | {
  readonly kind: "reply";
  readonly call: TraceCall;
  readonly answer: TraceAnswer;
} | {
  readonly kind: "setTimer";
  readonly ms: number;
  readonly task?: string;
  readonly source?: SourceLine;
} | {
  readonly kind: "clearTimer";
  readonly ms: number;
  readonly task?: string;
  readonly source?: SourceLine;
}
/** `Math.random` returned these values, chosen from the `random` option. */
 | {
  readonly kind: "random";
  readonly values: readonly number[];
}
/** The node's function has returned. */
 | {
  readonly kind: "return";
  readonly value?: string;
};
/** A changed part of a store or of a node's value. `before` is absent if it was added, and `after` if it was removed. */
interface TraceChange {
  /** Starts with the name of the store or node, such as `bank.charges.k1` or `db.get("o1")`. */
  readonly path: string;
  readonly before?: string;
  readonly after?: string;
}
/** A part of an outcome that differs from a serial one. Values are text, and absent if that outcome lacks the part. */
interface OutcomeDifference {
  readonly path: string;
  readonly actual?: string;
  readonly serial?: string;
  /** Set for long values: the parts that a report shows. A side is absent if the other has all of its parts. */
  readonly excerpt?: {
    readonly actual?: string;
    readonly serial?: string;
  };
  /** Set for a row of a table or an item of a list that only one outcome has. `path` is then the table or the list. */
  readonly isItem?: true;
  /** Set if that item is a request or a message, such as `POST bank.example/refunds`. The value is its content. */
  readonly effect?: string;
  /**
   * Set if `path` is a list of events whose order is wrong: the path of the stored value that a late event contradicts.
   * `actual` is then that event, and `serial` the stored value.
   */
  readonly contradicts?: string;
  /** The entry of the option `ignore` that would leave it out. Absent for the status of an operation. */
  readonly ignore?: string;
}
/** Shown as ✓, ✗ and ?. */
type Tone = "good" | "bad" | "open";
/** Something to do after a verdict. */
interface NextStep {
  readonly text: string;
  /** A command, or lines to add to a file. */
  readonly paste?: string;
}
type FieldsAt<R, T> = T extends keyof R ? R[T] : unknown;
/** A call of a store's or a node's method. Values in a trace are text on one line, in JavaScript notation. */
interface TraceCall {
  /** Numbers the calls of one trace from 1, so that the events of a call can be connected. */
  readonly id: number;
  readonly from: string;
  readonly to: string;
  readonly method: string;
  readonly args: readonly string[];
  readonly source?: SourceLine;
  /** Set if it goes to a server. Its `arrive` event then stands for the whole round trip, and has the caller's effects. */
  readonly statement?: TraceStatement;
}
/** What a server has done with a statement. */
interface StatementResult {
  /** The rows, the reply or the error. It may be empty. */
  readonly text: string;
  readonly isError: boolean;
  /** Whether the statement waits after this step, and whether it has waited before it. */
  readonly isBlocked: boolean;
  readonly isResumed: boolean;
  /** Set if it waits for no lock, but is overtaken by the steps that follow. `text` then says how far it has got. */
  readonly isPaused?: boolean;
  /** Set if the session has an open transaction after this step, which includes that of a paused statement. */
  readonly inTransaction?: boolean;
  /** The sessions that hold the locks for which it waits. */
  readonly waitsFor: readonly string[];
}
/** How a call ended. `value` is absent if it returned `undefined`. If `isPartial`, more of an HTTP response follows. */
type TraceAnswer = {
  readonly value?: string;
  readonly isPartial?: boolean;
} | {
  readonly error: string;
};
/** An SQL statement or a Redis command. */
interface TraceStatement {
  readonly text: string;
  readonly parameters: readonly string[];
  /** The node, with the number of the connection if it has several, as in `shop/2`. */
  readonly session: string;
  /** Set if it seems to be part of a package's own work, such as polling. Its line is then the one that started that work. */
  readonly isInPackage?: boolean;
  /** Numbers the connections of one trace from 1. Unlike `session`, it differs between servers and after a restart. */
  readonly connection: number;
  /** The `id` of the call that the node was serving, such as an HTTP request. Only a counterexample has it, if it is known. */
  readonly request?: number;
}
export {};
