/**
 * The product states that the search explores: one state of the code, with every state that the model may be in at the
 * same time.
 */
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
  /** The indexes of the nodes that have not started yet, among those whose start has an effect. */
  readonly waiting: readonly number[];
  readonly from?: { readonly pair: StatePair; readonly happening: Happening; readonly steps: readonly Step[] };
  readonly depth: number;
}

/** An event: a step of the adversary, a crash, a synchronous round, or a step of an implemented node. */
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

/** A node's part in a synchronous round, and the outage that interrupted it, if any. */
export interface Share {
  readonly node: CodeNode;
  readonly input: Input;
  readonly deed: Deed;
  readonly failure?: Outage;
}

/** A divergence between the code and the model, or a failure of the code that does not depend on the model. */
export interface Parting {
  readonly pair: StatePair;
  readonly happening?: Happening;
  /** Set if the code failed before it could be compared with the model. */
  readonly complaint?: Complaint;
  /** Set if a node fails to take an urgent action, which the model requires before time passes. */
  readonly overdue?: { readonly node: CodeNode; readonly action: Action };
  /** Set if the model can follow the step, but the step violates the contract. */
  readonly breach?: Breach;
  /** Set if the code never reaches its goal from this product state. */
  readonly standstill?: Standstill;
  /** Set if a replayed step is no longer possible: that step, and those that are. */
  readonly lost?: { readonly text: string; readonly possible: readonly string[] };
}
