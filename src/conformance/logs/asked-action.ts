/**
 * An input that is called like an action of the model asks for it, with these parameters. The model may have several values to
 * choose from, but who is asked to write one must not write another.
 */

import type { Variables } from "../../base/log/index.ts";
import { equal, type Refusal, type Step, type Value } from "../../checker/interpreter/index.ts";
import type { Action } from "../../language/ir/index.ts";
import { Misread } from "./model-value.ts";
import type { ValueReader } from "./values.ts";

export interface AskedAction {
  readonly name: string;
  readonly parameters: ReadonlyMap<string, Value>;
}

/** Parameters that the model has had to choose otherwise to come to where the code is. */
export function* otherParameters(steps: readonly Step[], asked: AskedAction) {
  const other = steps.find((step) => !isAsked(step, asked));
  for (const { name, value } of other?.label.parameters ?? []) {
    const wanted = asked.parameters.get(name);
    if (wanted !== undefined && !equal(wanted, value))
      yield { what: `${name} of ${asked.name}`, asked: wanted, taken: value };
  }
}

/** Whether it is another action, or this one with the parameters that were asked for. */
export const isAsked = ({ label: { action, parameters } }: Step, asked: AskedAction): boolean =>
  action.name !== asked.name ||
  parameters.every(({ name, value }) => equal(asked.parameters.get(name) ?? value, value));

/** Numbers that were asked for, and lie beyond the type of their parameter: it may be a bound that has to grow. */
export function* beyondTheirTypes(action: Action, self: string, asked: AskedAction | undefined): Generator<Refusal> {
  if (action.name !== asked?.name) return;
  for (const { local, domain } of action.parameters) {
    const value = asked.parameters.get(local.name);
    if (domain.kind !== "domain" || domain.of.kind !== "int" || typeof value !== "number") continue;
    const { low, high } = domain.of;
    if (low <= value && value <= high) continue;
    const reason = `${local.name} = ${value} is outside ${low}..${high}`;
    const place = { span: domain.span, values: [] };
    const failure = { kind: "error", rule: "range", message: reason, ...place } as const;
    yield { label: { action, self, parameters: [], picks: [], forged: false }, reason, failure, ...place };
  }
}

/** What is told under the names of an action's parameters. */
export function parametersTold(values: ValueReader, action: Action, args: Variables): ReadonlyMap<string, Value> {
  const told = action.parameters.flatMap(({ local: { name, type } }) => {
    const given = args[name];
    return given === undefined ? [] : [[name, values.read(type, given)] as const];
  });
  return new Map(told);
}

/** The same of what code was given, which may mean something else by these names. */
export function parametersMeant(values: ValueReader, action: Action, args: Variables): ReadonlyMap<string, Value> {
  const meant = Object.entries(args).flatMap(([name, given]) => {
    try {
      return [...parametersTold(values, action, { [name]: given })];
    } catch (problem) {
      if (!(problem instanceof Misread)) throw problem;
      return [];
    }
  });
  return new Map(meant);
}
