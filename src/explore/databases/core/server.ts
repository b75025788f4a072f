/**
 * What `explore` needs from a kind of database server. Bytes are latin1 strings, so that they can be compared and used as
 * keys. Times are virtual milliseconds since 1970.
 */

export type ServerKind = "postgres" | "redis";

/** Where a request to PostgreSQL pauses, so that others can run: nowhere, before it commits, or also around each row. */
export type Overlap = "none" | "commits" | "rows";

/** The server cannot be started, or a request does something that the search cannot control. The message is for users. */
export class ServerError extends Error {}

/** A request depends on something that the key of a state leaves out. The search starts again without merging. */
export class UnmergeableError extends Error {}

/** One request at the start of what a client has written. */
export interface Frame {
  readonly length: number;
  /** Set if the answer does not depend on the server's state, as in a handshake. It then takes no step of the search. */
  readonly reply?: string;
  /** Whether it begins a handshake, by asking for encryption or by logging in. The handshake can break after its reply. */
  readonly isNegotiation?: boolean;
  /** Whether the server closes the connection afterwards. */
  readonly ends?: boolean;
  /** Set if the client does something unsupported: a predicate, such as `cancels a query`, and a sentence of advice. */
  readonly refusal?: readonly [what: string, advice: string];
}

/** Splits the output of one connection into requests. It runs inside a node, so it must be deterministic. */
export interface Framer {
  /** What the handshake has chosen for the session. */
  readonly settings: string;
  /** What a restarting server sends on an open connection, and on a new one while it stops or starts. */
  readonly lastMessages: Readonly<Partial<Record<"open" | "stopping" | "starting", string>>>;
  /** Whether clients show their users that they have connected before the handshake is over. */
  readonly showsHandshake: boolean;
  /** Undefined if the first request is incomplete. */
  next(bytes: string): Frame | undefined;
}

export interface WireProtocol {
  /** Whether a server that stops or starts answers new connections with an error. */
  readonly rejectsInRestart: boolean;
  /** `greeting` is the result of `Machine.begin`. `note` gets a request that touches an omission. */
  createFramer(greeting: string, note: (omission: ServerOmission, bytes: string) => void): Framer;
  /** `earlier` are the previous requests of the connection, which may have prepared the statement. */
  describe(bytes: string, earlier: readonly string[]): StatementText;
  /** The beginning of an answer that a client hands over in several parts. Undefined for any other answer. */
  firstPartOf(answer: string): string | undefined;
  /** Splits an answer for the message that shows how two answers differ. */
  partsOf(answer: string): readonly ReplyPart[];
  /** The cause and the remedy, if the text of a statement explains a difference. `reordered` is a kind of part. */
  adviceOnDifference?(text: string, reordered: string | undefined): string | undefined;
  /** Whether a session's first request neither sees nor affects anything else, so that it can run with the next one. */
  isDeferrable?(bytes: string): boolean;
  /** The names of the entries that a request increments or decrements. */
  counterKeysIn?(bytes: string, settings: string): readonly string[];
}

export interface ReplyPart {
  /** A noun, such as `row`. */
  readonly kind: string;
  /** The name is empty if the part is a single value. */
  readonly fields: readonly (readonly [name: string, value: string])[];
}

export interface StatementText {
  readonly text: string;
  readonly parameters: readonly string[];
  /** Whether it only prepares a statement, so that a trace can leave it out. */
  readonly isPreparation?: boolean;
}

/**
 * Something that advances with each transaction. It makes the order of transactions part of a state, so a search tracks it
 * only after a request has shown one of its values.
 */
export type Counter = "clock" | "transactionIds";

export interface ServerRequest {
  /**
   * `send` runs `bytes`, and opens the session if it is unknown. `resume` continues a blocked request, or ends it as the
   * victim of a deadlock or at its deadline. `receive` takes the messages that the server has pushed to the session.
   * `outage` ends all sessions, and keeps only what a restart of the server would keep.
   */
  readonly kind: "send" | "resume" | "receive" | "close" | "outage";
  readonly session: number;
  readonly settings: string;
  readonly bytes: string;
  readonly now: number;
  /** Selects random values. */
  readonly seed: number;
  readonly tracked?: readonly Counter[];
  /** Whether transactions see the virtual time itself, without microseconds. Only a replay asks for that. */
  readonly hasCoarseClock?: boolean;
  /** Whether a scan of Redis returns everything in its first page. */
  readonly hasWholeScans?: boolean;
  /** Whether PostgreSQL answers SQL that shows how its settings are imitated. Only a replay of an older format asks for that. */
  readonly allowsInexactSettings?: boolean;
  /** Whether the reply must list what the request has published. */
  readonly listsPublished?: boolean;
}

/** A message of Redis, or a committed notification of PostgreSQL, as text. It need not have a subscriber. */
export interface PublishedMessage {
  /** PUBLISH, SPUBLISH or NOTIFY. */
  readonly command: string;
  readonly channel: string;
  readonly payload: string;
}

/** A changed row or key. `before` is absent if it was added, and `after` if it was removed. */
export interface DataChange {
  readonly path: string;
  readonly before?: string;
  readonly after?: string;
}

/**
 * A behaviour of a real server that the search may leave out. `explore/omissions.ts` has the wording of each.
 *
 *     sessionLock   the request takes a lock that ends with its session
 *     severalRows   it overlaps with another writer, and one of them writes several rows without a pause
 *     oldSnapshot   it, or a concurrent statement, could miss a commit between its snapshot and its first write
 *     severalReads  it reads in several statements, between which another transaction could commit
 *     repeatedConflict  it fails the check of SERIALIZABLE, which one slow commit can cause many times
 *     queryLocks    it is a query that locks several rows, tests a lock after its snapshot, or holds its locks only while it runs
 *     secondIndex   it is an upsert that could collide with a concurrent insert in a unique index that it does not name
 *     loading       it goes to Redis on a connection that has not asked whether the server is still loading its data
 *     tie           it sorts rows that agree in the sorted columns
 *     collation     it sorts text whose order in the C collation is not that of a language
 *     statistics    it reads a statistics view
 *     clientTime    it compares with the client's time, after a request has stored or returned the server's time
 */
export type ServerOmission =
  | "sessionLock"
  | "severalRows"
  | "oldSnapshot"
  | "severalReads"
  | "queryLocks"
  | "repeatedConflict"
  | "secondIndex"
  | "loading"
  | "tie"
  | "collation"
  | "statistics"
  | "clientTime";

/** The same history must give the same reply. */
export interface Reply {
  /** All output for the session so far, including pushed messages. Empty if the request is blocked. */
  readonly bytes: string;
  readonly isBlocked?: boolean;
  /** Whether it is blocked only so that other requests can overlap with it. `summary` then says how far it has got. */
  readonly isPaused?: boolean;
  /** Whether the server may push messages to the session from now on. */
  readonly listens?: boolean;
  readonly usesRandom?: boolean;
  /** The counters of which it may have stored or returned a value. The search starts again unless it tracks them. */
  readonly counters?: readonly Counter[];
  /** The times that it compares with, and at which `setup` has read the clock. The search must not start at one of them. */
  readonly setupTimes?: readonly number[];
  /** What the request touches that the search may leave out. The verdict names it, with the statement. */
  readonly omissions?: readonly ServerOmission[];
  /** The answer in a few words, for traces. Empty if it says nothing new. */
  readonly summary: string;
  readonly isError?: boolean;
  /** What the request has written. Without it, a trace shows how the entries have changed. */
  readonly changes?: readonly DataChange[];
  readonly published?: readonly PublishedMessage[] | undefined;
  /** Whether the request must run again from the same state, because the machine was not prepared to observe it. */
  readonly isIncomplete?: boolean | undefined;
}

export interface SessionFacts {
  readonly session: number;
  /** If a request is blocked, the time from which it can be resumed: `-Infinity` at once, and `Infinity` not in this state. */
  readonly resumesAt: number | undefined;
  /** The sessions that hold the locks for which it waits. */
  readonly waitsFor: readonly number[];
  readonly hasOutput: boolean;
  /** `invisible` if no other session could notice its end, and `deferred` if the server would not notice it yet. */
  readonly closing: "invisible" | "visible" | "deferred";
}

/** A table or a key, as conditions see it. Of several with one name, the last that has not expired counts. */
export interface Entry {
  readonly name: string;
  readonly json: string;
  /** The first time at which it is gone. */
  readonly expiresAt?: number;
}

/** A column whose values a default generates, or that refers to such a column. */
export interface GeneratedColumn {
  /** As conditions name it. */
  readonly table: string;
  readonly column: string;
  readonly source: "sequence" | "random" | "clock";
  /** The name of the sequence, as SQL. */
  readonly sequence?: string;
}

export interface Observation {
  /** Equal for states that behave alike, with their sessions in this order. A state without a key is never merged. */
  readonly key: string | undefined;
  /** The sessions that the machine still holds. One that is not listed is like a new one, and its number is not used again. */
  readonly sessions: readonly SessionFacts[];
  /** Whether the sessions had to be ended in order to read the data. */
  readonly needsReset?: boolean;
  /** The committed data. */
  readonly entries: readonly Entry[];
}

/** One store on a real server, as a deterministic machine. No two methods run at once. */
export interface Machine<Seen extends Observation = Observation> {
  /** The Unix socket to which `setup` is connected. Machines with the same one never have sessions at the same time. */
  readonly socketPath: string;
  /** The URL of the store, if its connections arrive at this port of 127.0.0.1. */
  urlAt(port: number): string;
  /** Returns a function that rewrites the output of one connection of `setup`. It may hold back an incomplete request. */
  createSetupFilter?(): (bytes: string) => string;
  /** Runs a `setup` that is text. */
  runScript(text: string): Promise<void>;
  /** Takes the present data as the initial state. It is called after `setup`, and after other use outside a search. */
  snapshot(): Promise<void>;
  /** Reads the schema of the initial state. It is called outside a search. */
  generatedColumns?(): Promise<readonly GeneratedColumn[]>;
  /** Prepares a search whose clock starts at this time. Returns what a `Framer` needs to answer handshakes. */
  begin(startTime: number): Promise<string>;
  /** Closes all sessions and restores the initial state. If `isExact`, no key is needed, and sessions are held until they close. */
  reset(isExact: boolean): Promise<void>;
  /** A replay passes the `expected` reply, and does not call `observe` afterwards. */
  apply(request: ServerRequest, expected?: Reply): Promise<Reply>;
  /** Describes the state after `reset`, or after the step from `before`. */
  observe(step?: { readonly before: Seen; readonly request: ServerRequest; readonly reply: Reply }): Promise<Seen>;
  /** Releases all sessions, because another machine needs the server. `reset` precedes the next request. */
  suspend(): Promise<void>;
  /** Ends a search, which `isIntact` unless the server has failed. A connection from outside then sees the initial state. */
  end(isIntact: boolean): Promise<void>;
  /** Deletes what `end` has kept for the next search. */
  release?(): Promise<void>;
  /** Deletes the store. */
  close(): Promise<void>;
}

export interface MachineOptions {
  /** The option of that name: a folder of programs, or the server's program. */
  readonly bin: string | undefined;
  /** The environment variables of the caller. */
  readonly env: Readonly<Record<string, string | undefined>>;
  /** What the server's clock shows during `setup`. */
  readonly now: number;
  readonly overlap: Overlap;
  readonly collation?: string | undefined;
}
