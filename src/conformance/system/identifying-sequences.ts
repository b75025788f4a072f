/**
 * Finds, for each position, the *identifying sequences*: calls after which it looks or answers differently from each position
 * that looks the same now. For example, two accounts are unlocked, with one miss and with two. A wrong password tells
 * them apart, since it locks only the second.
 *
 * Both positions of a pair get the same sequence, as the HSI method of testing state machines requires. Partition
 * refinement finds most sequences. It needs calls that can be made at every position of a block and have one outcome
 * there, so the positions that it leaves together are then compared in pairs.
 */
import { groupBy } from "../../base/support/index.ts";
import type { Call } from "./calls.ts";
import { type Edge, type Node, onlyEdge } from "./position-graph.ts";

export type Sequence = readonly Call[];

/** Positions that no sequence has told apart so far. Those of its children differ in what `split` gives. */
interface Block {
  readonly members: readonly Node[];
  readonly parent: Block | undefined;
  readonly depth: number;
  split?: Sequence;
}

export const isPrefix = (prefix: Sequence, whole: Sequence): boolean => prefix.every((call, at) => whole[at] === call);

/** A prefix of another sequence needs no run of its own. */
const including = (sequences: readonly Sequence[], added: Sequence): readonly Sequence[] =>
  sequences.some((one) => isPrefix(added, one))
    ? sequences
    : [...sequences.filter((one) => !isPrefix(one, added)), added];

const pairKey = (one: Node, other: Node): number => Math.min(one.id, other.id) * 2 ** 26 + Math.max(one.id, other.id);

export class IdentifyingSequences {
  /** The number of edges that the search has looked at. */
  work = 0;
  readonly #nodes: readonly Node[];
  readonly #leaves = new Map<Node, Block>();
  readonly #sequences = new Map<Node, readonly Sequence[]>();
  /** The pairs in one leaf that no calls tell apart. */
  readonly #alike = new Set<number>();

  constructor(nodes: readonly Node[]) {
    this.#nodes = nodes;
  }

  of(node: Node): readonly Sequence[] {
    return this.#sequences.get(node) ?? [];
  }

  /** Yields often, so that the caller can stop it. The sequences found until then are valid. */
  *search(): Generator<void> {
    const roots = [...groupBy(this.#nodes, ({ look }) => look).values()];
    let open = roots.map((members) => this.#leaf(members, undefined));
    // Each round accepts sequences one call longer, so that the shortest come first.
    for (let [length, isDone] = [1, false]; !isDone; length++) {
      const waiting: Block[] = [];
      isDone = true;
      for (const block of open) {
        if (block.members.length < 2) continue;
        const best = this.#bestSplit(block);
        isDone &&= !best;
        if (best && best.sequence.length <= length) for (const child of this.#split(block, best)) open.push(child);
        else waiting.push(block);
        yield;
      }
      open = waiting;
    }
    for (const { members } of open)
      for (const [at, one] of members.entries())
        for (const other of members.slice(0, at)) {
          const sequence = this.#tell(one, other);
          for (const node of sequence ? [one, other] : [])
            this.#sequences.set(node, including(this.of(node), sequence!));
          yield;
        }
  }

  /** Valid after a finished search. */
  areAlike(one: Node, other: Node): boolean {
    return one === other || this.#alike.has(pairKey(one, other));
  }

  /**
   * Returns the size of a set of positions that calls tell apart, such that every position is like exactly one of them.
   * It is undefined if none is found: a position at which a bound cuts every call is like all that look the same.
   */
  countStates(): number | undefined {
    let count = 0;
    for (const { members } of new Set(this.#leaves.values())) {
      const chosen: Node[] = [];
      for (const node of members.toSorted((one, other) => other.moves.size - one.moves.size))
        if (!chosen.some((one) => this.areAlike(one, node))) chosen.push(node);
      if (members.some((node) => chosen.filter((one) => this.areAlike(one, node)).length > 1)) return undefined;
      count += chosen.length;
    }
    return count;
  }

  #leaf(members: readonly Node[], parent: Block | undefined): Block {
    const block = { members, parent, depth: parent ? parent.depth + 1 : 0 };
    for (const node of members) this.#leaves.set(node, block);
    return block;
  }

  /** The shortest sequence that splits a block, and among those, the one with the most parts. */
  #bestSplit({ members }: Block) {
    let best: { readonly sequence: Sequence; readonly parts: readonly (readonly Node[])[] } | undefined;
    for (const call of members[0]!.moves.keys()) {
      this.work += members.length;
      if (!members.every((node) => onlyEdge(node, call))) continue;
      const edgeOf = (node: Node): Edge => node.moves.get(call)![0]!;
      const differs = members.some((node) => edgeOf(node).output !== edgeOf(members[0]!).output);
      const leaves = differs ? [] : [...new Set(members.map((node) => this.#leaves.get(edgeOf(node).to)!))];
      if (leaves.length === 1) continue;
      const common = differs ? undefined : leaves.reduce(commonAncestor);
      const sequence = [call, ...(common?.split ?? [])];
      if (best && best.sequence.length < sequence.length) continue;
      const branches = new Map(leaves.map((leaf) => [leaf, ancestorAt(leaf, common!.depth + 1)]));
      const partOf = (node: Node): unknown =>
        differs ? edgeOf(node).output : branches.get(this.#leaves.get(edgeOf(node).to)!);
      const parts = [...groupBy(members, partOf).values()];
      if (!best || sequence.length < best.sequence.length || parts.length > best.parts.length)
        best = { sequence, parts };
    }
    return best;
  }

  #split(
    block: Block,
    { sequence, parts }: { sequence: Sequence; parts: readonly (readonly Node[])[] },
  ): readonly Block[] {
    block.split = sequence;
    const sequences = including(this.of(block.members[0]!), sequence);
    for (const node of block.members) this.#sequences.set(node, sequences);
    return parts.map((members) => this.#leaf(members, block));
  }

  /** Searches the pairs breadth first. A call with several outcomes tells two positions apart only if they share none. */
  #tell(first: Node, second: Node): Sequence | undefined {
    if (this.areAlike(first, second)) return undefined;
    const pairs = new Map([[pairKey(first, second), { one: first, other: second, calls: [] as Sequence }]]);
    for (const { one, other, calls } of pairs.values()) {
      const [leaf, otherLeaf] = [this.#leaves.get(one)!, this.#leaves.get(other)!];
      if (leaf !== otherLeaf) return [...calls, ...commonAncestor(leaf, otherLeaf).split!];
      this.work += one.moves.size;
      for (const [call, edges] of one.moves) {
        const others = other.moves.get(call);
        if (others && !edges.some(({ output }) => others.some((edge) => edge.output === output)))
          return [...calls, call];
        const [to, otherTo] = [onlyEdge(one, call)?.to, onlyEdge(other, call)?.to];
        if (to && otherTo && !this.areAlike(to, otherTo) && !pairs.has(pairKey(to, otherTo)))
          pairs.set(pairKey(to, otherTo), { one: to, other: otherTo, calls: [...calls, call] });
      }
    }
    for (const key of pairs.keys()) this.#alike.add(key);
    return undefined;
  }
}

function ancestorAt(block: Block, depth: number): Block {
  let ancestor = block;
  while (ancestor.depth > depth) ancestor = ancestor.parent!;
  return ancestor;
}

function commonAncestor(first: Block, second: Block): Block {
  let [one, other] = [ancestorAt(first, second.depth), ancestorAt(second, first.depth)];
  while (one !== other) [one, other] = [one.parent!, other.parent!];
  return one;
}
