/**
 * The rule by which a temporal property is proved. It refutes each tail (see `tail.ts`) in which the property fails:
 *
 * 1. A condition that holds at some position, and that no later step ends, holds in the tail.
 * 2. A rank that no step of the tail raises is settled: it has one value throughout the tail.
 * 3. An action that can no longer change the state is retired. If all actions of a fairness condition are, and it is
 *    strong or no step disables it, then it is never enabled.
 * 4. Each result of 2 and 3 is assumed by the later ones, which orders the ranks lexicographically. When they add nothing
 *    more, a last query must show that no such tail meets the remaining fairness conditions.
 *
 * For example, in two-phase commit the budget of crashes settles, so `crash` retires. Then no vote or message is ever
 * withdrawn, so all actions retire. A state in which no fair action is enabled has a decision, by a lemma.
 *
 * Nothing here relies on a guess: each is proved before it is used.
 *
 * The rule is incomplete. It ignores the order of the tail's states, so it suits protocols that settle better than
 * those that cycle. A missing lemma and a false claim look alike to it, so searches of small sizes follow each failure.
 */
import type { Action, FairnessFamily } from "../../language/ir/index.ts";
import { agree, type Condition, type Position, type Rank, type State, type Tail } from "../encoding/index.ts";
import { False, implies, type Term } from "../logic/index.ts";
import type { Place } from "./obligations.ts";
import type { ProgressEncoding } from "./progress-encoding.ts";

/** The claim that `given` implies `goal`. */
export interface Implication {
  readonly place: Place;
  given(): readonly Term[];
  goal(): Term;
}

/** Returns the first implication that the solver does not prove, if any. A guess gets only a short attempt. */
export type FirstUnproved = (
  implications: readonly Implication[],
  isGuess: boolean,
) => Promise<Implication | undefined>;

export class TailRefutation {
  /** For each rank or condition whose proof has failed: the last action for which it did. */
  readonly obstacles = new Map<object, Place>();
  readonly #encoding: ProgressEncoding;
  readonly #tail: Tail;
  readonly #firstUnproved: FirstUnproved;
  /** The families with a condition that may be enabled in the tail. */
  readonly #active: Set<FairnessFamily>;

  constructor(encoding: ProgressEncoding, tail: Tail, firstUnproved: FirstUnproved) {
    this.#encoding = encoding;
    this.#tail = tail;
    this.#firstUnproved = firstUnproved;
    this.#active = new Set(encoding.families);
  }

  /** Step 1. The conditions in `earlier` hold from `position` on. */
  async findLasting(position: Position = this.#tail.start, earlier: readonly Condition[] = []): Promise<void> {
    const tail = this.#tail;
    const { before, reachable } = this.#encoding;
    const known = [...earlier, tail.from(position)];
    const all = (conditions: Iterable<Condition>, state: State) => [...conditions].map(({ holds }) => holds(state));
    /** The largest subset that is inductive. */
    const lastingOf = async (conditions: readonly Condition[]): Promise<readonly Condition[]> => {
      const given = (after: State) => [...all([...known, ...conditions], before), ...all(known, after)];
      const kept: Condition[] = [];
      for (const one of conditions) {
        const lasts = (after: State) => implies(one.holds(before), one.holds(after));
        if (await this.#holdsOfSteps(one, tail.moving, lasts, tail.guesses.includes(one), given)) kept.push(one);
      }
      return kept.length < conditions.length ? lastingOf(kept) : kept;
    };
    const lasting = [...(await lastingOf(position.now))];
    known.push(...lasting);
    // If `p.phase = Asking` does not last, `p.phase ≠ Idle` may.
    const weaker: Condition[] = [];
    for (const one of lasting.length < position.now.length ? tail.guesses : []) {
      const given = () => [...reachable, ...all([...known, ...position.now], before)];
      if (await this.#follows(given, () => one.holds(before), true)) weaker.push(one);
    }
    lasting.push(...(await lastingOf(weaker)));
    for (const one of lasting) tail.facts.add(one);
    for (const later of position.later) await this.findLasting(later, [...known, ...lasting]);
  }

  /** Steps 2 to 4. The caller has shown that the written ranks have values. */
  async refute(): Promise<boolean> {
    const tail = this.#tail;
    const written = tail.ranks.filter((rank) => rank.written);
    const contradicts = (families: readonly FairnessFamily[], isGuess: boolean) =>
      this.#follows(
        () => tail.description(families, this.#encoding.invariants),
        () => False,
        isGuess,
      );
    const knowledge = () => tail.settled.size - tail.moving.size - this.#active.size;
    // The attempts get longer, until one adds knowledge. Then the short ones start again.
    for (let known = Number.NEGATIVE_INFINITY; known < knowledge(); ) {
      known = knowledge();
      for (const rank of tail.ranks) await this.#settle(rank, true);
      await this.#retire([...tail.moving], true);
      for (const family of this.#active) await this.#deactivate(family);
      if (known < knowledge()) continue;
      for (const slot of this.#encoding.before.keys()) if (this.#writersOf(slot).length === 0) tail.constant.add(slot);
      for (const family of this.#active) if (await contradicts([family], true)) return true;
      if (this.#active.size !== 1 && (await contradicts([...this.#active], true))) return true;
      for (const rank of written) await this.#settle(rank, false);
      if (known < knowledge()) continue;
      if (await contradicts([...this.#active], false)) return true;
      if (written.length > 0) await this.#retire([...tail.moving], false);
    }
    return false;
  }

  async #settle(rank: Rank, isGuess: boolean): Promise<void> {
    const tail = this.#tail;
    const { before } = this.#encoding;
    const { slot, isAtMost } = rank;
    if (tail.settled.has(rank) || (slot && tail.constant.has(slot))) return;
    const writers = this.#writersOf(slot);
    const isMonotonic =
      (await this.#holdsOfSteps(rank, writers, (after) => isAtMost(after, before), isGuess)) ||
      (rank.isFinite && (await this.#holdsOfSteps(isAtMost, writers, (after) => isAtMost(before, after), isGuess)));
    if (!isMonotonic) return;
    tail.settled.add(rank);
    if (tail.recurring.has(rank)) tail.facts.add(tail.recurring.get(rank)!);
    if (!slot) return;
    await this.#retire(writers, true);
    if (await this.#holdsOfSteps(rank, this.#writersOf(slot), (after) => agree(before, after, [slot]), true))
      tail.constant.add(slot);
  }

  async #retire(actions: readonly Action[], isGuess: boolean): Promise<void> {
    const changesNothing = (after: State) => agree(this.#encoding.before, after);
    for (const action of actions)
      if (await this.#holdsOfSteps(action, [action], changesNothing, isGuess)) this.#tail.moving.delete(action);
  }

  async #deactivate(family: FairnessFamily): Promise<void> {
    const { before, fairness } = this.#encoding;
    const { moving, idle } = this.#tail;
    if (family.steps.some(({ action }) => moving.has(action))) return;
    const staysEnabled = (after: State) => {
      const { state, isSame } = this.#tail.copyOf(before, after);
      const isKept = fairness.everyCondition(family, (key) =>
        implies(fairness.isEnabled(family, key, before), fairness.isEnabled(family, key, state)),
      );
      return implies(isSame, isKept);
    };
    if (family.strength === "weak" && !(await this.#holdsOfSteps(family, moving, staysEnabled, true))) return;
    idle.add(family);
    this.#active.delete(family);
  }

  /** The actions that are not retired, and that may change the slot. */
  #writersOf(slot: Rank["slot"]): readonly Action[] {
    const encoding = this.#encoding;
    return [...this.#tail.moving].filter(
      (one) => !slot || encoding.step(one).after.get(slot) !== encoding.before.get(slot),
    );
  }

  async #follows(given: Implication["given"], goal: Implication["goal"], isGuess: boolean): Promise<boolean> {
    return !(await this.#firstUnproved([{ place: "any state", given, goal }], isGuess));
  }

  /** Whether `goal` holds after each step of these actions: by default, each step of the tail. */
  async #holdsOfSteps(
    subject: object,
    actions: Iterable<Action>,
    goal: (after: State) => Term,
    isGuess: boolean,
    known = (after: State) => this.#tail.ofStep(this.#encoding.before, after),
  ): Promise<boolean> {
    // The action that failed last time is the most likely to fail again.
    const hasFailed = (action: Action) => Number(action === this.obstacles.get(subject));
    const implications = [...actions]
      .sort((a, b) => hasFailed(b) - hasFailed(a))
      .map((place): Implication => {
        const { after, given } = this.#encoding.step(place);
        return { place, given: () => [...given, ...known(after)], goal: () => goal(after) };
      });
    const unproved = await this.#firstUnproved(implications, isGuess);
    if (unproved) this.obstacles.set(subject, unproved.place);
    return !unproved;
  }
}
