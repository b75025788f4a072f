/** How a system that was derived from `operations` differs from an ordinary one. `stages.ts` applies it to the search. */
import type { ExploreBounds, SavedFailure, Violation } from "../outcome/outcome.ts";
import type { Runtime, StartCounts } from "../runtime/index.ts";
import type { ServerNeeds } from "../servers/index.ts";

/** A request to another host that can change something, or a message that a server has published. */
export interface Effect {
  /** The store or node that has received it. */
  readonly owner: string;
  /** Such as `POST bank.example/charges/7/refunds` or `NOTIFY orders`. */
  readonly name: string;
  /** Equal for effects that their receiver would record alike: the name without its ids, or the name of a node. */
  readonly kind: string;
  /** The payload, or the body and the query. A form has become JSON. */
  readonly content: string;
}

/** A row, a key, an item of a list or an effect, as far as outcomes compare it. */
export interface DataItem {
  /** Its store and its table or key, such as `db.orders`. */
  readonly path: string;
  /** Like `path`, which has a `*` for each number or random part of a key, but with the exact key. */
  readonly place: string;
  readonly text: string;
  /** The text of each column or field, if it has any. */
  fields(): ReadonlyMap<string, string>;
  /** Whether it has a time to live. */
  readonly expires: boolean;
}

/** Identifies the text of an item, or of one of its fields. */
export const writeKeyOf = (place: string, field: string, text: string): string => `${place}.${field} ${text}`;

/** A path, a place or a field of a place that a timer changes without end (see `housekeeping.ts`). */
export interface TimerPath {
  readonly path: string;
  /** The earliest time at which the timer can change it, once an operation has started. */
  readonly from: number;
  /** Whether the operations change it too. */
  readonly isShared: boolean;
}

/** A state in which nothing is left to do, or nothing before `until`. */
export interface RunEnd {
  readonly runtime: Runtime;
  /** The virtual milliseconds since the start. */
  readonly time: number;
  /** The earliest such time at which a run has had an item or a field, by `writeKeyOf`. It holds no later reading of the clock. */
  readonly writeTimes: ReadonlyMap<string, number>;
  readonly hasFaults: boolean;
  readonly timerPaths: readonly TimerPath[];
  /** Whether the search leaves out rounds of such timers. */
  readonly skipsRounds: boolean;
  /** In no particular order. Those of `recordedKinds` are incomplete. */
  readonly effects: readonly Effect[];
  /** The kinds of effect that the search has so far seen their receiver record, so that its data decides. */
  readonly recordedKinds: ReadonlySet<string>;
  /** The servers in which a key that the operations left has expired, and a later command has removed it. */
  readonly serversWithExpiredKeys: readonly string[];
  /**
   * A store, or what a node has returned. A server has the data that its last command left, with the keys that have
   * expired since. Otherwise a leftover timeout of 5 s would hide a lost update of a key that lives for 1 s.
   */
  valueOf(name: string): unknown;
  /** A store just before the first operation. All searches of a case have that state, with the same random values. */
  initialValueOf(store: string): unknown;
  /** The keys of a server that a run has incremented or decremented. */
  countersOf(store: string): Iterable<string>;
  /** The keys of a server that have a time to live, and when each expires, in milliseconds since 1970. */
  expiriesOf(store: string): ReadonlyMap<string, number>;
}

export interface Staging {
  /** The nodes of a stage may start once those of the earlier stages have returned, and only time could pass. */
  readonly stages: readonly (readonly string[])[];
  /** A node that starts when the run would otherwise end. */
  readonly last: string | undefined;
  /** The nodes that never start. */
  readonly absent: readonly string[];
  /**
   * The staged nodes that faults can affect. Until one of them starts, steps happen in one fixed order and without faults.
   * No fault happens after `last` has started.
   */
  readonly operations: readonly string[];
  /** The faults of which each operation gets the whole budget. */
  readonly renewedFaults: readonly (keyof ExploreBounds["faults"])[];
  /** Whether a run has at most one fault, which is a crash or a lost answer that makes an operation start again. */
  readonly isRetry: boolean;
  /**
   * Whether the timers of packages wait for other work, unless a fault has happened. A pool sets many, and their orders
   * would make a serial search as large as that of a pair.
   */
  readonly isSerial: boolean;
  /** Selects the random values of a search. */
  readonly seed: number;
  /**
   * Where a run ends beside endless timers: after their last work, or before their first (see `housekeeping.ts`). With
   * `never`, it lasts while a timer keeps it going.
   */
  readonly ending: "late" | "early" | "never";
  /** The sets of timers that have not ended by themselves in an exact pass. All cases share them, to save that pass. */
  readonly endlessTimers: Set<string>;
  /** Called if an endless timer does work after the operations. It cannot erase anything before `time`. */
  onLateWork(time: number): void;
  /** Whether the user's `atEnd` may expect a timer to have removed data. Serial runs lack it, but must end alike. */
  readonly awaitsRemovals: boolean;
  dataIn(state: RunEnd): readonly DataItem[];
  /**
   * Set if the search has only one base order, and is not repeated with requests that take time. The search calls it if
   * that may leave out a schedule.
   */
  readonly onLeftOut: (() => void) | undefined;
  /** Shared by the searches of a case. */
  readonly starts: StartCounts;
  /** By store. The search adds to it. */
  readonly serverNeeds: Map<string, ServerNeeds>;
  /** The failure that the suite replays. Its format also applies to the serial runs with which it is compared. */
  readonly replayed: SavedFailure | undefined;
  /** Called whenever a run is about to start its first operation. */
  onPrepared(): void;
  /** Called once for each distinct end. What it throws ends the search. */
  judge(end: RunEnd): Violation | undefined;
}
