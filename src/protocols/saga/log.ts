/**
 * The log of a saga (§4). Each command is logged before it is carried out, and the coordinator's state is derived
 * entirely from the log.
 */
import type { Coordinator } from "./model.ts";

export type Entry =
  | { readonly command: "abort-saga" | "end-saga" }
  | {
      readonly command: "begin-transaction" | "end-transaction" | "abort-transaction" | "end-compensation";
      /** The index i of Ti and Ci. */
      readonly step: number;
    };

/** T1 … T`begun` may be in effect. T`ended` is the last transaction that is known to have committed. */
export type Progress = Coordinator["state"];

export const replay = (log: readonly Entry[], from: Progress = { status: "Running", begun: 0, ended: 0 }): Progress =>
  log.reduce(apply, from);

function apply(progress: Progress, entry: Entry): Progress {
  switch (entry.command) {
    case "begin-transaction":
      return { ...progress, begun: entry.step };
    case "end-transaction":
      return { ...progress, ended: entry.step };
    case "abort-transaction":
    case "end-compensation":
      return { ...progress, begun: entry.step - 1 };
    case "abort-saga":
      return { ...progress, status: "Compensating" };
    case "end-saga":
      return { ...progress, status: progress.status === "Running" ? "Committed" : "Aborted" };
  }
}
