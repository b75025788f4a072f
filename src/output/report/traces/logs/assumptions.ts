/** Describes the faults that a log of either format had to assume in order to conform. */

import { type AssumedFault, loggedNameOf, type Mapping } from "../../../../traces/logs/index.ts";
import { faultNouns, type NamedFault } from "../../text/fault-names.ts";
import { plural } from "../../text/numbers.ts";

/** A fault that the search had to assume, although no line shows it. */
export interface AssumedFaultItem {
  /** Present if the mapping has `read`. If the events have no keys, it is `""`. */
  readonly key?: string;
  /** The kind of fault, such as `restart`. */
  readonly fault: string;
  readonly node?: string;
  /** The line that follows the fault, as `file:line`. Absent after the last line, and for a Byzantine process. */
  readonly before?: string;
}

export const faultItemOf = <Line>(
  { kind, member, before }: AssumedFault<Line>,
  { nodes }: Mapping,
  placeOf: (line: Line) => string,
): AssumedFaultItem => ({
  fault: kind,
  ...(member !== undefined && { node: loggedNameOf(nodes, member) }),
  ...(before !== undefined && { before: placeOf(before) }),
});

const maxFaultsShown = 4;

const nounsOf = (fault: string) => faultNouns[fault as NamedFault];

function faultPlaceText({ fault, node, before }: AssumedFaultItem): string {
  if (fault === "byzantine") return `${node} is Byzantine`;
  const subject = node === undefined ? "" : ` ${fault === "forgery" ? "in the name of" : "of"} ${node}`;
  return `${nounsOf(fault)[0]}${subject} ${before === undefined ? "after the last line" : `before ${before}`}`;
}

/** `crash of n2 before a.log:7, restart of n2 before a.log:9` */
export function faultPlacesText(faults: readonly AssumedFaultItem[]): string {
  const shown = faults.slice(0, maxFaultsShown).map(faultPlaceText);
  const more = faults.length - shown.length;
  return shown.join(", ") + (more > 0 ? `, and ${more} more, listed by --json` : "");
}

/** `1 crash and 2 restarts` */
export function faultCountsText(faults: readonly AssumedFaultItem[]): string {
  const kinds = [...new Set(faults.map(({ fault }) => fault))];
  const countOf = (kind: string) => faults.filter(({ fault }) => fault === kind).length;
  return kinds.map((kind) => plural(countOf(kind), ...nounsOf(kind))).join(" and ");
}
