/**
 * Follows a run in a model. `as` projects the stores and nodes to some of the model's variables. Each change of that
 * projection must be what some steps of the model do. Since the other variables are unknown, a row holds a set of model
 * states that fit the run so far and satisfy the invariants.
 *
 * The nearest such states usually explain the rest of the run too. Only if they do not, the search starts again and
 * looks for all of them.
 */
import { cached, closest } from "../../base/source/index.ts";
import { equal, type Machine, type State, type Value } from "../../checker/interpreter/index.ts";
import type { Property, Variable } from "../../language/ir/index.ts";
import { Values } from "../compare/index.ts";
import { ConversionError } from "../logs/index.ts";
import { Interner } from "../search/index.ts";
import { describeValue, encode, Restart } from "./runtime/index.ts";
import type { SearchPlan } from "./search-plan.ts";
import { UnexplorableError } from "./stores/index.ts";
import type { Failure } from "./violations.ts";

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

type KeyedStates = readonly (readonly [key: string, state: State])[];

interface StateSet {
  readonly states: KeyedStates;
  /** Whether further states may fit that cannot be reached from these. */
  readonly isPartial: boolean;
  /** Undefined before the first row. */
  readonly projection: Projection | undefined;
  /** By projection: the next set, or why there is none. */
  readonly next: Map<number, number | Failure>;
}

/** The number of model states that are searched for one change. */
const maxStatesPerChange = 20_000;

/** The model was not searched far enough to accept or reject a change. */
export class ModelBudgetError extends Error {}

export const invariantsOf = ({ model }: Machine): readonly Property[] =>
  model.properties.filter(({ kind }) => kind === "invariant");

export class ModelFollower {
  readonly #machine: Machine;
  readonly #plan: SearchPlan;
  readonly #values = new Values();
  readonly #projections = new Interner<Projection>();
  readonly #sets = new Interner<StateSet>();
  readonly #successors = new Map<string, KeyedStates>();

  constructor(machine: Machine, plan: SearchPlan) {
    this.#plan = plan;
    this.#machine = machine;
    this.#sets.idOf("", () => ({ states: [], isPartial: false, projection: undefined, next: new Map() }));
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

  /** The set after a step with this projection, or a failure if the model cannot follow. Set 0 precedes the first row. */
  after(set: number, projection: Projection): number | Failure {
    const before = this.#sets.values[set]!;
    if (before.projection === projection) return set;
    return cached(before.next, projection.id, () => this.#follow(set, before, projection));
  }

  #follow(set: number, before: StateSet, projection: Projection): number | Failure {
    const { name } = this.#machine.model;
    const starts = set === 0 ? this.#keyed(this.#machine.initialStates().states) : before.states;
    const { fitting, violated, isExhausted } = this.#search(starts, projection, set !== 0);
    // If `as` shows the whole state, no other state can fit.
    const isPartial =
      !(this.#isWhole(projection) && (fitting.length > 0 || violated)) && (before.isPartial || !isExhausted);
    if (fitting.length > 0) {
      const key = `${projection.id} ${isPartial} ${fitting
        .map(([one]) => one)
        .sort()
        .join("\n")}`;
      return this.#sets.idOf(key, () => ({ states: fitting, isPartial, projection, next: new Map() }));
    }
    if (before.isPartial && !this.#plan.searchesWholeModel) {
      this.#plan.searchesWholeModel = true;
      throw new Restart();
    }
    const change = `from ${before.projection?.text} to ${projection.text}`;
    if (isPartial)
      throw new ModelBudgetError(
        `no path ${change} was found in ${maxStatesPerChange.toLocaleString("en")} states of ${name}`,
      );
    if (violated)
      return { kind: "invariant", message: `the invariant ${violated} of ${name} is violated by ${projection.text}` };
    return {
      kind: "model",
      message: set === 0 ? `${name} has no initial state with ${projection.text}` : `${name} has no steps ${change}`,
    };
  }

  /** Searches breadth first. It stops at a state that fits, because a later search starts there. */
  #search(starts: KeyedStates, { values }: Projection, takesSteps: boolean) {
    const seen = new Set(starts.map(([key]) => key));
    const fitting: KeyedStates[number][] = [];
    let violated: string | undefined;
    for (let level = starts; level.length > 0; ) {
      const others = level.filter(([key, state]) => {
        if (!values.every(({ variable, owner, value }) => equal(state.get(variable, owner), value))) return true;
        const invariant = this.#violatedIn(state);
        violated ??= invariant;
        if (invariant === undefined) fitting.push([key, state]);
        return invariant !== undefined;
      });
      if (!takesSteps) break;
      const next: KeyedStates[number][] = [];
      for (const [key, state] of others) {
        if (seen.size > maxStatesPerChange || (fitting.length > 0 && !this.#plan.searchesWholeModel))
          return { fitting, violated, isExhausted: false };
        const successors = cached(this.#successors, key, () =>
          this.#keyed(this.#machine.expand(state).steps.map(({ target }) => target)),
        );
        next.push(...successors.filter(([one]) => seen.size < seen.add(one).size));
      }
      level = next;
    }
    return { fitting, violated, isExhausted: true };
  }

  /** The name of the first invariant that is false or cannot be evaluated. */
  #violatedIn(state: State): string | undefined {
    return invariantsOf(this.#machine).find((property) => {
      const evaluation = this.#machine.property(property, state);
      return !("value" in evaluation && evaluation.value);
    })?.name;
  }

  #isWhole({ values }: Projection): boolean {
    const { variables, messages } = this.#machine.model;
    return (
      messages.length === 0 &&
      values.length === variables.reduce((sum, { process }) => sum + (process?.members.length ?? 1), 0)
    );
  }

  #keyed(states: readonly State[]): KeyedStates {
    return [...new Map(states.map((state) => [this.#machine.key(state), state]))];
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
