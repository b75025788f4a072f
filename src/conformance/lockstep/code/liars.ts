/** Where code runs without its model, a byzantine node is a second core that lies. The model says who may be one. */
import { createMachine, type ImmutableSet } from "../../../checker/interpreter/index.ts";
import type { Model } from "../../../language/ir/index.ts";
import type { Protocol } from "../../protocol/definition/index.ts";
import type { Code, ModelNames, Self, TypedData } from "../../protocol/runtime/index.ts";
import { nodesOf } from "./membership.ts";

/** Each way in which nodes may be byzantine together: as the model can begin, and with a liar for each of them. */
export function conspiraciesOf(model: Model, { processes, liars = {} }: Protocol): readonly (readonly string[])[] {
  const { byzantine } = model;
  if (!byzantine) return [[]];
  const candidates = nodesOf(model, processes).flatMap(({ code, me }) => (liars[code] ? [me] : []));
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

/** The same node with the liar of its kind for a core. It tells no trace what it does: that shows in what others receive. */
export function corrupted<Node extends { readonly me: Self; readonly code: Code; readonly names: ModelNames }>(
  node: Node,
  { processes, liars = {} }: Protocol,
  seed: number,
): Node {
  const isOwn = (kind: string) => [kind, ...(processes[kind]?.also ?? [])].some((one) => one in node.me.names);
  const liar = liars[Object.keys(liars).find(isOwn)!]!;
  const code: Code = {
    recover: (disk, me) => liar.recover(disk, me),
    step: (state, input: TypedData, me) =>
      liar.step(state, input.type === "start" || input.type === "restart" ? { ...input, seed } : input, me),
  };
  return { ...node, code, names: { ...node.names, parts: [] } };
}

/** Why no run can have the byzantine processes that the model wants; or nothing. */
export function problemWithLiars(model: Model, protocol: Protocol): string | undefined {
  if (!protocol.liars) return undefined;
  const strange = Object.keys(protocol.liars).find((kind) => !protocol.processes[kind]);
  if (strange !== undefined) return `\`liars\` has ${strange}, and \`processes\` has not`;
  if (conspiraciesOf(model, protocol).length > 0) return undefined;
  const [failure] = createMachine(model).initialStates().failures;
  if (failure) return `${model.name} has no first state, which would say who is byzantine: ${failure.message}`;
  return `\`liars\` has no code for those who are byzantine in ${model.name}`;
}
