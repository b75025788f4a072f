/**
 * A client that appends lines to the file at random sites, and reconciles conflicting copies by keeping the lines of
 * both.
 */
import type { Client } from "lockstep";
import type { Answer } from "./site.ts";
import { join } from "./vector.ts";

const visits = 6;

export function* workload(_operation: unknown, { name, nodes, random, isSimulated }: Client) {
  let last: unknown;
  for (let visit = 1; visit <= visits; visit++) {
    const to = nodes.Site![Math.floor(random() * nodes.Site!.length)]!;
    const read: Answer | undefined = yield { to, request: { type: "read" }, within: 300 };
    if (read?.type !== "holds") continue;
    const { file, rival } = read;
    const lines = new Set([file, rival].flatMap((copy) => (copy?.content ? String(copy.content).split("\n") : [])));
    const base = join(file.version, rival?.version ?? {});
    const updates = Object.values(base).reduce((sum: number, count = 0) => sum + count, 0);
    // In a cluster, other clients may write any content.
    if (isSimulated && lines.size !== updates)
      throw new Error(`${name} finds ${lines.size} lines after ${updates} updates`);
    const content = [...lines, `${name}/${visit}`].join("\n");
    yield { to, request: { type: rival ? "reconcile" : "update", base, content }, within: 300 };
    yield { within: Math.ceil(random() * 500) };
    last = file.content;
  }
  return last;
}
