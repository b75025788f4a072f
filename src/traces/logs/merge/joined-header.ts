/**
 * Computes the header of a trace that is merged from several files. The merged trace guarantees an event order, or that
 * something is always logged, only if every file with events does. Guarantees that only some files make are dropped and
 * reported.
 */
import { type HeaderLine, type Json, loggedVariablesOf } from "../../../base/log/index.ts";
import { canonical } from "../log/canonical-json.ts";
import { notOneRun, Unmergeable } from "./unmergeable.ts";

/** One of the files to merge. */
export interface Part {
  readonly path: string;
  readonly header: HeaderLine;
  /**
   * The node whose events it contains. Absent for a client history, which has no events and whose guarantees are
   * ignored.
   */
  readonly node?: string;
}

export interface Joined {
  readonly header: HeaderLine;
  /** One sentence for each guarantee that was dropped. */
  readonly dropped: readonly string[];
}

type Logged = HeaderLine["logged"];
type Order = HeaderLine["order"][number];

const orders: Readonly<Record<Order, string>> = { vc: "vector clocks", ts: "timestamps", lines: "ordered lines" };
const parts = { args: "all arguments", msg: "all messages", pre: "all values before a step" } as const;

const isEqual = (one: Json, other: Json): boolean => canonical(one) === canonical(other);

export function joinHeaders(all: readonly Part[]): Joined {
  const [first, ...others] = all;
  if (!first) throw new Unmergeable("there are no files to merge");
  for (const { path, header } of others)
    for (const field of ["model", "constants", "nodes"] as const)
      if (!isEqual(first.header[field], header[field]))
        throw notOneRun(
          `\`${path}\` and \`${first.path}\` come from different systems: their headers differ in \`${field}\``,
        );
  const [declaring, ...later] = all.filter(({ header }) => header.grow);
  const differing = later.find(({ header }) => !isEqual(header.grow!.toSorted(), declaring!.header.grow!.toSorted()));
  if (differing)
    throw new Unmergeable(`the headers of \`${differing.path}\` and \`${declaring!.path}\` differ in \`grow\``);
  const growFields = declaring && { trace: "lockstep/2" as const, grow: declaring.header.grow! };
  const withEvents = all.filter(({ node }) => node !== undefined);
  const source = `${first.header.source?.split(";")[0] ?? "processes"}; joined from ${all.length} files`;
  // A Byzantine node may be the only one whose header says so.
  const byzantineNodes = new Set(all.flatMap(({ header }) => header.byzantine ?? []));
  const byzantineField = all.some(({ header }) => header.byzantine) ? { byzantine: [...byzantineNodes] } : {};
  const [only] = withEvents;
  if (withEvents.length < 2)
    return { header: { ...(only ?? first).header, ...growFields, ...byzantineField, source }, dropped: [] };

  const dropped: string[] = [];
  /** Whether every file with events makes this guarantee. */
  const isGuaranteed = (what: string, by: (header: HeaderLine) => boolean): boolean => {
    const without = withEvents.filter(({ header }) => !by(header)).map(({ path }) => `\`${path}\``);
    if (without.length > 0 && without.length < withEvents.length)
      dropped.push(`${what} are not guaranteed by ${without.join(", ")}, so the merged trace does not guarantee them`);
    return without.length === 0;
  };
  // The order `lines` is always dropped. Lines of different files are unordered, and the events within one file are
  // already numbered.
  const order = (["vc", "ts"] as const).filter((one) =>
    isGuaranteed(orders[one], (header) => header.order.includes(one)),
  );
  if (order.length === 0)
    dropped.push(
      "events of different files are unordered, because the files have neither vector clocks nor timestamps in common",
    );
  const always = (part: keyof typeof parts) => isGuaranteed(parts[part], ({ logged }) => logged[part]);
  const logged: Logged = {
    variables: joinVariables(withEvents),
    args: always("args"),
    msg: always("msg"),
    pre: always("pre"),
    faults: commonFaults(withEvents),
    ...(withEvents.some(({ header }) => header.logged.steps) ? { steps: true } : {}),
  };
  return {
    header: { ...first.header, ...growFields, ...byzantineField, ...joinDeclarations(all), logged, order, source },
    dropped,
  };
}

/** Collects what any file declares about the nodes. A node's own file has the last word on its requests. */
function joinDeclarations(all: readonly Part[]): Pick<HeaderLine, "requests" | "sequences" | "watched"> {
  const entries = all.flatMap(({ header }) => Object.entries(header.requests ?? {}));
  const own = all.flatMap(({ header, node }) => Object.entries(header.requests ?? {}).filter(([one]) => one === node));
  const sequences = new Map(all.flatMap(({ header }) => header.sequences ?? []).map((items) => [items.join(), items]));
  const watched = new Set(all.flatMap(({ header }) => header.watched ?? []));
  return {
    ...(entries.length > 0 && { requests: Object.fromEntries([...entries, ...own]) }),
    ...(sequences.size > 0 && { sequences: [...sequences.values()] }),
    ...(watched.size > 0 && { watched: [...watched] }),
  };
}

/** Returns one list of variables if all nodes log the same ones, and otherwise one list per node. */
function joinVariables(withEvents: readonly Part[]): Logged["variables"] {
  const lists = withEvents.map(({ header, node = "" }) => [node, loggedVariablesOf(header, node)] as const);
  const [first] = lists;
  return lists.every(([, list]) => isEqual(list, first![1])) ? (first?.[1] ?? []) : Object.fromEntries(lists);
}

/** A weaker guarantee for all nodes would let the search assume a fault of a node that logs all of its own. */
function commonFaults([first, ...others]: readonly Part[]): Logged["faults"] {
  const kindsOf = ({ header: { logged } }: Part) =>
    typeof logged.faults === "boolean" ? logged.faults : logged.faults.toSorted();
  const differing = others.find((one) => !isEqual(kindsOf(one), kindsOf(first!)));
  if (!differing) return first!.header.logged.faults;
  throw new Unmergeable(`the headers of \`${differing.path}\` and \`${first!.path}\` differ in \`logged.faults\``, {
    hint: "it holds for the whole run, so give every file the same value",
  });
}
