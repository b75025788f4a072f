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
import type { Host } from "../../../node/host.ts";
import { importOwn, isOwn } from "../../../node/own-modules.ts";
import type { CommandContext } from "../invocation/context.ts";

/** Milliseconds for which a command is repeated until the nodes have decided, and between two rounds. */
const repeat = { limit: 20_000, interval: 50 };

interface LegacySystem {
  readonly nodes: readonly string[];
  readonly legacy: LegacyProtocol | undefined;
}

/** Only bundled protocols have a past release. */
export async function loadLegacy({ file }: Definition, host: Host): Promise<LegacyProtocol | undefined> {
  const path = resolve(dirname(file), `legacy${extname(file)}`);
  return isOwn(path) && host.kind(path) === "file" ? ((await importOwn(path)).default as LegacyProtocol) : undefined;
}

/** The definition for a single node, and a host that reads its model without the assumption that rules one out. */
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
 * `--nodes` counted all nodes, and there were three by default. Returns the number of nodes of a data folder, if the system that
 * was asked for does not fit the folder and the old way of counting does.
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
    `\`--nodes ${count}\` as the number of all nodes in \`${request.data}\``,
    `write \`--nodes ${numbered}\`, or leave it out`,
  );
  return count;
}

/** The values of `--wait`, without timers that are gone, and with the old durations that a script with old commands relies on. */
export function legacyWaits(
  { nodes, legacy }: LegacySystem,
  { wait, do: parts = [] }: { readonly wait: readonly string[]; readonly do?: readonly string[] },
  context: CommandContext,
): readonly string[] {
  const removed = wait.filter((one) => legacy?.removedTimers?.some((timer) => one.startsWith(`${timer}=`)));
  for (const one of removed) warn(context, `\`--wait ${one}\``, "leave it out: these steps now run without a delay");
  const script = parts.flatMap((part) => part.split(";")).map((line) => line.trim().split(/\s+/));
  const isOld = script.some((words) => legacy?.commandOf?.(words, nodes));
  const old = Object.entries((isOld && legacy?.waitsFor?.(script, nodes)) || {});
  // Of two values for one timer, the later one counts.
  return [
    ...old.map(([timer, [from, to]]) => `${timer}=${from}..${to}`),
    ...wait.filter((one) => !removed.includes(one)),
  ];
}

/** Undefined if the words are no old command. */
export function performLegacy(
  words: readonly string[],
  { nodes, legacy }: LegacySystem,
  shell: Shell,
  context: CommandContext,
): Promise<Feedback> | undefined {
  const command = legacy?.commandOf?.(words, nodes);
  if (!command) return undefined;
  warn(context, `\`${words.join(" ")}\``, `write \`${command.replacement}\``);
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

function warn({ tell }: CommandContext, what: string, hint: string): void {
  tell([{ rule: "usage", message: `${what} is deprecated`, hint }], "warning");
}
