/** Runs the log search on the events of one key, and summarizes the path that it finds. */

import { assert } from "../../../base/support/index.ts";
import { type AssumedFault, AssumedFaults } from "../assumed-faults.ts";
import { Search, type SearchResult } from "../search.ts";
import { movesTo, type SearchNode } from "../search-node.ts";
import type { EventOrder } from "./event-order.ts";
import type { KeyEvent } from "./key-event.ts";
import type { KeyModel } from "./key-model.ts";
import { type Allowance, type KeyMove, KeyMoves } from "./key-moves.ts";
import { KeyWitness } from "./key-witness.ts";

/** The number of moves before a failure that are kept for the report. */
const maxKeptMoves = 100;

/** One finished search. The figures describe the whole path if the key was accepted, or else its certain part. */
export class KeySearch {
  readonly model: KeyModel;
  readonly order: EventOrder;
  readonly allowance: Allowance;
  readonly result: SearchResult;
  readonly doubt: KeyMoves["doubt"];
  readonly isExhausted: boolean;
  readonly hasSpentLostLines: boolean;
  /** Undefined if the search only tests a doubt or an excuse, so that its path cannot make the key conform. */
  readonly witness: KeyWitness | undefined;
  /** The first event that was taken before one that precedes it in the sorted order. */
  firstMoved: KeyEvent | undefined;
  /** The id of the action of each step, except for guessed ones. */
  readonly actions: number[] = [];
  /** The names of the actions that were guessed for lost lines. */
  readonly lost: string[] = [];
  /** The number of events that were passed over as copies. */
  copies = 0;
  /** The greatest difference in rank by which an event overtook another. */
  overtaking = 0;
  readonly #assumed = new AssumedFaults<KeyEvent>({ listsForgeries: true });
  #consumed = 0;
  #highestRank = -Infinity;
  readonly #recent: SearchNode[] = [];

  constructor(model: KeyModel, order: EventOrder, allowance: Allowance) {
    this.model = model;
    this.order = order;
    this.allowance = allowance;
    if (!allowance.partialStart && !allowance.lost && !allowance.isTrial) this.witness = new KeyWitness(model);
    const moves = new KeyMoves(model, order, allowance);
    this.result = new Search(moves, {
      maxSearchNodes: Infinity,
      isSinglePass: true,
      checkpoint: model.settings.checkpoint,
      commit: (path) => {
        for (const searchNode of path) this.#follow(searchNode);
      },
    }).run(startsOf(model, allowance));
    const { last } = this.result;
    const { length } = order.events;
    assert(
      !this.isAccepted || (this.#consumed === length && last?.within[0] === length),
      "the path of an accepted key takes each of its events once",
    );
    for (const member of last && allowance.faults ? model.assumedByzantine(last.state) : [])
      this.#assumed.all.push({ kind: "byzantine", member, before: undefined });
    this.doubt = moves.doubt;
    this.isExhausted = moves.isExhausted;
    this.hasSpentLostLines = moves.hasSpentLostLines;
  }

  get faults(): readonly AssumedFault<KeyEvent>[] {
    return this.#assumed.all;
  }

  get isAccepted(): boolean {
    return this.result.verdict === "accepted";
  }

  /** Searches the same key with other assumptions. */
  repeat(changes: Partial<Allowance>): KeySearch {
    return new KeySearch(this.model, this.order, { ...this.allowance, ...changes });
  }

  /** Returns the end of the path to a dead end. Its first element stands only for a state. */
  pathTo(last: SearchNode): readonly SearchNode[] {
    const moves = movesTo(last);
    const root = moves[0]?.before ?? last;
    const certain = this.#recent.slice(0, Math.max(0, this.#recent.indexOf(root)));
    return [...certain, root, ...moves].slice(-maxKeptMoves - 1);
  }

  #follow(searchNode: SearchNode): void {
    this.witness?.follow(searchNode);
    const recent = this.#recent;
    if (recent.length === 0) recent.push(searchNode.before!);
    if (recent.push(searchNode) > 3 * maxKeptMoves) recent.splice(0, maxKeptMoves);
    const { kind, event, steps }: KeyMove = searchNode.via!;
    for (const { label } of steps) {
      if (kind === "gap") this.lost.push(label.action.name);
      else this.actions.push(label.action.id);
    }
    this.#assumed.follow(searchNode, event);
    if (!event) return;
    this.#consumed += 1;
    if (searchNode.within.length > 1) this.firstMoved ??= event;
    if (steps.length === 0) this.copies += 1;
    const rank = this.order.rankOf(event);
    this.#highestRank = Math.max(this.#highestRank, rank);
    this.overtaking = Math.max(this.overtaking, this.#highestRank - rank);
  }
}

function startsOf(model: KeyModel, allowance: Allowance): readonly SearchNode[] {
  const { partial } = model;
  const { partialStart } = allowance;
  const starts = model.hasAdversary && allowance.faults ? model.starts : model.honestStarts;
  if (partialStart === "unknown") return Array.from(partial.starts, (state) => ({ ...starts[0]!, state }));
  return partialStart ? starts.map((start) => ({ ...start, state: partial.from(start.state) })) : starts;
}
