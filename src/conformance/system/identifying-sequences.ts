/**
 * Finds, for each position, the *identifying sequences*: calls after which it looks or answers differently from each position
 * that looks the same now. For example, two accounts are unlocked, with one miss and with two. A wrong password tells
 * them apart, since it locks only the second.
 *
 * Both positions of a pair get the same sequence, as the HSI method of testing state machines requires. Partition
 * refinement finds most sequences. A sequence applies only where each of its calls can be made and has one outcome. If
 * `pop` is not called on an empty stack, it splits the other stacks, and the empty one is then compared with each of them.
 */
import { cached, groupBy } from "../../base/support/index.ts";
import type { Call } from "./calls.ts";
import { type Node, onlyEdge } from "./position-graph.ts";

export type Sequence = readonly Call[];

/** Positions that no sequence has told apart so far. Those of its children differ in what `split` gives. */
interface Block {
  readonly members: readonly Node[];
  readonly parent: Block | undefined;
  readonly depth: number;
  split?: Sequence;
  /** The child with the positions to which `split` does not apply. They may be like those of the other children. */
  rest?: Block;
}

interface Split {
  readonly sequence: Sequence;
  readonly parts: readonly (readonly Node[])[];
  /** The number of the block's positions that are in no part. */
  readonly omitted: number;
}

export const isPrefix = (prefix: Sequence, whole: Sequence): boolean => prefix.every((call, at) => whole[at] === call);

/** A prefix of another sequence needs no run of its own. */
const including = (sequences: readonly Sequence[], added: Sequence): readonly Sequence[] =>
  sequences.some((one) => isPrefix(added, one))
    ? sequences
    : [...sequences.filter((one) => !isPrefix(one, added)), added];

const pairKey = (one: Node, other: Node): number => Math.min(one.id, other.id) * 2 ** 26 + Math.max(one.id, other.id);

export class IdentifyingSequences {
  readonly #nodes: readonly Node[];
  readonly #leaves = new Map<Node, Block>();
  readonly #sequences = new Map<Node, readonly Sequence[]>();
  /** The blocks that have a `rest`. */
  readonly #partlySplit: Block[] = [];
  /** The leaves in which no calls tell any two positions apart. */
  readonly #uniform = new Set<Block>();
  /** The other pairs that no calls tell apart, in both directions. */
  readonly #alike = new Map<Node, Set<Node>>();

  constructor(nodes: readonly Node[]) {
    this.#nodes = nodes;
  }

  of(node: Node): readonly Sequence[] {
    return this.#sequences.get(node) ?? [];
  }

  add(node: Node, sequence: Sequence): void {
    this.#sequences.set(node, including(this.of(node), sequence));
  }

  /** Yields often, so that the caller can stop it. */
  *search(): Generator<void> {
    const roots = [...groupBy(this.#nodes, ({ look }) => look).values()];
    const blocks = roots.map((members) => this.#leaf(members, undefined));
    const open = yield* this.#refine(yield* this.#refine(blocks, false), true);
    yield* this.#findUniform(open);
    for (const [one, other] of this.#undecidedPairs(open)) {
      const sequence = yield* this.#tell(one, other);
      for (const node of sequence ? [one, other] : []) this.add(node, sequence!);
    }
  }

  /** Whether no calls tell any two of these positions apart. Valid after a finished search. */
  areAllAlike(nodes: readonly Node[]): boolean {
    return (
      nodes.every((node) => this.#shareUniformLeaf(nodes[0]!, node)) ||
      nodes.every((one) => nodes.every((other) => this.#areAlike(one, other)))
    );
  }

  /**
   * Returns the size of a set of positions that calls tell apart, such that every position is like exactly one of them.
   * It is undefined if none is found: a position at which a bound cuts every call is like all that look the same.
   */
  countStates(): number | undefined {
    const [chosen, chosenLeaves] = [new Set<Node>(), new Set<Block>()];
    const countChosenLike = (node: Node): number => {
      const leaf = this.#leaves.get(node)!;
      const isInLeaf = chosen.has(node) || (this.#uniform.has(leaf) && chosenLeaves.has(leaf));
      return Number(isInLeaf) + [...(this.#alike.get(node) ?? [])].filter((other) => chosen.has(other)).length;
    };
    for (const node of this.#nodes.toSorted((one, other) => other.moves.size - one.moves.size)) {
      if (countChosenLike(node) > 0) continue;
      chosen.add(node);
      chosenLeaves.add(this.#leaves.get(node)!);
    }
    return this.#nodes.some((node) => countChosenLike(node) > 1) ? undefined : chosen.size;
  }

  #shareUniformLeaf(one: Node, other: Node): boolean {
    const leaf = this.#leaves.get(one)!;
    return leaf === this.#leaves.get(other) && this.#uniform.has(leaf);
  }

  #areAlike(one: Node, other: Node): boolean {
    return one === other || this.#shareUniformLeaf(one, other) || this.#alike.get(one)?.has(other) === true;
  }

  /** Returns the leaves that are left with several positions. With `mayOmit`, a split need not apply to a whole block. */
  *#refine(blocks: readonly Block[], mayOmit: boolean): Generator<void, readonly Block[]> {
    let open = [...blocks];
    // Each round accepts sequences one call longer, so that the shortest come first.
    for (let [length, isDone] = [1, false]; !isDone; length++) {
      const waiting: Block[] = [];
      isDone = true;
      for (const block of open) {
        if (block.members.length < 2) continue;
        const best = this.#bestSplit(block, mayOmit);
        isDone &&= !best;
        if (best && best.sequence.length <= length) for (const child of this.#split(block, best)) open.push(child);
        else waiting.push(block);
        yield;
      }
      open = waiting;
    }
    return open;
  }

  #leaf(members: readonly Node[], parent: Block | undefined): Block {
    const block = { members, parent, depth: parent ? parent.depth + 1 : 0 };
    for (const node of members) this.#leaves.set(node, block);
    return block;
  }

  /** Among the splits that omit the fewest positions, the shortest, and among those, the one with the most parts. */
  #bestSplit({ members }: Block, mayOmit: boolean): Split | undefined {
    const calls = mayOmit ? callsAt(members) : members[0]!.moves.keys();
    return [...calls]
      .flatMap((call) => this.#splitBy(call, members, mayOmit) ?? [])
      .sort(
        (one, other) =>
          one.omitted - other.omitted ||
          one.sequence.length - other.sequence.length ||
          other.parts.length - one.parts.length,
      )[0];
  }

  /** Splits by the output of a call, or else by the sequence that has split the positions to which it leads. */
  #splitBy(call: Call, members: readonly Node[], mayOmit: boolean): Split | undefined {
    let nodes = members.filter((node) => onlyEdge(node, call));
    if (nodes.length < (mayOmit ? 2 : members.length)) return undefined;
    const leafAfter = (node: Node): Block => this.#leaves.get(onlyEdge(node, call)!.to)!;
    let [sequence, parts] = [[call], [...groupBy(nodes, (node) => onlyEdge(node, call)!.output).values()]];
    while (parts.length === 1) {
      nodes = parts[0]!;
      const leaves = [...new Set(nodes.map(leafAfter))];
      if (leaves.length === 1) return undefined;
      const common = leaves.reduce(commonAncestor);
      const branches = new Map(leaves.map((leaf) => [leaf, ancestorAt(leaf, common.depth + 1)]));
      const groups = groupBy(nodes, (node) => branches.get(leafAfter(node)));
      groups.delete(common.rest);
      [sequence, parts] = [[call, ...common.split!], [...groups.values()]];
    }
    return { sequence, parts, omitted: parts.reduce((left, part) => left - part.length, members.length) };
  }

  #split(block: Block, { sequence, parts, omitted }: Split): readonly Block[] {
    block.split = sequence;
    const sequences = including(this.of(block.members[0]!), sequence);
    const children = parts.map((members) => this.#leaf(members, block));
    for (const members of parts) for (const node of members) this.#sequences.set(node, sequences);
    if (omitted === 0) return children;
    const rest = block.members.filter((node) => this.#leaves.get(node) === block);
    block.rest = this.#leaf(rest, block);
    this.#partlySplit.push(block);
    return [...children, block.rest];
  }

  /** Keeps the leaves in which each call has a common output, and leads to one position or into one such leaf. */
  *#findUniform(leaves: readonly Block[]): Generator<void> {
    const isUniform = (members: readonly Node[], call: Call): boolean => {
      const outputs = new Set(members.flatMap(({ moves }) => moves.get(call)?.[0]?.output ?? []));
      const targets = members.flatMap((node) => onlyEdge(node, call)?.to ?? []);
      return outputs.size < 2 && targets.every((to) => this.#areAlike(targets[0]!, to));
    };
    for (const leaf of leaves) this.#uniform.add(leaf);
    for (let before = Infinity; this.#uniform.size < before; ) {
      before = this.#uniform.size;
      for (const leaf of this.#uniform) {
        if (![...callsAt(leaf.members)].every((call) => isUniform(leaf.members, call))) this.#uniform.delete(leaf);
        yield;
      }
    }
  }

  *#undecidedPairs(leaves: readonly Block[]): Generator<readonly [Node, Node]> {
    for (const { members, rest } of this.#partlySplit) {
      const omitted = new Set(rest!.members);
      for (const one of members) if (!omitted.has(one)) for (const other of omitted) yield [one, other];
    }
    for (const { members } of leaves.filter((leaf) => !this.#uniform.has(leaf)))
      for (const [at, one] of members.entries()) for (const other of members.slice(0, at)) yield [one, other];
  }

  /** The sequence by which the refinement has told two positions apart, if any. */
  #splitBetween(one: Node, other: Node): Sequence | undefined {
    const leaves = [this.#leaves.get(one)!, this.#leaves.get(other)!];
    const { split, rest, depth } = leaves.reduce(commonAncestor);
    return rest && leaves.some((leaf) => ancestorAt(leaf, depth + 1) === rest) ? undefined : split;
  }

  /** Searches the pairs breadth first. A call with several outcomes tells two positions apart only if they share none. */
  *#tell(first: Node, second: Node): Generator<void, Sequence | undefined> {
    if (this.#areAlike(first, second)) return undefined;
    const pairs = new Map([[pairKey(first, second), { one: first, other: second, calls: [] as Sequence }]]);
    for (const { one, other, calls } of pairs.values()) {
      const split = this.#splitBetween(one, other);
      if (split) return [...calls, ...split];
      yield;
      for (const [call, edges] of one.moves) {
        const others = other.moves.get(call);
        if (others && !edges.some(({ output }) => others.some((edge) => edge.output === output)))
          return [...calls, call];
        const [to, otherTo] = [onlyEdge(one, call)?.to, onlyEdge(other, call)?.to];
        if (to && otherTo && !this.#areAlike(to, otherTo) && !pairs.has(pairKey(to, otherTo)))
          pairs.set(pairKey(to, otherTo), { one: to, other: otherTo, calls: [...calls, call] });
      }
    }
    for (const { one, other } of pairs.values()) {
      cached(this.#alike, one, () => new Set()).add(other);
      cached(this.#alike, other, () => new Set()).add(one);
    }
    return undefined;
  }
}

function callsAt(nodes: readonly Node[]): ReadonlySet<Call> {
  const calls = new Set<Call>();
  for (const { moves } of nodes) for (const call of moves.keys()) calls.add(call);
  return calls;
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
