/** The wording of isolation levels and their anomalies, shared by all reports. */
import {
  formatDatum,
  type Isolation,
  type IsolationAnomaly,
  type PartitionResult,
} from "../../../../traces/histories/index.ts";

export const isolationTitles: Readonly<Record<Isolation, string>> = {
  "read-committed": "read committed",
  "snapshot-isolation": "snapshot isolation",
  "strong-session-snapshot-isolation": "strong session snapshot isolation",
  "repeatable-read": "repeatable read",
  serializable: "serializability",
  "strong-session-serializable": "strong session serializability",
  "strict-serializable": "strict serializability",
};

export const anomalyTitle = ({ name, description }: IsolationAnomaly, { key }: PartitionResult): string =>
  `${name}${key === undefined ? "" : ` on key ${formatDatum(key)}`}: ${description}`;

/** One sentence for each edge of the cycle, or the reason why a read is invalid. */
export const anomalyReasons = ({ cycle, reason }: IsolationAnomaly): readonly string[] =>
  reason ? [reason] : cycle.map((edge) => `${edge.from} → ${edge.to} (${edge.kind}): ${edge.reason}`);
