/**
 * Finds the calls that tell a position from itself with a *wrong value*: one that an uncompared variable or a timer has
 * only at positions that look different. For example, a tripped breaker never has failures, so no position is like it
 * but for its count. If it had one, then `reset` and two more failures would trip it again. The same holds for a part
 * of a variable, such as the count of one breaker in a map.
 */
import { cached, distinct, groupBy } from "../../base/support/index.ts";
import type { Slot, State, Value } from "../../checker/interpreter/index.ts";
import type { Variable } from "../../language/ir/index.ts";
import { SetupError } from "./binding.ts";
import type { Call } from "./calls.ts";
import type { IdentifyingSequences, Sequence } from "./identifying-sequences.ts";
import { type Node, onlyEdge, type PositionGraph } from "./position-graph.ts";
import type { Outcome, Position, Positions } from "./positions.ts";
import { TooManyCandidates } from "./transitions.ts";
import { type Part, partsOf } from "./value-parts.ts";

/** A position that follows from a wrong value. */
interface Invented {
  readonly position: Position;
  readonly moves: Map<Call, readonly { readonly output: number; readonly to: Invented }[]>;
  /** The real positions that no calls tell from this one. */
  readonly alike: Set<Node>;
}

type Pair = readonly [real: Node, wrong: Invented];

/**
 * A wrong value may lead to far more states than the model has, as when it lets a counter run. A search gives up at this
 * many pairs, and the later ones for that variable do so early.
 */
const maxPairs = { base: 1000, perPosition: 20, afterGivingUp: 100 };

export class WrongValues {
  /** The variables with a wrong value for which the search gave up. */
  readonly givenUp = new Set<Variable>();
  readonly #positions: Positions;
  readonly #graph: PositionGraph;
  readonly #invented = new Map<string, Invented>();

  constructor(positions: Positions, graph: PositionGraph) {
    this.#positions = positions;
    this.#graph = graph;
  }

  /** Adds the sequences that are missing. Yields often, so that the caller can stop it. */
  *search(sequences: IdentifyingSequences): Generator<void> {
    const looks = [...groupBy(this.#graph.reached, ({ look }) => look).values()];
    for (const slot of this.#graph.hidden) {
      const wholesByLook = looks.map((nodes) =>
        this.#distinct(nodes.flatMap(({ states }) => states.map((state) => state.get(slot.variable, slot.owner)))),
      );
      for (const part of partsOf(slot.variable.type, this.#distinct(wholesByLook.flat()))) {
        const valuesByLook = wholesByLook.map((wholes) => this.#distinct(wholes.map(part.of)));
        const values = this.#distinct(valuesByLook.flat());
        // Where the part varies, the sequences of the positions already read it.
        for (const node of looks.filter((_, at) => valuesByLook[at]!.length === 1).flat())
          for (const value of values) {
            const pair: Pair = [node, this.#withValue(node.states, slot, part, value)];
            const isTold = isSame(pair) || sequences.of(node).some((one) => this.#tells(one, pair));
            const sequence = isTold ? undefined : yield* this.#shortest(pair, slot.variable);
            if (sequence) sequences.add(node, sequence);
            yield;
          }
        this.#invented.clear();
      }
    }
  }

  #distinct(values: readonly Value[]): readonly Value[] {
    return distinct(values, (value) => this.#positions.machine.show(value));
  }

  #withValue(states: readonly State[], slot: Slot, part: Part, value: Value): Invented {
    const changed = states.map((state) =>
      this.#positions.transitions.withValue(state, slot, part.replaced(state.get(slot.variable, slot.owner), value)),
    );
    return this.#inventedAt(this.#positions.positionOf(changed));
  }

  #inventedAt(position: Position): Invented {
    return cached(this.#invented, position.key, () => ({ position, moves: new Map(), alike: new Set() }));
  }

  /** There are none if the call is cut, or if the model goes wrong, which it may in a state that it never reaches. */
  #outcomesOf(position: Position, call: Call): readonly Outcome[] {
    try {
      const move = this.#positions.move(position, call);
      return "call" in move ? move.outcomes : [];
    } catch (error) {
      if (error instanceof SetupError || error instanceof TooManyCandidates) return [];
      throw error;
    }
  }

  /** Returns undefined if no further calls can tell the two apart. */
  #step([real, wrong]: Pair, call: Call): Pair | "differs" | undefined {
    const edges = real.moves.get(call);
    if (!edges) return undefined;
    const others = cached(wrong.moves, call, () =>
      this.#outcomesOf(wrong.position, call).map((one) => ({
        output: this.#graph.outputOf(one),
        to: this.#inventedAt(one),
      })),
    );
    if (others.length === 0) return undefined;
    if (!edges.some(({ output }) => others.some((other) => other.output === output))) return "differs";
    const to = others.length === 1 && onlyEdge(real, call)?.to;
    const next: Pair | undefined = to ? [to, others[0]!.to] : undefined;
    return next && !isSame(next) ? next : undefined;
  }

  #tells([call, ...rest]: Sequence, pair: Pair): boolean {
    const next = call && this.#step(pair, call);
    return next === "differs" || (next !== undefined && this.#tells(rest, next));
  }

  /** Searches the pairs breadth first. */
  *#shortest(first: Pair, variable: Variable): Generator<void, Sequence | undefined> {
    const { base, perPosition, afterGivingUp } = maxPairs;
    const limit = this.givenUp.has(variable) ? afterGivingUp : base + perPosition * this.#graph.reached.length;
    const keyOf = ([real, wrong]: Pair): string => `${real.id} ${wrong.position.key}`;
    const found = new Map([[keyOf(first), { pair: first, calls: [] as Sequence }]]);
    for (const { pair, calls } of found.values()) {
      if (found.size > limit) {
        this.givenUp.add(variable);
        return undefined;
      }
      for (const call of pair[0].moves.keys()) {
        const next = this.#step(pair, call);
        if (next === "differs") return [...calls, call];
        if (next) cached(found, keyOf(next), () => ({ pair: next, calls: [...calls, call] }));
      }
      yield;
    }
    for (const { pair } of found.values()) pair[1].alike.add(pair[0]);
    return undefined;
  }
}

const isSame = ([real, wrong]: Pair): boolean => real.key === wrong.position.key || wrong.alike.has(real);
