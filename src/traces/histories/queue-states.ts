/**
 * The states of a FIFO queue in constant space each. Enqueued items form a tree in which each node points to the item before it;
 * a state is a node and a length, and holds that many items up to the node. Equal contents get the same number: a rolling hash
 * finds the candidates, and the items are then compared one by one.
 *
 * Each node also has a skew-binary jump pointer (Myers, "An applicative random-access stack", 1983), so the head of a queue, and
 * the maximum over its items, take logarithmic time.
 */
import { canonical, type Datum } from "./datum.ts";
import type { DequeueInterval, QueueStep } from "./sequential-object.ts";
import { noState, type States } from "./state-table.ts";

const hashBase = 0x9e3779b1;
/** Hashes are shortened by this many bits, which keeps the map of buckets below V8's limit of 2^24 entries. */
const bucketShift = 9;
const bytesPerState = 130;
/** A sentinel key, which is not the canonical form of any value. */
const unseenKey = "";
const root = 0;
const emptyQueue = 0;

export class QueueStates implements States {
  readonly initial: number;
  readonly #steps: readonly QueueStep[];
  readonly #dequeueIntervalOf: ((item: Datum) => DequeueInterval | undefined) | undefined;
  readonly #mergesUnseen: boolean;
  readonly #items: Datum[] = [];
  readonly #itemNumbers = new Map<string, number>();
  /** For each step that enqueues: the number of its item. */
  readonly #enqueued: Int32Array;

  // Per-node arrays. `jumpLatest` is the greatest `Stay.from` among the nodes that a node's jump skips, itself
  // included.
  readonly #item = [-1];
  readonly #parent = [root];
  readonly #jump = [root];
  readonly #depth = [0];
  readonly #leavesFrom = [Number.NEGATIVE_INFINITY];
  readonly #jumpLatest = [Number.NEGATIVE_INFINITY];

  // Per-state arrays.
  readonly #last = [root];
  readonly #length = [0];
  readonly #hash = [0];
  readonly #nextInBucket = [noState];
  readonly #isInOrder = [true];

  readonly #buckets = new Map<number, number>([[0, emptyQueue]]);
  readonly #powers = [1];

  /**
   * With `mergesUnseen`, all items that no dequeue returned are treated as equal. No step distinguishes them, so the
   * search need not try their orders; but `state` then shows the first of them in place of each.
   */
  constructor(
    steps: readonly QueueStep[],
    initial: readonly Datum[],
    dequeueIntervalOf?: (item: Datum) => DequeueInterval | undefined,
    mergesUnseen = false,
  ) {
    this.#mergesUnseen = mergesUnseen;
    this.#steps = steps;
    this.#dequeueIntervalOf = dequeueIntervalOf;
    this.#enqueued = Int32Array.from(steps, (step) => (step.kind === "enqueue" ? this.#itemNumber(step.item) : -1));
    this.initial = initial.reduce<number>((state, item) => this.#enqueue(state, this.#itemNumber(item)), emptyQueue);
  }

  get bytes(): number {
    return this.#last.length * bytesPerState;
  }

  state(state: number): Datum {
    const items: Datum[] = [];
    for (let node = this.#last[state]!; items.length < this.#length[state]!; node = this.#parent[node]!)
      items.push(this.#items[this.#item[node]!]!);
    return items.reverse();
  }

  next(state: number, effect: number): number {
    const step = this.#steps[effect]!;
    if (step.kind === "enqueue") return this.#enqueue(state, this.#enqueued[effect]!);
    if (step.kind === "findEmpty") return state === emptyQueue ? state : noState;
    if (state === emptyQueue) return noState;
    const last = this.#last[state]!;
    const length = this.#length[state]! - 1;
    const head = this.#item[this.#ancestor(last, length)]!;
    if (!step.accepts(this.#items[head]!)) return noState;
    const hash = (this.#hash[state]! - Math.imul(itemHash(head), this.#power(length))) | 0;
    const known = this.#find(hash, length, (other) => this.#sameItems(other, last, length));
    return known === noState ? this.#add(last, length, hash, true) : known;
  }

  /** False if some item must be dequeued before an item in front of it can be. */
  isViable(state: number): boolean {
    return this.#isInOrder[state]!;
  }

  #itemNumber(item: Datum): number {
    const isUnseen = this.#mergesUnseen && this.#dequeueIntervalOf?.(item)?.to === Number.POSITIVE_INFINITY;
    const key = isUnseen ? unseenKey : canonical(item);
    let number = this.#itemNumbers.get(key);
    if (number === undefined) {
      number = this.#items.push(item) - 1;
      this.#itemNumbers.set(key, number);
    }
    return number;
  }

  #enqueue(state: number, item: number): number {
    const last = this.#last[state]!;
    const length = this.#length[state]!;
    const hash = (Math.imul(this.#hash[state]!, hashBase) + itemHash(item)) | 0;
    const isSame = (other: number) => this.#item[other] === item && this.#sameItems(this.#parent[other]!, last, length);
    const known = this.#find(hash, length + 1, isSame);
    if (known !== noState) return known;
    const stay = this.#dequeueIntervalOf?.(this.#items[item]!);
    const isInOrder = this.#isInOrder[state]! && !(stay && stay.to < this.#latestIn(last, length));
    return this.#add(this.#addNode(last, item, stay?.from ?? Number.NEGATIVE_INFINITY), length + 1, hash, isInOrder);
  }

  /** The state with this hash and length whose last node passes `isSame`, or `noState`. */
  #find(hash: number, length: number, isSame: (last: number) => boolean): number {
    let state = this.#buckets.get(hash >>> bucketShift) ?? noState;
    while (
      state !== noState &&
      !(this.#hash[state] === hash && this.#length[state] === length && isSame(this.#last[state]!))
    )
      state = this.#nextInBucket[state]!;
    return state;
  }

  #add(last: number, length: number, hash: number, isInOrder: boolean): number {
    const state = this.#last.push(last) - 1;
    this.#length.push(length);
    this.#hash.push(hash);
    this.#isInOrder.push(isInOrder);
    this.#nextInBucket.push(this.#buckets.get(hash >>> bucketShift) ?? noState);
    this.#buckets.set(hash >>> bucketShift, state);
    return state;
  }

  #addNode(parent: number, item: number, leavesFrom: number): number {
    const depth = this.#depth;
    const jump = this.#jump;
    const jumpLatest = this.#jumpLatest;
    const far = jump[parent]!;
    const joinsTwoJumps = depth[parent]! - depth[far]! === depth[far]! - depth[jump[far]!]!;
    jump.push(joinsTwoJumps ? jump[far]! : parent);
    jumpLatest.push(joinsTwoJumps ? Math.max(leavesFrom, jumpLatest[parent]!, jumpLatest[far]!) : leavesFrom);
    depth.push(depth[parent]! + 1);
    this.#parent.push(parent);
    this.#leavesFrom.push(leavesFrom);
    return this.#item.push(item) - 1;
  }

  /** Whether the `count` items up to node `a` equal those up to node `b`. */
  #sameItems(a: number, b: number, count: number): boolean {
    for (let left = count, one = a, other = b; left > 0 && one !== other; left--) {
      if (this.#item[one] !== this.#item[other]) return false;
      one = this.#parent[one]!;
      other = this.#parent[other]!;
    }
    return true;
  }

  #ancestor(start: number, distance: number): number {
    const wanted = this.#depth[start]! - distance;
    let node = start;
    while (this.#depth[node]! > wanted)
      node = this.#depth[this.#jump[node]!]! >= wanted ? this.#jump[node]! : this.#parent[node]!;
    return node;
  }

  /** The greatest `Stay.from` among the `count` items up to a node. */
  #latestIn(last: number, count: number): number {
    const outside = this.#depth[last]! - count;
    let latest = Number.NEGATIVE_INFINITY;
    for (let node = last; this.#depth[node]! > outside; ) {
      const jumps = this.#depth[this.#jump[node]!]! >= outside;
      latest = Math.max(latest, jumps ? this.#jumpLatest[node]! : this.#leavesFrom[node]!);
      node = jumps ? this.#jump[node]! : this.#parent[node]!;
    }
    return latest;
  }

  #power(exponent: number): number {
    while (this.#powers.length <= exponent) this.#powers.push(Math.imul(this.#powers.at(-1)!, hashBase));
    return this.#powers[exponent]!;
  }
}

function itemHash(item: number): number {
  const mixed = Math.imul(item + 1, 0x85ebca6b);
  return Math.imul(mixed ^ (mixed >>> 15), 0xc2b2ae35);
}
