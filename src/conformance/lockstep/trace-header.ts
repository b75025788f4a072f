/** How a trace begins that is to be held against a model: what it is about, and what its lines always tell. */

import type { HeaderLine } from "../../base/log/index.ts";
import type { Model } from "../../language/ir/index.ts";
import { comparedVariables } from "./code/compared-fields.ts";
import { constantOf } from "./code/membership.ts";

/** `bounding`: parameters that only bound an exploration. A run knows no such bounds, and has none. */
export function traceHeaderOf(
  model: Model,
  bounding: ReadonlySet<string>,
  { order, faults, source }: Pick<HeaderLine, "order" | "source"> & Pick<HeaderLine["logged"], "faults">,
): HeaderLine {
  const constants = model.parameters.filter(({ name }) => !bounding.has(name));
  const variables = model.processes.flatMap(({ name: kind, members }) => {
    const names = comparedVariables(model, kind).map(({ name }) => name);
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
