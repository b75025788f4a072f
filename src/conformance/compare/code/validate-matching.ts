/** Decides which processes have exact matching, and refuses the definitions in which it would have to guess. */
import { actionNamedBy } from "../../../base/log/index.ts";
import { closest } from "../../../base/source/index.ts";
import type { Action, Model } from "../../../language/ir/index.ts";
import { labelsOf, requestFieldsOf, sequenceText } from "../../../traces/matching/index.ts";
import type { Processes, Protocol } from "../../protocol/definition/index.ts";
import { type TypedData, wrapThrown } from "../../protocol/runtime/index.ts";
import { isProgram } from "../program/program.ts";
import { type Membership, nodesOf } from "./membership.ts";
import { type OptOut, optOutNotes } from "./opt-out.ts";

type Definition = Pick<Protocol, "processes" | "sequences">;

/**
 * Whether the requests of a process are matched exactly. A model without messages describes a server of requests, for which
 * declining one is a bug. The nodes of a protocol may decline, and code with `holds` may finish a request in a later step.
 */
export const hasExactMatching = ({ messages }: Model, { matching, holds }: Processes[string]): boolean =>
  matching ? matching === "exact" : messages.length === 0 && !holds;

/** Says how to turn off the exact matching that a process has by default. */
export const inferredMatchingOptOut = (name: string, isProgram: boolean): OptOut => ({
  advice: `matching is exact because the model has no messages; if the code may decline a request or take further actions for it, add to ${name}${isProgram ? " in a protocol definition" : ""}`,
  line: 'matching: "inferred",',
});

/** Gives inferred matching to the processes that do not choose. */
export const withInferredMatching = (processes: Processes): Processes =>
  Object.fromEntries(
    Object.entries(processes).map(([kind, process]) => [
      kind,
      process.matching
        ? process
        : Object.assign(Object.create(Object.getPrototypeOf(process)), process, { matching: "inferred" }),
    ]),
  );

/** Says why no requests of a process can be matched exactly, if that is so. */
export function exactMatchingObstacle({ networks }: Model, { holds }: Processes[string]): string | undefined {
  if (holds)
    return "it can finish a request in a later step, as `asyncProcess` and `holds` allow; check it with a definition that has `system`";
  return networks.some(({ discipline }) => discipline === "synchronous")
    ? "the model has synchronous rounds; remove `matching`"
    : undefined;
}

/** Returns an error message. The processes must have passed `validateCode`. */
export function validateMatching(model: Model, definition: Definition): string | undefined {
  for (const member of nodesOf(model, definition.processes)) {
    const process = definition.processes[member.code]!;
    if (!hasExactMatching(model, process)) continue;
    const problem = exactMatchingObstacle(model, process) ?? requestProblem(model, definition, member);
    if (problem === undefined) continue;
    if (process.matching) return `${member.code} has \`matching: "exact"\`, but ${problem}`;
    const optOut = optOutNotes(inferredMatchingOptOut(member.code, isProgram(process))).join(" ");
    return `${member.code} cannot be matched exactly (${problem}); ${optOut}`;
  }
  return undefined;
}

function requestProblem(
  model: Model,
  { processes, sequences = [] }: Definition,
  { code, me }: Membership,
): string | undefined {
  const actions = model.actions.filter(({ kind, process }) => kind === "action" && process && process.name in me.names);
  const names = actions.map(({ name }) => name);
  let inputs: readonly TypedData[] | undefined;
  try {
    inputs = processes[code]!.inputs?.(me) as typeof inputs;
  } catch (problem) {
    // The default must not take the blame. The search reports the error.
    return processes[code]!.matching && wrapThrown(me.name, problem, "inputs(…)").message;
  }
  const requests = new Map<string, Action>(
    inputs ? [] : actions.filter((one) => !one.urgent).map((one) => [one.name, one]),
  );
  for (const { type, from, ...fields } of Array.isArray(inputs) ? inputs : []) {
    if (Object.values(me.names).includes(from)) continue;
    const action = actions.find(({ name }) => name === actionNamedBy(String(type), names));
    if (!action) {
      const near = closest(String(type), names);
      return `its request \`${type}\` names no action; ${near ? `did you mean \`${near}\`?` : `it has ${names.join(", ") || "none"}`}`;
    }
    const missing = action.parameters.find(({ local }) => requestFieldsOf(fields, action)[local.name] === undefined);
    if (missing)
      return `its request \`${type}\` has no field for the parameter \`${missing.local.name}\` of ${action.name}`;
    requests.set(type, action);
  }
  const requested = [...requests.values()].flatMap(({ name, process }) => [name, `${process!.name}.${name}`]);
  const entry = sequences.find(
    (items) =>
      labelsOf([items]).some((type) => requests.has(type)) ||
      items.some((item) => requested.includes(item.replace(/\+$/, ""))),
  );
  return (
    entry &&
    `\`sequences\` has ${sequenceText(entry)} for one of its requests; remove the entry, and make the actions that follow the request \`urgent\``
  );
}
