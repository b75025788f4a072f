/**
 * Routes the message arrows. A message travels for one row and then waits next to the receiver's lane until it is
 * received or lost.
 */

import { groupBy } from "../../../../base/support/index.ts";
import type { MessageData } from "../../../../output/view/run/index.ts";
import { forgeryLines, lineHeight, type Sheet } from "./sheet.ts";

export type Pixel = readonly [x: number, y: number];

export interface Route {
  readonly message: MessageData;
  /** The direction in which it enters the receiver's lane: 1 is rightwards, -1 leftwards. */
  readonly direction: number;
  readonly points: readonly Pixel[];
}

/** Whether a message is dropped or lost in the step that sends it. */
export const neverLeaves = ({ fate, begin, end }: MessageData): boolean => fate !== "received" && end === begin;

/** A message to self goes out to the right and comes back, or to the left from the last of several lanes. */
function directionOf({ from, to }: MessageData, { lanes }: Sheet): number {
  if (from !== to) return Math.sign(lanes.get(to)! - lanes.get(from)!);
  return lanes.size > 1 && [...lanes.keys()].at(-1) === to ? 1 : -1;
}

/**
 * Assigns an x position (a track) to each waiting message, given the step until which it waits. Overlapping waits get
 * separate tracks, with the shorter one closer to the lane. All messages that are never delivered share the outermost
 * track; otherwise a quorum protocol would fill the diagram with lines.
 */
function tracksOf(waits: ReadonlyMap<MessageData, number>, sheet: Sheet): Map<MessageData, number> {
  const xs = new Map<MessageData, number>();
  const nearest = Math.min(18, sheet.gap * 0.4);
  for (const group of groupBy(waits, ([message]) => `${message.to} ${directionOf(message, sheet)}`).values()) {
    const takenUntil: number[] = [];
    const tracks = group
      .toSorted(([, a], [, b]) => a - b || 0)
      .map(([message, until]) => {
        const free = until === Infinity ? -1 : takenUntil.findIndex((step) => step <= message.begin);
        const track = free < 0 ? takenUntil.length : free;
        if (until !== Infinity) takenUntil[track] = until;
        return { message, track };
      });
    const distance = Math.min(7, (sheet.gap * 0.47 - nearest) / Math.max(1, takenUntil.length));
    for (const { message, track } of tracks)
      xs.set(
        message,
        sheet.lanes.get(message.to)! - directionOf(message, sheet) * Math.round(nearest + track * distance),
      );
  }
  return xs;
}

/**
 * Returns the routes in bundles. Messages of one type that a step sends in one direction are drawn as one line with
 * branches.
 */
export function routesOf(messages: readonly MessageData[], sheet: Sheet): Route[][] {
  const x = (lane: string) => sheet.lanes.get(lane)!;
  const y = (step = Infinity) => sheet.rows[step]?.y ?? sheet.bottom - 6;
  const travels = ({ from, to, begin, end, original }: MessageData) =>
    from !== to && end !== begin && original === undefined;
  const fanOf = (message: MessageData) => `${message.begin} ${message.from} ${directionOf(message, sheet)}`;
  const bundles = [
    ...groupBy(messages, (message) => {
      if (neverLeaves(message)) return `${message.fate} ${fanOf(message)}`;
      return travels(message) ? `${fanOf(message)} ${message.name}` : message;
    }).values(),
  ];
  const fans = groupBy(bundles.map(([first]) => first!).filter(travels), fanOf);

  /** A copy that the network keeps continues on the track of the original message. */
  const sentAs = new Map<MessageData, MessageData>();
  const waits = new Map<MessageData, number>();
  const alone = new Set(bundles.filter((bundle) => bundle.length === 1).flat());
  for (const message of messages) {
    const { from, to, begin, end = Infinity, fate, origin } = message;
    const original = messages[message.original ?? -1];
    const sent = origin === "kept" && original ? (sentAs.get(original) ?? original) : message;
    sentAs.set(message, sent);
    const arrivesNext = end === begin + 1 && fate === "received" && alone.has(message);
    if (!neverLeaves(message) && (original || from === to || (end > begin && !arrivesNext)))
      waits.set(sent, Math.max(end, waits.get(sent) ?? 0));
  }
  const tracks = tracksOf(waits, sheet);

  const lineOf = forgeryLines(messages);

  function pointsOf(message: MessageData, bundle: readonly MessageData[]): Pixel[] {
    const { from, to, begin, end, fate, origin } = message;
    const direction = directionOf(message, sheet);
    const outwards = from === to ? -direction : direction;
    const start: Pixel = [x(from) + outwards * (origin === "forged" ? 12 : 6), y(begin)];
    const tip: Pixel = [x(to) - direction * 6, y(end)];
    if (neverLeaves(message)) return [start, [x(from) + outwards * Math.min(26, sheet.gap * 0.6), y(begin) - 6]];
    const track = tracks.get(sentAs.get(message)!);
    const drop = lineHeight * (lineOf.get(message) ?? 0);
    if (track === undefined && drop > 0)
      return [[start[0], start[1] + drop], [tip[0] - direction * 10, tip[1] + drop], tip];
    if (track === undefined) return [start, tip];
    const rest: Pixel[] = [[track, y(end)], ...(fate === "received" ? [tip] : [])];
    const original = messages[message.original ?? -1];
    if (original && origin === "kept") return [[track, y(original.end ?? begin) - 6], ...rest];
    if (original) return [[tracks.get(original) ?? track, y(begin)], [track, y(begin) + 10], ...rest];
    if (!travels(message)) return [start, [track, y(begin) + (end === begin ? -10 : 10)], ...rest];
    const fan = fans.get(fanOf(message))!;
    const fall = ((y(begin + 1) - y(begin) - 10) * (fan.indexOf(bundle[0]!) + 1)) / fan.length;
    const farthest = Math.max(1, ...bundle.map((other) => Math.abs(tracks.get(other)! - start[0])));
    return [start, [track, y(begin) + (fall * Math.abs(track - start[0])) / farthest], ...rest];
  }

  return bundles.map((bundle) =>
    bundle.map((message) => ({ message, direction: directionOf(message, sheet), points: pointsOf(message, bundle) })),
  );
}
