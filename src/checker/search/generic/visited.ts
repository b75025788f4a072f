/**
 * The exact set of visited states, with the parent and step that first reached each. Full states are not kept after
 * expansion; traces are reconstructed by replay.
 */
import { assert } from "../../../base/support/index.ts";
import type { Arrival, Predecessors } from "./path.ts";

export class Visited implements Predecessors {
  readonly #numbers = new Map<string, number>();
  readonly #parents: number[] = [];
  readonly #ordinals: number[] = [];

  get size(): number {
    return this.#parents.length;
  }

  has(key: string): boolean {
    return this.#numbers.has(key);
  }

  /** Adds a new state and returns its number. */
  add(key: string, { parent, ordinal }: Arrival): number {
    const number = this.size;
    this.#numbers.set(key, number);
    this.#parents.push(parent ?? -1);
    this.#ordinals.push(ordinal);
    return number;
  }

  arrival(number: number): Arrival {
    const parent = this.#parents[number];
    const ordinal = this.#ordinals[number];
    assert(parent !== undefined && ordinal !== undefined, "the state exists");
    return { parent: parent < 0 ? undefined : parent, ordinal };
  }
}
