/** A map that gives each new item the smallest free number, so that equal situations get equal numbers. */

export class Numbered<Item> extends Map<number, Item> {
  /** No number below this one is free. */
  #lowest = 0;

  firstFree(): number {
    while (this.has(this.#lowest)) this.#lowest++;
    return this.#lowest;
  }

  override delete(id: number): boolean {
    this.#lowest = Math.min(this.#lowest, id);
    return super.delete(id);
  }
}
