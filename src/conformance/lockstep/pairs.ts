/** What the search goes through: the code in one of its states, with every state that the model may be in at the same time. */
import type { Envelope, State, Step } from "../../checker/interpreter/index.ts";
import type { Action } from "../../language/ir/index.ts";
import type { Complaint } from "../protocol/runtime/index.ts";
import type { Breach } from "./code/calls.ts";
import type { Cargo } from "./code/cargo.ts";
import type { CodeNode, Deed, Input, NodeState } from "./code/node.ts";
import type { Standstill } from "./goal/calm.ts";
import type { Opening, Outage } from "./model-side.ts";

export interface StatePair {
  /** In the order of the search's nodes. */
  readonly nodes: readonly NodeState[];
  readonly states: readonly State[];
  readonly cargo?: Cargo;
  /** Nodes that have not started yet, by place, of those that do something then. */
  readonly waiting: readonly number[];
  readonly from?: { readonly pair: StatePair; readonly happening: Happening; readonly steps: readonly Step[] };
  readonly depth: number;
}

/** What happens next: a step of the model's part, or one of a node with code. */
export type Happening =
  | { readonly kind: "model" }
  | { readonly kind: "crash"; readonly node: CodeNode }
  | { readonly kind: "round"; readonly shares: readonly Share[]; readonly received: readonly Envelope[] }
  | {
      readonly kind: "code";
      readonly node: CodeNode;
      readonly input: Input;
      readonly received?: Envelope;
      readonly opening: Opening;
      readonly deed?: Deed;
    };

/** What a node has done in a synchronous round, and whether it has failed then. */
export interface Share {
  readonly node: CodeNode;
  readonly input: Input;
  readonly deed: Deed;
  readonly failure?: Outage;
}

/** Where the two part, or where the code does what it must not whatever the model allows. */
export interface Parting {
  readonly pair: StatePair;
  readonly happening?: Happening;
  /** Of code that does not even get as far as the model. */
  readonly complaint?: Complaint;
  /** What a node does not do, while the model lets no time pass before it is done. */
  readonly overdue?: { readonly node: CodeNode; readonly action: Action };
  /** Of a step that the model can follow. */
  readonly breach?: Breach;
  /** From the pair on, the code never comes to its goal. */
  readonly standstill?: Standstill;
  /** Of a way that is replayed: what can't happen here any more, and what can. */
  readonly lost?: { readonly text: string; readonly possible: readonly string[] };
}
