/** The inputs and the result of a simulated run. */

import type { HeaderLine } from "../../base/log/index.ts";
import type { Specification } from "../../traces/histories/index.ts";
import type { ProtocolWarning } from "../compare/index.ts";
import type { NodeContext, Protocol } from "../protocol/definition/index.ts";
import type { TypedData } from "../protocol/runtime/index.ts";
import type { EnabledFaults } from "./enabled-faults.ts";
import type { EventLog } from "./event-log.ts";
import type { HistoryViolation } from "./history.ts";
import type { RuleViolation } from "./invariant-checker.ts";
import type { RunPlan } from "./run-plan.ts";
import type { NodePlan } from "./simulated-node.ts";
import type { SendWatcher } from "./unsent-messages.ts";

/** The configuration that all runs share. */
export interface SimulationConfig {
  readonly protocol: Protocol;
  /** Set if the protocol declares an `object`. */
  readonly specification?: Specification;
  /** Receives the warnings of each run. */
  readonly warn?: (warning: ProtocolWarning) => void;
  readonly watchSends?: SendWatcher | undefined;
  readonly parameters: NodeContext["parameters"];
  readonly nodes: readonly NodePlan[];
  readonly enabledFaults: EnabledFaults;
  /** The sets of nodes that may be Byzantine together, if the model has that fault. */
  readonly byzantineSets?: readonly (readonly string[])[] | undefined;
  /** The protocol's time scale, relative to an election timeout of 300 ms. */
  readonly scale: number;
  /** Maps each message type whose order the model preserves to the name of its network. */
  readonly queues: ReadonlyMap<string, string>;
  /** The inputs that a node may receive at any time. Used if the protocol has no workload. */
  readonly inputs: (node: string) => readonly TypedData[];
  /** For each node, the keys of the actions that its input types stand for. */
  readonly actionKeys: ReadonlyMap<string, ReadonlyMap<string, string>>;
  /** The number of the model's clients that the workload stands for, of the type that has the most. */
  readonly clients: number;
  readonly header: HeaderLine;
  /** Whether clients are processes in the model, and therefore appear in traces. */
  readonly tracesClients: boolean;
  /** The pilot run, if a program stopped answering in it. That program is not asked again, so no other run is possible. */
  readonly silentPilot?: { readonly seed: number; readonly run: SimulatedRun };
}

export interface RunSettings {
  readonly seed: number;
  readonly plan: RunPlan;
  /** Receives each line of the trace, with the number of the latest event in the event log. */
  readonly write?: ((line: string, event: number) => void) | undefined;
  /** Ends the run after about this many events, without checking its goal or its history. */
  readonly maxEvents?: number;
}

export interface SimulatedRun {
  readonly violation?: RuleViolation;
  /** Set if the history is not linearizable. */
  readonly history?: HistoryViolation;
  readonly isUndecided?: boolean;
  /** Whether the run was abandoned at `maxRunSteps`. */
  readonly isCutShort: boolean;
  /** For such a run: whether most of its steps were at its last instant. */
  readonly isStalled: boolean;
  /** Whether the `output` checks were skipped because a client was still waiting, or a node had not restarted. */
  readonly isUnfinished: boolean;
  /** Whether an honest node has changed its state, written or sent anything. */
  readonly isActive: boolean;
  /** Whether a client of the workload waited for an answer, and whether one got an answer that it could use. */
  readonly expectsAnswer: boolean;
  readonly isAnswered: boolean;
  /** The number of operations that observe the `object`, and how many of them got a result. */
  readonly reads: number;
  readonly readResults: number;
  /** The keys of the actions that honest nodes evidently took. */
  readonly taken: readonly string[];
  readonly eventLog: EventLog;
  /** The number of calls into the implementation. */
  readonly steps: number;
  readonly operations: number;
  /** The number of times that `join` or `leave` succeeded. */
  readonly changes: number;
  /** The virtual time in milliseconds. */
  readonly time: number;
  /** The longest duration of any timer that was started. */
  readonly longestWait: number;
  /** The virtual time at which a trace of the run ends. It is infinite if the trace covers the whole run. */
  readonly traceEnd: number;
}
