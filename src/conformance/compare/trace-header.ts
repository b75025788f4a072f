/**
 * Builds the header of a trace that will be checked against a model: the model's name and constants, and what the lines
 * always record.
 */

import type { HeaderLine } from "../../base/log/index.ts";
import type { Model } from "../../language/ir/index.ts";
import type { Protocol } from "../protocol/definition/index.ts";
import { comparedVariables, uncomparedOf } from "./code/compared-fields.ts";
import { constantOf, nodesOf } from "./code/membership.ts";
import { requestTypesOf } from "./code/requests.ts";

export interface GrowingParameters {
  /** The parameters that only bound exploration. A run has no such bounds, so a header omits them. */
  readonly bounding: ReadonlySet<string>;
  /** The definition's `grow`, if it applies to the model. */
  readonly grow?: readonly string[] | undefined;
}

export function traceHeaderOf(
  model: Model,
  { processes, sequences }: Pick<Protocol, "processes" | "sequences">,
  { bounding, grow }: GrowingParameters,
  { order, faults, source }: Pick<HeaderLine, "order" | "source"> & Pick<HeaderLine["logged"], "faults">,
): HeaderLine {
  // A header holds only integers, booleans and names, and a library's records must not make it invalid.
  const constants = model.parameters.filter(
    ({ name, shown, isImported }) => !bounding.has(name) && (!isImported || /^-?[\p{L}\p{N}_.]+$/u.test(shown)),
  );
  const variables = model.processes.flatMap(({ name: kind, members }) => {
    const names = comparedVariables(model, kind, uncomparedOf(model, processes, kind)).map(({ name }) => name);
    return members.map((member) => [member, names] as const);
  });
  const requests = nodesOf(model, processes).flatMap(({ code, me }) => {
    const types = requestTypesOf(processes[code]!.inputs?.(me), me);
    return types ? Object.values<string>(me.names).map((name) => [name, types] as const) : [];
  });
  return {
    trace: grow ? "lockstep/2" : "lockstep/1",
    model: model.name,
    constants: Object.fromEntries(constants.map(({ name, shown }) => [name, constantOf(shown)])),
    ...(grow && { grow }),
    nodes: variables.map(([member]) => member),
    logged: { variables: Object.fromEntries(variables), args: false, msg: true, pre: false, faults, steps: true },
    order,
    ...(requests.length > 0 && { requests: Object.fromEntries(requests) }),
    ...(sequences && { sequences }),
    ...(source === undefined ? {} : { source }),
  };
}
