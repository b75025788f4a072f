/** Who the nodes are: each is one process of the model, or with `also` the n-th of several kinds, with one memory and one disk. */
import type { Model } from "../../../language/ir/index.ts";
import type { Me, Processes } from "../../protocol/definition/index.ts";

export interface Membership {
  /** Under which name its code was given. */
  readonly code: string;
  readonly me: Me;
}

/** In the order of the model's kinds. Where some kinds have fewer processes, the last nodes are of the others only. */
export function nodesOf(model: Model, processes: Processes): readonly Membership[] {
  const kinds = model.processes;
  const parameters = parametersOf(model);
  const nodes = Object.fromEntries(kinds.map(({ name, members }) => [name, members]));
  return kinds.flatMap(({ name: code }) => {
    const process = processes[code];
    if (!process) return [];
    const own = [code, ...(process.also ?? [])].map((name) => ({ name, members: nodes[name] ?? [] }));
    return Array.from({ length: Math.max(...own.map(({ members }) => members.length)) }, (_, at): Membership => {
      const present = own.filter(({ members }) => at < members.length);
      const names = Object.fromEntries(present.map(({ name, members }) => [name, members[at]!]));
      const [first] = present;
      const name = first!.members[at]!;
      const peers = first!.members.filter((other) => other !== name);
      return { code, me: frozen({ name, names, peers, nodes, parameters }) };
    });
  });
}

export const parametersOf = (model: Model): Me["parameters"] =>
  Object.fromEntries(model.parameters.map(({ name, shown }) => [name, constantOf(shown)]));

/** The value of a parameter, as code and traces have it. */
export function constantOf(shown: string): number | boolean | string {
  if (shown === "True" || shown === "False") return shown === "True";
  return Number.isSafeInteger(Number(shown)) ? Number(shown) : shown;
}

/** The code is given it with each call, and must not keep anything there. */
function frozen<Data extends object>(data: Data): Data {
  for (const inner of Object.values(data)) if (typeof inner === "object" && inner !== null) frozen(inner as object);
  return Object.freeze(data);
}
