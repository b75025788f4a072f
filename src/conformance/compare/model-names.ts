/**
 * Collects the model's names for a node's processes, variables and messages, for the traces of simulated runs and
 * clusters.
 */
import type { Model } from "../../language/ir/index.ts";
import type { NodeContext, Protocol } from "../protocol/definition/index.ts";
import type { ModelNames } from "../protocol/runtime/index.ts";
import { comparedVariables, uncomparedOf } from "./code/compared-fields.ts";
import { hasExactMatching } from "./code/validate-matching.ts";

export const modelNamesOf = (
  model: Model,
  { names }: NodeContext,
  { processes, messages: views }: Pick<Protocol, "processes" | "messages">,
): ModelNames => ({
  parts: Object.entries<string>(names).map(([kind, process]) => ({
    process,
    kind,
    logsSilentRequests:
      Object.keys(names).some((one) => processes[one] && hasExactMatching(model, processes[one])) &&
      Boolean(uncomparedOf(model, processes, kind)?.length),
    actions: model.actions.filter((one) => one.kind === "action" && one.process?.name === kind).map(({ name }) => name),
    variables: comparedVariables(model, kind, uncomparedOf(model, processes, kind)).map(({ name, type }) => ({
      name,
      isSequence: type.kind === "seq",
      isMap: type.kind === "map",
    })),
  })),
  messages: new Set(model.messages.map(({ name }) => name)),
  views,
  processes: new Set(model.processes.flatMap(({ members }) => members)),
});

/** For a node that implements several processes: which of them sends each message type. */
export function sendersOf({ messages }: Model, { names }: NodeContext): ReadonlyMap<string, string> {
  const own: readonly string[] = Object.values(names);
  return new Map(
    messages.flatMap(({ name, from }) => {
      const sender = own.find((one) => from.kinds.some(({ members }) => members.includes(one)));
      return sender === undefined ? [] : [[name, sender] as const];
    }),
  );
}
