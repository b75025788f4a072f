/**
 * Follows a run in a model. `as` projects the stores and nodes to some of the model's variables. Each change of that
 * projection must be what up to three steps of the model do; steps that leave it unchanged are free. Since the other
 * variables are unknown, a row holds the set of model states that fit the run so far.
 */
import { cached, closest } from "../../base/source/index.ts";
import { equal, type Machine, type State, type Value } from "../../checker/interpreter/index.ts";
import type { Variable } from "../../language/ir/index.ts";
import { Interner, Values } from "../lockstep/index.ts";
import { ConversionError } from "../logs/index.ts";
import { describeValue, encode } from "./runtime/index.ts";
import { UnexplorableError } from "./stores/index.ts";

/** A result of `as`. */
export interface Projection {
  readonly id: number;
  readonly text: string;
  readonly values: readonly {
    readonly variable: Variable;
    readonly owner: string | undefined;
    readonly value: Value;
  }[];
}

interface StateSet {
  readonly states: readonly State[];
  /** Undefined before the first row. */
  readonly projection: Projection | undefined;
  /** By projection: the next set, or why there is none. */
  readonly next: Map<number, number | string>;
}

const maxStepsPerChange = 3;
const maxStatesPerSet = 20_000;

export class ModelFollower {
  readonly #machine: Machine;
  readonly #values = new Values();
  readonly #projections = new Interner<Projection>();
  readonly #sets = new Interner<StateSet>();
  readonly #successors = new Map<string, readonly State[]>();

  constructor(machine: Machine) {
    this.#machine = machine;
    this.#sets.idOf("", () => ({ states: [], projection: undefined, next: new Map() }));
  }

  /** `data` has a field for each global variable that it shows, and an object of variables for each process. */
  projectionOf(data: unknown): Projection {
    if (Object.prototype.toString.call(data) !== "[object Object]" || Object.keys(data as object).length === 0)
      throw new UnexplorableError(
        "`as` must return an object with some of the model's variables, such as `({ paid: true })`",
      );
    const text = describeValue(encode(data));
    return this.#projections.intern(text, (id) => ({ id, text, values: this.#read(data as object, undefined) }));
  }

  /** The set after a step with this projection, or a message if the model cannot follow. Set 0 precedes the first row. */
  after(set: number, projection: Projection): number | string {
    const before = this.#sets.values[set]!;
    if (before.projection === projection) return set;
    return cached(before.next, projection.id, () => this.#follow(set, before, projection));
  }

  #follow(set: number, before: StateSet, projection: Projection): number | string {
    const { name } = this.#machine.model;
    const fits = (state: State) =>
      projection.values.every(({ variable, owner, value }) => equal(state.get(variable, owner), value));
    if (set !== 0 && before.states.every(fits)) return set;
    const reached = new Map<string, State>();
    if (set === 0) this.#add(reached, this.#machine.initialStates().states);
    else
      for (let steps = 0, last = before.states; steps < maxStepsPerChange; steps++)
        last = this.#add(
          reached,
          last.flatMap((state) => this.#successorsOf(state)),
        );
    const fitting = new Map([...reached].filter(([, state]) => fits(state)));
    if (fitting.size === 0)
      return before.projection
        ? `${name} has no ${maxStepsPerChange} or fewer steps from ${before.projection.text} to ${projection.text}`
        : `${name} has no initial state with ${projection.text}`;
    for (const state of fitting.values()) this.#add(fitting, this.#successorsOf(state).filter(fits));
    const key = `${projection.id} ${[...fitting.keys()].sort().join("\n")}`;
    return this.#sets.idOf(key, () => ({ states: [...fitting.values()], projection, next: new Map() }));
  }

  /** Returns the states that were new. */
  #add(set: Map<string, State>, states: readonly State[]): readonly State[] {
    const added = states.filter((state) => set.size < set.set(this.#machine.key(state), state).size);
    if (set.size <= maxStatesPerSet) return added;
    throw new UnexplorableError(
      `more than ${maxStatesPerSet.toLocaleString("en")} states of ${this.#machine.model.name} fit one run. Let \`as\` return more of its variables`,
    );
  }

  #successorsOf(state: State): readonly State[] {
    return cached(this.#successors, this.#machine.key(state), () =>
      this.#machine.expand(state).steps.map(({ target }) => target),
    );
  }

  #read(data: object, owner: string | undefined): Projection["values"] {
    const { variables, processes, name: model } = this.#machine.model;
    const kind = processes.find(({ members }) => owner !== undefined && members.includes(owner));
    const known = variables.filter(({ process, role }) => process === kind && role === "field");
    const members = owner === undefined ? processes.flatMap((one) => one.members) : [];
    return Object.entries(data).flatMap(([name, given]) => {
      const path = owner === undefined ? name : `${owner}.${name}`;
      const variable = known.find((one) => one.name === name);
      if (!variable && members.includes(name) && Object(given) === given) return this.#read(given, name);
      if (!variable) {
        const names = [...known.map((one) => one.name), ...members];
        const suggestion = closest(name, names);
        const hint = suggestion === undefined ? `it has ${names.join(", ")}` : `did you mean \`${suggestion}\`?`;
        throw new UnexplorableError(`\`as\` returns \`${path}\`, which is not a variable of ${model}; ${hint}`);
      }
      try {
        return { variable, owner, value: this.#values.read(variable.type, given) };
      } catch (problem) {
        if (!(problem instanceof ConversionError)) throw problem;
        throw new UnexplorableError(
          `\`as\` returns a \`${path}\` that does not have the model's type: ${problem.message}`,
        );
      }
    });
  }
}
