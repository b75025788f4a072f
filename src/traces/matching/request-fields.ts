/** Relates the fields of a request to the parameters of its action. */
import { isRecord } from "../../base/support/index.ts";
import type { Action } from "../../language/ir/index.ts";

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

/** Returns a data parameter that none of the requests gives, if they have other fields that may hold its value. */
export function missingArgumentOf(
  requests: readonly Fields<unknown>[],
  action: Action,
): { readonly parameter: string; readonly fields: readonly string[] } | undefined {
  const given = new Map(requests.flatMap((request) => Object.entries(requestFieldsOf(request, action))));
  const names = action.parameters.map(({ local }) => local.name);
  const parameter = dataParametersOf(action).find((name) => !given.has(name));
  // Beside other arguments, an object is usually content that the model leaves out.
  const hasArguments = names.some((name) => given.has(name));
  const fields = [...given.keys()].filter(
    (name) => ![...names, "type", "from", "to"].includes(name) && !(hasArguments && isRecord(given.get(name))),
  );
  return parameter !== undefined && fields.length > 0 ? { parameter, fields } : undefined;
}
