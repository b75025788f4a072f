/** Finds the relations that some wires depend on, directly or through earlier steps: their cone of influence. */
import { cached } from "../../base/support/index.ts";
import type { Relation } from "../clauses/index.ts";
import type { Circuit, Wire } from "./circuit.ts";
import type { Transitions } from "./transitions.ts";

export class Dependencies {
  readonly #relations: readonly Relation[];
  readonly #transitions: Transitions;
  readonly #circuit: Circuit;
  readonly #groups = new Map<readonly Wire[], bigint>();

  constructor(relations: readonly Relation[], transitions: Transitions, circuit: Circuit) {
    this.#relations = relations;
    this.#transitions = transitions;
    this.#circuit = circuit;
  }

  /** Those that the wires read; with those from which an action computes these; and with the guards of such actions. */
  slicesOf(wires: readonly Wire[]): readonly (readonly Relation[])[] {
    const transitions = this.#transitions;
    const first = this.#circuit.groupsOf(wires);
    let [second, third] = [first, first];
    for (const relation of this.#readingAny(first).filter(({ law }) => !law))
      for (const { state, isEnabled, place } of transitions.moves) {
        const cells = transitions.cellsIn(state, relation);
        if (cells === transitions.before(relation) || place === "the initial state") continue;
        second |= this.#groupsOf(cells);
        third |= this.#groupsOf(cells) | this.#circuit.groupsOf([isEnabled]);
      }
    return [first, second, third].map((groups) => this.#readingAny(groups));
  }

  /** No code reads a history, and a constant relation reads nothing, so those are always included. */
  #readingAny(groups: bigint): readonly Relation[] {
    return this.#relations.filter((relation) => {
      const own = this.#groupsOf(this.#transitions.before(relation));
      return relation.isDerived || own === 0n || (own & groups) !== 0n;
    });
  }

  #groupsOf(cells: readonly Wire[]): bigint {
    return cached(this.#groups, cells, () => this.#circuit.groupsOf(cells));
  }
}
