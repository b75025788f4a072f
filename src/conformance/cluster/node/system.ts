/** Describes a protocol as a system of processes: its nodes, their code, and the inputs that they accept. */

import { randomInt } from "node:crypto";
import type { HeaderLine } from "../../../base/log/index.ts";
import type { Model } from "../../../language/ir/index.ts";
import type { GrowingParameters } from "../../compare/index.ts";
import {
  modelNamesOf,
  nodesOf,
  OutsideInputs,
  processesOf,
  sendersOf,
  traceHeaderOf,
  withByzantineImplementation,
} from "../../compare/index.ts";
import { type Capacity, clientObjectOf, type NodeContext, type Protocol } from "../../protocol/definition/index.ts";
import type { ClientObject, Code, ModelNames, TypedData, Wait } from "../../protocol/runtime/index.ts";
import type { DataParameters } from "../disk/parameters-file.ts";
import { resetNoticesOf } from "./connection-resets.ts";
import { type Codec, codecOf } from "./encoding.ts";

export interface SystemNode {
  readonly me: NodeContext;
  readonly code: Code;
  /** Maps the node's steps to the model's names, for its trace. */
  readonly names: ModelNames;
  readonly kinds: readonly string[];
  /** For a node that implements several processes: which of them sends each message type. */
  readonly senders: ReadonlyMap<string, string>;
}

export interface System {
  /** The name of the model. Nodes that run a different one are rejected. */
  readonly name: string;
  readonly nodes: readonly SystemNode[];
  /** The model's processes that have no code, by type. Users and client programs act as them. */
  readonly clients: ReadonlyMap<string, readonly string[]>;
  /** For each process type, the parameters that determine its number of members. */
  readonly sizes: ReadonlyMap<string, readonly string[]>;
  /** The parameters on which the meaning of stored data may depend. */
  readonly dataParameters: DataParameters;
  readonly dataVersion: number | undefined;
  readonly capacity: Capacity | undefined;
  readonly requests: Protocol["requests"];
  readonly waits: { readonly [name: string]: Wait };
  readonly object: ClientObject | undefined;
  readonly codec: Codec;
  readonly outside: OutsideInputs;
  /** Returns the header line of a trace. `about` names the owner of the file. */
  header(about: string): HeaderLine;
  /** Returns the inputs for a node whose connection to a peer is reset, if the model has that fault for them. */
  resetNotices(me: NodeContext, peer: NodeContext): readonly TypedData[] | undefined;
  /** Whether the model allows messages of this type to be lost. That is true of any type that it does not have. */
  mayLose(type: string): boolean;
  /** Returns the node that implements the process with this name. */
  nodeCalled(name: string): SystemNode | undefined;
}

interface SizedModel extends Pick<System, "sizes">, GrowingParameters {
  readonly model: Model;
  readonly specification?: Parameters<typeof clientObjectOf>[1];
}

/** Builds the system. `byzantineNodes` names the nodes that run the Byzantine implementation. */
export function systemOf(
  protocol: Protocol,
  { model, bounding, grow, sizes, specification }: SizedModel,
  byzantineNodes: readonly string[] = [],
): System {
  const { processes, waits = {}, encoding } = protocol;
  const codeKinds = new Set(Object.entries(processes).flatMap(([name, { also = [] }]) => [name, ...also]));
  const members = nodesOf(model, processes);
  const honest = members.map(
    ({ code, me }): SystemNode => ({
      me,
      code: processes[code] as unknown as Code,
      names: modelNamesOf(model, me, protocol),
      kinds: Object.keys(me.names),
      senders: sendersOf(model, me),
    }),
  );
  const isByzantine = ({ me }: SystemNode) => byzantineNodes.includes(me.name);
  const nodes = honest.map((node) =>
    isByzantine(node) ? withByzantineImplementation(node, protocol, randomInt(2 ** 31)) : node,
  );
  const byzantineField = model.byzantine && {
    byzantine: nodes.filter(isByzantine).flatMap(({ me }) => processesOf(me)),
  };
  const ownInputs = members.flatMap(({ code, me }) => {
    const inputs = processes[code]?.inputs?.(me) as readonly TypedData[] | undefined;
    return inputs ? [{ names: Object.values<string>(me.names), types: new Set(inputs.map(({ type }) => type)) }] : [];
  });
  const clients = model.processes.filter(({ name }) => !codeKinds.has(name));
  const called = new Map(nodes.flatMap((node) => Object.values<string>(node.me.names).map((name) => [name, node])));
  const losable = model.faults.flatMap(({ kind, of }) => (kind === "loss" ? of : []));
  const reliable = model.messages.filter(
    ({ name, network }) => model.networks[network]?.discipline !== "set" && !losable.includes(name),
  );
  const reliableTypes = new Set(reliable.map(({ name }) => name));
  const tunable = new Set([
    ...(protocol.tunable ?? []),
    ...clients.flatMap(({ name }) => sizes.get(name) ?? []),
    // The code may depend on a parameter that the model uses only in a type, such as a number of shards.
    ...[...bounding].filter((name) => /^Max\p{Lu}/u.test(name)),
  ]);
  const fixed = model.parameters.filter(({ name }) => !tunable.has(name));
  return {
    name: model.name,
    dataVersion: protocol.dataVersion,
    capacity: protocol.capacity,
    requests: protocol.requests,
    dataParameters: Object.fromEntries(fixed.map(({ name, shown }) => [name, shown])),
    mayLose: (type) => !reliableTypes.has(type),
    nodes,
    clients: new Map(clients.map(({ name, members }) => [name, members])),
    sizes,
    waits,
    object: clientObjectOf(protocol, specification),
    codec: codecOf(encoding),
    outside: new OutsideInputs(model, codeKinds, ownInputs, protocol.messages),
    resetNotices: (me, peer) => resetNoticesOf(model, me, peer),
    nodeCalled: (name) => called.get(name),
    header(about) {
      // Message loss cannot be observed, so it is not listed. Duplication is listed because the network never
      // duplicates, so the log is complete for it.
      const faults = ["crash", "restart", "duplication"] as const;
      const header = traceHeaderOf(
        model,
        protocol,
        { bounding, grow },
        {
          order: ["vc"],
          faults,
          source: `processes; this file: ${about}`,
        },
      );
      // The internal state of clients cannot be observed either.
      const variables = Object.entries(header.logged.variables).filter(([node]) => called.has(node));
      // Crashes must be logged if the model has urgent actions, because time would otherwise wait forever for a node
      // that has stopped.
      const isEndNoticed = nodes.some(({ code }) => code.detector) || model.actions.some(({ urgent }) => urgent);
      const watched = isEndNoticed ? { watched: [...called.keys()] } : {};
      return {
        ...header,
        ...byzantineField,
        ...watched,
        logged: { ...header.logged, variables: Object.fromEntries(variables) },
      };
    },
  };
}
