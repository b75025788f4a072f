/**
 * Names a protocol in a batch without sending its code. The client describes the protocol by hashes, and a worker looks
 * for the same content in the folders that it was started with. A reference contains no path for the worker to open.
 */
import { realpathSync } from "node:fs";
import { basename, dirname, relative, resolve, sep } from "node:path";
import * as z from "zod/v4";
import { type Definition, importProtocol, protocolName } from "../../../api/internal/definition.ts";
import { pathOfObject } from "../../../api/internal/objects.ts";
import type { Diagnostic } from "../../../base/source/index.ts";
import { isProgram, shortPath } from "../../../conformance/lockstep/index.ts";
import type { Protocol } from "../../../conformance/protocol/definition/index.ts";
import { type CodeIdentity, digestOfFile, filesBelow, identifyCode, isScript } from "../../../node/code-hash.ts";
import { createLibrary, type Files } from "../../../node/files.ts";
import type { Host } from "../../../node/host.ts";
import { ownProtocol } from "../../../node/own-modules.ts";
import { withUncompared } from "../invocation/load-code.ts";
import { bundleModels, filesOfBundle, modelBundleSchema } from "./model-bundle.ts";
import type { ObjectGraph } from "./object-graph.ts";

export const protocolReferenceSchema = z.strictObject({
  name: z.string(),
  /** The hashes of the defining file and of all code. Absent for a bundled protocol, which is part of the build. */
  code: z.strictObject({ entry: z.string(), all: z.string() }).optional(),
  uncompared: z.array(z.string()),
  /** The model, and the sequential specification if it is needed. */
  bundle: modelBundleSchema,
  model: z.string(),
  objectFile: z.string().optional(),
});
export type ProtocolReference = z.infer<typeof protocolReferenceSchema>;

/** A protocol on one machine. */
export interface LocatedProtocol {
  readonly definition: Definition;
  /** The paths of its files, as messages on this machine spell them. The order is the same everywhere. */
  readonly spellings: readonly string[];
}

const spellingsOf = (identity: CodeIdentity | undefined): readonly string[] => identity?.files.map(shortPath) ?? [];

const usesPrograms = ({ processes, liars = {} }: Protocol): boolean =>
  [...Object.values(processes), ...Object.values(liars)].some(isProgram);

/** Returns the usage error for a protocol that workers cannot run. */
export function validateQueuedProtocol({ protocol }: Definition): Diagnostic | undefined {
  if (!usesPrograms(protocol)) return undefined;
  return {
    rule: "usage",
    message: "`--queue` cannot check external programs, because a worker cannot verify that it has the same program",
    hint: "omit `--queue`; workers run only protocols whose processes are JavaScript or TypeScript",
  };
}

/** Describes a protocol on the client. */
export async function referToProtocol(
  definition: Definition,
  uncompared: readonly string[] = [],
  files: Files,
): Promise<LocatedProtocol & { readonly reference: ProtocolReference }> {
  const { name, file, model } = definition;
  const identity = resolve(file) === ownProtocol(name) ? undefined : await identifyCode(file);
  const objectFile = pathOfObject(definition, files);
  const bundle = bundleModels([model, objectFile ?? []].flat(), createLibrary(files));
  const code = identity && { entry: digestOfFile(file), all: identity.hash };
  const reference = { name, code, uncompared: [...uncompared], bundle, model, objectFile };
  return { definition, spellings: spellingsOf(identity), reference };
}

export interface WorkerProtocol extends LocatedProtocol {
  /** The models that came with the reference. */
  readonly files: Files;
  /** Returns why the loaded code can no longer be trusted to have the reference's hash, if so. */
  staleness(): string | undefined;
}

/** Finds and loads a protocol on a worker. No code runs unless its hash is that of the reference. */
export async function resolveProtocol(
  reference: ProtocolReference,
  folders: readonly string[],
  host: Host,
): Promise<WorkerProtocol | { readonly refused: string }> {
  const { name, code, model, objectFile } = reference;
  const identity = code && (await findCode(name, code, folders));
  if (identity && "refused" in identity) return identity;
  const file = identity ? identity.files[0] : ownProtocol(name);
  if (file === undefined) return { refused: `it has no bundled protocol \`${name}\`` };
  const loaded = await importProtocol(host, file, !identity);
  if ("diagnostic" in loaded) return { refused: loaded.diagnostic.message };
  if (usesPrograms(loaded.protocol)) return { refused: `\`${name}\` starts external programs` };
  const definition = withUncompared({ name, file, model, objectFile, protocol: loaded.protocol }, reference.uncompared);
  if ("diagnostic" in definition) return { refused: definition.diagnostic.message };
  return {
    definition,
    spellings: spellingsOf(identity),
    files: filesOfBundle(reference.bundle),
    staleness: () =>
      identity?.isUnchanged() === false ? `its files of \`${name}\` changed during the run` : undefined,
  };
}

async function findCode(
  name: string,
  code: NonNullable<ProtocolReference["code"]>,
  folders: readonly string[],
): Promise<CodeIdentity | { readonly refused: string }> {
  if (folders.length === 0) return { refused: `it was started without \`--protocols\`, so it cannot run \`${name}\`` };
  const scripts = folders.flatMap((folder) =>
    filesBelow(folder).filter((file) => isScript(file) && isInside(file, folder)),
  );
  let other: CodeIdentity | undefined;
  for (const file of scripts) {
    if (protocolName(file) !== name && digestOfFile(file) !== code.entry) continue;
    other = await identifyCode(file);
    if (other.hash === code.all) return other;
  }
  if (!other) return { refused: `there is no protocol \`${name}\` in its folders` };
  const hashes = `${other.hash.slice(0, 12)}, not ${code.all.slice(0, 12)}`;
  return { refused: `its copy of \`${name}\` has a different content hash (${hashes})` };
}

/** False if a symbolic link leads out of the folder, or nowhere. */
function isInside(file: string, folder: string): boolean {
  try {
    return realpathSync(file).startsWith(realpathSync(folder).replace(/[\\/]?$/, sep));
  } catch {
    return false;
  }
}

/** Converts a path to one that is relative to the protocol's own file, which means the same on every machine. */
export const portablePath = (path: string, { file }: Definition): string =>
  relative(dirname(file), path).replaceAll(sep, "/");

export const localPath = (portable: string, { file }: Definition): string =>
  relative(".", resolve(dirname(file), portable));

/** Rewrites the source locations in a worker's result, such as `lock/server.ts:12`, to the client's paths. */
export function relocated(graph: ObjectGraph, from: readonly string[], to: readonly string[]): ObjectGraph {
  if (from.length === 0) return graph;
  const escaped = from.map((path) => path.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&")).join("|");
  const location = new RegExp(`^(?:${escaped})$|(?<![\\w.\\\\/-])(?:${escaped})(?=:\\d)`, "g");
  const rewrite = (text: string) => text.replace(location, (path) => to[from.indexOf(path)] ?? basename(path));
  const nodes = graph.nodes.map(([kind, parts]): ObjectGraph["nodes"][number] => [
    kind,
    parts.map((part) => (typeof part === "string" ? rewrite(part) : part)),
  ]);
  return { ...graph, nodes };
}
