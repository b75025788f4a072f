/** The positions that the tours have reached, and where each call leads from them. */
import { cached } from "../../base/support/index.ts";
import type { Slot, State } from "../../checker/interpreter/index.ts";
import type { Call } from "./calls.ts";
import type { Move, Outcome, Position, Positions } from "./positions.ts";

export interface Node {
  readonly id: number;
  readonly key: string;
  /** The states of the position. They are kept only if some variable is hidden. */
  readonly states: readonly State[];
  /** Positions that look the same have the same number. */
  readonly look: number;
  /** The outcomes of each call that can be made here. It is empty until the system has been here. */
  readonly moves: Map<Call, readonly Edge[]>;
  isReached: boolean;
  /** For each uncompared variable, a number that positions share if they differ in nothing else. */
  readonly apartFrom: readonly number[];
}

export interface Edge {
  /** Identifies the answer, the events and the view. */
  readonly output: number;
  readonly to: Node;
  /** False for one of several outcomes that the system has never chosen. */
  isSeen: boolean;
}

/** The edge of a call that has only one outcome. */
export function onlyEdge({ moves }: Node, call: Call): Edge | undefined {
  const edges = moves.get(call);
  return edges?.length === 1 && edges[0]!.to.isReached ? edges[0] : undefined;
}

export class PositionGraph {
  /** The reached positions, and those among them at which the system has started. */
  readonly reached: Node[] = [];
  readonly starts = new Set<Node>();
  /** The uncompared variables and the timers. */
  readonly hidden: readonly Slot[];
  /** Whether the model leaves the system a choice anywhere. */
  hasChoices: boolean;
  /** Whether a compared variable is not shown somewhere, because its process is down or paused. */
  hasUnshownViews = false;
  readonly #positions: Positions;
  readonly #nodes = new Map<string, Node>();
  readonly #numbers = new Map<string, number>();

  constructor(positions: Positions) {
    this.#positions = positions;
    this.hidden = positions.transitions.relevant.filter(
      ({ variable }) => variable.role === "timer" || positions.binding.uncompared.includes(variable),
    );
    this.hasChoices = positions.initial.length > 1;
  }

  nodeOf(position: Position): Node {
    const { transitions, binding } = this.#positions;
    return cached(this.#nodes, position.key, () => {
      const apartFrom = binding.uncompared.map((left) => {
        const others = transitions.relevant.filter(({ variable }) => variable !== left);
        const { state } = position.candidates[0]!;
        return this.#numberOf(transitions.textOf(others.map(({ variable, owner }) => state.get(variable, owner))));
      });
      const look = this.#numberOf(transitions.describe(position.candidates[0]!.state).viewText);
      const states = this.hidden.length > 0 ? position.candidates.map(({ state }) => state) : [];
      return { id: this.#nodes.size, key: position.key, states, look, moves: new Map(), isReached: false, apartFrom };
    });
  }

  add(position: Position, moves: readonly Move[]): void {
    const node = this.nodeOf(position);
    node.isReached = true;
    this.reached.push(node);
    this.hasChoices ||= position.candidates.length > 1 || moves.some(({ outcomes }) => outcomes.length > 1);
    this.hasUnshownViews ||= position.view.includes(undefined);
    for (const { call, outcomes } of moves) {
      const isSeen = outcomes.length === 1;
      const edges = outcomes.map((one) => ({ output: this.outputOf(one), to: this.nodeOf(one), isSeen }));
      node.moves.set(call, edges);
    }
  }

  /** Records that the system has chosen this one of a call's outcomes. */
  see(from: Position, call: Call, outcome: Outcome): void {
    const output = this.outputOf(outcome);
    for (const edge of this.nodeOf(from).moves.get(call) ?? []) edge.isSeen ||= edge.output === output;
  }

  outputOf({ appearance }: Outcome): number {
    return this.#numberOf(appearance);
  }

  #numberOf(text: string): number {
    return cached(this.#numbers, text, () => this.#numbers.size);
  }
}
