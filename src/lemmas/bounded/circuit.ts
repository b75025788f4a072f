/** A Boolean circuit of conjunctions and negations, in which equal gates are shared. */
import { cached } from "../../base/support/index.ts";
import type { Budget } from "../budget/index.ts";

/** `2 * node` is the output of a gate or an input, and `2 * node + 1` is its negation. */
export type Wire = number;

export const off: Wire = 0;
export const on: Wire = 1;

export class Circuit {
  /** The operands of each node. An input has none. Node 0 is the constant `off`. */
  readonly nodes: (readonly Wire[] | undefined)[] = [undefined];
  readonly #gates = new Map<string, Wire>();
  /** For each node, a bit for each group of inputs that it depends on. */
  readonly #groups = new Map<number, bigint>([[0, 0n]]);
  readonly #budget: Budget;

  constructor(budget: Budget) {
    this.#budget = budget;
  }

  input(group: bigint): Wire {
    this.#groups.set(this.nodes.length, group);
    return 2 * (this.nodes.push(undefined) - 1);
  }

  all(wires: readonly Wire[]): Wire {
    if (wires.includes(off)) return off;
    const parts = wires.toSorted((a, b) => a - b).filter((wire, at, sorted) => wire !== on && wire !== sorted[at - 1]);
    if (parts.length <= 1) return parts[0] ?? on;
    if (parts.some((wire, at) => (wire ^ 1) === parts[at + 1])) return off;
    this.#budget.spend("gate", 1);
    return cached(this.#gates, parts.join(), () => 2 * (this.nodes.push(parts) - 1));
  }

  any(wires: readonly Wire[]): Wire {
    return this.all(wires.map((wire) => wire ^ 1)) ^ 1;
  }

  choice(condition: Wire, then: Wire, otherwise: Wire): Wire {
    return then === otherwise ? then : this.any([this.all([condition, then]), this.all([condition ^ 1, otherwise])]);
  }

  atLeast(need: number, wires: readonly Wire[]): Wire {
    if (need === wires.length) return this.all(wires);
    if (need === 1) return this.any(wires);
    const reached = Array.from({ length: need + 1 }, (_, count) => (count === 0 ? on : off));
    for (const wire of wires)
      for (let count = need; count > 0; count--)
        reached[count] = this.any([reached[count]!, this.all([reached[count - 1]!, wire])]);
    return reached[need]!;
  }

  /** Wires of which exactly one is on, for all values of some new inputs. It is the first if those are all off. */
  oneOf(count: number, group: bigint): readonly Wire[] {
    let isReached = on;
    return Array.from({ length: count }, (_, at) => {
      const isPassed = at === count - 1 ? off : this.input(group);
      const wire = this.all([isReached, isPassed ^ 1]);
      isReached = this.all([isReached, isPassed]);
      return wire;
    });
  }

  /** The groups of the inputs that these wires depend on. */
  groupsOf(wires: readonly Wire[]): bigint {
    const ofNode = (node: number) => cached(this.#groups, node, () => this.groupsOf(this.nodes[node]!));
    return wires.reduce((groups, wire) => groups | ofNode(wire >> 1), 0n);
  }

  /** A subset of the inputs that are on, with which `goal` is still on. It tries whole groups first. */
  fewerInputs(inputs: readonly number[], goal: readonly Wire[]): readonly number[] {
    let kept = inputs;
    const groupOf = (node: number) => this.#groups.get(node);
    const groups = [...new Set(inputs.map(groupOf))].map((group) => inputs.filter((node) => groupOf(node) === group));
    const attempt = (removed: readonly number[]): void => {
      const rest = kept.filter((node) => !removed.includes(node));
      if (goal.every(this.evaluator(rest))) kept = rest;
      else if (removed.length > 1)
        for (const half of [removed.slice(0, removed.length >> 1), removed.slice(removed.length >> 1)]) attempt(half);
    };
    for (const group of groups) attempt(group);
    return kept;
  }

  /** Returns a function that evaluates wires, if exactly the inputs at these nodes are on. */
  evaluator(inputs: Iterable<number>): (wire: Wire) => boolean {
    const [unknown, isOff, isOn] = [0, 1, 2];
    const values = new Uint8Array(this.nodes.length);
    for (const node of inputs) values[node] = isOn;
    const evaluate = (wire: Wire): boolean => {
      const node = wire >> 1;
      if (values[node] === unknown) {
        this.#budget.spend("gate value", 1);
        values[node] = this.nodes[node]?.every(evaluate) ? isOn : isOff;
      }
      return (values[node] === isOn) !== ((wire & 1) === 1);
    };
    return evaluate;
  }
}
