/**
 * What a trace that is joined from several files can promise: an order of events, and what is always logged, if every file
 * with events promises it. What only some promise is lost to the whole, and is told.
 */
import { isDeepStrictEqual } from "node:util";
import { type HeaderLine, variablesTold } from "../../../base/log/index.ts";

/** One of the files. */
export interface Part {
  readonly path: string;
  readonly header: HeaderLine;
  /** Whose events it holds; a history of clients holds none, and its promises are about nothing. */
  readonly node?: string;
}

/** What makes joining impossible, in words; it never leaves `mergeTraces`. */
export class Unmergeable extends Error {}

export interface Joined {
  readonly header: HeaderLine;
  /** In sentences. */
  readonly dropped: readonly string[];
}

type Logged = HeaderLine["logged"];
type Order = HeaderLine["order"][number];

const orders: Readonly<Record<Order, string>> = { vc: "vector clocks", ts: "times", lines: "lines in their order" };
const parts = { args: "all arguments", msg: "all messages", pre: "all values before a step" } as const;

export function joinHeaders(all: readonly Part[]): Joined {
  const [first, ...others] = all;
  if (!first) throw new Unmergeable("there is nothing to join");
  for (const { path, header } of others)
    for (const field of ["model", "constants", "nodes"] as const)
      if (!isDeepStrictEqual(first.header[field], header[field]))
        throw new Unmergeable(`\`${path}\` is not of the same system as \`${first.path}\`: their ${field} differ`);
  const telling = all.filter(({ node }) => node !== undefined);
  const source = `${first.header.source?.split(";")[0] ?? "processes"}; joined from ${all.length} files`;
  // Only who lies has to know it.
  const liars = new Set(all.flatMap(({ header }) => header.byzantine ?? []));
  const told = liars.size > 0 ? { byzantine: [...liars] } : {};
  const [only] = telling;
  if (telling.length < 2) return { header: { ...(only ?? first).header, ...told, source }, dropped: [] };

  const dropped: string[] = [];
  /** Whether all promise it. */
  const promised = (what: string, by: (header: HeaderLine) => boolean): boolean => {
    const without = telling.filter(({ header }) => !by(header)).map(({ path }) => `\`${path}\``);
    if (without.length > 0 && without.length < telling.length)
      dropped.push(`${what} are not promised by ${without.join(", ")}, so the whole does not promise them`);
    return without.length === 0;
  };
  // Lines of different files have no order; those of one file are of one node, and have numbers.
  const order = (["vc", "ts"] as const).filter((one) => promised(orders[one], (header) => header.order.includes(one)));
  if (order.length === 0)
    dropped.push("nothing orders events of different files: neither vector clocks nor times are in all of them");
  const always = (part: keyof typeof parts) => promised(parts[part], ({ logged }) => logged[part]);
  const logged: Logged = {
    variables: joinVariables(telling),
    args: always("args"),
    msg: always("msg"),
    pre: always("pre"),
    faults: joinFaults(telling.map(({ header }) => header.logged.faults)),
    ...(telling.some(({ header }) => header.logged.steps) ? { steps: true } : {}),
  };
  return { header: { ...first.header, ...told, logged, order, source }, dropped };
}

/** One list where all have the same; else each node has its own. */
function joinVariables(telling: readonly Part[]): Logged["variables"] {
  const lists = telling.map(({ header, node = "" }) => [node, variablesTold(header, node)] as const);
  const [first] = lists;
  return lists.every(([, list]) => isDeepStrictEqual(list, first?.[1]))
    ? (first?.[1] ?? [])
    : Object.fromEntries(lists);
}

/** Of `true`, `false` and lists of kinds, what holds for all. */
function joinFaults(all: readonly Logged["faults"][]): Logged["faults"] {
  const lists = all.filter((faults) => typeof faults !== "boolean");
  if (all.includes(false)) return false;
  const [first, ...others] = lists;
  return first ? first.filter((kind) => others.every((list) => list.includes(kind))) : true;
}
