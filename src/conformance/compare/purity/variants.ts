/**
 * Decides which data may count as the same state.
 *
 * Data with the same `canonicalText` form a class, and those of a class with different `exactText` are its variants: a set in another
 * order, an object with a field that is `undefined`. A search keeps one variant for each class. That is sound because every
 * function that is applied to a class is also run on every variant of it that ever turns up, and must give an equivalent result,
 * whose variants are then treated the same way. If one result differs, the domain becomes exact: each variant is a class of its
 * own from then on, and the search starts again.
 */

import { cached } from "../../../base/support/index.ts";
import { canonicalText } from "../../protocol/runtime/index.ts";
import { exactText } from "./exact-text.ts";

/**
 * Limits per domain on the number of variants beyond the first of each class, and on their total text length. The
 * product state limit does not count variants, so beyond these limits the domain becomes exact, which makes them count.
 */
const maxVariants = 100_000;
const maxVariantText = 30_000_000;

interface DataClass {
  readonly id: number;
  readonly text: string;
  readonly domain: Domain;
  readonly variants: Variant[];
  readonly uses: Use[];
}

export interface Variant {
  readonly data: unknown;
  readonly of: DataClass;
}

/** One application of a user function to equivalence classes of data. */
interface Use {
  readonly given: readonly Variant[];
  /** For each argument, how many variants have been run. */
  covered: readonly number[];
  readonly isEquivalent: (...data: readonly unknown[]) => boolean;
}

/** The variants of one search. */
export class Variants {
  /** See `exactText`. */
  constants: ReadonlyMap<object, number> | undefined;
  #classCount = 0;
  readonly #pending = new Set<Use>();
  #isRunning = false;

  nextId(): number {
    return this.#classCount++;
  }

  /** A function has been applied to `given`. `isEquivalent` applies it to other variants, and compares the result. */
  require(given: readonly Variant[], isEquivalent: Use["isEquivalent"]): void {
    const use = { given, covered: given.map(() => 0), isEquivalent };
    for (const { of } of given) if (!of.domain.isExact) of.uses.push(use);
    if (given.some(({ of }) => of.variants.length > 1)) this.run([use]);
  }

  /** The function has failed on `given`. Other variants might not, and the search may have reached only those. */
  separate(given: readonly Variant[]): void {
    for (const { of } of given) if (of.variants.length > 1) of.domain.makeExact();
  }

  /** Runs the uses on the variants that they have not seen yet, and repeats for any variants that this produces. */
  run(uses: readonly Use[]): void {
    for (const use of uses) this.#pending.add(use);
    if (this.#isRunning) return;
    this.#isRunning = true;
    try {
      for (const use of this.#pending) {
        this.#pending.delete(use);
        this.#cover(use);
      }
    } finally {
      this.#isRunning = false;
    }
  }

  #cover(use: Use): void {
    const { given, covered } = use;
    const counts = given.map(({ of }) => of.variants.length);
    use.covered = counts;
    for (const indices of combinationsBeyond(covered, counts)) {
      if (given.some(({ of }) => of.domain.isExact && of.variants.length > 1)) return;
      const chosen = indices.map((index, at) => given[at]!.of.variants[index]!);
      const other = chosen.find((variant, at) => variant !== given[at]);
      if (other && !holds(use, chosen)) other.of.domain.makeExact();
    }
  }
}

function holds({ isEquivalent }: Use, chosen: readonly Variant[]): boolean {
  try {
    return isEquivalent(...chosen.map(({ data }) => data));
  } catch {
    // If this variant is reachable, the exact search gets the error again, with the path to it.
    return false;
  }
}

/** All lists of indices below `counts`, except those that are below `covered` in every position. */
function* combinationsBeyond(covered: readonly number[], counts: readonly number[]): Generator<readonly number[]> {
  for (let firstNew = 0; firstNew < counts.length; firstNew++) {
    const from = counts.map((_, at) => (at === firstNew ? covered[at]! : 0));
    const to = counts.map((count, at) => (at < firstNew ? covered[at]! : count));
    if (from.some((start, at) => start >= to[at]!)) continue;
    const indices = [...from];
    for (let at = 0; at < indices.length; ) {
      yield [...indices];
      for (at = 0; at < indices.length && ++indices[at]! === to[at]; at++) indices[at] = from[at]!;
    }
  }
}

/**
 * A group of data whose variants are all merged or all kept distinct: the state and disk of one node, or all messages.
 */
export class Domain {
  isExact = false;
  readonly #all: Variants;
  readonly #byText = new Map<string, DataClass>();
  readonly #byExactText = new Map<string, Variant>();
  #byObject = new WeakMap<object, Variant>();
  #variantCount = 0;
  #variantText = 0;

  constructor(all: Variants) {
    this.#all = all;
  }

  /**
   * Records that the data occurs, and returns its variant. `what` describes the data in the error if it is not plain.
   */
  variantOf(data: unknown, what: string): Variant {
    if (typeof data !== "object" || data === null) return this.#find(data, what);
    const known = this.#byObject.get(data);
    if (known) return known;
    const { isExact } = this;
    const variant = this.#find(data, what);
    if (isExact === this.isExact) this.#byObject.set(data, variant);
    return variant;
  }

  makeExact(): void {
    if (this.isExact) return;
    this.isExact = true;
    this.#byText.clear();
    this.#byExactText.clear();
    this.#byObject = new WeakMap();
  }

  #find(data: unknown, what: string): Variant {
    const exact = exactText(data, { constants: this.#all.constants });
    const known = this.#byExactText.get(exact);
    if (known) return known;
    const text = canonicalText(data, what);
    const create = (): DataClass => ({ id: this.#all.nextId(), text, domain: this, variants: [], uses: [] });
    const variant = { data, of: this.isExact ? create() : cached(this.#byText, text, create) };
    const { variants, uses } = variant.of;
    variants.push(variant);
    this.#byExactText.set(exact, variant);
    if (variants.length > 1) {
      this.#variantCount++;
      this.#variantText += exact.length;
    }
    if (this.#variantCount > maxVariants || this.#variantText > maxVariantText) this.makeExact();
    else if (uses.length > 0) this.#all.run(uses);
    return variant;
  }
}
