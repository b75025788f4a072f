/**
 * Runs an arbitrary object in the interpreter. Its open types consist of the values that occur in the log, and the
 * search sees each state as the text of its fields. If operations `pick`, a state of the search is the set of all states
 * that the object can be in, which makes each operation deterministic again.
 */
import { truncate } from "../../../base/support/index.ts";
import { createObjectRunner, equal, type Value } from "../../../checker/interpreter/index.ts";
import { eachStatement, showType, type TypedObject } from "../../../language/ir/index.ts";
import { type Datum, formatDatum, isFields } from "../datum.ts";
import type { Operation } from "../operation.ts";
import type { Meaning, ObjectBehaviour } from "../sequential-object.ts";
import { isReadOnly, type LoggedCall } from "./logged-call.ts";
import type { LoggedValues } from "./logged-values.ts";
import { partsIn } from "./written-values.ts";

const maxDescriptionLength = 120;
const exactRange = `this object supports only integers up to ${Number.MAX_SAFE_INTEGER}`;

/**
 * Returns the object's behaviour, or an error message if the initial state is invalid. As a side effect, registers
 * every logged value with `values`.
 */
export function interpretedObject(
  object: TypedObject,
  calls: ReadonlyMap<Operation, LoggedCall>,
  values: LoggedValues,
  first: Datum | undefined,
): ObjectBehaviour | string {
  const runner = createObjectRunner(object);
  let overflow: string | undefined;
  let picks = false;
  for (const { body } of object.operations)
    eachStatement(body, ({ kind }) => {
      picks ||= kind === "pick";
    });
  const states = new Map<Datum, readonly (readonly Value[])[]>();
  const textOf = (fields: readonly Value[]) =>
    object.fields.map(({ name }, at) => `${name} = ${runner.show(fields[at]!)}`).join(", ");
  const stateOf = (possible: readonly (readonly Value[])[]): string => {
    const distinct = new Map(possible.map((fields) => [textOf(fields), fields]));
    const text = [...distinct.keys()].sort().join(" or ");
    if (!states.has(text)) states.set(text, [...distinct.values()]);
    return text;
  };
  const describe = (state: Datum) => truncate(String(state), maxDescriptionLength);

  const meaningOf = (call: LoggedCall, number: number): Meaning => {
    const operation = object.operations.find(({ name }) => name === call.operation.name)!;
    const given = operation.parameters.map(({ type }, at) => values.value(type, call.given[at]!));
    const answer = call.answer === undefined ? undefined : values.value(operation.result!.type, call.answer);
    const wrong = given.indexOf(undefined);
    const parameter = operation.parameters[wrong];
    const refused = parameter ? call.given[wrong] : answer === undefined ? call.answer : undefined;
    if (refused !== undefined && [...partsIn(refused)].some((part) => typeof part === "bigint"))
      return { problem: `${formatDatum(refused)} is too large: ${exactRange}`, isInResult: !parameter };
    if (parameter)
      return {
        problem: `the parameter \`${parameter.name}\` of \`${operation.name}\` cannot be ${formatDatum(call.given[wrong]!)}; expected ${showType(parameter.type)}`,
      };
    const perform = (state: Datum) =>
      states.get(state)!.flatMap((fields) => runner.perform(operation, given as Value[], fields));
    return {
      text: call.text,
      identity: () => String(number),
      // A read rules out some of the possible states, so it changes their set.
      isReadOnly: !picks && isReadOnly(operation),
      apply(state) {
        const possible = perform(state).flatMap((after) => {
          if ("refusal" in after) {
            if (after.isOverflow) overflow = `${after.refusal}: ${exactRange}`;
            return [];
          }
          const fits = call.answer === undefined || (answer !== undefined && equal(answer, after.result!));
          return fits ? [after.fields] : [];
        });
        return possible.length > 0 ? stateOf(possible) : undefined;
      },
      refusal(state) {
        const outcomes = perform(state);
        return outcomes.every((after) => "refusal" in after) ? outcomes[0]!.refusal : describe(state);
      },
    };
  };
  const meanings = new Map([...new Set(calls.values())].map((call, at) => [call, meaningOf(call, at)]));

  const names = object.fields.map(({ name }) => name);
  const overrides = first === undefined ? {} : names.length === 1 ? { [names[0]!]: first } : first;
  if (!isFields(overrides) || Object.keys(overrides).some((name) => !names.includes(name)))
    return `its fields must be given by name: ${names.join(", ")}`;
  const instead = object.fields.map(({ name, type }) =>
    Object.hasOwn(overrides, name) ? values.value(type, overrides[name]!) : null,
  );
  const wrong = object.fields[instead.indexOf(undefined)];
  if (wrong) return `\`${wrong.name}\` has the wrong type; expected ${showType(wrong.type)}`;
  if ("refusal" in runner.initial) return runner.initial.refusal;
  const initial = stateOf([runner.initial.fields.map((value, at) => instead[at] ?? value)]);
  return { initial, describe, overflow: () => overflow, meaning: (operation) => meanings.get(calls.get(operation)!)! };
}
