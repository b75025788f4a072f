/** Places at which one name stands, and can only be changed together: disjoint sets. */
import type { Span } from "../../../base/source/index.ts";

/** A field has a key of its own, because in `Vote { term }` one word is a field and a value. */
export const placeKey = ({ source, start }: Span, isField = false): string =>
  `${start}${isField ? "." : " "}${source.path}`;

export class Ties {
  private readonly parents = new Map<string, string>();

  /** The same key for all places that are tied. */
  root(key: string): string {
    let root = key;
    for (let parent = this.parents.get(root); parent; parent = this.parents.get(root)) root = parent;
    if (root !== key) this.parents.set(key, root);
    return root;
  }

  tie(one: string, other: string): void {
    const [first, second] = [this.root(one), this.root(other)];
    if (first !== second) this.parents.set(first, second);
  }

  /** The paths of the places that are tied to `key`. */
  filesOf(key: string): Set<string> {
    const root = this.root(key);
    const tied = [...this.parents.keys()].filter((other) => this.root(other) === root);
    return new Set([root, ...tied].map((one) => one.replace(/^\d+./, "")));
  }

  adopt({ parents }: Ties): void {
    for (const [key, parent] of parents) this.tie(key, parent);
  }
}
