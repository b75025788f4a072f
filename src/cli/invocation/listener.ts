/** What a command finds, as data, for a program that runs it and wants more than it prints. */
import type { JobResult } from "../../checker/index.ts";
import type { Conformance } from "../../conform/index.ts";
import type { HistoryAccount, SimulatedRuns } from "../../report/conform/index.ts";
import type { Severity } from "../../report/index.ts";
import type { Diagnostic } from "../../source/index.ts";
import type { ComparedFile, ComparisonQuestion } from "./comparison.ts";
import type { ExitCode } from "./exit.ts";

export interface CodeNews extends ComparedFile {
  readonly kind: "code";
  readonly question: ComparisonQuestion;
  /** The file that defines the protocol, unless other programs play some of it. */
  readonly file?: string;
}

export type CommandNews =
  | { readonly kind: "diagnostics"; readonly diagnostics: readonly Diagnostic[]; readonly severity: Severity }
  | { readonly kind: "model"; readonly result: JobResult; readonly code: ExitCode }
  | CodeNews
  | { readonly kind: "runs"; readonly runs: SimulatedRuns }
  | { readonly kind: "log"; readonly path: string; readonly conformance: Conformance }
  | { readonly kind: "history"; readonly account: HistoryAccount };

export type CommandListener = (news: CommandNews) => void;
