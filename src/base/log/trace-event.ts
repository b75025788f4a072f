/**
 * The types of the lines of a trace (see `docs/reference/formats.md`). An implementation produces events without
 * `node`, `i` and clocks, and its runtime adds them. Each kind of line is identified by a field that only it has:
 * `trace`, `action`, `fault`, `gap`, `operation` or `end`.
 */
export type Json = null | boolean | number | string | readonly Json[] | { readonly [name: string]: Json };

/** A message as it is encoded in a trace. */
export interface MessageView {
  readonly message: string;
  readonly from: string;
  readonly to: string;
  readonly fields: { readonly [name: string]: Json };
}

export type Variables = { readonly [variable: string]: Json };

/** What a trace point records about one transition of one node. */
export interface TracePointEvent {
  /** The action's name in the model, such as `timeout` or `on RequestVote`. */
  readonly action: string;
  readonly args?: Variables;
  /** The variables that changed, as new values or as deltas. */
  readonly set?: Variables;
  /** The previous values of the variables in `set`. */
  readonly pre?: Variables;
  readonly msg?: {
    readonly received?: MessageView;
    readonly sent?: readonly MessageView[];
    /** For a step of code: the messages that the node is still working on. The step may have handled any of them. */
    readonly held?: readonly MessageView[];
    /** Further messages that this step has handled, besides `received`. */
    readonly finished?: readonly MessageView[];
    /** The messages that an earlier event listed in `held`, and that the node is now done with. */
    readonly released?: readonly MessageView[];
  };
}

/** For each node, the number of its events that happened before this one, counting this one itself. */
export type VectorClock = { readonly [node: string]: number };

/**
 * An event may consist of several consecutive actions. If `action` is `null`, it matches any step of its node that
 * agrees with the other fields.
 */
export type LoggedEvent = Omit<TracePointEvent, "action"> & {
  readonly action: string | readonly string[] | null;
  /** The type of the input that triggered the step, if it was not a message. Its fields are in `args`. */
  readonly input?: string;
} & Continued;

/** `continues` marks an event whose step of code continues in the node's next event. */
interface Continued {
  readonly continues?: boolean;
}

export interface EventLine extends LoggedEvent {
  readonly node: string;
  /** The sequence number within the node, starting at 1. */
  readonly i: number;
  readonly vc?: VectorClock;
  /** An interval that contains the time of the event. */
  readonly ts?: readonly [number, number];
}

/** Whether every fault is logged, or the kinds of faults that always are. */
export type LoggedFaults = boolean | readonly FaultLine["fault"][];

export interface HeaderLine {
  /** Version 2 adds `grow`, which an earlier reader would ignore. Version 3 adds `logged.faults` per node. */
  readonly trace: "lockstep/1" | "lockstep/2" | "lockstep/3";
  readonly model: string;
  readonly constants: { readonly [name: string]: Json };
  /** The parameters that may take larger values to fit the log. */
  readonly grow?: readonly string[];
  readonly nodes: readonly string[];
  /** The Byzantine nodes, which log no events. If absent, any node that the model allows may be Byzantine. */
  readonly byzantine?: readonly string[];
  readonly logged: {
    /** The variables that appear in `set` whenever they change, for all nodes or per node. */
    readonly variables: readonly string[] | { readonly [node: string]: readonly string[] };
    readonly args: boolean;
    readonly msg: boolean;
    readonly pre: boolean;
    /** The faults that are always logged, for all nodes or per node. */
    readonly faults: LoggedFaults | { readonly [node: string]: LoggedFaults };
    /** Whether events are steps of code, so that an unnamed one may span several actions of the model. */
    readonly steps?: boolean;
  };
  /** What orders the events of different nodes: vector clocks, timestamps, line order, or nothing. */
  readonly order: readonly ("vc" | "ts" | "lines")[];
  /** For steps of code: the inputs that clients send to each node. Any other action is the node's own. */
  readonly requests?: { readonly [node: string]: readonly string[] };
  /** For steps of code: further sequences of actions that one step may match, as in a protocol definition. */
  readonly sequences?: readonly (readonly string[])[];
  /** Nodes whose exit the others detect. When traces are merged, each of these ends with a crash. */
  readonly watched?: readonly string[];
  /** A human-readable description of the run. */
  readonly source?: string;
}

/** A fault occurs after event `i` of its node and before the next. */
export type FaultLine =
  | { readonly fault: "crash" | "pause" | "resume"; readonly node: string; readonly i: number }
  /** `set` holds the variables after the restart. `start` counts the node's starts so far, for the log writer's use. */
  | ({ readonly fault: "restart"; readonly node: string; readonly i: number; readonly start?: number } & Pick<
      TracePointEvent,
      "set" | "msg"
    > &
      Continued)
  | { readonly fault: "loss" | "duplication"; readonly msg: MessageView }
  | { readonly fault: "partition"; readonly side: readonly string[]; readonly other?: readonly string[] }
  | { readonly fault: "heal" };

/** Events `from` to `to` of this node were not recorded. Without `to`, their number is unknown. */
export interface GapLine {
  readonly gap: string;
  readonly from: number;
  readonly to?: number;
}

/**
 * A client operation. `ok`: it took effect, with this result. `fail`: it did not. `info`: it may have, or may still.
 */
export interface OperationLine {
  readonly operation: "invoke" | "ok" | "fail" | "info";
  readonly client: string;
  readonly id: number;
  readonly call?: Json;
  readonly result?: Json;
  readonly ts?: readonly [number, number];
}

/** The last line: how many events each node has logged. */
export interface EndLine {
  readonly end: { readonly [node: string]: number };
}

export type TraceLine = HeaderLine | EventLine | FaultLine | GapLine | OperationLine | EndLine;

/** The variables that a node's events log whenever they change. */
export function loggedVariablesOf({ logged: { variables } }: HeaderLine, node: string): readonly string[] {
  const isList = (value: typeof variables): value is readonly string[] => Array.isArray(value);
  return isList(variables) ? variables : (variables[node] ?? []);
}

/** The faults that at least one of these declarations claims to log. */
export function unionOfFaults(all: readonly LoggedFaults[]): LoggedFaults {
  const kinds = new Set(all.flatMap((faults) => (typeof faults === "boolean" ? [] : faults)));
  return all.includes(true) || (kinds.size > 0 && [...kinds]);
}

/** The faults that a node claims to log. A node without a declaration of its own has the claims of all others. */
export function loggedFaultsOfNode({ logged: { faults } }: HeaderLine, node: string): LoggedFaults {
  const isCommon = (value: typeof faults): value is LoggedFaults => typeof value === "boolean" || Array.isArray(value);
  if (isCommon(faults)) return faults;
  return Object.hasOwn(faults, node) ? faults[node]! : unionOfFaults(Object.values(faults));
}
