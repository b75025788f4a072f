/** Relates the fields of a request to the parameters of its action. */
import { isRecord } from "../../base/support/index.ts";
import type { Action, Type } from "../../language/ir/index.ts";

type Fields<T> = { readonly [name: string]: T };

/** Returns the names of the parameters that are not processes, such as an id or an amount. */
const dataParametersOf = ({ parameters }: Action): readonly string[] =>
  parameters.flatMap(({ local }) => (local.type.kind === "process" ? [] : local.name));

export const hasDataParameter = (action: Action): boolean => dataParametersOf(action).length > 0;

/** Whether an action has parameters, and all of them are processes. */
export const isForPeer = (action: Action): boolean => action.parameters.length > 0 && !hasDataParameter(action);

/** Unwraps a `payload`, which holds either fields or the value of the only data parameter. */
export function requestFieldsOf<T>(fields: Fields<T>, action: Action): Fields<T> {
  const { payload, ...others } = fields;
  const names = dataParametersOf(action);
  if (payload === undefined || names.includes("payload")) return fields;
  if (isRecord(payload)) return { ...(payload as Fields<T>), ...others };
  return names.length === 1 ? { [names[0]!]: payload, ...others } : fields;
}

/** The names by which a request can give the values of a type. */
function valueNamesOf(type: Type): readonly string[] {
  if (type.kind === "option") return valueNamesOf(type.item);
  if (type.kind === "process") return type.kinds.flatMap(({ members }) => members);
  if (type.kind === "variant") return type.cases.map(({ name }) => name);
  return type.kind === "symmetric" ? type.members : [];
}

/** Whether an object has a field of a record type. */
const hasFieldOf = (type: Type, value: object): boolean =>
  type.kind === "option"
    ? hasFieldOf(type.item, value)
    : type.kind === "record" && type.fields.some(({ name }) => Object.hasOwn(value, name));

/**
 * Returns a parameter that none of the requests gives, if they have other fields that may hold its value. `receivers`
 * are the names of the node that gets the requests.
 */
export function missingArgumentOf(
  requests: readonly Fields<unknown>[],
  action: Action,
  receivers: readonly string[],
): { readonly parameter: string; readonly fields: readonly string[] } | undefined {
  const given = requests.flatMap((request) => Object.entries(requestFieldsOf(request, action)));
  const isGiven = (name: string): boolean => given.some(([field]) => field === name);
  const names = action.parameters.map(({ local }) => local.name);
  const hasArguments = names.some(isGiven);
  // No parameter can be named `from` or `to`, so these fields may hold an argument unless they address this node.
  const isAddress = (field: string, value: unknown): boolean =>
    (field === "from" || field === "to") && receivers.some((one) => one === value);
  const others = given.filter(([field, value]) => ![...names, "type"].includes(field) && !isAddress(field, value));
  for (const { name, type } of action.parameters.map(({ local }) => local)) {
    const mayHold = (field: string, value: unknown): boolean => {
      if (isRecord(value) && Object.hasOwn(value, name)) return true;
      const valueNames = valueNamesOf(type);
      const isNamed = valueNames.some((one) => one === value);
      // In a whole input, `from` is the sender, which is often a client that the model does not have.
      if (field === "from" && isGiven("type")) return isNamed && valueNames.length > 1;
      // A node often chooses a process by itself, so only the name of one suggests an argument.
      if (type.kind === "process") return isNamed;
      // Beside other arguments, an object is usually content that the model leaves out.
      return !hasArguments || !isRecord(value) || hasFieldOf(type, value);
    };
    const fields = isGiven(name) ? [] : others.flatMap(([field, value]) => (mayHold(field, value) ? field : []));
    if (fields.length > 0) return { parameter: name, fields: [...new Set(fields)] };
  }
  return undefined;
}
