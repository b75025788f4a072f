/**
 * The product states that the search explores: one state of the code, with every state that the model may be in at the
 * same time.
 */
import type { Envelope, Machine, State, Step } from "../../../checker/interpreter/index.ts";
import type { Action, Expr } from "../../../language/ir/index.ts";
import type { ImplementationError, ReadingValues } from "../../protocol/runtime/index.ts";
import type { ContractViolation } from "../code/calls.ts";
import type { ExtraPayloads } from "../code/extra-payloads.ts";
import type { CodeNode, Input, StepEffects } from "../code/node.ts";
import type { NodeState } from "../code/node-state.ts";
import type { Livelock } from "../goal/fault-free-run.ts";
import type { Opening, Outage } from "./model-side.ts";

export interface ProductState {
  /** The state of each node, in the search's node order. */
  readonly nodes: readonly NodeState[];
  readonly states: readonly State[];
  readonly payload?: ExtraPayloads;
  /** The indexes of the nodes that have not started yet, among those whose start has an effect. */
  readonly waiting: readonly number[];
  readonly from?: { readonly pair: ProductState; readonly event: ProductEvent; readonly steps: readonly Step[] };
  readonly depth: number;
}

/** Whether a condition holds in some model state of a product state. */
export const holdsInSome = (machine: Machine, condition: Expr, { states }: ProductState): boolean =>
  states.some((state) => machine.value(condition, state) === true);

/** An event: a step of the adversary, a crash, a synchronous round, or a step of an implemented node. */
export type ProductEvent =
  | { readonly kind: "model" }
  | { readonly kind: "crash"; readonly node: CodeNode }
  | { readonly kind: "round"; readonly shares: readonly RoundPart[]; readonly received: readonly Envelope[] }
  | {
      readonly kind: "code";
      readonly node: CodeNode;
      readonly input: Input;
      readonly readings?: ReadingValues | undefined;
      readonly received?: Envelope;
      readonly opening: Opening;
      readonly effects?: StepEffects;
    };

/** A node's part in a synchronous round, and the outage that interrupted it, if any. */
export interface RoundPart {
  readonly node: CodeNode;
  readonly input: Input;
  readonly readings?: ReadingValues | undefined;
  readonly effects: StepEffects;
  readonly failure?: Outage;
}

/** A divergence between the code and the model, or a failure of the code that does not depend on the model. */
export interface Divergence {
  readonly pair: ProductState;
  readonly event?: ProductEvent;
  /** Set if the code failed before it could be compared with the model. */
  readonly implementationError?: ImplementationError;
  /** Set if a node fails to take an urgent action, which the model requires before time passes. */
  readonly overdue?: { readonly node: CodeNode; readonly action: Action };
  /** Set if a node holds a message that the model would handle, and no event is left that could make it do so. */
  readonly heldForever?: { readonly node: CodeNode; readonly envelope: Envelope };
  /** Set if the model can follow the step, but the step violates the contract. */
  readonly breach?: ContractViolation;
  /** Set if the code never reaches its goal from this product state. */
  readonly livelock?: Livelock;
  /** Set if a replayed step is no longer possible: that step, and those that are. */
  readonly lost?: { readonly text: string; readonly possible: readonly string[] };
}
