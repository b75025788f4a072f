/**
 * The data that the web UI draws: plain, JSON-serializable, and worded as in the terminal. Treat every text as
 * untrusted. Steps are numbered from 1, and step 0 is the initial state.
 */
import type { MessageData, Trace } from "../../../checker/counterexample/index.ts";

export type { MessageData };

/** A 1-based, inclusive range of lines in a file. */
export interface LineRange {
  readonly path: string;
  readonly first: number;
  readonly last: number;
}

/** Shown as ✓, ✗, and ? for undecided. */
export type Tone = "good" | "bad" | "open";

/** The results of one command. This is all the data in a page written by `--html`. */
export interface PageData {
  readonly results: readonly ResultData[];
  /** The texts of the model files that the results refer to, by path. Logs and code are not included. */
  readonly files: Readonly<Record<string, string>>;
  /** The syntax highlighting of those texts, by path and in source order. */
  readonly colours?: Readonly<Record<string, readonly Coloured[]>>;
}

/** A highlighted range of offsets within one line. */
export type Coloured = readonly [start: number, end: number, kind: "keyword" | "comment"];

/** The result for a configuration, a family, a log, a history, a lock-step comparison or simulated runs. */
export interface ResultData {
  /** `Raft (crashes)`, `run.jsonl`. */
  readonly name: string;
  /** The model's file, if there is one. */
  readonly path?: string;
  readonly tone: Tone;
  /** The verdict with its bounds: `Replica fails for Writes=2 with at most 1 crash`. */
  readonly verdict: string;
  /** Set if the violation that the file expects is gone, and no other is found: `invariant Safety now holds`. It is shown first, and then what else fails. */
  readonly fixed?: readonly HeadlineData[];
  /** Statistics such as `416 states` and `depth 8`. */
  readonly figures: readonly string[];
  /** Whether a reduction has made the figures smaller than the state space. */
  readonly isReduced?: boolean;
  /** What was skipped or undecided, and any unmet expectation. The UI must always show these. */
  readonly notes: readonly { readonly text: string; readonly tone?: Tone }[];
  readonly warnings: readonly DiagnosticData[];
  /** Findings, then witnesses, then scenarios. */
  readonly runs: readonly RunData[];
  /** The checks: each property and each built-in check, or for a family, each member. */
  readonly asked: readonly CheckData[];
  /** If steps were cut: every bound that can cut a step. Also the networks that dropped or blocked a send. */
  readonly bounds?: readonly { readonly text: string; readonly place: LineRange }[];
  /** Present if the search was profiled. */
  readonly actions?: readonly ActionCounts[];
  /** Present if coverage was measured: a summary such as `31 of 32 lines, …`, and the gaps. */
  readonly coverage?: { readonly summary: string; readonly gaps: readonly DiagnosticData[] };
}

export interface HeadlineData {
  readonly tone: Tone;
  readonly title: string;
}

export interface DiagnosticData {
  readonly rule?: string;
  /** Absent in a gap of coverage, and in a warning that a report on code or logs has worded. */
  readonly severity?: "warning" | "advice" | "note";
  /** The line that accepts a warning. */
  readonly accept?: string;
  readonly message: string;
  readonly hint?: string;
  readonly place?: LineRange;
}

export interface CheckData {
  /** For example, `invariant Kept`. */
  readonly name: string;
  readonly formula?: string;
  readonly tone: Tone;
  /** The outcome in words, such as `in every state`, `reached` or `violated`. */
  readonly answer: string;
  readonly place?: LineRange;
}

interface ActionCounts {
  /** For example, `Server.timeout`. */
  readonly name: string;
  readonly place: LineRange;
  readonly steps: number;
  readonly newStates: number;
  readonly cut: number;
}

/** A counterexample, witness, scenario or random walk. */
export interface RunData {
  readonly kind: "finding" | "witness" | "scenario" | "walk";
  readonly tone: Tone;
  /** For example, `invariant Kept violated`. */
  readonly title: string;
  /** For example, `7 steps, shortest`. */
  readonly extent?: string;
  /** The location of the property or statement concerned. */
  readonly place?: LineRange;
  /** Processes grouped by type, in lane order. Empty if the model has no processes. */
  readonly lanes: readonly { readonly kind: string; readonly members: readonly string[] }[];
  /** The lanes of Byzantine processes. */
  readonly byzantine?: readonly string[];
  /**
   * Set for a run of code, whose texts get more of the width. With `statements`, the lanes are narrow and precede
   * the texts.
   */
  readonly layout?: "calls" | "statements";
  /**
   * The initial state followed by the steps, so that `steps[n]` is step n. Empty if there is no trace, as for an
   * unreached state.
   */
  readonly steps: readonly StepData[];
  /** The steps after this one repeat forever. If it is the last step, the final state stutters forever. */
  readonly loop?: number;
  readonly messages: readonly MessageData[];
  readonly operations: readonly OperationData[];
  /** The property whose values are in `StepData.formula`. */
  readonly formula?: { readonly name: string; readonly text: string; readonly place: LineRange };
  /**
   * The remarks below the steps, in the order of the text report: `why`, `loop`, `fair`, `image`, `near`, `hint`,
   * `again`.
   */
  readonly remarks: readonly RemarkData[];
  /** For a deadlock, the blocked actions. For a lasso, the fair actions that are blocked in its loop. */
  readonly blocked: readonly BlockedData[];
}

export interface RemarkData {
  readonly label: string;
  readonly lines: readonly string[];
  /** The lines that refer to a step, and their first words, which link to it. */
  readonly links?: readonly { readonly line: string; readonly text: string; readonly step: number }[];
  readonly place?: LineRange;
}

export interface StepData {
  /** Shown in the # column instead of the step number, such as a log line or a time. */
  readonly label?: string;
  /** The number of its step, if that is not its index. The starts and ends of overlapping calls are one step. */
  readonly number?: number;
  /** A lane, or one of `network`, `clock`, `everyone` and `–`. Empty for the initial state. */
  readonly process: string;
  /** The lane on which it is drawn, if that is not `process`. */
  readonly lane?: string;
  /** The processes that crash or restart in it, if `process` shares its node with others. */
  readonly colocated?: readonly string[];
  readonly action: string;
  /** The whole text of the SQL statement or Redis command that `action` abbreviates. */
  readonly statement?: string;
  /** The line of code that has issued the statement, such as `orders.ts:12`. It is the first of `places`. */
  readonly source?: string;
  /** What is drawn on the lane. `reboot` is a crash and its restart in one step. */
  readonly kind: "start" | "step" | "crash" | "restart" | "reboot" | "pause" | "resume" | "partition" | "heal";
  /** For a partition, the processes on each side. */
  readonly sides?: readonly (readonly string[])[];
  /** Marks the offending step: it fails partway, the model cannot take it, or it cannot be linearized. */
  readonly fails?: boolean;
  /** In a scenario: the counterexamples that end with this step, one for each property that it is the first to violate. */
  readonly violations?: readonly RunData[];
  /** The changed variables, or for the initial state, the choices made. */
  readonly changes: readonly string[];
  /** Messages as text, such as `received Copy{version: 1} from primary`, including client invocations and responses. */
  readonly messages: readonly string[];
  /** The source locations of the action, then of the handlers and procedures that ran with it. */
  readonly places: readonly LineRange[];
  /** The state after the step. */
  readonly state: StateData;
  /** Says what `state` is, if it is not the state after the step. */
  readonly stateNote?: string;
  /** The value of the run's formula in this state. `holds` is absent if one state does not determine it. */
  readonly formula?: { readonly holds?: boolean; readonly values: readonly NamedValue[] };
  /**
   * The alternatives in the state after the step, or before it if it fails. Precomputed only for saved pages; otherwise
   * use `LiveRun`.
   */
  readonly alternatives?: Alternatives;
  /** The step's guard and the branches that it took. Precomputed like `alternatives`. */
  readonly decisions?: readonly RemarkData[];
}

/** A variable and its value. A flag such as `down` or `paused` has no `value`, and is listed only while it is set. */
export interface NamedValue {
  readonly name: string;
  readonly value?: string;
}

export interface StateData {
  /** `owner` is a lane, or empty for global variables. */
  readonly groups: readonly { readonly owner: string; readonly values: readonly NamedValue[] }[];
  readonly inFlight: readonly string[];
}

/** A client operation, drawn as an interval on the client's lane. */
export interface OperationData {
  /** Set for the nested intervals of a run with statements. These have no label, since their steps describe them. */
  readonly kind?: "request" | "transaction" | "wait";
  /** For a wait, the lanes that hold the locks. */
  readonly waitsFor?: readonly string[];
  readonly client: string;
  /** For example, `read() → 0`. */
  readonly text: string;
  readonly begin: number;
  /** Absent if the operation is pending. */
  readonly end?: number;
  /** Its 1-based position in the linearization that was found. */
  readonly order?: number;
  /** Whether its response cannot be linearized. */
  readonly fails?: boolean;
}

export interface BlockedData {
  readonly processes: readonly string[];
  readonly action: string;
  readonly reason: string;
  readonly values: readonly string[];
  readonly place: LineRange;
}

/** The data for "Why not another step?": the other enabled steps, and the blocked ones. */
export interface Alternatives {
  /** The enabled steps other than the one taken next: `b2 on Copy{version: 1} from primary`. */
  readonly instead: readonly string[];
  readonly blocked: readonly BlockedData[];
}

/** The values of a watch expression. `values[n]` is its value after step n, or `–` if it cannot be evaluated there. */
export type WatchedData = { readonly values: readonly string[] } | { readonly error: DiagnosticData };

/** A run together with its model, so that it can answer queries. */
export interface LiveRun {
  readonly data: RunData;
  readonly trace?: Trace;
  watch(expression: string): WatchedData;
  /** Returns the alternatives in the state after this step. */
  alternatives(step: number): Alternatives;
  /** Returns the guard of this step and the branches that it took. */
  decisions(step: number): readonly RemarkData[];
}

export interface LiveResult {
  readonly data: ResultData;
  /** In the same order as `data.runs`. */
  readonly runs: readonly LiveRun[];
  /** Same as `PageData.files`. */
  readonly files: Readonly<Record<string, string>>;
}
