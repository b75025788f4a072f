/**
 * Chooses the system that fits a stored data folder: one with the folder's number of nodes, which may be a single Raft
 * server. What is specific to a protocol comes from `migration.ts` in its folder.
 */
import { dirname, extname, join, resolve } from "node:path";
import { isFailure, type ProtocolMigration, storedIdentity } from "../../../conformance/cluster/index.ts";
import type { Host } from "../../../host/host.ts";
import { importOwn, isOwn } from "../../../host/own-modules.ts";
import type { LoadedProtocol } from "../../../runs/definition.ts";

/** Loads a protocol's `migration.ts`. Only bundled protocols have one. */
export async function loadMigration({ file }: LoadedProtocol, host: Host): Promise<ProtocolMigration | undefined> {
  const path = resolve(dirname(file), `migration${extname(file)}`);
  return isOwn(path) && host.kind(path) === "file" ? ((await importOwn(path)).default as ProtocolMigration) : undefined;
}

/**
 * Returns the definition for a single-node cluster, and a host that removes the model's assumption that excludes one.
 */
export function asSingleNode(definition: LoadedProtocol, host: Host, migration: ProtocolMigration | undefined) {
  if (!migration?.singleNode) return { definition, host };
  const { assumption, processes } = migration.singleNode;
  const read: Host["read"] = (path) => {
    const bytes = host.read(path);
    if ("failure" in bytes || resolve(path) !== resolve(definition.model)) return bytes;
    return Buffer.from(Buffer.from(bytes).toString().replace(assumption, ""));
  };
  return { definition: { ...definition, protocol: { ...definition.protocol, processes } }, host: { ...host, read } };
}

/** The number of nodes in the data folder, if `--nodes` is not given and the default differs. */
export function storedNodeCount(
  { nodes, migration }: { readonly nodes: readonly string[]; readonly migration: ProtocolMigration | undefined },
  request: { readonly data?: string; readonly nodes?: number },
): number | undefined {
  if (!migration || request.data === undefined || request.nodes !== undefined) return undefined;
  const identity = storedIdentity(join(request.data, nodes[0] ?? ""));
  const count = isFailure(identity) ? undefined : identity?.nodes.length;
  return count === nodes.length ? undefined : count;
}
