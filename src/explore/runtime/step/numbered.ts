/**
 * A map that gives each new item the smallest free number of its lane, so that equal situations get equal numbers. A
 * lane is a range of numbers. If each request has its own, its numbers do not depend on the progress of other requests.
 */

const laneSize = 2 ** 20;

export const laneOf = (id: number): number => Math.floor(id / laneSize);

export class Numbered<Item> extends Map<number, Item> {
  /** No number below this one is free. */
  #lowest = 0;

  firstFree(lane: number): number {
    let id = lane === 0 ? this.#lowest : lane * laneSize;
    while (this.has(id)) id++;
    if (lane === 0) this.#lowest = id;
    return id;
  }

  override delete(id: number): boolean {
    this.#lowest = Math.min(this.#lowest, id);
    return super.delete(id);
  }
}
