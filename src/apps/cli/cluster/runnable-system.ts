/** Builds the system that `cluster` and `node` run from a protocol definition and the requested number of nodes. */

import type { HeaderLine } from "../../../base/log/index.ts";
import type { Diagnostic } from "../../../base/source/index.ts";
import {
  createSystemShell,
  type Failure,
  type ProcessNode,
  type ProtocolMigration,
  type Range,
  type RequestKind,
  type Shell,
  type StartSettings,
  type System,
  type SystemShellSettings,
  startNode,
  systemOf,
} from "../../../conformance/cluster/index.ts";
import { byzantineSetsOf, endProgram, nodesOf, validateCode } from "../../../conformance/compare/index.ts";
import type { Protocol } from "../../../conformance/protocol/definition/index.ts";
import { objectKindOf } from "../../../conformance/protocol/runtime/index.ts";
import type { Host } from "../../../host/host.ts";
import { bundledOriginalOf } from "../../../host/model-path.ts";
import type { Model } from "../../../language/ir/index.ts";
import { type LoadedProtocol, loadDefinition } from "../../../runs/definition.ts";
import { objectOfProtocol } from "../../../runs/objects.ts";
import { protocolModels } from "../../../runs/protocol-runs.ts";
import type { CommandContext } from "../invocation/context.ts";
import { isAnsweredInModel } from "./answered-messages.ts";
import { asSingleNode, loadMigration } from "./stored-systems.ts";

/** The options that select a system. */
export interface SystemRequest {
  readonly config?: string | undefined;
  readonly set: readonly string[];
  /** The nodes that run the Byzantine implementation. */
  readonly byzantine?: readonly string[];
  /** The number of nodes of the process type whose count is a model parameter. */
  readonly nodes?: number | undefined;
  /** The total number of nodes, given by the number of addresses. */
  readonly addresses?: number | undefined;
  /** A model received from `cluster`. If present, the model file is not read. */
  readonly sent?: SystemModel | undefined;
}

type SystemModel = Parameters<typeof systemOf>[1] & { readonly usual: Pick<Model, "parameters"> };

export interface RunnableSystem {
  readonly name: string;
  readonly nodes: readonly string[];
  /** The nodes that have no process until they join. */
  readonly spare: readonly string[];
  /** The model processes that a node implements. It may host several, and writes one log for each. */
  processesOf(node: string): readonly string[];
  /** Processes of the model that have no implementation. */
  readonly clients: readonly string[];
  readonly waits: { readonly [timer: string]: Range };
  readonly migration: ProtocolMigration | undefined;
  /** The options with which `check node` runs a node of the same system. */
  readonly options: readonly string[];
  /** The model to send to such a node, so that it need not read the file. */
  modelToSend(): SystemModel | undefined;
  start(settings: StartSettings): Promise<ProcessNode | Failure>;
  /** Returns the header line of a log. `about` names the log's owner. */
  header(about: string): HeaderLine;
  createShell(settings: SystemShellSettings): Shell;
}

/** The errors that prevent building the system. */
export interface SystemErrors {
  readonly diagnostics: readonly Diagnostic[];
}

/** Loads a system. `wanted` is a user's folder or the name of a bundled protocol. */
export async function loadSystem(
  wanted: string,
  request: SystemRequest,
  context: CommandContext,
): Promise<RunnableSystem | SystemErrors> {
  const loaded = await loadDefinition(context.host, wanted);
  if ("diagnostic" in loaded) return { diagnostics: [loaded.diagnostic] };
  if (loaded.kind === "system") {
    const message = `\`${wanted}\` has a \`system\`, and only \`processes\` can run as nodes`;
    return { diagnostics: [{ rule: "usage", message, hint: "check it with `compare` or `simulate`" }] };
  }
  const migration = await loadMigration(loaded, context.host);
  const isSingle = (request.addresses ?? request.nodes) === 1;
  const { definition, host } = asSingleNode(loaded, context.host, isSingle ? migration : undefined);
  const { protocol } = definition;
  const found = request.sent ?? modelOf(definition, request, host);
  if ("diagnostics" in found) return found;
  const { byzantine = [] } = request;
  const refusal = validateByzantineNodes(byzantine, found.model, protocol);
  if (refusal) return { diagnostics: [refusal] };
  const object = objectKindOf(protocol.object) ? undefined : objectOfProtocol(definition, host);
  if (object && !object.value) return object;
  const system = systemOf(
    fitsRequests(loaded.protocol) ? protocol : withoutRequests(protocol),
    { ...found, specification: object?.value },
    byzantine,
  );
  const sizes = found.model.parameters.filter(
    ({ name, shown }) => found.usual.parameters.find((usual) => usual.name === name)?.shown !== shown,
  );
  const clients = [...system.clients.values()].flat();
  const spare = spareNodesOf(protocol, system);
  if ("diagnostics" in spare) return spare;
  const kinds = new Map<string, RequestKind>();
  const kindOf = (type: string): RequestKind => {
    if (!system.outside.isMessage(type)) return "command";
    const kind = kinds.get(type) ?? (isAnsweredInModel(found.model, clients, type) ? "answered" : "one-way");
    kinds.set(type, kind);
    return kind;
  };
  return {
    name: system.name,
    nodes: system.nodes.map(({ me }) => me.name),
    processesOf: (node) => Object.values<string>(system.nodeCalled(node)?.me.names ?? {}),
    spare,
    clients,
    waits: system.waits,
    migration,
    options: [
      ...byzantine.flatMap((node) => ["--byzantine", node]),
      ...(request.config === undefined ? [] : ["--config", request.config]),
      ...[...request.set, ...sizes.map(({ name, shown }) => `${name}=${shown}`)].flatMap((one) => ["--set", one]),
    ],
    modelToSend: () => sendable(found),
    async start(settings) {
      const node = await startNode(system, { ...settings, migration });
      const end = () => {
        for (const process of Object.values(protocol.processes)) endProgram(process);
      };
      if ("ended" in node) node.ended.then(end, end);
      else end();
      return node;
    },
    header: system.header,
    createShell: (settings) => createSystemShell(protocol, system, { ...settings, kindOf }),
  };
}

/**
 * Strips the parts of a model that nodes do not use, for sending over IPC. Returns undefined if an action uses
 * `enabled`, which is represented as a function and cannot be cloned.
 */
function sendable({ model, usual: { parameters }, bounding, grow, sizes }: SystemModel): SystemModel | undefined {
  const behaviours = { properties: [], atoms: [], events: [], goals: [], fairness: [] };
  const bare = { ...model, properties: [], behaviours, runs: [], query: undefined };
  try {
    return structuredClone({ model: bare, usual: { parameters }, bounding, grow, sizes });
  } catch {
    return undefined;
  }
}

function spareNodesOf({ membership }: Protocol, { nodes }: System): readonly string[] | SystemErrors {
  const [first] = nodes;
  if (!membership?.initial || !first) return [];
  const names = nodes.map(({ me }): string => me.name);
  const refuse = (problem: string): SystemErrors => ({
    diagnostics: [
      {
        rule: "protocol",
        message: `\`membership.initial\` ${problem}`,
        hint: `it must return some of ${names.join(", ")}`,
      },
    ],
  });
  try {
    const initial: unknown = membership.initial(first.me.nodes, first.me.parameters);
    const isValid = Array.isArray(initial) && initial.length > 0 && initial.every((name) => names.includes(name));
    return isValid ? names.filter((name) => !initial.includes(name)) : refuse(`returns ${JSON.stringify(initial)}`);
  } catch (problem) {
    return refuse(`throws ${String(problem)}`);
  }
}

function validateByzantineNodes(wanted: readonly string[], model: Model, protocol: Protocol): Diagnostic | undefined {
  if (wanted.length === 0) return undefined;
  const possible = byzantineSetsOf(model, protocol);
  if (possible.some((nodes) => wanted.every((node) => nodes.includes(node)))) return undefined;
  const max = Math.max(0, ...possible.map(({ length }) => length));
  const hint =
    max === 0
      ? "this requires `fault byzantine` in the model and `byzantine` in the definition"
      : `${model.name} allows at most ${max} of ${[...new Set(possible.flat())].sort().join(", ")}`;
  return { rule: "usage", message: `${wanted.join(" and ")} cannot be Byzantine`, hint };
}

function modelOf(definition: LoadedProtocol, { config, set, nodes, addresses }: SystemRequest, host: Host) {
  const { processes } = definition.protocol;
  const overrides = { ...(config === undefined ? {} : { config }), set, fault: [] };
  const asSet = protocolModels(definition, overrides, host);
  // The `--set` values may be invalid only for the default number of nodes.
  const isOpen = "diagnostics" in asSet && (nodes ?? addresses) !== undefined;
  const usual = isOpen ? protocolModels(definition, { ...overrides, set: [] }, host) : asSet;
  if ("diagnostics" in usual) return usual;
  const problem = validateCode(usual.model, processes);
  if (problem !== undefined) return { diagnostics: [{ rule: "protocol" as const, message: problem }] };
  const all = nodesOf(usual.model, processes);
  const isUsual = addresses === undefined ? nodes === undefined : addresses === all.length;
  if (isUsual) return "model" in asSet ? { ...asSet, usual: asSet.model } : asSet;
  const single = usual.model.processes.filter((kind) => kind.single && all.some(({ code }) => code === kind.name));
  const wanted = addresses === undefined ? (nodes ?? 0) : addresses - single.length;
  const found = protocolModels(definition, { ...overrides, nodes: wanted, nodesInAll: addresses }, host);
  return "model" in found ? { ...found, usual: usual.model } : found;
}

/** Other code or other clients may use requests that a bundled protocol does not declare. */
function fitsRequests(protocol: Protocol): boolean {
  const original = bundledOriginalOf(protocol);
  if (!original || original.requests !== protocol.requests) return true;
  return (["processes", "workload", "commands"] as const).every((name) => protocol[name] === original[name]);
}

const withoutRequests = ({ requests: _, ...protocol }: Protocol): Protocol => protocol;
