/**
 * Keeps the options and commands of `cluster` and `node` in release 0f38c42 working. What is specific to a protocol comes from
 * `legacy.ts` in its folder. Where 7ab3765 accepts the same input with another meaning, that meaning stays.
 */
import { dirname, extname, join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { Definition } from "../../../api/internal/definition.ts";
import {
  type Feedback,
  isFailure,
  type LegacyCommand,
  type LegacyProtocol,
  type Shell,
  storedIdentity,
} from "../../../conformance/cluster/index.ts";
import type { Host } from "../../../host/host.ts";
import { importOwn, isOwn } from "../../../host/own-modules.ts";
import type { CommandContext } from "../invocation/context.ts";

/** In milliseconds: how long a command is retried until the nodes have decided, and the delay between attempts. */
const repeat = { limit: 20_000, interval: 50 };

interface LegacySystem {
  readonly nodes: readonly string[];
  readonly legacy: LegacyProtocol | undefined;
}

/** Loads a protocol's `legacy.ts`. Only bundled protocols have one. */
export async function loadLegacy({ file }: Definition, host: Host): Promise<LegacyProtocol | undefined> {
  const path = resolve(dirname(file), `legacy${extname(file)}`);
  return isOwn(path) && host.kind(path) === "file" ? ((await importOwn(path)).default as LegacyProtocol) : undefined;
}

/**
 * Returns the definition for a single-node cluster, and a host that removes the model's assumption that excludes one.
 */
export function asSingleNode(definition: Definition, host: Host, legacy: LegacyProtocol | undefined) {
  if (!legacy?.singleNode) return { definition, host };
  const { assumption, processes } = legacy.singleNode;
  const read: Host["read"] = (path) => {
    const bytes = host.read(path);
    if ("failure" in bytes || resolve(path) !== resolve(definition.model)) return bytes;
    return Buffer.from(Buffer.from(bytes).toString().replace(assumption, ""));
  };
  return { definition: { ...definition, protocol: { ...definition.protocol, processes } }, host: { ...host, read } };
}

/**
 * In the release, `--nodes` counted all nodes and defaulted to three. Returns the node count stored in the data folder
 * if the requested system does not match the folder but the old way of counting does.
 */
export function storedNodeCount(
  { nodes, legacy }: LegacySystem,
  request: { readonly data?: string; readonly nodes?: number },
  context: CommandContext,
): number | undefined {
  if (!legacy || request.data === undefined) return undefined;
  const identity = storedIdentity(join(request.data, nodes[0] ?? ""));
  const count = isFailure(identity) ? undefined : identity?.nodes.length;
  if (count === undefined || count === nodes.length) return undefined;
  if (request.nodes === undefined) return count;
  if (request.nodes !== count) return undefined;
  const numbered = count - (nodes.length - request.nodes);
  warn(
    context,
    `\`--nodes ${count}\` as the total number of nodes in \`${request.data}\``,
    `use \`--nodes ${numbered}\`, or omit the option`,
  );
  return count;
}

/**
 * Returns the values of `--wait` without removed timers. If the script uses old commands, the old durations that it
 * relies on are added.
 */
export function legacyWaits(
  { nodes, legacy }: LegacySystem,
  { wait, do: parts = [] }: { readonly wait: readonly string[]; readonly do?: readonly string[] },
  context: CommandContext,
): readonly string[] {
  const removed = wait.filter((one) => legacy?.removedTimers?.some((timer) => one.startsWith(`${timer}=`)));
  for (const one of removed) warn(context, `\`--wait ${one}\``, "remove it; these steps now run without a delay");
  const script = parts.flatMap((part) => part.split(";")).map((line) => line.trim().split(/\s+/));
  const isOld = script.some((words) => legacy?.commandOf?.(words, nodes));
  const old = Object.entries((isOld && legacy?.waitsFor?.(script, nodes)) || {});
  // If a timer is given twice, the later value wins.
  return [
    ...old.map(([timer, [from, to]]) => `${timer}=${from}..${to}`),
    ...wait.filter((one) => !removed.includes(one)),
  ];
}

/** Runs a command of the old release. Returns undefined if `words` is not one. */
export function performLegacy(
  words: readonly string[],
  { nodes, legacy }: LegacySystem,
  shell: Shell,
  context: CommandContext,
): Promise<Feedback> | undefined {
  const command = legacy?.commandOf?.(words, nodes);
  if (!command) return undefined;
  warn(context, `\`${words.join(" ")}\``, `use \`${command.replacement}\``);
  return run(command, shell);
}

async function run({ typeFor, nodes, field, until }: LegacyCommand, shell: Shell): Promise<Feedback> {
  const end = performance.now() + repeat.limit;
  for (let values: readonly unknown[] = []; ; ) {
    const previous = values;
    values = await Promise.all(nodes.map(async (node) => (await shell.query(node, typeFor(node, previous)))?.[field]));
    const isSilent = values.includes(undefined);
    const isOpen = until !== undefined && values.some((value) => !until.includes(String(value)));
    if (isSilent || !isOpen || performance.now() > end)
      return { lines: nodes.map((node, at) => `${node}: ${values[at] ?? "no answer"}`), unknown: isSilent || isOpen };
    await sleep(repeat.interval);
  }
}

function warn({ printDiagnostics }: CommandContext, what: string, hint: string): void {
  printDiagnostics([{ rule: "usage", message: `${what} is deprecated`, hint }], "warning");
}
