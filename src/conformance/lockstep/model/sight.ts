/**
 * Which states of the model the code can tell apart. What the model has in its own memory, the code neither has nor sees: several
 * states of the model may go with one of the code. Who is up, paused or cut off makes a difference, whoever knows it.
 */

import { cached } from "../../../base/source/index.ts";
import type { Machine, State } from "../../../checker/interpreter/index.ts";
import type { Variable } from "../../../language/ir/index.ts";
import type { Explained } from "./adversary.ts";
import type { Mail } from "./mail.ts";
import type { SharedVariables } from "./shared-variables.ts";

const seen: ReadonlySet<Variable["role"]> = new Set(["up", "budget", "paused", "side", "byzantine", "round", "over"]);

export class Sight {
  private readonly machine: Machine;
  private readonly mail: Mail;
  private readonly memory: SharedVariables;
  private readonly kinds: ReadonlySet<string>;
  private readonly ghosts: boolean;
  /** Ghosts apart, which no action reads. */
  private readonly hidden: ReadonlySet<Variable>;

  /** `kinds`: whom the code plays. */
  constructor(machine: Machine, mail: Mail, memory: SharedVariables, kinds: ReadonlySet<string>) {
    const { variables } = machine.model;
    this.machine = machine;
    this.mail = mail;
    this.memory = memory;
    this.kinds = kinds;
    this.ghosts = variables.some(({ storage }) => storage === "ghost");
    this.hidden = new Set(
      variables.filter((variable) => {
        const { process, role, storage } = variable;
        if (storage === "ghost" || seen.has(role) || memory.has(variable)) return false;
        return process ? kinds.has(process.name) && role !== "field" : true;
      }),
    );
  }

  /** One state of the model goes with one of the code. */
  get isClear(): boolean {
    return this.hidden.size === 0;
  }

  /** Those that the code can't tell from each other are together. */
  grouped(list: readonly Explained[]): readonly (readonly Explained[])[] {
    return groupsOf(list, ({ state }) => this.outside(state)).map((group) => this.distinct(group));
  }

  /** All that the rest of the world may begin with, each with the ways in which the code's processes may. */
  worlds(initial: readonly State[]): readonly (readonly State[])[] {
    const isOfRest = (variable: Variable) =>
      !this.hidden.has(variable) &&
      (this.memory.has(variable) || !(variable.process && this.kinds.has(variable.process.name)));
    return groupsOf(initial, (state) => this.textOf(state, isOfRest));
  }

  /** Equal for states that the code can't tell from each other. */
  private outside(state: State): string {
    return this.hidden.size === 0 ? this.key(state) : this.textOf(state, (variable) => !this.hidden.has(variable));
  }

  /** Equal for states that differ in ghosts only: no action reads them. */
  key(state: State): string {
    return this.ghosts ? this.textOf(state, ({ storage }) => storage !== "ghost") : this.machine.key(state);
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

  private textOf(state: State, isShown: (variable: Variable) => boolean): string {
    const texts: string[] = [];
    for (const variable of this.machine.model.variables) {
      if (variable.storage === "ghost" || !isShown(variable)) continue;
      for (const member of variable.process?.members ?? [undefined])
        texts.push(this.machine.show(state.get(variable, member)));
    }
    return [...texts, ...this.mail.inFlight(state)].join(";");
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
