/**
 * Arranges the events, faults and gaps of one node by their sequence numbers. Every number up to the node's last belongs
 * to exactly one part, so the search cannot pass over an event.
 */
import type { RangeSet } from "./range-set.ts";

export interface Origin {
  readonly line: number;
  /** The entry's index in the file. It orders items that share a line, as in a compact array. */
  readonly index?: number;
}

/** Events `from` through `to` happened but were not logged. Without `to`, their number is unknown. */
export interface Gap extends Origin {
  readonly kind: "gap";
  readonly from: number;
  readonly to?: number | undefined;
}

/** The fault in entry `index` of the file, which follows event `after`. */
interface FaultPlace {
  readonly kind: "fault";
  readonly index: number;
  readonly after: number;
}

/** A line of a node that is not an event. */
export type Marker = Gap | FaultPlace;
export type Part = Marker | { readonly kind: "events"; readonly from: number; readonly to: number };

export interface Layout {
  readonly parts: readonly Part[];
  /** The ranges of numbers that no line accounts for. `parts` has a gap for each. */
  readonly missing: readonly (readonly [number, number])[];
}

/** A gap without a line of its own takes the place of the item after it. */
const unwritten = { kind: "gap", line: Number.POSITIVE_INFINITY } as const;

/** `markers` are in the order of the file. */
export function layoutOf(events: RangeSet, markers: readonly Marker[]): Layout {
  const parts: Part[] = [];
  const missing: [number, number][] = [];
  const logged = events.ranges.toReversed();
  const declared = markers.filter(isClosedGap).sort((one, other) => other.from - one.from);
  const last = declared.reduce((greatest, { to }) => Math.max(greatest, to), events.last);
  let next = 1;
  /** An open-ended gap that only faults have followed. */
  let open: Gap | undefined;

  const coverUpTo = (limit: number): void => {
    while (next <= limit) {
      const from = next;
      while (logged.length > 0 && logged.at(-1)![1] < from) logged.pop();
      while (declared.length > 0 && declared.at(-1)!.to < from) declared.pop();
      const [firstLogged, lastLogged] = logged.at(-1) ?? [Infinity, Infinity];
      const gap = declared.at(-1);
      if (firstLogged <= from) add({ kind: "events", from, to: Math.min(limit, lastLogged) });
      else if (gap && gap.from <= from) add({ ...gap, from, to: Math.min(limit, firstLogged - 1, gap.to) });
      else skip(from, Math.min(limit, firstLogged - 1, (gap?.from ?? Infinity) - 1));
    }
  };
  const add = (part: Part & { readonly to: number }): void => {
    parts.push(part);
    next = part.to + 1;
    open = undefined;
  };
  const skip = (from: number, to: number): void => {
    if (!open) {
      missing.push([from, to]);
      parts.push({ ...unwritten, from, to });
    } else if (parts.at(-1)?.kind === "fault") parts.push({ ...unwritten, from });
    next = to + 1;
  };

  for (const { marker, after } of pointsOf(markers)) {
    coverUpTo(after);
    parts.push(marker);
    if (marker.kind === "gap") open = marker;
  }
  coverUpTo(last);
  return { parts, missing };
}

const isClosedGap = (marker: Marker): marker is Gap & { readonly to: number } =>
  marker.kind === "gap" && marker.to !== undefined;

/**
 * Sorts the faults and open-ended gaps by the event that they follow. Faults keep their order in the file, because a
 * node that has lost part of its log may use numbers again.
 */
function pointsOf(markers: readonly Marker[]): readonly { readonly marker: Marker; readonly after: number }[] {
  let nextFault = Infinity;
  const points = markers.toReversed().flatMap((marker): ReturnType<typeof pointsOf> => {
    if (marker.kind === "gap") return marker.to === undefined ? [{ marker, after: marker.from - 1 }] : [];
    nextFault = Math.min(nextFault, marker.after);
    return [{ marker, after: nextFault }];
  });
  return points.reverse().sort((one, other) => one.after - other.after);
}
