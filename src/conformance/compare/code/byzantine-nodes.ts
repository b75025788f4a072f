/**
 * Byzantine nodes for runs without a model. Such a node runs a separate, Byzantine implementation; the model determines
 * which nodes may be Byzantine.
 */
import { createMachine, type ImmutableSet } from "../../../checker/interpreter/index.ts";
import type { Model } from "../../../language/ir/index.ts";
import type { Protocol } from "../../protocol/definition/index.ts";
import type { Code, ModelNames, Self, TypedData } from "../../protocol/runtime/index.ts";
import { nodesOf } from "./membership.ts";

/**
 * Returns each set of nodes that may be Byzantine together: those that an initial state of the model allows and that
 * all have a Byzantine implementation.
 */
export function byzantineSetsOf(model: Model, protocol: Protocol): readonly (readonly string[])[] {
  const { processes } = protocol;
  const implementations = protocol.byzantine ?? {};
  const { byzantine } = model;
  if (!byzantine) return [[]];
  const candidates = nodesOf(model, processes).flatMap(({ code, me }) => (implementations[code] ? [me] : []));
  const found = new Map<string, readonly string[]>();
  for (const state of createMachine(model).initialStates().states) {
    const chosen = state.get(byzantine.variable) as ImmutableSet<string>;
    const nodes = candidates.filter((me) => processesOf(me).every((name) => chosen.has(name)));
    const names = nodes.map(({ name }) => name);
    if (nodes.flatMap(processesOf).length === chosen.size) found.set(names.join(), names);
  }
  return [...found.values()];
}

export const processesOf = ({ names }: Self): readonly string[] => Object.values(names);

/**
 * Returns the node with the Byzantine implementation of its process type. It writes no trace events; its behaviour
 * shows only in what others receive.
 */
export function withByzantineImplementation<
  Node extends { readonly me: Self; readonly code: Code; readonly names: ModelNames },
>(node: Node, protocol: Protocol, seed: number): Node {
  const { processes } = protocol;
  const implementations = protocol.byzantine ?? {};
  const isOwn = (kind: string) => [kind, ...(processes[kind]?.also ?? [])].some((one) => one in node.me.names);
  const byzantineCode = implementations[Object.keys(implementations).find(isOwn)!]!;
  const code: Code = {
    readings: byzantineCode.readings,
    recover: (disk, me) => byzantineCode.recover(disk, me),
    step: (state, input: TypedData, me) =>
      byzantineCode.step(state, input.type === "start" || input.type === "restart" ? { ...input, seed } : input, me),
  };
  return { ...node, code, names: { ...node.names, parts: [] } };
}

/** Returns an error message if no run can have the Byzantine processes that the model requires. */
export function validateByzantineImplementations(model: Model, protocol: Protocol): string | undefined {
  const implementations = protocol.byzantine;
  if (!implementations) return undefined;
  const unknownKind = Object.keys(implementations).find((kind) => !protocol.processes[kind]);
  if (unknownKind !== undefined) return `\`byzantine\` has an entry for ${unknownKind}, but \`processes\` does not`;
  if (byzantineSetsOf(model, protocol).length > 0) return undefined;
  const [failure] = createMachine(model).initialStates().failures;
  if (failure)
    return `cannot determine the Byzantine nodes, because ${model.name} has no initial state: ${failure.message}`;
  return `\`byzantine\` has no implementation for the processes that are Byzantine in ${model.name}`;
}
