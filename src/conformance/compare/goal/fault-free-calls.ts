/**
 * Memoized implementation calls for the fault-free phase, keyed by a node's memory and its input. Nothing is compared
 * with the model here, so calls may exceed its bounds. The contract has no bounds and is still checked.
 */

import { cached } from "../../../base/support/index.ts";
import { isRecord, type Wait, waitOf } from "../../protocol/runtime/index.ts";
import type { Calls, ContractViolation } from "../code/calls.ts";
import type { CodeNode, Input } from "../code/node.ts";
import type { NodeState } from "../code/node-state.ts";
import { type RunningTimer, timersOf } from "../code/timers.ts";

export interface FaultFreeNode {
  readonly id: number;
  readonly node: CodeNode;
  readonly memory: unknown;
  /** Memoized calls, by the key of their input. */
  readonly calls: Map<number | string, FaultFreeCall>;
}

/** An input for one node: a message, a timer or a request. */
export interface InFlightMessage {
  readonly id: number;
  /** The index of the receiving node. */
  readonly to: number;
  readonly receiver: string;
  readonly input: Input;
}

export interface FaultFreeCall {
  readonly after: FaultFreeNode;
  readonly sent: readonly InFlightMessage[];
  readonly timers: readonly RunningTimer[];
  /** Writes to shared memory, keyed by variable or by node. */
  readonly shared: readonly object[];
  /** Replies to clients. */
  readonly answers: readonly Input[];
  readonly breach: ContractViolation | undefined;
}

export class FaultFreeCalls {
  readonly #nodes: readonly CodeNode[];
  readonly #contract: Calls;
  readonly #waits: { readonly [name: string]: Wait };
  readonly #states = new Map<CodeNode, Map<string, FaultFreeNode>>();
  readonly #bySearchState = new WeakMap<NodeState, FaultFreeNode>();
  readonly #messages = new Map<string, InFlightMessage>();
  /** By node, because nodes with equal timers may share one `RunningTimer`. */
  readonly #timers: readonly WeakMap<RunningTimer, InFlightMessage>[];

  constructor(nodes: readonly CodeNode[], contract: Calls, waits: { readonly [name: string]: Wait } = {}) {
    this.#nodes = nodes;
    this.#contract = contract;
    this.#waits = waits;
    this.#timers = nodes.map(() => new WeakMap());
  }

  /** Converts a node state from the search. A node that is down is recovered. */
  nodeOf(node: CodeNode, state: NodeState): FaultFreeNode {
    return cached(this.#bySearchState, state, () =>
      this.#node(node, (state.up ? state : node.recovered(state)).memory),
    );
  }

  internMessage(to: number, input: Input): InFlightMessage {
    const text = `${to} ${this.#nodes[to]!.keyOf(input)}`;
    return cached(this.#messages, text, () => ({
      id: this.#messages.size,
      to,
      receiver: this.#nodes[to]!.name,
      input,
    }));
  }

  /** Returns the input with which a timer of this node expires. */
  timerMessage(at: number, node: CodeNode, timer: RunningTimer): InFlightMessage {
    return cached(this.#timers[at]!, timer, () => this.internMessage(at, { ...timer.input, from: node.name }));
  }

  /** Picks a timer's duration. Later nodes wait longer, so that the nodes do not all act at once. */
  milliseconds(after: unknown, at: number): number {
    const [from, to] = waitOf(after, this.#waits);
    return Math.round(from + ((to - from) * at) / Math.max(1, this.#nodes.length - 1));
  }

  /** Applies an input. `key` must be equal for equal inputs. */
  take({ node, memory, calls }: FaultFreeNode, input: Input, key: number | string): FaultFreeCall {
    return cached(calls, key, () => this.#call(node, memory, input));
  }

  #call(node: CodeNode, before: unknown, input: Input): FaultFreeCall {
    const { steps, effects } = node.ask(before, input);
    let after = before;
    const sent: InFlightMessage[] = [];
    const shared: object[] = [];
    const answers: Input[] = [];
    for (const effect of effects) {
      if (effect.kind === "state") after = effect.state;
      if (effect.kind === "share") shared.push(this.#sharedAfter(input, effect.writes));
      if (effect.kind !== "send") continue;
      const { to, message } = node.outgoing(effect.message);
      for (const name of to) {
        const at = this.#nodes.findIndex((other) => other.isCalled(name));
        const receiver = this.#nodes[at];
        if (receiver) sent.push(this.internMessage(at, receiver.parts.length > 1 ? { ...message, to: name } : message));
        else answers.push({ ...message, to: name });
      }
    }
    const breach = this.#contract.violationOfStep(node, { me: node.me, before, input, steps, after });
    const timers = timersOf(node, steps);
    return { after: this.#node(node, after), sent: compact(sent), shared, timers: compact(timers), answers, breach };
  }

  /** Merges a write into shared memory. A node's fields that the write omits keep their values. */
  #sharedAfter({ shared }: Input, writes: { readonly [name: string]: unknown }): object {
    const before = isRecord(shared) ? shared : {};
    return Object.fromEntries(
      Object.entries(writes).map(([name, value]) => {
        const own = before[name];
        const isNode = this.#nodes.some((node) => node.isCalled(name));
        return [name, isNode && isRecord(own) && isRecord(value) ? { ...own, ...value } : value];
      }),
    );
  }

  #node(node: CodeNode, memory: unknown): FaultFreeNode {
    const text = node.textOf(memory);
    const states = cached(this.#states, node, () => new Map<string, FaultFreeNode>());
    return cached(states, text, () => ({ id: states.size, node, memory, calls: new Map() }));
  }
}

/** Drops the spare capacity of an array that is kept for long. */
const compact = <Item>(items: readonly Item[]): readonly Item[] => items.slice();
