/** A protocol as processes run it: who the nodes are, what their code is, and what may come to them. */
import { randomInt } from "node:crypto";
import type { HeaderLine } from "../../../base/log/index.ts";
import type { Model } from "../../../language/ir/index.ts";
import {
  corrupted,
  modelNamesOf,
  nodesOf,
  OutsideInputs,
  processesOf,
  sendersOf,
  traceHeaderOf,
} from "../../lockstep/index.ts";
import { clientObjectOf, type Me, type Protocol } from "../../protocol/definition/index.ts";
import type { ClientObject, Code, ModelNames, TypedData, Wait } from "../../protocol/runtime/index.ts";
import { type Codec, codecOf } from "./encoding.ts";

export interface SystemNode {
  readonly me: Me;
  readonly code: Code;
  /** What the model calls what it does, for its trace. */
  readonly names: ModelNames;
  readonly kinds: readonly string[];
  /** Of a node that is several processes: by message, which of them sends it. */
  readonly senders: ReadonlyMap<string, string>;
}

export interface System {
  /** That of the model: who runs another one is not let in. */
  readonly name: string;
  readonly nodes: readonly SystemNode[];
  /** Processes of the model without code, by kind: people and programs play them. */
  readonly clients: ReadonlyMap<string, readonly string[]>;
  /** By kind of process: the parameters by which the model has so many of it. */
  readonly sizes: ReadonlyMap<string, readonly string[]>;
  readonly waits: { readonly [name: string]: Wait };
  readonly object: ClientObject | undefined;
  readonly codec: Codec;
  readonly outside: OutsideInputs;
  /** The first line of a trace; `about`: whose it is. */
  header(about: string): HeaderLine;
  /** The node that has this name, perhaps as one of several. */
  nodeCalled(name: string): SystemNode | undefined;
}

interface SizedModel extends Pick<System, "sizes"> {
  readonly model: Model;
  readonly specification?: Parameters<typeof clientObjectOf>[1];
  /** Parameters that only bound its exploration. */
  readonly bounding: ReadonlySet<string>;
}

/** `liars`: the nodes that are byzantine. */
export function systemOf(
  protocol: Protocol,
  { model, bounding, sizes, specification }: SizedModel,
  liars: readonly string[] = [],
): System {
  const { processes, waits = {}, encoding } = protocol;
  const codeKinds = new Set(Object.entries(processes).flatMap(([name, { also = [] }]) => [name, ...also]));
  const members = nodesOf(model, processes);
  const honest = members.map(
    ({ code, me }): SystemNode => ({
      me,
      code: processes[code] as unknown as Code,
      names: modelNamesOf(model, me, protocol.messages),
      kinds: Object.keys(me.names),
      senders: sendersOf(model, me),
    }),
  );
  const lies = ({ me }: SystemNode) => liars.includes(me.name);
  const nodes = honest.map((node) => (lies(node) ? corrupted(node, protocol, randomInt(2 ** 31)) : node));
  const told = model.byzantine && { byzantine: nodes.filter(lies).flatMap(({ me }) => processesOf(me)) };
  const ownInputs = members.flatMap(({ code, me }) => {
    const inputs = processes[code]?.inputs?.(me) as readonly TypedData[] | undefined;
    return inputs ? [{ names: Object.values<string>(me.names), types: new Set(inputs.map(({ type }) => type)) }] : [];
  });
  const clients = model.processes.filter(({ name }) => !codeKinds.has(name));
  const called = new Map(nodes.flatMap((node) => Object.values<string>(node.me.names).map((name) => [name, node])));
  return {
    name: model.name,
    nodes,
    clients: new Map(clients.map(({ name, members }) => [name, members])),
    sizes,
    waits,
    object: clientObjectOf(protocol, specification),
    codec: codecOf(encoding),
    outside: new OutsideInputs(model, codeKinds, ownInputs, protocol.messages),
    nodeCalled: (name) => called.get(name),
    header(about) {
      // Nobody sees what the network loses. It doubles nothing: there is a line of each time that it has.
      const faults = ["crash", "restart", "duplication"] as const;
      const header = traceHeaderOf(model, bounding, {
        order: ["vc"],
        faults,
        source: `processes; this file: ${about}`,
      });
      // Nor what clients have in mind.
      const variables = Object.entries(header.logged.variables).filter(([node]) => called.has(node));
      // Time would wait for ever for what is urgent at a node that has ended.
      const isEndNoticed = nodes.some(({ code }) => code.detector) || model.actions.some(({ urgent }) => urgent);
      const watched = isEndNoticed ? { watched: [...called.keys()] } : {};
      return { ...header, ...told, ...watched, logged: { ...header.logged, variables: Object.fromEntries(variables) } };
    },
  };
}
