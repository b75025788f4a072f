/** Finds the calls that conflict in the model, and the states in which they do. It runs no system. */
import { cached } from "../../base/support/index.ts";
import { differences, valueFormatter } from "../../checker/counterexample/index.ts";
import { equal, type Slot, type State } from "../../checker/interpreter/index.ts";
import type { Variable } from "../../language/ir/index.ts";
import { variablesOf } from "../../traces/matching/index.ts";
import type { Random } from "../simulation/index.ts";
import type { HandledAction } from "./binding.ts";
import type { Call, Calls } from "./calls.ts";
import { keepsPosition, type Position, type Positions } from "./positions.ts";
import type { Effect } from "./transitions.ts";
import { walkScript } from "./walks.ts";

/**
 * What one call does to another. With a balance of 1, a withdrawal `disables` another, and with 0, a deposit `enables` it.
 * A deposit changes the `answer` of an audit, and the `write` of another deposit. A transfer changes only the `reads` of
 * an audit, since the sum stays.
 */
type Kind = "disables" | "enables" | "answer" | "write" | "reads";

/** In some states, a call of `first` has this kind of effect on a call of `second`. */
export interface Conflict {
  readonly first: HandledAction;
  readonly second: HandledAction;
  readonly kind: Kind;
  /** The shortest known way to it from the start. */
  fromStart: Plan | undefined;
}

/** Two calls that conflict, and the calls that lead to a state in which they do. */
export interface Plan {
  readonly route: readonly Call[];
  readonly pair: readonly [Call, Call];
}

const surveyWalkLength = 100;
const partnersPerCall = 3;
/** A search near a position tries this many pairs of calls, each after up to this many other calls. */
const [pairsPerSearch, maxDepth] = [5, 4];

export class Conflicts {
  /** The conflicts of each pair of actions, in either order. */
  readonly byPair = new Map<string, Conflict[]>();
  /** The number of calls that the surveys have walked. */
  surveyed = 0;
  readonly #positions: Positions;
  readonly #calls: Calls;
  readonly #actions: readonly HandledAction[];
  readonly #reads = new Map<HandledAction, ReadonlySet<Variable>>();

  /** `actions` are those whose calls may overlap. */
  constructor(positions: Positions, calls: Calls, actions: readonly HandledAction[]) {
    this.#positions = positions;
    this.#calls = calls;
    this.#actions = actions;
  }

  /** Walks the model at random, and tries each call against itself, the next call, and some with similar arguments. */
  survey(random: Random): void {
    let position = random.pick(this.#positions.initial);
    const moves = walkScript(this.#positions, this.#calls, random, { maxLength: surveyWalkLength })(position);
    const route: Call[] = [];
    let previous: { readonly state: State; readonly call: Call } | undefined;
    const note = (state: State, pair: Plan["pair"], length: number): void => {
      const conflict = pair.every(({ handled }) => this.#actions.includes(handled)) && this.#conflictOf(state, pair);
      if (conflict && length < (conflict.fromStart?.route.length ?? Infinity))
        conflict.fromStart = { route: route.slice(0, length), pair };
    };
    this.surveyed++;
    for (let next = moves.next(); !next.done && !next.value.failure; next = moves.next(position)) {
      const [{ call, outcomes }, { state }] = [next.value, position.candidates[0]!];
      this.surveyed++;
      if (previous) note(previous.state, [previous.call, call], route.length - 1);
      if (keepsPosition(next.value, position)) continue;
      const others = Array.from({ length: partnersPerCall }, () =>
        this.#calls.draw(random.pick(this.#actions), state, random, call),
      );
      for (const other of [{ ...call }, ...others]) if (other) note(state, [call, other], route.length);
      route.push(call);
      [previous, position] = [{ state, call }, random.pick(outcomes)];
    }
  }

  /** Looks for a conflict at a position, and then after a few calls with similar arguments. */
  near(start: Position, conflict: Conflict, random: Random): Plan | undefined {
    const [calls, { state }] = [this.#calls, start.candidates[0]!];
    const searches: (Plan & { readonly position: Position })[] = [];
    const isFound = ({ position, pair }: (typeof searches)[number]): boolean =>
      this.#conflictOf(position.candidates[0]!.state, pair) === conflict;
    for (let left = pairsPerSearch; left > 0; left--) {
      const first = calls.draw(conflict.first, state, random);
      const second = first && calls.draw(conflict.second, state, random, first);
      if (!second) continue;
      searches.push({ route: [], pair: [first, second], position: start });
      if (isFound(searches.at(-1)!)) return searches.at(-1);
    }
    for (const { route, pair, position } of searches) {
      const call = calls.draw(random.pick(calls.actions), position.candidates[0]!.state, random, pair[0]);
      const move = call && route.length < maxDepth ? this.#positions.move(position, call) : undefined;
      if (searches.length > pairsPerSearch * maxDepth * 2) break;
      if (!move) continue;
      const leaves = "call" in move && !move.failure && !keepsPosition(move, position);
      searches.push(
        leaves ? { route: [...route, move.call], pair, position: move.outcomes[0]! } : { route, pair, position },
      );
      if (leaves && isFound(searches.at(-1)!)) return searches.at(-1);
    }
    return undefined;
  }

  #conflictOf(state: State, [first, second]: Plan["pair"]): Conflict | undefined {
    const kind = this.#kindOf(state, first, second);
    if (!kind) return undefined;
    const key = [first, second].map(({ handled }) => handled.action.id).sort();
    const known = cached(this.byPair, key.join(), () => []);
    const found = known.find((one) => one.kind === kind && one.first === first.handled);
    if (!found) known.push({ first: first.handled, second: second.handled, kind, fromStart: undefined });
    return found ?? known.at(-1);
  }

  #kindOf(state: State, first: Call, second: Call): Kind | undefined {
    const { transitions } = this.#positions;
    const target = transitions.take(state, first).steps[0]?.target;
    const written = target ? this.#changed(state, target) : [];
    const reads = cached(this.#reads, second.handled, () => variablesOf(second.handled.action));
    if (written.length === 0) return undefined;
    const [before, after] = [state, target!].map((one): Effect | undefined => {
      const effects = transitions.effectsOf(one, second);
      return "length" in effects ? effects[0] : undefined;
    });
    if (!before || !after) return undefined;
    if (!before.step || !after.step) return before.step ? "disables" : after.step && "enables";
    if (before.answer !== undefined && !equal(before.answer, after.answer!)) return "answer";
    if (
      this.#changesText(state, before.step.target, written) !== this.#changesText(target!, after.step.target, written)
    )
      return "write";
    return written.some(({ variable }) => reads.has(variable)) ? "reads" : undefined;
  }

  #changed(before: State, after: State, slots = this.#positions.transitions.relevant): readonly Slot[] {
    return slots.filter(({ variable, owner }) => !equal(before.get(variable, owner), after.get(variable, owner)));
  }

  #changesText(before: State, after: State, slots: readonly Slot[]): string {
    const show = valueFormatter(this.#positions.machine);
    return this.#changed(before, after, slots)
      .flatMap(({ variable, owner }) =>
        differences(variable.type, before.get(variable, owner), after.get(variable, owner), variable.name, show),
      )
      .join();
  }
}
