/** What an entry point gives to the plan of `check`, and what it gets from it. No hook can change a verdict. */
import type { Diagnostic, Phase } from "../../base/source/index.ts";
import type { RunResult } from "../../checker/counterexample/index.ts";
import type {
  CheckerEnvironment,
  CheckerSupervisor,
  checkJob,
  DisagreementError,
  Family,
  Job,
  JobResult,
  SearchIdentity,
  StorageFolder,
} from "../../checker/driver/index.ts";
import type { Mutation, mutate } from "../../checker/mutation/index.ts";
import type { Checked, ExitCode, FamilySummary, JudgedWarnings, WarningCollector } from "../../output/report/index.ts";

/** Where the work runs. By default, that is in the memory of this process. */
export interface CheckRunner {
  /** Gets the warnings of the run. It may have some already, which are judged with them. */
  readonly warnings: WarningCollector;
  /** The environment that shows the progress of one part of the work. */
  readonly environmentFor?: (title: string) => CheckerEnvironment;
  /** Locks the folder that stores the searches. A later run may replace those of a folder that is closed as finished. */
  readonly openFolder?: (
    searches: readonly SearchIdentity[],
    watch: CheckerSupervisor,
  ) => Promise<Phase<StorageFolder & { close(isFinished: boolean): void }>>;
  /** Calls `work` with a replacement for `checkJob` that waits for workers. Returns the error if the queue fails. */
  readonly inQueue?: (work: (check: typeof checkJob) => Promise<void>) => Promise<Diagnostic | undefined>;
  /** Tries the edits of one model. Required with the option `mutate`. */
  readonly mutate?: (passed: Parameters<typeof mutate>[0], watch: CheckerSupervisor) => Promise<Mutation>;
}

export interface UnmutatedCheck {
  readonly check: Job | Family;
  readonly reason: string;
}

/** Gets each result as it arrives, with its own checks and warnings. The plan keeps none, since a run may have thousands. */
export interface CheckObserver {
  /** A scenario that has run without a search. */
  scenario?(job: Job, result: RunResult): void;
  /** A configuration, or a member of a family. `isNotable` is false for a member that is no worse than an earlier one. */
  result(result: JobResult, judged: JudgedWarnings, isNotable: boolean): void;
  /** Follows the members. */
  family?(family: Family, summary: FamilySummary, judged: JudgedWarnings): void;
  /** The warnings that need all results of a file. */
  fileWarnings?(judged: JudgedWarnings): void;
  mutation?(mutation: Mutation, judged: JudgedWarnings): void | Promise<void>;
  /** `fails` is true if nothing was mutated, although everything else has passed. */
  unmutated?(checks: readonly UnmutatedCheck[], fails: boolean): void;
  /** Errors that appear only during the run, and the reason why a search has not started. */
  errors?(errors: readonly Diagnostic[]): void;
  /** The audit of `subject` has failed. */
  disagreement(error: DisagreementError, subject: string): void;
}

export interface CheckSummary {
  /** Every item of the run, without those for `errors` and for failing warnings. */
  readonly checks: readonly Checked[];
  /** The same with those for failing warnings. The run passes if all of them hold, and there are no `errors`. */
  readonly judged: JudgedWarnings;
  readonly errors: readonly Diagnostic[];
  /** Why configurations have no result: a limit was reached before the search began, or the audit failed. */
  readonly stops: readonly Diagnostic[];
  /** The exit code of each configuration or family that was started. Absent if the folder cannot be used. */
  readonly exits?: readonly ExitCode[];
  /** The items of the scenarios that ran without a search. */
  readonly scenarios: readonly Checked[];
  /** The limits that left a check unfinished, such as `time`. */
  readonly limits: ReadonlySet<string>;
}
