/**
 * Projects model states to what the implementation can observe. The implementation neither has nor sees the model's
 * internal variables, so one implementation state may correspond to several model states. Fault state (up, paused,
 * partitioned) always counts as observable.
 */

import { cached } from "../../../base/support/index.ts";
import type { Machine, State } from "../../../checker/interpreter/index.ts";
import type { Variable } from "../../../language/ir/index.ts";
import type { Actor, Explained } from "./adversary.ts";
import type { InFlightMessages } from "./in-flight-messages.ts";
import type { SharedVariables } from "./shared-variables.ts";
import { isListed } from "./uncompared.ts";

const observableRoles: ReadonlySet<Variable["role"]> = new Set([
  "up",
  "budget",
  "paused",
  "side",
  "byzantine",
  "known",
  "drawn",
  "round",
  "over",
]);

/** Whether the model declares the variable outside its processes. */
export const isGlobalField = ({ process, role }: Variable): boolean => !process && role === "field";

export class ObservableProjection {
  readonly #machine: Machine;
  readonly #messages: InFlightMessages;
  readonly #memory: SharedVariables;
  readonly #kinds: ReadonlySet<string>;
  readonly #ghosts: boolean;
  /** The unobservable variables, excluding ghosts, which no action reads. */
  readonly #hidden: ReadonlySet<Variable>;

  /** `nodes` are the implemented nodes. */
  constructor(machine: Machine, messages: InFlightMessages, memory: SharedVariables, nodes: readonly Actor[]) {
    const { variables } = machine.model;
    const kinds = new Set(nodes.flatMap(({ parts }) => parts.map(({ kind }) => kind.name)));
    const isUncompared = (variable: Variable) =>
      nodes.some(
        ({ parts, uncompared }) =>
          parts.some(({ kind }) => kind.name === variable.process?.name) && isListed(variable, uncompared),
      );
    this.#machine = machine;
    this.#messages = messages;
    this.#memory = memory;
    this.#kinds = kinds;
    this.#ghosts = variables.some(({ storage }) => storage === "ghost");
    this.#hidden = new Set(
      variables.filter((variable) => {
        const { process, role, storage } = variable;
        if (storage === "ghost" || observableRoles.has(role) || memory.has(variable)) return false;
        return process ? kinds.has(process.name) && (role !== "field" || isUncompared(variable)) : true;
      }),
    );
  }

  /** Whether the model states of one product state may differ in this variable. */
  isHidden = (variable: Variable): boolean => this.#hidden.has(variable);

  /** Groups states that the implementation cannot distinguish. */
  grouped(list: readonly Explained[]): readonly (readonly Explained[])[] {
    return groupsOf(list, ({ state }) => this.#observableKey(state)).map((group) => this.distinct(group));
  }

  /**
   * Groups the adversary's steps from a single model state. The adversary chooses what it writes to a global variable,
   * so the code has to conform for each choice, and not just for one of them.
   */
  groupedByChoice(list: readonly Explained[]): readonly (readonly Explained[])[] {
    if (![...this.#hidden].some(isGlobalField)) return this.grouped(list);
    const isKnown = (variable: Variable) => !this.#hidden.has(variable) || isGlobalField(variable);
    return groupsOf(list, ({ state }) => this.#textOf(state, isKnown)).map((group) => this.distinct(group));
  }

  /**
   * Groups initial states by the state of the environment. The states in a group differ only in the implemented
   * processes and in unobservable variables.
   */
  groupByEnvironment(initial: readonly State[]): readonly (readonly State[])[] {
    const isEnvironment = (variable: Variable) =>
      !this.#hidden.has(variable) &&
      (this.#memory.has(variable) || !(variable.process && this.#kinds.has(variable.process.name)));
    return groupsOf(initial, (state) => this.#textOf(state, isEnvironment));
  }

  /** Returns a key that is equal for states that the implementation cannot distinguish. */
  #observableKey(state: State): string {
    return this.#hidden.size === 0 ? this.key(state) : this.#textOf(state, (variable) => !this.#hidden.has(variable));
  }

  /** Returns a key that is equal for states that differ only in ghosts, which no action reads. */
  key(state: State): string {
    return this.#ghosts ? this.#textOf(state, ({ storage }) => storage !== "ghost") : this.#machine.key(state);
  }

  keyWithout(state: State, ignored: ReadonlySet<Variable>): string {
    return this.#textOf(state, (variable) => !ignored.has(variable));
  }

  distinct(list: readonly Explained[]): readonly Explained[] {
    if (list.length < 2) return list;
    const known = new Map<string, Explained>();
    for (const one of list) {
      const key = this.key(one.state);
      if (!known.has(key)) known.set(key, one);
    }
    return [...known.values()];
  }

  #textOf(state: State, isShown: (variable: Variable) => boolean): string {
    const texts: string[] = [];
    for (const variable of this.#machine.model.variables) {
      if (variable.storage === "ghost" || !isShown(variable)) continue;
      for (const member of variable.process?.members ?? [undefined])
        texts.push(this.#machine.show(state.get(variable, member)));
    }
    return [...texts, ...this.#messages.inFlight(state), this.#messages.marksOf(state)].join(";");
  }
}

function groupsOf<Item>(items: readonly Item[], keyOf: (item: Item) => string): readonly (readonly Item[])[] {
  const groups = new Map<string, Item[]>();
  for (const item of items) {
    const key = keyOf(item);
    const group = cached(groups, key, () => []);
    group.push(item);
  }
  return [...groups.values()];
}
