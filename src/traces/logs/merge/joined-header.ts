/**
 * Computes the header of a trace that is merged from several files. The merged trace guarantees an event order, or that
 * something is always logged, only if every file with events does. Guarantees that only some files make are dropped and
 * reported. The logged variables and faults are declared per node, so none of them is dropped.
 */
import {
  type HeaderLine,
  type Json,
  type LoggedFaults,
  loggedFaultsOfNode,
  loggedVariablesOf,
  unionOfFaults,
} from "../../../base/log/index.ts";
import { isRecord } from "../../../base/support/index.ts";
import { canonical } from "../log/canonical-json.ts";
import { notOneRun, Unmergeable } from "./unmergeable.ts";

/** One of the files to merge. */
export interface Part {
  readonly path: string;
  readonly header: HeaderLine;
  /** The node whose events it contains. Absent if it has none, and then only its `logged.faults` can matter. */
  readonly node?: string;
  /**
   * For a file without events: the nodes that its `end` names. A client history names none. Absent if the file does
   * not show whose it is.
   */
  readonly idleNodes?: readonly string[];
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
  const { header: base } = only ?? first;
  const faults = joinFaults(all, base);
  const common = {
    ...growFields,
    ...byzantineField,
    ...(isRecord(faults) && { trace: "lockstep/3" as const }),
    source,
  };
  if (withEvents.length < 2) return { header: { ...base, ...common, logged: { ...base.logged, faults } }, dropped: [] };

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
    faults,
    ...(withEvents.some(({ header }) => header.logged.steps) ? { steps: true } : {}),
  };
  return { header: { ...first.header, ...common, ...joinDeclarations(all), logged, order }, dropped };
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

const networkFaultsIn = (faults: LoggedFaults): LoggedFaults =>
  (["loss", "duplication", "partition", "heal"] as const).filter((kind) =>
    typeof faults === "boolean" ? faults : faults.includes(kind),
  );

/**
 * Returns one declaration if all nodes log the same faults, and otherwise one per node. A node without a file gets the
 * claims of all files, so that no fault is assumed that one of them would have shown. A file that names no node still
 * speaks for the network.
 */
function joinFaults(all: readonly Part[], base: HeaderLine): Logged["faults"] {
  const ofNodes = all.filter(({ idleNodes }) => idleNodes?.length !== 0);
  if (ofNodes.length === 0) return base.logged.faults;
  // The only file with events may contain several nodes, so it counts as the file of each node that has no other.
  const hasOneLog = ofNodes.filter(({ node }) => node !== undefined).length === 1;
  const forOthers = hasOneLog ? ofNodes.filter(({ idleNodes }) => !idleNodes) : ofNodes;
  const ofNetwork = all
    .filter(({ node, idleNodes }) => node === undefined && !idleNodes?.length)
    .flatMap(({ header }) => header.nodes.map((node) => networkFaultsIn(loggedFaultsOfNode(header, node))));
  const declarations = base.nodes.map((node): readonly [string, LoggedFaults] => {
    const own = all.filter((part) => part.node === node || part.idleNodes?.includes(node));
    const headers = (own.length > 0 ? own : forOthers).map(({ header }) => header);
    return [node, unionOfFaults([...headers.map((header) => loggedFaultsOfNode(header, node)), ...ofNetwork])];
  });
  const sorted = (faults: LoggedFaults) => (typeof faults === "boolean" ? faults : faults.toSorted());
  const [, first = false] = declarations[0] ?? [];
  return declarations.every(([, one]) => isEqual(sorted(one), sorted(first)))
    ? first
    : Object.fromEntries(declarations);
}
