/**
 * A result as pictures are drawn from it: plain data that survives JSON, in the words of the terminal. Every text may be a
 * stranger's. Steps count from 1, and step 0 is the start.
 */
import type { Trace } from "../../../checker/counterexample/index.ts";

/** Lines of a file, from 1, both included. */
export interface LineRange {
  readonly path: string;
  readonly first: number;
  readonly last: number;
}

/** ✓, ✗, and ? for what is not decided. */
export type Tone = "good" | "bad" | "open";

/** What one call of a command has found: all that the page of `--html` has. */
export interface PageData {
  readonly results: readonly ResultData[];
  /** The texts of the models that their places lie in, by path. Logs and code are not among them. */
  readonly files: Readonly<Record<string, string>>;
  /** Of those texts, in their order. */
  readonly colours?: Readonly<Record<string, readonly Coloured[]>>;
}

/** Offsets of a piece of one line. */
export type Coloured = readonly [start: number, end: number, kind: "keyword" | "comment"];

/** Of a configuration, a family, a log, a history, code beside its model, or simulated runs. */
export interface ResultData {
  /** `Raft (crashes)`, `run.jsonl`. */
  readonly name: string;
  /** The model's file, if there is one. */
  readonly path?: string;
  readonly tone: Tone;
  /** With its bounds: `Replica fails for Writes=2, crash ≤ 1`. */
  readonly verdict: string;
  /** `416 states`, `depth 8`. */
  readonly figures: readonly string[];
  /** What was left out or not decided, and what the file expected instead: never to be hidden. */
  readonly notes: readonly { readonly text: string; readonly tone?: Tone }[];
  readonly warnings: readonly MistakeData[];
  /** Findings, then witnesses, then scenarios. */
  readonly runs: readonly RunData[];
  /** What was asked: each property, and what is always looked for; of a family, each member. */
  readonly asked: readonly AskedData[];
  /** Where steps were cut: all that can cut one. */
  readonly bounds?: readonly { readonly text: string; readonly place: LineRange }[];
  /** Where the search was profiled. */
  readonly actions?: readonly ActionCounts[];
  /** Where coverage was measured: `31 of 32 lines, …`, and what never happened. */
  readonly coverage?: { readonly summary: string; readonly gaps: readonly MistakeData[] };
}

export interface MistakeData {
  readonly message: string;
  readonly hint?: string;
  readonly place?: LineRange;
}

export interface AskedData {
  /** `invariant Kept`. */
  readonly name: string;
  readonly formula?: string;
  readonly tone: Tone;
  /** `in every state`, `reached`, `violated`, `not decided`. */
  readonly answer: string;
  readonly place?: LineRange;
}

export interface ActionCounts {
  /** `Server.timeout`. */
  readonly name: string;
  readonly place: LineRange;
  readonly steps: number;
  readonly newStates: number;
  readonly cut: number;
}

/** A card. */
export interface RunData {
  readonly kind: "finding" | "witness" | "scenario" | "walk";
  readonly tone: Tone;
  /** `invariant Kept violated`. */
  readonly title: string;
  /** `7 steps, shortest`. */
  readonly extent?: string;
  /** The property or statement that it is about. */
  readonly place?: LineRange;
  /** Processes by kind, in the order of their lanes. A model may have none. */
  readonly lanes: readonly { readonly kind: string; readonly members: readonly string[] }[];
  /** The start, then the steps: `steps[n]` is step n. Empty where there is no trace, as for what is not reached. */
  readonly steps: readonly StepData[];
  /** The steps after this one repeat for ever. If it is the last one, nothing happens any more. */
  readonly loop?: number;
  readonly messages: readonly MessageData[];
  readonly operations: readonly OperationData[];
  /** The property, whose values the steps have. */
  readonly formula?: { readonly name: string; readonly text: string; readonly place: LineRange };
  /** What the card says below its steps, in its order: `why`, `loop`, `fair`, `image`, `near`, `hint`, `again`. */
  readonly remarks: readonly RemarkData[];
  /** Of a deadlock. */
  readonly blocked: readonly BlockedData[];
}

export interface RemarkData {
  readonly label: string;
  readonly lines: readonly string[];
  readonly place?: LineRange;
}

export interface StepData {
  /** What the column # has if not the step's number: the line of a log, a time. */
  readonly label?: string;
  /** A lane, or nobody's name: `network`, `clock`, `everyone`, `–`; empty at the start. */
  readonly process: string;
  readonly action: string;
  /** What is drawn on the lane. `reboot` is a crash and its restart in one step. */
  readonly kind: "start" | "step" | "crash" | "restart" | "reboot" | "pause" | "resume" | "partition" | "heal";
  /** Of a partition. */
  readonly sides?: readonly (readonly string[])[];
  /** The step that is wrong: it fails in the middle, the model can't take it, no order explains it. */
  readonly fails?: boolean;
  /** Of the start: what was chosen. */
  readonly changes: readonly string[];
  /** In words: `received Copy{version: 1} from primary`; also what clients ask for and are told. */
  readonly messages: readonly string[];
  /** The action first, then the handlers and procedures that ran with it. */
  readonly places: readonly LineRange[];
  /** After the step. */
  readonly state: StateData;
  /** The run's formula here. Without `holds` one state does not decide it. */
  readonly formula?: { readonly holds?: boolean; readonly values: readonly NamedValue[] };
  /** Of the state after the step, or before it if it fails. Only in a file: elsewhere `LiveRun` is asked. */
  readonly alternatives?: Alternatives;
}

/** Without a `value`, the name says it all: `down`, `paused`. Such entries come and go. */
export interface NamedValue {
  readonly name: string;
  readonly value?: string;
}

export interface StateData {
  /** `owner` is a lane, or empty for the model's own variables. */
  readonly groups: readonly { readonly owner: string; readonly values: readonly NamedValue[] }[];
  readonly inFlight: readonly string[];
}

/** One message to one receiver, which may be its sender. Both are lanes. */
export interface MessageData {
  readonly from: string;
  readonly to: string;
  /** `Copy`, and `Copy{version: 1}`. */
  readonly name: string;
  readonly text: string;
  /** `doubled` by a fault; `kept` by a network that is a set, and received once more. */
  readonly origin: "sent" | "forged" | "doubled" | "kept";
  /** Of what is doubled or kept: the position of the message from which it branches off. */
  readonly original?: number;
  /** 0: before the first step that is shown. */
  readonly begin: number;
  /** `begin` itself for a rendezvous, a forgery, and what is dropped or lost at once; absent while it is in flight. */
  readonly end?: number;
  readonly fate: "received" | "lost" | "dropped" | "in flight";
  /** Another one on the same way was sent later and received earlier. */
  readonly late?: boolean;
}

/** What a client asked for, as an interval on its lane. */
export interface OperationData {
  readonly client: string;
  /** `read() → 0`. */
  readonly text: string;
  readonly begin: number;
  /** Absent: not answered. */
  readonly end?: number;
  /** Its place, from 1, in the order that was found. */
  readonly order?: number;
  /** No order explains its answer. */
  readonly fails?: boolean;
}

export interface BlockedData {
  readonly processes: readonly string[];
  readonly action: string;
  readonly reason: string;
  readonly values: readonly string[];
  readonly place: LineRange;
}

/** "Why not another step?" */
export interface Alternatives {
  /** What else was possible, beside the step that follows: `b2 on Copy{version: 1} from primary`. */
  readonly instead: readonly string[];
  readonly blocked: readonly BlockedData[];
}

/** An expression along a run: `values[n]` is its value after step n, `–` where it has none. */
export type WatchedData = { readonly values: readonly string[] } | { readonly mistake: MistakeData };

/** A run with its model behind it. */
export interface LiveRun {
  readonly data: RunData;
  readonly trace?: Trace;
  watch(expression: string): WatchedData;
  /** In the state after this step. */
  alternatives(step: number): Alternatives;
}

export interface LiveResult {
  readonly data: ResultData;
  /** As in `data.runs`. */
  readonly runs: readonly LiveRun[];
  /** As in `PageData`. */
  readonly files: Readonly<Record<string, string>>;
}
