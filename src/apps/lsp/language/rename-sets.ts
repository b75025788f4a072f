/** A union-find structure over source locations that must be renamed together. */
import type { Span } from "../../../base/source/index.ts";

/**
 * Returns the key of a location. Fields have separate keys, because in `Vote { term }` one word is both a field and a
 * value.
 */
export const locationKey = ({ source, start }: Span, isField = false): string =>
  `${start}${isField ? "." : " "}${source.path}`;

export class RenameSets {
  readonly #parents = new Map<string, string>();

  /** Returns the representative key of the set that contains `key`. */
  root(key: string): string {
    let root = key;
    for (let parent = this.#parents.get(root); parent; parent = this.#parents.get(root)) root = parent;
    if (root !== key) this.#parents.set(key, root);
    return root;
  }

  tie(one: string, other: string): void {
    const [first, second] = [this.root(one), this.root(other)];
    if (first !== second) this.#parents.set(first, second);
  }

  /** Returns the paths of the files that have a location in the same set as `key`. */
  filesOf(key: string): Set<string> {
    const root = this.root(key);
    const tied = [...this.#parents.keys()].filter((other) => this.root(other) === root);
    return new Set([root, ...tied].map((one) => one.replace(/^\d+./, "")));
  }

  mergeFrom(other: RenameSets): void {
    for (const [key, parent] of other.#parents) this.tie(key, parent);
  }
}
