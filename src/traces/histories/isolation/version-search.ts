/**
 * Searches for an order of each key's segments that keeps the graph acyclic. It looks only at pairs of segments that
 * overlap in the current topological order, and guesses which comes first. If neither can, it reverses the latest guess
 * that the two cycles depend on, and keeps all unrelated guesses (Ginsberg, "Dynamic backtracking", 1993).
 */
import { edgesBetween, type Segment } from "./dependencies.ts";
import type { Edge, Graph } from "./graph.ts";
import type { TopologicalOrder } from "./topological-order.ts";

type Cycle = readonly Edge[];

/** The choice that one segment precedes another. */
interface Choice {
  readonly number: number;
  readonly before: Segment;
  readonly after: Segment;
  /** Its edges that are in the graph. */
  readonly edges: Edge[];
  /** The guesses that force it. Undefined if it is a guess itself. */
  readonly causes?: ReadonlySet<Choice>;
  /** For a guess: the choices that it helps to force. */
  readonly consequences: Set<Choice>;
}

const bytesPerEdge = 700;

export class VersionSearch {
  #choices = 0;
  readonly #graph: Graph;
  readonly #order: TopologicalOrder;
  readonly #choiceOf = new Map<Edge, Choice>();

  constructor(graph: Graph, order: TopologicalOrder) {
    this.#graph = graph;
    this.#order = order;
  }

  /** The approximate memory used by the choices. */
  get bytes(): number {
    return this.#choiceOf.size * bytesPerEdge;
  }

  /**
   * Yields before each choice. Returns undefined once the topological order is a valid execution, or else the cycles of
   * the last conflict that depend on no guess.
   */
  *run(keys: readonly Segment[][]): Generator<void, readonly Cycle[] | undefined> {
    const positionOf = ({ first }: Segment) => this.#order.position[this.#graph.commit(first.writer)]!;
    for (let before = -1; before < this.#choices; ) {
      before = this.#choices;
      for (const segments of keys) {
        segments.sort((a, b) => positionOf(a) - positionOf(b));
        for (let at = 1; at < segments.length; at++) {
          const [one, other] = [segments[at - 1]!, segments[at]!];
          if (this.#precedes(one, other) || this.#precedes(other, one)) continue;
          const cycles = yield* this.#separate(one, other);
          if (cycles) return cycles;
        }
      }
    }
    return undefined;
  }

  #precedes({ key, last }: Segment, { first }: Segment): boolean {
    return edgesBetween(this.#graph, key, last, first).every((edge) => this.#order.respects(edge));
  }

  *#separate(before: Segment, after: Segment): Generator<void, readonly Cycle[] | undefined> {
    let next: Pick<Choice, "before" | "after" | "causes"> = { before, after };
    /** The cycle that the opposite of `next` closes, if a single cycle rules it out. */
    let opposite: Cycle | undefined;
    for (;;) {
      yield;
      const choice: Choice = { ...next, number: this.#choices++, edges: [], consequences: new Set() };
      const cycle = this.#apply(choice);
      if (!cycle) return undefined;
      const involved = [choice, ...cycle.flatMap((edge) => this.#choiceOf.get(edge) ?? [])];
      const causes = new Set(involved.flatMap((one) => [...(one.causes ?? [one])]));
      if (causes.size === 0) return opposite ? [opposite, cycle] : [cycle];
      const latest = [...causes].reduce((a, b) => (a.number > b.number ? a : b));
      for (const one of [choice, latest, ...latest.consequences]) this.#retract(one);
      causes.delete(latest);
      opposite = latest === choice ? cycle : undefined;
      next = { before: latest.after, after: latest.before, causes };
    }
  }

  #apply(choice: Choice): Cycle | undefined {
    const { before, after, causes = [] } = choice;
    for (const cause of causes) cause.consequences.add(choice);
    for (const plain of edgesBetween(this.#graph, before.key, before.last, after.first)) {
      const edge = { ...plain, isInferred: true };
      const cycle = this.#order.add(edge);
      if (cycle) return cycle;
      choice.edges.push(edge);
      this.#choiceOf.set(edge, choice);
    }
    return undefined;
  }

  #retract(choice: Choice): void {
    for (const cause of choice.causes ?? []) cause.consequences.delete(choice);
    for (const edge of choice.edges.splice(0)) {
      this.#graph.remove(edge);
      this.#choiceOf.delete(edge);
    }
  }
}
