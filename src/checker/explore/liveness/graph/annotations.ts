/**
 * What is known of a step in a graph of orbits, besides its label and the representative that it leads to: the renaming that has
 * made that of the successor (Emerson and Sistla, "Utilizing symmetry when model-checking under fairness assumptions", 1997), and
 * what the successor itself is to the models that are refined. Steps have numbers of annotations, of which there are far fewer.
 */
import { assert } from "../../../../base/source/index.ts";
import { NumberedRows } from "../../search/numbered-rows.ts";

/** By the number of a member, that of its image. */
export type Permutation = Uint32Array;

export interface AnnotationShape {
  /** Words of each; the first ones are for so many `members`, of which those of a type lie side by side. */
  readonly width: number;
  readonly members: number;
  /** By member: where the conditions of fairness go if it is exchanged with the next one. Undefined where it never is. */
  readonly exchanges: readonly (readonly number[] | undefined)[];
}

export class Annotations {
  readonly shape: AnnotationShape;
  readonly rows: NumberedRows;
  readonly #members: number;
  readonly #conditions = new Map<number, readonly number[]>();
  readonly #renames: boolean[] = [];

  constructor(shape: AnnotationShape) {
    this.shape = shape;
    this.rows = new NumberedRows(shape.width);
    this.#members = shape.members;
  }

  /** Of those that lie behind each other. */
  numbersOf(words: Uint32Array): Uint32Array {
    const numbers = this.rows.numbersOf(words);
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

  /** The words of the successor's images, for one refinement behind the other. */
  images(annotation: number): Uint32Array {
    return this.rows.row(annotation).subarray(this.#members);
  }

  /** By condition of fairness before the step: which one it is behind it. */
  conditions(annotation: number): readonly number[] {
    let images = this.#conditions.get(annotation);
    if (!images) {
      if (this.#conditions.size >= mostRemembered) this.#conditions.clear();
      images = this.#conditionsUnder(this.renaming(annotation));
      this.#conditions.set(annotation, images);
    }
    return images;
  }

  /** A renaming is those exchanges of neighbours that sort it, one after the other. */
  #conditionsUnder(renaming: Permutation): readonly number[] {
    const order = [...renaming];
    let images: readonly number[] | undefined;
    for (let sorted = 1; sorted < order.length; sorted++)
      for (let at = sorted - 1; at >= 0 && order[at]! > order[at + 1]!; at--) {
        [order[at], order[at + 1]] = [order[at + 1]!, order[at]!];
        const exchange = this.shape.exchanges[at];
        assert(exchange, "members are renamed only where all that is said of one is said of each");
        images = images?.map((condition) => exchange[condition]!) ?? exchange;
      }
    assert(images, "only what renames is asked about");
    return images;
  }
}

const mostRemembered = 2 ** 18;
