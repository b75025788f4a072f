/**
 * Step annotations for a symmetry-reduced graph. Besides its label and target representative, a step carries the
 * permutation that maps the actual successor to that representative (Emerson and Sistla, "Utilizing symmetry when
 * model-checking under fairness assumptions", 1997), and the actual successor's refinement images. Annotations are
 * interned, because there are far fewer of them than steps. Each is a row of words:
 *
 *     | permutation: one word per member | image of refinement 0 | image of refinement 1 | ...
 */

import { assert } from "../../../../base/support/index.ts";
import { TupleSet } from "../../../../base/tuples/index.ts";

/** Maps each member's number to the number of its image. */
export type Permutation = Uint32Array;

export interface AnnotationShape {
  /**
   * The number of words per annotation. The first `members` words are the permutation, with the members of each type
   * adjacent.
   */
  readonly width: number;
  readonly members: number;
  /**
   * For each member, the permutation of fairness conditions induced by swapping it with the next member. Undefined if
   * the two are never swapped.
   */
  readonly exchanges: readonly (readonly number[] | undefined)[];
}

export class Annotations {
  readonly shape: AnnotationShape;
  readonly rows: TupleSet;
  readonly #members: number;
  readonly #conditions = new Map<number, readonly number[]>();
  readonly #renames: boolean[] = [];

  constructor(shape: AnnotationShape) {
    this.shape = shape;
    this.rows = new TupleSet(shape.width);
    this.#members = shape.members;
  }

  /** Interns consecutive annotations and returns their numbers. */
  numbersOf(words: Uint32Array): Uint32Array {
    const numbers = this.rows.internAll(words);
    while (this.#renames.length < this.rows.size)
      this.#renames.push(this.renaming(this.#renames.length).some((image, member) => image !== member));
    return numbers;
  }

  renaming(annotation: number): Permutation {
    return this.rows.row(annotation).subarray(0, this.#members);
  }

  renames(annotation: number): boolean {
    return this.#renames[annotation] as boolean;
  }

  /** Returns the successor's refinement images, concatenated. */
  images(annotation: number): Uint32Array {
    return this.rows.row(annotation).subarray(this.#members);
  }

  /** Maps each fairness condition before the step to the corresponding condition after it. */
  conditions(annotation: number): readonly number[] {
    let images = this.#conditions.get(annotation);
    if (!images) {
      if (this.#conditions.size >= maxCached) this.#conditions.clear();
      images = this.#conditionsUnder(this.renaming(annotation));
      this.#conditions.set(annotation, images);
    }
    return images;
  }

  /** Decomposes the permutation into adjacent swaps by insertion sort, and composes their effects. */
  #conditionsUnder(renaming: Permutation): readonly number[] {
    const order = [...renaming];
    let images: readonly number[] | undefined;
    for (let sorted = 1; sorted < order.length; sorted++)
      for (let at = sorted - 1; at >= 0 && order[at]! > order[at + 1]!; at--) {
        [order[at], order[at + 1]] = [order[at + 1]!, order[at]!];
        const exchange = this.shape.exchanges[at];
        assert(exchange, "only fully symmetric members are permuted");
        images = images?.map((condition) => exchange[condition]!) ?? exchange;
      }
    assert(images, "the permutation is not the identity");
    return images;
  }
}

const maxCached = 2 ** 18;
