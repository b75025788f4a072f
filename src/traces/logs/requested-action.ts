/**
 * Matches an input to the model action of the same name. Such an input requests that action with specific parameters:
 * the model may allow several values, but a node that is asked to write one value must not write another.
 */

import type { Variables } from "../../base/log/index.ts";
import { spanText } from "../../base/source/index.ts";
import { equal, type Refusal, type Step, type Value, type Variant } from "../../checker/interpreter/index.ts";
import { type Action, declaredSizeOf } from "../../language/ir/index.ts";
import { ConversionError } from "./model-value.ts";
import type { ValueReader } from "./values.ts";

export interface RequestedAction {
  readonly name: string;
  readonly parameters: ReadonlyMap<string, Value>;
  /** Set if the values were derived from what the code did, and so may be its mistake. */
  readonly isInferred?: boolean;
}

/**
 * Yields the parameters for which the model needed a value other than the requested one to reach the implementation's
 * state.
 */
export function* mismatchedParameters(steps: readonly Step[], asked: RequestedAction) {
  const other = steps.find((step) => !matchesRequest(step, asked));
  for (const { name, value } of other?.label.parameters ?? []) {
    const wanted = asked.parameters.get(name);
    if (wanted !== undefined && !equal(wanted, value))
      yield { what: `${name} of ${asked.name}`, asked: wanted, taken: value };
  }
}

/** True if the step is a different action, or is the requested action with the requested parameters. */
const matchesRequest = ({ label: { action, parameters } }: Step, asked: RequestedAction): boolean =>
  action.name !== asked.name ||
  parameters.every(({ name, value }) => equal(asked.parameters.get(name) ?? value, value));

/** Yields a range error for each requested integer outside its parameter's type, since a bound may have to grow. */
export function* outOfRangeParameters(
  action: Action,
  self: string,
  asked: RequestedAction | undefined,
): Generator<Refusal> {
  if (action.name !== asked?.name) return;
  for (const { local, domain } of action.parameters) {
    const given = asked.parameters.get(local.name);
    if (domain.kind !== "domain" || given === undefined) continue;
    const [type, value] =
      domain.of.kind === "option" ? [domain.of.item, (given as Variant).arguments.first()] : [domain.of, given];
    if (type.kind !== "int" || typeof value !== "number") continue;
    const { low, high } = type;
    if (low <= value && value <= high) continue;
    const reason = `${local.name} = ${value} is outside ${low}..${high}`;
    const location = { span: domain.span, values: [] };
    // A lower end of 0 or 1 is meant: a negative amount is wrong in a model of any size.
    const isRule = value < low && /^[01]\s*\.\./.test(spanText(declaredSizeOf(type)?.size ?? domain.span));
    const failure = {
      kind: "error",
      rule: "range",
      message: reason,
      exceeded: asked.isInferred ? undefined : type,
      excessiveValue: value,
      limit: high,
      ...location,
    } as const;
    yield {
      label: { action, self, parameters: [], picks: [], forged: false },
      reason,
      ...(!isRule && { failure }),
      ...location,
    };
  }
}

/** Reads the arguments that are named after the action's parameters. Throws `ConversionError` if a value has the wrong type. */
export function loggedParameters(values: ValueReader, action: Action, args: Variables): ReadonlyMap<string, Value> {
  const logged = new Map<string, Value>();
  for (const { local } of action.parameters) {
    const given = args[local.name];
    if (given !== undefined) logged.set(local.name, values.read(local.type, given));
  }
  return logged;
}

/**
 * Like `loggedParameters`, but ignores arguments of the wrong type: an implementation may use the same names for
 * something else.
 */
export function compatibleParameters(values: ValueReader, action: Action, args: Variables): ReadonlyMap<string, Value> {
  const compatible = Object.entries(args).flatMap(([name, given]) => {
    try {
      return [...loggedParameters(values, action, { [name]: given })];
    } catch (problem) {
      if (!(problem instanceof ConversionError)) throw problem;
      return [];
    }
  });
  return new Map(compatible);
}
