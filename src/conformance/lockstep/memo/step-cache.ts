/**
 * Caches the model steps that a node can take, once for all states with the same local view. Many implementation steps
 * are matched against the same actions, and one that the model cannot follow is tried against all of them.
 */

import { cached } from "../../../base/source/index.ts";
import type { Changes, Machine, State, Step } from "../../../checker/interpreter/index.ts";
import type { Actor } from "../model/adversary.ts";
import { isCodeAction, NodeView } from "./node-view.ts";

interface CacheEntry {
  readonly before: State;
  readonly steps: readonly Step[];
  /** The changes that each step makes, computed when the entry is first reused. */
  changes?: readonly Changes[];
}

export class StepCache {
  readonly #machine: Machine;
  readonly #views = new Map<string, NodeView>();
  readonly #known = new Map<string, CacheEntry>();

  constructor(machine: Machine) {
    this.#machine = machine;
  }

  /** Returns the steps of all of the node's spontaneous actions. */
  ofActions(state: State, actor: Actor, isWanted: (step: Step) => boolean): readonly Step[] {
    return this.of(state, actor, "", isWanted, () =>
      actor.parts.flatMap(({ name: self, kind }) =>
        (["action", "step"] as const).flatMap((what) =>
          this.#machine.model.actions
            .filter((action) => action.kind === what && action.process?.name === kind.name)
            .flatMap((action) => this.#machine.take(state, { action, self }).steps),
        ),
      ),
    );
  }

  /**
   * Returns cached steps. `which` distinguishes this set of steps from the node's others, and `isWanted` filters the
   * result.
   */
  of(
    state: State,
    actor: Actor,
    which: string,
    isWanted: (step: Step) => boolean,
    find: () => readonly Step[],
  ): readonly Step[] {
    const view = cached(this.#views, actor.name, () => new NodeView(this.#machine, actor, isCodeAction));
    const text = view.wholeTextOf(state);
    if (text === undefined) return find().filter(isWanted);
    const key = `${actor.name} ${which}\n${text}`;
    const known = this.#known.get(key);
    if (!known) {
      const steps = find();
      this.#known.set(key, { before: state, steps });
      return steps.filter(isWanted);
    }
    const { before, steps } = known;
    known.changes ??= steps.map((step) => this.#machine.changes(before, [step]));
    const { changes } = known;
    return steps.flatMap((step, at) =>
      isWanted(step) ? [{ ...step, target: this.#machine.changed(state, changes[at]!) }] : [],
    );
  }
}
