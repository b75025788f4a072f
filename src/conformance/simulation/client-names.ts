/**
 * Rewrites the trace of a run so that client names become model processes, enlarging the model to have one process per
 * client. The names are opaque to the implementation, so the result is still the trace of a valid run.
 */

import type { EventLine, Json, TraceLine } from "../../base/log/index.ts";
import type { Model } from "../../language/ir/index.ts";
import type { Protocol } from "../protocol/definition/index.ts";
import { headerOf, type Models } from "./config.ts";

/** Returns undefined if the model cannot have that many clients. */
export function mapClientsToProcesses(
  lines: readonly string[],
  { model, sized, bounding, grow }: Models,
  protocol: Protocol,
): readonly string[] | undefined {
  const parsed = lines.map((line) => JSON.parse(line) as TraceLine);
  const [header] = parsed;
  if (!header || !("trace" in header)) return lines;
  const kinds = new Map<string, string>();
  for (const line of parsed)
    if ("i" in line && "action" in line && !header.nodes.includes(line.node) && !kinds.has(line.node))
      kinds.set(line.node, kindOf(line, model, header.nodes));
  const counts = new Map<string, number>();
  for (const kind of kinds.values()) counts.set(kind, (counts.get(kind) ?? 0) + 1);
  const large = [...counts].every(([kind, count]) => count <= membersOf(model, kind).length) ? model : sized(counts);
  if (!large) return undefined;

  const names = new Map<string, string>();
  for (const [name, kind] of kinds) {
    const free = membersOf(large, kind).find((member) => ![...names.values()].includes(member));
    if (free === undefined) return undefined;
    names.set(name, free);
  }
  const whole = { ...header, ...headerOf(protocol, large, { bounding, grow }) };
  const none = Object.fromEntries(whole.nodes.map((node) => [node, 0]));
  const rest = parsed.slice(1).map((line) => {
    const renamed = rename(line as unknown as Json, names) as { readonly end?: object };
    return renamed.end ? { end: { ...none, ...renamed.end } } : renamed;
  });
  return [whole, ...rest].map((line) => JSON.stringify(line));
}

const membersOf = ({ processes }: Model, kind: string): readonly string[] =>
  processes.find(({ name }) => name === kind)?.members ?? [];

/** Infers a client's process type from its first event, which is always a send. */
function kindOf({ msg }: EventLine, { messages }: Model, nodes: readonly string[]): string {
  const message = messages.find(({ name }) => name === msg?.sent?.[0]?.message);
  const kind = message?.from.kinds.find(({ members }) => !members.some((member) => nodes.includes(member)));
  return kind?.name ?? "";
}

function rename(value: Json, names: ReadonlyMap<string, string>): Json {
  if (typeof value === "string") return names.get(value) ?? value;
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map((item: Json) => rename(item, names));
  return Object.fromEntries(
    Object.entries(value).map(([name, item]) => [names.get(name) ?? name, rename(item, names)]),
  );
}
