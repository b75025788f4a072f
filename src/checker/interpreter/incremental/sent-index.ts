/**
 * Indexes the envelopes of one message type in a `set` network for `sent(…)`. Each query walks down a trie, one field
 * per level. A failed query depends only on the trie node at which it stopped, and does not read its remaining fields.
 */
import type { Envelope, Parcel } from "../states/steps.ts";
import type { Value } from "../values/values.ts";
import { type Graph, Source } from "./graph.ts";

/** A node of the message trie. As a dependency, it changes when it gets a new child. */
export class TrieNode extends Source {
  readonly children = new Map<unknown, TrieNode>();
}

/** Maps values of one type to keys that are equal exactly if the values are. */
export type ExactKey = (value: Value) => unknown;

/** A column is the position of a field; the sender and the receiver follow the fields. */
const columnOf = ({ fields, from, to }: Envelope, column: number): Value =>
  column < fields.size ? fields.get(column)! : column === fields.size ? from : to;

export class SentIndex {
  parcels: readonly Parcel[];
  /** Changes whenever `parcels` do. */
  readonly all = new Source();
  /** Changes when an envelope is removed, which discards the tries. Every query depends on it. */
  readonly removals = new Source();
  readonly #graph: Graph;
  readonly #keyOf: ExactKey;
  readonly #tries = new Map<readonly number[], TrieNode>();

  constructor(graph: Graph, keyOf: ExactKey, parcels: readonly Parcel[]) {
    this.#graph = graph;
    this.#keyOf = keyOf;
    this.parcels = parcels;
  }

  /** Returns the root of the trie that has one level for each of `columns`, which must not be empty. */
  trie(columns: readonly number[]): TrieNode {
    let root = this.#tries.get(columns);
    if (!root) {
      root = new TrieNode();
      this.#tries.set(columns, root);
      for (const { envelope } of this.parcels) this.#insert(root, columns, envelope);
    }
    return root;
  }

  /** Updates the index to the parcels of the next state, which must be in the same sort order as the current ones. */
  assign(parcels: readonly Parcel[]): void {
    const before = this.parcels;
    const added: Envelope[] = [];
    let kept = 0;
    for (const parcel of parcels) {
      if (parcel === before[kept] || parcel.text === before[kept]?.text) kept += 1;
      else added.push(parcel.envelope);
    }
    this.parcels = parcels;
    if (kept < before.length || added.length > 0) this.#graph.change(this.all);
    if (kept < before.length) {
      this.#tries.clear();
      this.#graph.change(this.removals);
    }
    for (const [columns, root] of this.#tries) for (const envelope of added) this.#insert(root, columns, envelope);
  }

  #insert(root: TrieNode, columns: readonly number[], envelope: Envelope): void {
    let node = root;
    for (const column of columns) {
      const key = this.#keyOf(columnOf(envelope, column));
      let child = node.children.get(key);
      if (!child) {
        child = new TrieNode();
        node.children.set(key, child);
        this.#graph.grow();
        this.#graph.change(node);
      }
      node = child;
    }
  }
}
