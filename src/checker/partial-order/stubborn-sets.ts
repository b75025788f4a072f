/**
 * Computes stubborn sets (Valmari, "Stubborn sets for reduced state space generation", 1991), with necessary enabling
 * sets chosen by cost (Laarman, Pater, van de Pol and Hansen, "Guard-based partial-order reduction", 2016).
 *
 * A set of groups is stubborn in a state if no sequence of steps outside it can
 * 1. give a member a step, an error or a cut that it does not have in this state,
 * 2. fail to commute with a step of a member, or
 * 3. give a goal its sought value, if a step of a member is visible to the goal: it may undo that value.
 *
 * A path to a violation then either has a step of the set, which can be moved to its front, or is still possible after
 * any step of the set. So it is enough to take the steps of the set, as long as the caller does not put off the others
 * for ever.
 */
import { cached } from "../../base/support/index.ts";
import { canDeadlock, redelivers } from "../../language/ir/index.ts";
import { type Expansion, equal, type State, type Step } from "../interpreter/index.ts";
import { type Cell, networkOf, type Route } from "./cells.ts";
import type { Dependencies, Goal } from "./dependencies.ts";
import type { Analysis } from "./footprints.ts";
import type { Group } from "./groups.ts";
import type { ReadTracker } from "./read-tracker.ts";

/** What one search must preserve. */
export interface Rules extends Analysis {
  readonly dependencies: Dependencies;
  readonly tracker: ReadTracker;
  /** Whether the search still has to decide a goal. */
  isOpen(goal: Goal): boolean;
  /**
   * The name of a pool of messages whose overflow the search must not miss. An early delivery hides a full pool, so a
   * step that frees room in it depends on its senders.
   */
  readonly watched: string | undefined;
}

/** In choosing between enabling sets, a group with steps counts as much as this many without. */
const weightOfSteps = 100;

export class StubbornSets {
  readonly #rules: Rules;
  readonly #dependencies: Dependencies;
  readonly #state: State;
  readonly #steps = new Map<Group, Step[]>();
  /** The groups with a branch that was blocked or cut, and whether a full network stopped one. */
  readonly #stopped = new Map<Group, boolean>();
  readonly #needs = new Map<Group, readonly (readonly Group[])[]>();
  readonly #threats = new Map<Goal, readonly Group[]>();

  /** `expansion` must have been computed with `explainsCuts`. */
  constructor(rules: Rules, state: State, { steps, stopped = [] }: Expansion) {
    this.#rules = rules;
    this.#dependencies = rules.dependencies;
    this.#state = state;
    const { groups } = rules.dependencies;
    for (const step of steps) cached(this.#steps, groups.of(step.label), () => []).push(step);
    for (const { label, full } of stopped) {
      const group = groups.of(label);
      this.#stopped.set(group, full !== undefined || this.#stopped.get(group) === true);
    }
  }

  /** Returns the steps of the smallest set that is found and that `accepts` allows, or else all steps. */
  smallest(accepts: (steps: readonly Step[]) => boolean): readonly Step[] {
    let best: readonly Step[] = [...this.#steps.values()].flat();
    for (const [seed, own] of this.#steps) {
      // A deadlock may have enabled faults. A set preserves deadlocks only if it has a step that counts as progress.
      if (!["action", "step", "handler"].includes(seed.action.kind)) continue;
      // A redelivery may stay enabled in a deadlock, so it must bring the search forward by itself. A ghost does not count.
      const { model } = this.#rules.machine;
      const writesGhost = () => seed.writes.some(({ variable }) => variable.storage === "ghost");
      if (redelivers(model, seed.action) && ((canDeadlock(model) && writesGhost()) || !accepts(own))) continue;
      const steps = this.#closureOf(seed, best.length);
      if (steps && accepts(steps)) best = steps;
    }
    return best;
  }

  /** Returns the steps of a stubborn set that contains `seed`, or undefined once it has `count` steps. */
  #closureOf(seed: Group, count: number): readonly Step[] | undefined {
    const members = new Set<Group>();
    const steps: Step[] = [];
    const { budget } = this.#rules;
    const add = (groups: readonly Group[]) => {
      budget.spend(1 + groups.length);
      for (const group of groups) {
        if (!members.has(group)) for (const step of this.#steps.get(group) ?? []) steps.push(step);
        members.add(group);
      }
    };
    const costOf = (groups: readonly Group[]) =>
      groups.reduce((sum, one) => sum + (members.has(one) ? 0 : this.#steps.has(one) ? weightOfSteps : 1), 0);
    add([seed]);
    for (const group of members) {
      if (steps.length >= count) return undefined;
      const alternatives = cached(this.#needs, group, () => this.#needsOf(group));
      add(alternatives.reduce((best, other) => (costOf(other) < costOf(best) ? other : best)));
    }
    return steps.length < count ? steps : undefined;
  }

  /** Returns lists of groups. A stubborn set with `group` must contain one of these lists. */
  #needsOf(group: Group): readonly (readonly Group[])[] {
    const dependencies = this.#dependencies;
    const steps = this.#steps.get(group);
    const isFull = this.#stopped.get(group);
    const enabling = steps || isFull !== undefined ? [] : this.#enablingSets(group);
    if (enabling.length > 0) return enabling;
    const lists = [dependencies.inputsOf(group)];
    if (group.route) {
      const { route, channel } = dependencies.trafficOf(group.route);
      const hasHead = this.#readsOnlyHead(group) && this.#waiting(group.route).length > 0;
      lists.push(channel.removers, hasHead ? [] : route.senders);
    }
    if (isFull !== undefined) {
      // Such a branch has no step to stand for it, but can still overflow a network or a counter before it stops.
      const pools = group.sends.map((route) => dependencies.trafficOf(route).pool);
      lists.push(dependencies.changersOf(group.writes), ...pools.map(({ senders }) => senders));
      if (isFull) lists.push(...pools.map(({ removers }) => removers));
    }
    if (steps) lists.push(this.#conflictsOf(group, steps));
    const all = lists.flat();
    this.#rules.budget.spend(all.length);
    return [[...new Set(all)]];
  }

  /** For a group without steps: lists of which each has a step that must come before any step or error of the group. */
  #enablingSets(group: Group): readonly (readonly Group[])[] {
    const dependencies = this.#dependencies;
    const sets = group.tests.flatMap((test) => {
      const { value, reads } = this.#rules.tracker.evaluate(test, this.#state);
      return value === false ? [dependencies.turnersOf(test, true, reads)] : [];
    });
    const { route } = group;
    if (!route) return sets;
    const waiting = this.#waiting(route);
    const traffic = dependencies.trafficOf(route);
    if (!waiting.some(({ message }) => message === route.message)) sets.push(traffic.route.senders);
    if (this.#readsOnlyHead(group) && waiting[0] && waiting[0].message !== route.message)
      sets.push(traffic.channel.removers);
    return sets;
  }

  /** The groups that these steps can affect, or that could change a goal to which the steps are visible. */
  #conflictsOf(group: Group, steps: readonly Step[]): readonly Group[] {
    const dependencies = this.#dependencies;
    const { machine, watched, isOpen } = this.#rules;
    const lists = [dependencies.rivalsOf(group)];
    const changed: Cell[] = group.writes.filter(({ variable, owner }) =>
      steps.some(({ target }) => !equal(this.#state.get(variable, owner), target.get(variable, owner))),
    );
    for (const { envelope } of steps.flatMap(({ sent }) => sent)) {
      const { cell, channel, pool } = dependencies.trafficOf(envelope);
      changed.push(cell);
      lists.push(pool.senders, networkOf(machine.model, envelope).discipline === "fifo" ? channel.senders : []);
    }
    if (dependencies.removes(group)) {
      const { cell, pool } = dependencies.trafficOf(group.route!);
      changed.push(cell);
      if (pool.name === watched) lists.push(pool.senders);
    }
    for (const cell of new Set(changed)) {
      const { groups, goals } = dependencies.observersOf(cell);
      lists.push(groups);
      for (const goal of goals) if (isOpen(goal)) lists.push(this.#threatsTo(goal));
    }
    return [...new Set(lists)].flat();
  }

  /** The groups that can give a goal its sought value, or an error, from this state. */
  #threatsTo(goal: Goal): readonly Group[] {
    return cached(this.#threats, goal, () =>
      this.#dependencies.turnersOf(goal, goal.sought, this.#rules.tracker.evaluate(goal, this.#state).reads),
    );
  }

  /** Whether the group can take only the first message of its channel. */
  #readsOnlyHead({ action, route }: Group): boolean {
    return action.receives !== undefined && networkOf(this.#rules.machine.model, route!).discipline === "fifo";
  }

  /** The messages in flight between the two ends of a route, in order. */
  #waiting({ message, from, to }: Route): readonly Route[] {
    const parcels = this.#state.envelopes(message.network);
    this.#rules.budget.spend(parcels.length / 8);
    return parcels.filter(({ envelope }) => envelope.from === from && envelope.to === to).map((one) => one.envelope);
  }
}
