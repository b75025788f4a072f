/** Matches the arguments of a logged call with the parameters of an operation, and finds those that no parameter takes. */
import { type Local, showType, type TypedOperation } from "../../../language/ir/index.ts";
import { type Datum, isFields, isList } from "../datum.ts";
import type { Call } from "../operation.ts";

export interface Arguments {
  /** For each parameter: its value, if the call gives one. */
  readonly values: readonly (Datum | undefined)[];
  /** The name of a non-null argument that matches no parameter. */
  readonly unused?: string;
  /** True if `value` was bound to a `Client` parameter. */
  readonly takesValueAsClient: boolean;
}

/** Whether a parameter is a key or a client, judging by its name or its type's name. */
export const hasRole = (word: "Key" | "Client", { name, type }: Local): boolean =>
  name === word.toLowerCase() || showType(type) === word;

/** Other names of `expected` and `value`, for the operations in which they can mean nothing else. */
const aliases = new Map([
  ["cas from", "expected"],
  ["cas old", "expected"],
  ["cas to", "value"],
  ["add by", "value"],
  ["add delta", "value"],
  ["addAndGet by", "value"],
  ["addAndGet delta", "value"],
]);

/**
 * Binds a call's arguments to parameters, first by name. The remaining parameters get `key`, `expected` and `value` in
 * that order, or the items or fields of a `value` that supplies them all. If `takesKey` is set, `key` is an argument
 * rather than the name of one of many objects.
 */
export function argumentsOf(
  call: Call,
  operation: TypedOperation,
  takesKey: boolean,
  ignored: readonly string[],
): Arguments {
  const { parameters } = operation;
  const hasParameter = (name: string) => parameters.some((parameter) => parameter.name === name);
  const fields = new Map<string, Datum>();
  if (takesKey && call.key !== undefined) fields.set("key", call.key);
  if (call.expected !== undefined) fields.set("expected", call.expected);
  if (call.value !== undefined) fields.set("value", call.value);
  for (const [name, value] of Object.entries(call.more ?? {})) {
    const alias = hasParameter(name) ? undefined : aliases.get(`${operation.name} ${name}`);
    fields.set(alias !== undefined && (fields.get(alias) ?? null) === null ? alias : name, value);
  }
  const values = parameters.map(({ name }) => fields.get(name));
  const unnamed = parameters.filter((_, at) => values[at] === undefined);
  const isAdd = operation.name === "add" || operation.name === "addAndGet";
  if (isAdd && unnamed.at(-1)?.type.kind === "int" && (fields.get("value") ?? null) === null) fields.set("value", 1);

  const spare = ["key", "expected", "value"].filter((name) => fields.has(name) && !hasParameter(name));
  const value = fields.get("value");
  const isClientGiven =
    spare.filter((name) => fields.get(name) !== null && !ignored.includes(name)).length >= unnamed.length;
  const open = isClientGiven ? unnamed : unnamed.filter((parameter) => !hasRole("Client", parameter));
  const used = new Set(parameters.map(({ name }) => name));
  let takesValueAsClient = false;
  const parts = open.length > 1 && spare.length === 1 && spare[0] === "value" ? partsOf(value, open) : undefined;
  // If there are too few arguments, the last optional parameters are the omitted ones.
  const omitted = parts || spare.length >= open.length ? [] : open.filter(isOptional).slice(spare.length - open.length);
  for (const parameter of omitted) values[parameters.indexOf(parameter)] = null;
  const wanted = open.filter((parameter) => !omitted.includes(parameter));
  // Align from the end: `value` is always the last argument, whichever others are present.
  const offset = value === undefined ? 0 : spare.length - wanted.length;
  for (const [at, parameter] of wanted.entries()) {
    const name = parts ? "value" : spare[offset + at];
    if (name === undefined) continue;
    values[parameters.indexOf(parameter)] = parts ? parts[at] : fields.get(name);
    used.add(name);
    takesValueAsClient ||= name === "value" && parameters.length === 1 && hasRole("Client", parameter);
  }
  const unused = [...fields].find(([name, one]) => one !== null && !used.has(name) && !ignored.includes(name))?.[0];
  return { values, unused, takesValueAsClient };
}

const isOptional = ({ type }: Local): boolean => type.kind === "option";

function partsOf(value: Datum | undefined, wanted: readonly Local[]): readonly Datum[] | undefined {
  if (isList(value)) {
    // A shorter list could also be the first argument, so it is split only if several parameters need a value.
    const needed = wanted.findLastIndex((parameter) => !isOptional(parameter)) + 1;
    const fits =
      value.length === wanted.length || (needed > 1 && needed <= value.length && value.length < wanted.length);
    return fits ? wanted.map((_, at) => value[at] ?? null) : undefined;
  }
  if (!isFields(value)) return undefined;
  const given = wanted.filter(({ name }) => Object.hasOwn(value, name));
  const fits =
    given.length === Object.keys(value).length && wanted.every((one) => given.includes(one) || isOptional(one));
  return fits ? wanted.map((one) => (given.includes(one) ? value[one.name]! : null)) : undefined;
}
