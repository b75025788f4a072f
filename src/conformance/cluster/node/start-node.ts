/** Starts a node: opens its files and runs it. */
import { ImplementationError, type Wait } from "../../protocol/runtime/index.ts";
import { type Identity, logVersion } from "../disk/node-log.ts";
import type { Address } from "../network/addresses.ts";
import { type Failure, isFailure } from "../outside/failure.ts";
import { defaultMaxData, maxMessageSize } from "./data-limit.ts";
import { writtenShape } from "./durable-data.ts";
import { type NodeFileOptions, openNodeFiles, tornText } from "./node-files.ts";
import { type CrashPoint, ProcessNode } from "./process-node.ts";
import type { System } from "./system.ts";

export interface StartSettings extends NodeFileOptions, CrashPoint {
  readonly node: string;
  readonly addresses: ReadonlyMap<string, Address>;
  /** The shared key that peers and clients need in order to connect. */
  readonly key: Uint8Array;
  /** Timer durations that override those of the protocol. */
  readonly waits: { readonly [name: string]: Wait };
  /** The limit for the data that the protocol transfers in one message, in bytes. */
  readonly maxData?: number | undefined;
  /** The peers from which the node is cut until a shell heals the link. */
  readonly cut?: readonly string[] | undefined;
}

export async function startNode(system: System, settings: StartSettings): Promise<ProcessNode | Failure> {
  const { node, addresses, key, waits, dieAfter, die, printLine } = settings;
  const own = system.nodes.find(({ me }) => me.name === node);
  if (!own) return { about: "usage", failure: `${system.name} has no node ${node}` };
  const nodes = system.nodes.map(({ me }) => me.name);
  const identity: Identity = { lockstep: logVersion, protocol: system.name, node, nodes };
  const options = { ...settings, dataParameters: system.dataParameters };
  const files = openNodeFiles(options, identity, writtenShape, Object.values(own.me.names), system.header);
  if (isFailure(files)) return files;
  const { log, trace, start, release } = files;
  const resources = { system, own, identity, key, addresses, log, trace, start, dieAfter, die, printLine };
  const { maxData = defaultMaxData } = settings;
  const limits = { maxData, maxMessageSize: maxMessageSize(maxData, system.capacity ? nodes.length : 1) };
  try {
    const running = new ProcessNode({
      ...resources,
      ...limits,
      cut: settings.cut,
      waits: { ...system.waits, ...waits },
    });
    if (running.isWiped) printLine("starts with an empty disk");
    else if (log.starts.length > 0) printLine(`has recovered its stored state${tornText(log.torn)}`);
    running.ended.then(release, release);
    const failure = await running.begin();
    if (failure) {
      running.stop();
      await running.ended;
      return failure;
    }
    const address = addresses.get(node);
    if (address) printLine(`listens at ${address.host}:${address.port}`);
    return running;
  } catch (problem) {
    release();
    if (!(problem instanceof ImplementationError)) throw problem;
    return { about: "data", failure: `\`${settings.folder}\`: ${problem.message}`, hint: problem.details.join("; ") };
  }
}
