/**
 * Shared memory: the `shared` fields of processes, and the global variables that the code lists in `uses`. Like the
 * network, it is held by the model. The code receives it with each input and returns its writes.
 */
import { equal, type State, type Value } from "../../../checker/interpreter/index.ts";
import type { Model, Type, Variable } from "../../../language/ir/index.ts";

/** The code's writes, keyed by location, such as `r1.vote`. */
export type Writes = ReadonlyMap<string, Value>;

interface SharedLocation {
  readonly name: string;
  readonly variable: Variable;
  readonly owner?: string;
}

interface Difference {
  readonly name: string;
  readonly variable: Variable;
  readonly code: Value;
  readonly model: Value;
  readonly isUnchanged: boolean;
}

export class SharedVariables {
  readonly locations: readonly SharedLocation[];
  readonly #clocks: readonly string[];

  /** `uses` names the global variables to include, and `clocks` those that the code reads only as the time. */
  constructor({ variables }: Model, uses: readonly string[], clocks: readonly string[] = []) {
    this.#clocks = clocks;
    this.locations = variables.flatMap((variable): readonly SharedLocation[] => {
      const { name, process, role, storage } = variable;
      if (role !== "field") return [];
      if (!process) return uses.includes(name) ? [{ name, variable }] : [];
      return storage === "shared"
        ? process.members.map((owner) => ({ name: `${owner}.${name}`, variable, owner }))
        : [];
    });
  }

  /** Whether any step of the code may read this variable. */
  has = (variable: Variable): boolean =>
    (!variable.process && this.#clocks.includes(variable.name)) ||
    this.locations.some((location) => location.variable.id === variable.id);

  /**
   * Returns the shared memory as the code sees it, such as `{ r1: { vote: "Prepared" }, turn: "r1" }`, or undefined if
   * there is none.
   */
  shown(state: State, write: (type: Type, value: Value) => unknown): object | undefined {
    if (this.locations.length === 0) return undefined;
    const shown: { [name: string]: unknown } = {};
    for (const { variable, owner } of this.locations) {
      const value = write(variable.type, state.get(variable, owner));
      if (owner === undefined) shown[variable.name] = value;
      else shown[owner] = { ...(shown[owner] as object), [variable.name]: value };
    }
    return shown;
  }

  /** Yields the locations at which the model's state `after` differs from `before` with the code's writes applied. */
  *differences(before: State, writes: Writes, after: State): Generator<Difference> {
    for (const { name, variable, owner } of this.locations) {
      const code = writes.get(name) ?? before.get(variable, owner);
      const value = after.get(variable, owner);
      if (!equal(code, value))
        yield { name, variable, code, model: value, isUnchanged: equal(before.get(variable, owner), value) };
    }
  }
}
