/** Converts what a system shows and answers to values of the model. */
import { cached, isRecord } from "../../base/support/index.ts";
import { valueFormatter } from "../../checker/counterexample/index.ts";
import { equal, type Machine, type Value } from "../../checker/interpreter/index.ts";
import type { Model, Type, Variable } from "../../language/ir/index.ts";
import { ConversionError, dataText } from "../../traces/logs/index.ts";
import type { Values } from "../compare/index.ts";
import { type Binding, SetupError, suggestion } from "./binding.ts";
import { declaredVariables, needsOwner } from "./model-interface.ts";
import { plainText } from "./plain-text.ts";

/** The value of each compared variable. It is undefined while its process is down or paused. */
export type View = readonly (Value | undefined)[];

/** Data that is no value of its type, and so differs from every value of the model. */
export class Unreadable {
  readonly text: string;
  readonly reason: string;

  constructor(data: unknown, reason: string) {
    this.text = dataText(data);
    this.reason = reason;
  }
}

export type Observed = Value | Unreadable | undefined;

export interface Observation {
  /** Absent if the answer alone was wrong. */
  readonly view?: readonly Observed[];
  readonly answer: Observed;
  /** Set with the view. */
  readonly events?: readonly Observed[];
}

export const observedText = (observed: Observed, type: Type, machine: Machine): string =>
  observed instanceof Unreadable ? observed.text : valueFormatter(machine)(observed!, type);

export const agrees = (observed: Observed, expected: Value | undefined): boolean =>
  expected === undefined || (observed !== undefined && !(observed instanceof Unreadable) && equal(observed, expected));

export const showsView = (observed: readonly Observed[], { view }: { readonly view: View }): boolean =>
  view.every((value, at) => agrees(observed[at], value));

/** Formats events as a list, in the order in which they came. */
export function eventsText(events: readonly Observed[], { events: ghost }: Binding, machine: Machine): string {
  return `[${events.map((event) => observedText(event, itemTypeOf(ghost!), machine)).join(", ")}]`;
}

export const itemTypeOf = ({ type }: Variable): Type => (type as Extract<Type, { kind: "seq" | "set" }>).item;

/** The reader remembers this many values of each type. */
const maxKnownValues = 2000;

export class ObservationReader {
  readonly #values: Values;
  readonly #binding: Binding;
  readonly #nested: ReadonlySet<Variable>;
  /** The variables at the top level of the result of `shows`, and those under each member of a process. */
  readonly #flat: readonly Variable[];
  readonly #byOwner: ReadonlyMap<string, readonly Variable[]>;
  readonly #owners: readonly string[];
  /** By the text of their data. Most calls change few variables, and writing that text is cheaper than converting. */
  readonly #known = new Map<Type, Map<string, Observed>>();

  constructor(model: Model, binding: Binding, values: Values) {
    this.#values = values;
    this.#binding = binding;
    const variables = declaredVariables(model);
    const nested = variables.filter((one) => needsOwner(one, variables));
    this.#nested = new Set(nested);
    this.#flat = variables.filter((one) => !nested.includes(one));
    this.#owners = [...new Set(nested.flatMap(({ process }) => process!.members))];
    this.#byOwner = new Map(
      this.#owners.map((owner) => [owner, nested.filter(({ process }) => process!.members.includes(owner))]),
    );
  }

  value(type: Type, data: unknown): Observed {
    const text = typeof data === "object" ? plainText(data) : undefined;
    if (text === undefined) return this.#converted(type, data);
    const known = cached(this.#known, type, () => new Map());
    if (known.size >= maxKnownValues) known.clear();
    return cached(known, text, () => this.#converted(type, data));
  }

  #converted(type: Type, data: unknown): Observed {
    try {
      return this.#values.readExactly(type, data);
    } catch (error) {
      if (error instanceof ConversionError) return new Unreadable(data, error.message);
      throw error;
    }
  }

  /** Reads the variables that have a value in `expected`. Throws `SetupError` if a name is missing or unknown. */
  view(shown: unknown, expected: View): readonly Observed[] {
    if (!isRecord(shown))
      throw new SetupError("`shows` must return an object", "an arrow function needs parentheses: `() => ({ … })`");
    this.#validateNames(shown, this.#flat, this.#owners);
    for (const [owner, variables] of this.#byOwner) this.#validateNames(shown[owner], variables, []);
    return this.#binding.compared.map(({ variable, owner }, at) => {
      if (expected[at] === undefined) return undefined;
      const { name, type, span } = variable;
      const [holder, path] = this.#nested.has(variable) ? [shown[owner!], `${owner}.${name}`] : [shown, name];
      if (isRecord(holder) && name in holder) return this.value(type, holder[name]);
      throw new SetupError(
        `\`shows\` returned no \`${path}\``,
        `return it, or list \`${name}\` in \`uncompared\``,
        span,
      );
    });
  }

  #validateNames(holder: unknown, variables: readonly Variable[], owners: readonly string[]): void {
    const { answers, uncompared } = this.#binding;
    for (const name of isRecord(holder) ? Object.keys(holder) : []) {
      const variable = variables.find((one) => one.name === name);
      if (!variable && !owners.includes(name)) {
        const hint = suggestion(name, [
          ...owners,
          ...variables.flatMap((one) => (one.storage === "ghost" || answers.includes(one) ? [] : one.name)),
        ]);
        throw new SetupError(`\`shows\` returned the unknown name \`${name}\``, hint);
      }
      if (variable && (answers.includes(variable) || (variable.storage === "ghost" && !uncompared.includes(variable))))
        throw new SetupError(
          `\`shows\` returned \`${name}\`, which is ${answers.includes(variable) ? "an answer" : "a ghost"}, and would not be compared there`,
          "remove it from `shows`; a variable in `answers` is compared with the result of a handler",
          variable.span,
        );
    }
  }
}
