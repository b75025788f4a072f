/**
 * The successor function with which the log search explores the events of one key. The key is the search's only node.
 * In a search node, `positions` holds the number of events taken, and `within` says which they are (see `Taken`). A
 * step that violates an invariant is not a successor, since another order of the events may avoid it.
 */

import { cached } from "../../../base/support/index.ts";
import { isEvaluatorLimit, type Machine, type State, type Step } from "../../../checker/interpreter/index.ts";
import { type ObservingMachine, variablesOf } from "../../matching/index.ts";
import { nodeActionKinds } from "../event-parser.ts";
import type { SilentSteps } from "../moves.ts";
import type { SearchSpace } from "../search.ts";
import type { Move, SearchNode } from "../search-node.ts";
import { withoutFaults } from "../silent-steps.ts";
import { isLate, isOverdue, unfinishedSinceOf, withClock } from "./deadline.ts";
import { type EventOrder, type Freedom, withTaken } from "./event-order.ts";
import type { KeyEvent } from "./key-event.ts";
import type { KeyModel } from "./key-model.ts";
import { earlierChange, isChange, possibleLostUpdateText, withChange } from "./lost-update.ts";

/** What one search of a key may assume. */
export interface Allowance extends Freedom {
  /** The time of the last event of any key. */
  readonly logEnd: number;
  /** The number of unlogged faults that may be assumed, by kind (undefined: any number). Without it, none may be. */
  readonly faults?: SilentSteps["faults"];
  /** The maximum number of steps to try. */
  readonly maxSteps: number;
  /**
   * The number of lines that may be missing: in total, and directly before the event with some index. An infinite total
   * needs a `partialStart`, and only a rejection is meaningful.
   */
  readonly lost?: { readonly total: number; readonly before: (index: number) => number };
  /** Whether to ignore the limits on silent steps and faults. A rejection then holds for any number of them. */
  readonly hasUnlimitedSilence?: boolean;
  /** Whether the model is only tried, to see if a rejection depends on its sizes. */
  readonly isTrial?: boolean;
  /** Whether to take every possible copy as an event of its own. */
  readonly hasNoCopies?: boolean;
  /**
   * Searches with `PartialStates`, which allow any number of silent steps and faults. With `unknown`, the key began
   * before the log. With `initial`, only a rejection is meaningful.
   */
  readonly partialStart?: "unknown" | "initial";
}

/** A move that takes an event has that event. It has no steps if the event was passed over as a copy. */
export interface KeyMove extends Move {
  readonly event?: KeyEvent;
}

const onlyNode: readonly number[] = [0];
/** The entries of `SearchNode.faults` that count lost lines: all of them, and those since the last event. */
const [lostInTotal, lostInRow] = ["lost", "lost in a row"];
const maxSilentStates = 200;

export class KeyMoves implements SearchSpace {
  readonly machine: Machine;
  readonly limits: Set<string>;
  readonly hasSilent: boolean;
  /** Set if a step was discarded for a violation that is not certain. The key then cannot fail. */
  doubt: string | undefined;
  /** Whether a larger total of lost lines would allow more steps. */
  hasSpentLostLines = false;
  readonly #model: KeyModel;
  readonly #order: EventOrder;
  readonly #allowance: Allowance;
  readonly #silent: SilentSteps;
  #steps = 0;

  constructor(model: KeyModel, order: EventOrder, allowance: Allowance) {
    this.#model = model;
    this.#order = order;
    this.#allowance = allowance;
    this.machine = model.machine;
    this.limits = model.moves.limits;
    if (this.limits.size > 0) this.limits.clear();
    this.#silent = allowedSilence(model.moves.context.silent, allowance);
    const { actions, faults } = this.#silent;
    this.hasSilent = actions.length > 0 || faults.size > 0 || allowance.lost !== undefined;
  }

  /** Whether the search has used up its steps, so that its dead ends may be no failures. */
  get isExhausted(): boolean {
    return this.#steps >= this.#allowance.maxSteps;
  }

  isAtEnd(searchNode: SearchNode): boolean {
    const { logEnd } = this.#allowance;
    if (searchNode.explained < this.#order.events.length || isOverdue(this.#model, searchNode, logEnd)) return false;
    const doubt = this.#model.partial.doubtAbout(searchNode.state);
    if (doubt !== undefined) this.limits.add(doubt);
    return doubt === undefined;
  }

  stateKey(state: State): string {
    const { partial, moves } = this.#model;
    return (partial.has(state) ? partial.unknownKey(state) : "") + moves.stateKey(state);
  }

  ready(): readonly number[] {
    return onlyNode;
  }

  explain(from: SearchNode): readonly SearchNode[] {
    const model = this.#model;
    const found: SearchNode[] = [];
    if (!this.#mayContinue()) return found;
    for (const index of this.#order.next(from.within, this.#allowance)) {
      const event = this.#order.events[index]!;
      if (this.#order.possibleCopies.has(event) && !this.#allowance.hasNoCopies) {
        found.push(afterEvent(from, index, { kind: "event", node: 0, event, steps: [] }, from.state, from.faults));
      }
      if (isLate(model, from, event.time)) continue;
      for (const item of model.itemsOf(event.content)) {
        const { explanations, limit } = model.match(from, item, false);
        if (limit !== undefined) this.limits.add(limit);
        this.#steps += explanations.length || 1;
        for (const { steps, target } of explanations) {
          if (!this.#isAllowed(from.state, steps)) continue;
          let faults = withClock(model, from.faults, target, event);
          if (this.#order.sharedVersions?.has(event.version) && isChange(model, from.state, steps, target)) {
            if (earlierChange(this.#order, from, event)) {
              if (model.partial.has(from.state)) this.doubt = possibleLostUpdateText;
              continue;
            }
            faults = withChange(faults, index);
          }
          found.push(afterEvent(from, index, { kind: "event", node: 0, item, event, steps }, target, faults));
        }
      }
    }
    return found;
  }

  silent(from: SearchNode): readonly SearchNode[] {
    if (!this.#mayContinue()) return [];
    const found = [...this.#afterSilentSteps(from), ...this.#validated(this.#afterLostLine(from))];
    this.#steps += found.length;
    return found;
  }

  #afterSilentSteps(from: SearchNode): readonly SearchNode[] {
    if (this.#allowance.partialStart) return [];
    return this.#allowance.hasUnlimitedSilence ? this.#silentClosure(from) : this.#afterSilentStep(from);
  }

  /** The steps of the next event's node come first. Those of other nodes would mostly be assumed without need. */
  #afterSilentStep(from: SearchNode): readonly SearchNode[] {
    const model = this.#model;
    const found = this.#validated(model.moves.silent(from, undefined, this.#silent));
    const next = found.length > 1 ? this.#order.events[from.within[0]!] : undefined;
    const node = next && model.itemsOf(next.content)[0]?.event.node;
    if (!node) return found;
    const member = model.moves.context.matcher.member(node);
    const isOther = ({ via }: SearchNode) => Number(via!.steps[0]!.label.self !== member);
    return found.toSorted((one, other) => isOther(one) - isOther(other));
  }

  /** Removes the unlogged moves that are not allowed, and clears the key's clock after those that finish it. */
  #validated(found: readonly SearchNode[]): readonly SearchNode[] {
    return found
      .filter(({ before, via }) => this.#isAllowed(before!.state, via!.steps))
      .map((after) => ({ ...after, faults: withClock(this.#model, after.faults, after.state) }));
  }

  /** Whether some steps satisfy the properties, and receive no forged message unless faults may be assumed. */
  #isAllowed(start: State, steps: readonly Step[]): boolean {
    const mayForge = this.#model.hasAdversary && this.#allowance.faults !== undefined;
    if (!mayForge && steps.some(({ label }) => label.forged)) return false;
    const violation = this.#model.violationAlong(start, steps);
    if (!violation) return true;
    const { property, state, failure } = violation;
    const sampled = (this.machine as ObservingMachine).choices.sampledIn(state);
    if (failure && isEvaluatorLimit(failure)) this.doubt = `${property.name} cannot be evaluated: ${failure.message}`;
    else if (sampled.some(({ variable }) => variablesOf(property.formula).has(variable)))
      this.doubt = `${property.name} is violated, but depends on a value that the log omits; add it to \`args\` or \`set\``;
    return false;
  }

  /** Returns every state that silent steps reach from the state after an event, once. */
  #silentClosure(from: SearchNode): readonly SearchNode[] {
    if (from.via?.kind === "silent") return [];
    const keyOf = (one: SearchNode) => `${unfinishedSinceOf(one)} ${this.stateKey(one.state)}`;
    const reached = new Map([[keyOf(from), from]]);
    for (const one of reached.values()) {
      if (reached.size > maxSilentStates) {
        this.limits.add(`silent steps reach more than ${maxSilentStates} states`);
        return [];
      }
      for (const after of this.#afterSilentStep(one)) cached(reached, keyOf(after), () => ({ ...after, silent: 0 }));
    }
    return [...reached.values()].slice(1);
  }

  #afterLostLine(from: SearchNode): readonly SearchNode[] {
    const { lost } = this.#allowance;
    const index = from.within[0]!;
    const [total, inRow] = [from.faults.get(lostInTotal, 0), from.faults.get(lostInRow, 0)];
    if (!lost || inRow >= lost.before(index)) return [];
    this.hasSpentLostLines ||= total >= lost.total;
    if (total >= lost.total) return [];
    const isAnyNumber = lost.total === Infinity;
    const faults = isAnyNumber ? from.faults : from.faults.set(lostInTotal, total + 1).set(lostInRow, inRow + 1);
    const { partial, moves } = this.#model;
    return this.machine.model.actions
      .filter(({ kind }) => nodeActionKinds.has(kind))
      .flatMap((action) =>
        partial.has(from.state)
          ? partial.lostSteps(from.state, action, isAnyNumber)
          : moves.take(from, action, undefined),
      )
      .filter(({ target }) => target !== from.state)
      .map((step) => ({
        ...from,
        state: step.target,
        faults,
        depth: from.depth + 1,
        via: { kind: "gap", node: 0, steps: [step] },
        before: from,
      }));
  }

  /** Whether the search may try more steps. If not, the limit is recorded, so that the key cannot be rejected. */
  #mayContinue(): boolean {
    if (!this.isExhausted) return true;
    this.limits.add("the search of one key reached its limit; lower `lag`, log a `version`, or raise --max-states");
    return false;
  }
}

function allowedSilence(silent: SilentSteps, { faults, hasUnlimitedSilence }: Allowance): SilentSteps {
  if (!hasUnlimitedSilence) return faults ? { ...silent, faults } : withoutFaults(silent);
  return { ...silent, atMost: Infinity, faults: new Map([...silent.faults.keys()].map((kind) => [kind, undefined])) };
}

const afterEvent = (
  from: SearchNode,
  index: number,
  via: KeyMove,
  state: State,
  faults: SearchNode["faults"],
): SearchNode => ({
  state,
  positions: [from.explained + 1],
  reached: from.reached,
  within: withTaken(from.within, index),
  silent: 0,
  faults: faults.delete(lostInRow),
  sends: from.sends,
  depth: from.depth + 1,
  explained: from.explained + 1,
  via,
  before: from,
});
