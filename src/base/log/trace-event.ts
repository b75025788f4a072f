/**
 * The lines of a trace, as `docs/traces.md` describes them. A core makes events without `node`, `i` and clocks, because it
 * does not know what happened before; a runtime adds them. Each kind of line is known by one field that only it has:
 * `trace`, `action`, `fault`, `gap`, `operation`, `end`.
 */
export type Json = null | boolean | number | string | readonly Json[] | { readonly [name: string]: Json };

/** A message as a trace shows it. */
export interface MessageView {
  readonly message: string;
  readonly from: string;
  readonly to: string;
  readonly fields: { readonly [name: string]: Json };
}

export type Variables = { readonly [variable: string]: Json };

/** What a trace point says about one transition of one node. */
export interface CoreEvent {
  /** The model's name for it: `timeout`, `on RequestVote`. */
  readonly action: string;
  readonly args?: Variables;
  /** Variables that changed: values afterwards, or deltas. */
  readonly set?: Variables;
  /** Values before, of the variables in `set`. */
  readonly pre?: Variables;
  readonly msg?: { readonly received?: MessageView; readonly sent?: readonly MessageView[] };
}

/** Events of each node that happened before this one or are it. */
export type VectorClock = { readonly [node: string]: number };

/**
 * An event may be several actions, one after the other. Its name may not be known: then it is any step of its node that does what
 * is told.
 */
export type LoggedEvent = Omit<CoreEvent, "action"> & {
  readonly action: string | readonly string[] | null;
  /** What a step of code was asked for, with `args`, if that was no message. */
  readonly input?: string;
} & Continued;

/** The same step of code goes on in the next event of the node. */
interface Continued {
  readonly continues?: boolean;
}

export interface EventLine extends LoggedEvent {
  readonly node: string;
  /** 1, 2, … for each node. */
  readonly i: number;
  readonly vc?: VectorClock;
  /** It happened at some moment between these two. */
  readonly ts?: readonly [number, number];
}

export interface HeaderLine {
  readonly trace: "lockstep/1";
  readonly model: string;
  readonly constants: { readonly [name: string]: Json };
  readonly nodes: readonly string[];
  /** Those of them that lie, and have no events. Without it, anybody may whom the model allows. */
  readonly byzantine?: readonly string[];
  readonly logged: {
    /** Variables that `set` mentions whenever they change: of all nodes, or of each. */
    readonly variables: readonly string[] | { readonly [node: string]: readonly string[] };
    readonly args: boolean;
    readonly msg: boolean;
    readonly pre: boolean;
    /** Whether lines tell of every fault; or of which kinds they always do. */
    readonly faults: boolean | readonly FaultLine["fault"][];
    /** Events are steps of code: one without a name may be several actions of the model. */
    readonly steps?: boolean;
  };
  /** What orders events of different nodes: nothing, `vc`, `ts`, or the order of lines. */
  readonly order: readonly ("vc" | "ts" | "lines")[];
  /** Nodes whose end the others notice: when traces are joined, the lines of each end with a crash. */
  readonly watched?: readonly string[];
  /** How this run came about: for people. */
  readonly source?: string;
}

/** A fault comes after event `i` of its node and before the next. */
export type FaultLine =
  | { readonly fault: "crash" | "pause" | "resume"; readonly node: string; readonly i: number }
  /** `set`: the variables after the restart; `start`: how often the node has begun until then, for who writes the log. */
  | ({ readonly fault: "restart"; readonly node: string; readonly i: number; readonly start?: number } & Pick<
      CoreEvent,
      "set" | "msg"
    > &
      Continued)
  | { readonly fault: "loss" | "duplication"; readonly msg: MessageView }
  | { readonly fault: "partition"; readonly side: readonly string[] }
  | { readonly fault: "heal" };

/** Events `from` to `to` of this node were not recorded; without `to`, nobody knows how many. */
export interface GapLine {
  readonly gap: string;
  readonly from: number;
  readonly to?: number;
}

/** `ok`: it happened, with this result. `fail`: it did not happen. `info`: nobody knows, now or later. */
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

/** Variables that the events of a node mention whenever they change. */
export function variablesTold({ logged: { variables } }: HeaderLine, node: string): readonly string[] {
  const isList = (value: typeof variables): value is readonly string[] => Array.isArray(value);
  return isList(variables) ? variables : (variables[node] ?? []);
}
