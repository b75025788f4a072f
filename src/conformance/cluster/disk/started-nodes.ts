/**
 * The file `started-nodes.json` in a cluster's folder: the nodes that have run, whose folders must therefore exist.
 *
 * `cluster` creates it before it starts any node, and adds each node to `nodes` once it listens. A folder of an earlier
 * release lacks it. Once any node of such a cluster has run, all but the spare nodes need a journal with a start.
 */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { makePrivateFolder, replaceFile } from "../../../files/index.ts";
import { parseJson } from "../../../traces/input/index.ts";
import { attempt, type Failure, isFailure } from "../outside/failure.ts";
import { list, record, text } from "../outside/shape.ts";
import { refusalOfFormat } from "./format-version.ts";
import { identityIn, outlineOf } from "./node-log.ts";

export interface ClusterFolder {
  /** The parent of the nodes' data folders. */
  readonly folder: string;
  readonly nodes: readonly string[];
  /** The nodes that start only if they have run before (default: none). */
  readonly spare?: readonly string[];
}

const version = "started-nodes/1";
const shape = record({ nodes: list(text) });
const pathIn = (folder: string): string => join(folder, "started-nodes.json");

/** Undefined if the file is missing or damaged. */
export function readStartedNodes(folder: string): readonly string[] | Failure | undefined {
  const path = pathIn(folder);
  if (!existsSync(path)) return undefined;
  return attempt("data", `cannot read \`${path}\``, () => {
    const parsed = parseJson(readFileSync(path, "utf8"));
    const content = "value" in parsed ? parsed.value : undefined;
    return refusalOfFormat(content, version, path) ?? shape(content)?.nodes;
  });
}

/** The nodes that have run. Without the file, a node that has run stands for all its peers except the spare ones. */
export function startedNodesOf({ folder, nodes, spare = [] }: ClusterFolder): readonly string[] | Failure {
  const peersIfStarted = (node: string): readonly string[] => {
    const path = join(folder, node, "log");
    const bytes = attempt("data", path, () => readFileSync(path));
    return isFailure(bytes) || outlineOf(bytes).starts === 0 ? [] : (identityIn(bytes)?.nodes ?? []);
  };
  const listed = readStartedNodes(folder);
  if (listed) return listed;
  const peers = nodes.flatMap(peersIfStarted);
  return nodes.filter((node) => peers.includes(node) && !spare.includes(node));
}

/** Adds nodes to the file, and creates it if necessary. */
export function recordStartedNodes(folder: string, added: readonly string[]): Failure | undefined {
  const listed = readStartedNodes(folder);
  if (isFailure(listed)) return listed;
  if (listed && added.every((node) => listed.includes(node))) return undefined;
  const nodes = [...new Set([...(listed ?? []), ...added])].sort();
  return attempt("data", `cannot write \`${pathIn(folder)}\``, () => {
    makePrivateFolder(folder);
    replaceFile(pathIn(folder), Buffer.from(`${JSON.stringify({ lockstep: version, nodes })}\n`));
    return undefined;
  });
}
