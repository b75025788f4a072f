/**
 * The nodes of the log search. Each records how much of every node's log has been matched, and the model state reached.
 */
import type { Envelope, ImmutableMap, ImmutableSet, List, State, Step } from "../../checker/interpreter/index.ts";
import type { Item } from "./log/items.ts";

/**
 * An edge of the search: a logged event or fault, a missing event or a silent step, with the model steps that explain
 * it.
 */
export interface Move {
  readonly kind: "event" | "fault" | "gap" | "silent";
  /** The node's index in the header's list, or undefined for a step of the environment. */
  readonly node: number | undefined;
  readonly item?: Item;
  readonly steps: readonly Step[];
  /** The states that alternative explanations of the same event would have reached. Used by the advisor. */
  readonly others?: readonly State[];
  /** Set for a silent step that is a logged loss or duplication. */
  readonly isLogged?: boolean;
  /** A message that a connection reset discarded before the event, and for which the log has no `loss` line. */
  readonly skipped?: Envelope | undefined;
  /** The warning about a part of the item that the steps were not compared with. */
  readonly unchecked?: string | undefined;
}

export interface SearchNode {
  readonly state: State;
  /** For each node, the number of items matched. */
  readonly positions: readonly number[];
  /** For each node, the sequence number of its last matched event. */
  readonly reached: readonly number[];
  /** For each node, the number of events assumed so far inside its current gap. */
  readonly within: readonly number[];
  /** The number of silent steps since the last event. */
  readonly silent: number;
  /** The number of unlogged faults assumed, for each kind that has a budget, and the counts of `MessageFaults`. */
  readonly faults: ImmutableMap<string, number>;
  /** For each in-flight message, the sequence numbers of the sender's events that sent it. */
  readonly sends: ImmutableMap<string, List<number>>;
  /** The FIFO channels whose first messages a connection reset may have discarded (see `ObservedResets`). */
  readonly resets?: ImmutableSet<string> | undefined;
  /** The number of moves from the initial state. */
  readonly depth: number;
  /** The number of events matched so far, excluding gaps. */
  readonly explained: number;
  readonly via?: Move;
  /** The parent search node. Cleared once the search can no longer backtrack past this node. */
  before?: SearchNode;
}

/** Returns the search nodes on the path to `searchNode`, starting after the oldest retained ancestor. */
export function movesTo(searchNode: SearchNode): readonly SearchNode[] {
  const path: SearchNode[] = [];
  for (let at: SearchNode | undefined = searchNode; at?.before; at = at.before) path.push(at);
  return path.reverse();
}
