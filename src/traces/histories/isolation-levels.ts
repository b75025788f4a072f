/** The isolation levels of transactions, and the anomalies that violate them. */
import type { Operation } from "./operation.ts";

export interface IsolationLevel {
  /** What a transaction may read: any committed versions, one snapshot, or the state just before its own commit. */
  readonly reads: "committed" | "snapshot" | "latest";
  /** Which completed transactions a new one must follow: those of its own client, or all. By default, none. */
  readonly order?: "process" | "realtime";
}

export type Isolation =
  | "read-committed"
  | "snapshot-isolation"
  | "strong-session-snapshot-isolation"
  | "repeatable-read"
  | "serializable"
  | "strong-session-serializable"
  | "strict-serializable";

export const isolationLevels: Readonly<Record<Isolation, IsolationLevel>> = {
  "read-committed": { reads: "committed" },
  "snapshot-isolation": { reads: "snapshot" },
  "strong-session-snapshot-isolation": { reads: "snapshot", order: "process" },
  // Adya's PL-2.99 differs from serializability only for reads by predicate, which these histories do not have.
  "repeatable-read": { reads: "latest" },
  serializable: { reads: "latest" },
  "strong-session-serializable": { reads: "latest", order: "process" },
  "strict-serializable": { reads: "latest", order: "realtime" },
};

/** Whether the level is weaker than linearizability. Such a level puts no constraint on real time. */
export const isWeakIsolation = (level: Isolation | undefined): boolean =>
  level !== undefined && level !== "strict-serializable";

export type DependencyKind = "ww" | "wr" | "rw" | "process" | "realtime";

export const anomalyDescriptions = {
  G0: "write cycle",
  G1a: "aborted read",
  G1b: "intermediate read",
  G1c: "circular information flow",
  "G-single": "cycle with one anti-dependency",
  G2: "cycle with anti-dependencies",
  "lost update": "two transactions read the same version of a key, and both wrote the key",
  internal: "a read contradicts its own transaction",
  "unwritten value": "read of a value without a write",
  "duplicate item": "an append took effect twice",
  "incompatible order": "no order of the appends explains the reads",
} as const;

export interface IsolationAnomaly {
  readonly name: keyof typeof anomalyDescriptions;
  readonly description: string;
  /** The transactions involved, named T1, T2 and so on. */
  readonly transactions: readonly { readonly name: string; readonly operation: Operation; readonly text: string }[];
  /** Empty for an invalid read, which has a `reason` instead. */
  readonly cycle: readonly {
    readonly from: string;
    readonly to: string;
    readonly kind: DependencyKind;
    readonly reason: string;
  }[];
  readonly reason?: string;
}
