/**
 * Memoized implementation calls for the fault-free phase, keyed by a node's memory and its input. Nothing is compared
 * with the model here, so calls may exceed its bounds. The contract has no bounds and is still checked.
 */

import { cached } from "../../../base/source/index.ts";
import { isRecord, type Wait, waitOf } from "../../protocol/runtime/index.ts";
import type { Breach, Calls } from "../code/calls.ts";
import type { CodeNode, Input, NodeState } from "../code/node.ts";
import { type RunningTimer, timersOf } from "../code/timers.ts";

export interface CalmNode {
  readonly id: number;
  readonly node: CodeNode;
  readonly memory: unknown;
}

/** An in-flight message. */
export interface Letter {
  readonly id: number;
  /** The index of the receiving node. */
  readonly to: number;
  readonly receiver: string;
  readonly input: Input;
}

export interface CalmCall {
  readonly after: CalmNode;
  readonly sent: readonly Letter[];
  readonly timers: readonly RunningTimer[];
  /** Writes to shared memory, keyed by variable or by node. */
  readonly shared: readonly object[];
  /** Replies to clients. */
  readonly answers: readonly Input[];
  readonly breach?: Breach;
}

export class CalmCalls {
  readonly #nodes: readonly CodeNode[];
  readonly #contract: Calls;
  readonly #waits: { readonly [name: string]: Wait };
  readonly #states = new Map<CodeNode, Map<string, CalmNode>>();
  readonly #ofSearch = new WeakMap<NodeState, CalmNode>();
  readonly #letters = new Map<string, Letter>();
  readonly #timers = new Map<string, number>();
  readonly #known = new Map<string, CalmCall>();

  constructor(nodes: readonly CodeNode[], contract: Calls, waits: { readonly [name: string]: Wait } = {}) {
    this.#nodes = nodes;
    this.#contract = contract;
    this.#waits = waits;
  }

  /** Converts a node state from the search. A node that is down is recovered. */
  nodeOf(node: CodeNode, state: NodeState): CalmNode {
    return cached(this.#ofSearch, state, () => this.#node(node, (state.up ? state : node.recovered(state)).memory));
  }

  letter(to: number, input: Input): Letter {
    const text = `${to} ${this.#nodes[to]!.keyOf(input)}`;
    return cached(this.#letters, text, () => ({ id: this.#letters.size, to, receiver: this.#nodes[to]!.name, input }));
  }

  /** Returns the id for a timer's text. */
  numberOf(text: string): number {
    return cached(this.#timers, text, () => this.#timers.size);
  }

  /** Picks a timer's duration. Later nodes wait longer, so that the nodes do not all act at once. */
  milliseconds(after: unknown, at: number): number {
    const [from, to] = waitOf(after, this.#waits);
    return Math.round(from + ((to - from) * at) / Math.max(1, this.#nodes.length - 1));
  }

  /** Applies an input. `name` must be equal for equal inputs. */
  take({ id, node, memory }: CalmNode, input: Input, name: string): CalmCall {
    const key = `${node.name} ${id} ${name}`;
    return cached(this.#known, key, () => this.#call(node, memory, input));
  }

  #call(node: CodeNode, before: unknown, input: Input): CalmCall {
    const { steps, effects } = node.ask(before, input);
    let after = before;
    const sent: Letter[] = [];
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
        if (receiver) sent.push(this.letter(at, receiver.parts.length > 1 ? { ...message, to: name } : message));
        else answers.push({ ...message, to: name });
      }
    }
    const breach = this.#contract.breachOfStep(node, { me: node.me, before, input, steps, after });
    const timers = timersOf(node, steps);
    return { after: this.#node(node, after), sent, shared, timers, answers, ...(breach ? { breach } : {}) };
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

  #node(node: CodeNode, memory: unknown): CalmNode {
    const text = node.textOf(memory);
    const states = cached(this.#states, node, () => new Map<string, CalmNode>());
    return cached(states, text, () => ({ id: states.size, node, memory }));
  }
}
