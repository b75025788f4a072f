/** The results of a command as structured events, for diagrams and for MCP responses. */

import type { Diagnostic } from "../base/source/index.ts";
import type { JobResult, ReplayedJob, SelectedScenario } from "../checker/driver/index.ts";
import type { SearchesResult, SimulatedRuns } from "../output/report/conformance/index.ts";
import type { Exploration } from "../output/report/explore/index.ts";
import type { Checked, Conclusion, FamilySummary } from "../output/report/index.ts";
import type { MutationResult } from "../output/report/mutation/index.ts";
import type { ProofFile } from "../output/report/prover/index.ts";
import type { ConformanceReport, HistoryReport, KeysReport } from "../output/report/traces/index.ts";
import type { liveResult } from "../output/view/index.ts";
import type { ComparedFile, ComparisonRequest } from "./comparison.ts";
import type { JudgedProof } from "./prove.ts";

export interface ModelResultEvent {
  readonly kind: "model";
  readonly result: JobResult;
  readonly checks: readonly Checked[];
  /** The request, and the command line that repeats it. */
  readonly asked: Parameters<typeof liveResult>[1];
}

export interface ProofEvent {
  readonly kind: "proof";
  readonly record: JudgedProof["record"];
  /** The file that keeps the proof, whether or not it has been written. */
  readonly file?: ProofFile;
  /** The options for a run on that file. */
  readonly nextOptions: object;
}

export interface CodeResultEvent extends ComparedFile {
  readonly kind: "code";
  readonly question: ComparisonRequest;
  /** The file that defines the protocol. Absent if external programs implement some of its processes. */
  readonly file?: string;
}

export type CommandEvent =
  | { readonly kind: "errors"; readonly diagnostics: readonly Diagnostic[] }
  /** The last event of every checking command. It has all warnings. */
  | { readonly kind: "conclusion"; readonly conclusion: Conclusion }
  | ModelResultEvent
  /**
   * Follows the events of the family's members. `member` represents them: the worst, or else the first with a
   * counterexample.
   */
  | { readonly kind: "family"; readonly summary: FamilySummary; readonly member?: ModelResultEvent }
  | { readonly kind: "mutation"; readonly result: MutationResult }
  | { readonly kind: "replay"; readonly file: string; readonly replayed: ReplayedJob }
  | ({ readonly kind: "scenario" } & SelectedScenario)
  | ProofEvent
  | CodeResultEvent
  /** Follows the events of several named searches. */
  | { readonly kind: "searches"; readonly total: SearchesResult }
  | { readonly kind: "runs"; readonly runs: SimulatedRuns }
  | { readonly kind: "exploration"; readonly exploration: Exploration }
  | ({ readonly kind: "log" } & ConformanceReport)
  | ({ readonly kind: "keys" } & KeysReport)
  | { readonly kind: "history"; readonly explanation: HistoryReport };

export type CommandListener = (event: CommandEvent) => void;
