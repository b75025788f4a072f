/**
 * Builds the header of a trace that will be checked against a model: the model's name and constants, and what the lines
 * always record.
 */

import type { HeaderLine } from "../../base/log/index.ts";
import type { Model } from "../../language/ir/index.ts";
import type { Processes } from "../protocol/definition/index.ts";
import { comparedVariables, uncomparedOf } from "./code/compared-fields.ts";
import { constantOf } from "./code/membership.ts";

/** `bounding` holds the parameters that only bound exploration. A run has no such bounds, so they are omitted. */
export function traceHeaderOf(
  model: Model,
  processes: Processes,
  bounding: ReadonlySet<string>,
  { order, faults, source }: Pick<HeaderLine, "order" | "source"> & Pick<HeaderLine["logged"], "faults">,
): HeaderLine {
  // A header holds only integers, booleans and names, and a library's records must not make it invalid.
  const constants = model.parameters.filter(
    ({ name, shown, isImported }) => !bounding.has(name) && (!isImported || /^-?[\p{L}\p{N}_]+$/u.test(shown)),
  );
  const variables = model.processes.flatMap(({ name: kind, members }) => {
    const names = comparedVariables(model, kind, uncomparedOf(model, processes, kind)).map(({ name }) => name);
    return members.map((member) => [member, names] as const);
  });
  return {
    trace: "lockstep/1",
    model: model.name,
    constants: Object.fromEntries(constants.map(({ name, shown }) => [name, constantOf(shown)])),
    nodes: variables.map(([member]) => member),
    logged: { variables: Object.fromEntries(variables), args: false, msg: true, pre: false, faults, steps: true },
    order,
    ...(source === undefined ? {} : { source }),
  };
}
