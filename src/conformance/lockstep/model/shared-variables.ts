/**
 * What several processes read and change: their `shared` fields, and variables of the whole model where code says that it uses them.
 * The model holds it, as it holds the network. Code is shown it with each input, and says what it writes.
 */
import { equal, type State, type Value } from "../../../checker/interpreter/index.ts";
import type { Model, Type, Variable } from "../../../language/ir/index.ts";

/** What code has written, by place: `r1.vote`. */
export type Writes = ReadonlyMap<string, Value>;

interface Place {
  readonly name: string;
  readonly variable: Variable;
  readonly owner?: string;
}

interface Difference {
  readonly name: string;
  readonly variable: Variable;
  readonly code: Value;
  readonly model: Value;
}

export class SharedVariables {
  readonly places: readonly Place[];

  /** `uses`: variables of the whole model. */
  constructor({ variables }: Model, uses: readonly string[]) {
    this.places = variables.flatMap((variable): readonly Place[] => {
      const { name, process, role, storage } = variable;
      if (role !== "field") return [];
      if (!process) return uses.includes(name) ? [{ name, variable }] : [];
      return storage === "shared"
        ? process.members.map((owner) => ({ name: `${owner}.${name}`, variable, owner }))
        : [];
    });
  }

  has = (variable: Variable): boolean => this.places.some((place) => place.variable.id === variable.id);

  /** `{ r1: { vote: "Prepared" }, turn: "r1" }`, where there is any. */
  shown(state: State, write: (type: Type, value: Value) => unknown): object | undefined {
    if (this.places.length === 0) return undefined;
    const shown: { [name: string]: unknown } = {};
    for (const { variable, owner } of this.places) {
      const value = write(variable.type, state.get(variable, owner));
      if (owner === undefined) shown[variable.name] = value;
      else shown[owner] = { ...(shown[owner] as object), [variable.name]: value };
    }
    return shown;
  }

  /** What the model has otherwise than it was before, with what has been written since. */
  *differences(before: State, writes: Writes, after: State): Generator<Difference> {
    for (const { name, variable, owner } of this.places) {
      const code = writes.get(name) ?? before.get(variable, owner);
      const value = after.get(variable, owner);
      if (!equal(code, value)) yield { name, variable, code, model: value };
    }
  }
}
