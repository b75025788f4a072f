/** A fast implementation of a single-field object, used if every logged operation reduces to a primitive. */
import type { Type, TypedObject } from "../../../language/ir/index.ts";
import { type Datum, formatDatum, isList } from "../datum.ts";
import type { Operation } from "../operation.ts";
import type { ObjectBehaviour } from "../sequential-object.ts";
import { narrowQueue } from "./fifo-order.ts";
import type { LoggedCall } from "./logged-call.ts";
import type { LoggedValues } from "./logged-values.ts";
import { effectOfPrimitive, type Primitive, type PrimitiveEffect } from "./primitive.ts";
import { impossibleAnswer, isUnbounded, Specializer } from "./specialize.ts";
import { narrowValues } from "./unique-values.ts";

/** Returns undefined if the interpreter is needed, even if only to report an invalid value. */
export function primitiveObject(
  { fields, operations }: TypedObject,
  calls: ReadonlyMap<Operation, LoggedCall>,
  values: LoggedValues,
  first: Datum | undefined,
): ObjectBehaviour | undefined {
  const [field, another] = fields;
  const typed: readonly { readonly type: Type }[] = [
    ...fields,
    ...operations.flatMap(({ parameters, result }) => [...parameters, ...(result ? [result] : [])]),
  ];
  if (!field || another || !typed.every(({ type }) => isUnbounded(type, values.open))) return undefined;
  const specializer = new Specializer(field, values.open);
  const initial = first === undefined ? specializer.initial : values.plain(field.type, first);
  if (initial === undefined) return undefined;
  const describe = (state: Datum) => describeState(field.name, state);

  const known = new Map<LoggedCall, PrimitiveEffect>();
  for (const call of new Set(calls.values())) {
    const { operation, answer } = call;
    const given = operation.parameters.map(({ type }, at) => values.plain(type, call.given[at]!));
    if (given.includes(undefined)) return undefined;
    const result = answer === undefined ? undefined : values.plain(operation.result!.type, answer);
    const isOfNoType = answer !== undefined && result === undefined;
    const primitive = isOfNoType
      ? impossibleAnswer
      : specializer.primitive(operation, given as Datum[], call.isCompleted, result);
    if (!primitive || (values.hasStrings && isAboutItems(primitive))) return undefined;
    known.set(call, effectOfPrimitive(primitive, call.text, describe));
  }
  return {
    initial,
    describe,
    meaning: (operation) => known.get(calls.get(operation)!)!,
    narrow(some) {
      const happened = some.filter((operation) => operation.outcome !== "fail" && calls.has(operation));
      const primitives = new Map(happened.map((operation) => [operation, known.get(calls.get(operation)!)!]));
      return narrowValues(primitives, initial) ?? narrowQueue(primitives, initial);
    },
  };
}

/**
 * Whether the update would turn a string into a list, after which equal sequences could have different representations.
 */
const isAboutItems = ({ update }: Primitive): boolean =>
  update.kind === "tail" || (update.kind === "append" && isList(update.value) && update.value.length > 0);

const maxShown = 4;

function describeState(name: string, state: Datum): string {
  if (!isList(state)) return state === null ? `there is no ${name}` : `the ${name} is ${formatDatum(state)}`;
  if (state.length === 0) return `the ${name} is empty`;
  const more = state.length > maxShown ? ` and ${state.length - maxShown} more` : "";
  return `the ${name} holds ${state.slice(0, maxShown).map(formatDatum).join(", ")}${more}`;
}
