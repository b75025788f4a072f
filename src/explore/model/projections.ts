/** Reads what `as` returns as values of the model's variables. */

import { Interner } from "../../base/row-search/index.ts";
import { closest } from "../../base/source/index.ts";
import { isNativeMap, tagOf } from "../../base/support/index.ts";
import { equal, type State } from "../../checker/interpreter/index.ts";
import { ConversionError, type FittedMachine } from "../../traces/logs/index.ts";
import type { TargetValue } from "../../traces/matching/index.ts";
import { decode, describeValue, type Encoded, encode } from "../runtime/index.ts";
import { UnexplorableError } from "../stores/index.ts";

/** The values that `as` shows of one instance of the model. */
export interface Projection {
  readonly id: number;
  readonly text: string;
  /** What `as` returned, to be read again for a model with other sizes. */
  readonly encoded: Encoded;
  readonly values: readonly TargetValue[];
}

/** A result of `as`: the projection of each instance, by its key in JavaScript notation. */
export interface Observation {
  readonly id: number;
  readonly instances: ReadonlyMap<string, Projection>;
}

/** The key of the only instance, if `as` does not return a Map. */
export const noKey = "";

export const hasValues = (state: State, values: readonly TargetValue[]): boolean =>
  values.every(({ variable, owner, value }) => equal(state.get(variable, owner), value));

export const variableName = ({ variable, owner }: TargetValue): string =>
  owner === undefined ? variable.name : `${owner}.${variable.name}`;

const keyedExample = "`new Map(db.orders.map((order) => [order.id, { status: order.status }]))`";

export class ProjectionReader {
  readonly #fitted: FittedMachine;
  readonly #byKey: ReadonlyMap<string, FittedMachine>;
  readonly #projections = new Interner<Projection>();
  readonly #observations = new Interner<Observation>();
  #isKeyed: boolean | undefined;

  /** `byKey` has the keys that do not share `fitted`. */
  constructor(fitted: FittedMachine, byKey: ReadonlyMap<string, FittedMachine>) {
    this.#byKey = byKey;
    this.#fitted = fitted;
  }

  /** `data` is one projection, or a Map of them. Equal data gives the same object. */
  observationOf(data: unknown): Observation {
    const isKeyed = isNativeMap(data);
    const entries: (readonly [string, Projection])[] = isKeyed
      ? this.#keyedProjections(data)
      : [[noKey, this.#projectionOf(data, noKey)]];
    this.#isKeyed ??= isKeyed;
    if (this.#isKeyed !== isKeyed)
      throw new UnexplorableError("`as` returns a Map only in some states; return an empty Map if there are no keys");
    const text = entries.map(([key, { id }]) => `${id} ${key}`).join("\n");
    return this.#observations.intern(text, (id) => ({ id, instances: new Map(entries) }));
  }

  /** Reads the projection of another reader. */
  translated({ encoded }: Projection): Projection {
    return this.#projectionOf(decode(encoded), noKey);
  }

  #keyedProjections(map: ReadonlyMap<unknown, unknown>): (readonly [string, Projection])[] {
    return Array.from(map, ([key, data]) => {
      const text = describeValue(encode(key));
      if (!["string", "number", "bigint"].includes(typeof key))
        throw new UnexplorableError(`\`as\` returns a Map with the key ${text}; a key must be a string or a number`);
      return [text, this.#projectionOf(data, text)] as const;
    }).sort(([one], [other]) => (one < other ? -1 : 1));
  }

  /** `data` has a field for each global variable that it shows, and an object of variables for each process. */
  #projectionOf(data: unknown, key: string): Projection {
    const errorPrefix = key === noKey ? "" : `for the key ${key}, `;
    if (tagOf(data) !== "Object" || Object.keys(data as object).length === 0)
      throw new UnexplorableError(
        `${errorPrefix}\`as\` must return an object with some of the model's variables, such as \`({ paid: true })\`` +
          (errorPrefix ? "" : `, or a Map with one for each key, such as ${keyedExample}`),
      );
    const encoded = encode(data);
    const text = describeValue(encoded);
    const own = this.#byKey.get(key);
    return this.#projections.intern(own ? `${key} ${text}` : text, (id) => ({
      id,
      text,
      encoded,
      values: this.#read(own ?? this.#fitted, data as object, errorPrefix),
    }));
  }

  #read(fitted: FittedMachine, data: object, errorPrefix: string, owner?: string): readonly TargetValue[] {
    const { variables, processes, name: model } = fitted.machine.model;
    const kind = processes.find(({ members }) => owner !== undefined && members.includes(owner));
    const known = variables.filter(({ process, role }) => process === kind && role === "field");
    const members = owner === undefined ? processes.flatMap((one) => one.members) : [];
    return Object.entries(data).flatMap(([name, given]) => {
      const path = owner === undefined ? name : `${owner}.${name}`;
      const variable = known.find((one) => one.name === name);
      if (!variable && members.includes(name) && Object(given) === given)
        return this.#read(fitted, given, errorPrefix, name);
      if (!variable) {
        const hint = unknownVariableHint(name, given, [...known.map((one) => one.name), ...members]);
        throw new UnexplorableError(
          `${errorPrefix}\`as\` returns \`${path}\`, which is not a variable of ${model}; ${hint}`,
        );
      }
      try {
        return { variable, owner, value: fitted.read(variable, given) };
      } catch (problem) {
        if (!(problem instanceof ConversionError)) throw problem;
        throw new UnexplorableError(
          `${errorPrefix}\`as\` returns a \`${path}\` that does not have the model's type: ${problem.message}`,
        );
      }
    });
  }
}

function unknownVariableHint(name: string, given: unknown, names: readonly string[]): string {
  if (Object.keys(Object(given)).some((field) => names.includes(field)))
    return `for one instance of the model per key, return a Map, such as ${keyedExample}`;
  const suggestion = closest(name, names);
  return suggestion === undefined ? `it has ${names.join(", ")}` : `did you mean \`${suggestion}\`?`;
}
