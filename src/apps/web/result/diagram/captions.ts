/**
 * Places the text labels of the sequence diagram. Each label has several candidate positions and takes the first free
 * one; if none is free, it is omitted.
 */
import { shorten } from "../../../../base/support/index.ts";
import type { OperationData, RunData } from "../../../../output/view/run/index.ts";
import { neverLeaves, type Pixel, type Route } from "./routes.ts";
import type { Sheet } from "./sheet.ts";

export interface Caption {
  readonly kind: "name" | "by-fault" | "bad";
  readonly text: string;
  /** The centre of the label. */
  readonly x: number;
  readonly y: number;
  readonly width: number;
  /** It is highlighted when one of these steps is selected. */
  readonly steps?: readonly (number | undefined)[];
}

export const captionHeight = 13;

const letterWidth = ({ ch }: Sheet): number => (ch * 11) / 12;

/**
 * Creates a label that extends from a point to the right (`side` 1), to the left (-1), or equally to both sides (0).
 */
export function caption(kind: Caption["kind"], text: string, [x, y]: Pixel, side: number, sheet: Sheet): Caption {
  const width = text.length * letterWidth(sheet) + 6;
  return { kind, text, x: x + (side * width) / 2, y, width };
}

/**
 * Returns the candidate labels for a message, in order of preference: with its fields between two lanes, the name alone
 * between two lanes, and the name across lanes.
 */
function nameOf(bundle: readonly Route[], sheet: Sheet): Caption[] {
  const { message, direction, points } = bundle[0]!;
  if (neverLeaves(message) || message.original !== undefined) return [];
  const texts = bundle.every((course) => course.message.text === message.text)
    ? [message.text, message.name]
    : [message.name];
  const steps = [message.begin, ...bundle.map((course) => course.message.end)];
  const named = (text: string, point: Pixel, side: number) => ({ ...caption("name", text, point, side, sheet), steps });
  const [startX, startY] = points[0]!;
  const turns = bundle.map((course) => course.points[1]!).sort(([a], [b]) => (a - b) * direction);
  const [endX, endY] = turns.at(-1)!;
  if (message.from === message.to)
    return texts
      .map((text) => named(text, [endX - direction * 2, endY + 4], -direction))
      .filter(({ width }) => width + 48 <= sheet.gap);
  const crossed = [...sheet.lanes.values()].filter((x) => (x - startX) * (x - endX) < 0);
  const stops = [startX, ...crossed, ...turns.map(([x]) => x)].sort((a, b) => (a - b) * direction);
  const onLine = (x: number): Pixel => [x, startY + ((endY - startY) * (x - startX)) / (endX - startX)];
  const between = (text: string, from: number, to: number) => {
    const slack = (Math.abs(to - from) - named(text, [0, 0], 0).width - 16) / 2;
    return slack < 0
      ? []
      : [0, slack, -slack].map((shift) => named(text, onLine((from + to) / 2 + shift * direction), 0));
  };
  // A steep line stays visible around a name that is wider than it. A forgery is named nowhere else in its row.
  const mayOverhang = message.origin === "forged" || endY - startY >= 3 * captionHeight;
  const centred = named(message.name, onLine((startX + endX) / 2), 0);
  return [
    ...texts.flatMap((text) => stops.slice(1).flatMap((stop, index) => between(text, stops[index]!, stop))),
    ...turns.flatMap(([x]) => between(message.name, startX, x)),
    ...(mayOverhang && centred.width <= sheet.gap ? [centred] : []),
  ];
}

/** Returns the candidate labels for message faults. */
function faultsOf(bundle: readonly Route[], sheet: Sheet): Caption[][] {
  const beside = (text: string, [x, y]: Pixel, side: number, rise = 0) =>
    [rise, -12, 12]
      .map((dy) => caption("by-fault", text, [x + side * 6, y + dy], side, sheet))
      .filter(({ width }) => width + 24 <= Math.max(60, sheet.gap));
  return bundle.flatMap(({ message, direction, points }, index) => {
    const { fate, origin, late } = message;
    const [first, last] = [points[0]!, points.at(-1)!];
    if (neverLeaves(message)) {
      const texts = [`${fate} to ${bundle.map(({ message }) => message.to).join(", ")}`, fate];
      return index > 0 ? [] : [texts.flatMap((text) => beside(text, last, Math.sign(last[0] - first[0])))];
    }
    return [
      fate === "lost" ? beside(fate, last, -direction) : [],
      late ? beside("late", points.length > 2 ? points.at(-2)! : last, -direction, -12) : [],
      origin === "doubled" ? beside(origin, [points[1]![0], first[1]], -direction) : [],
    ];
  });
}

function operationOf({ client, text, begin, end, order, fails }: OperationData, sheet: Sheet): Caption[] {
  const x = sheet.lanes.get(client)! + 7;
  const maxCharacters = Math.floor((Math.min(sheet.gap - 14, sheet.right - x) - 6) / letterWidth(sheet));
  if (maxCharacters < 6) return [];
  const label = shorten(`${fails ? "✗ " : order ? `${order}. ` : ""}${text}`, maxCharacters);
  return [0, 14].map((dy) => ({
    ...caption(fails ? "bad" : "name", label, [x, sheet.rows[begin]!.y + dy], 1, sheet),
    steps: [begin, end],
  }));
}

/** Labels a Byzantine lane at both ends, since a long run opens at its last step. */
const byzantineLabels = (lane: string, sheet: Sheet): Caption[][] =>
  [sheet.rows[0]!.y, sheet.bottom - 10].map((y) =>
    [0, 1, -1].map((side) => caption("by-fault", "Byzantine", [sheet.lanes.get(lane)! - side * 12, y], side, sheet)),
  );

function sidesOf(run: RunData, sheet: Sheet): Caption[][] {
  const xs = [...sheet.lanes.values()];
  return run.steps.map(({ kind, sides = [] }, step) => {
    if (kind !== "partition" && kind !== "heal") return [];
    const texts = [sides.map((side) => side.join(", ")).join(" | "), kind].filter(Boolean);
    return texts.map((text) => caption("by-fault", text, [(xs[0]! + xs.at(-1)!) / 2, sheet.rows[step]!.y], 0, sheet));
  });
}

export const overlap = (a: Caption, b: Caption): boolean =>
  Math.abs(a.y - b.y) < captionHeight && Math.abs(a.x - b.x) < (a.width + b.width) / 2;

export function captionsOf(run: RunData, bundles: readonly (readonly Route[])[], sheet: Sheet): Caption[] {
  const toOthers = new Set(
    run.messages.filter(({ from, to }) => from !== to).map(({ begin, name }) => `${begin} ${name}`),
  );
  const isOwnCopy = ({ message: { from, to, begin, name } }: Route) => from === to && toOthers.has(`${begin} ${name}`);
  // Forgeries are labelled first, or the name of a line that crosses one would seem to be its own.
  const rank = ([first]: readonly Route[]) => (first!.message.origin === "forged" ? 0 : 1);
  const candidateLists = [
    ...(run.byzantine ?? []).flatMap((name) => byzantineLabels(name, sheet)),
    ...sidesOf(run, sheet),
    ...bundles.flatMap((bundle) => faultsOf(bundle, sheet)),
    ...run.operations.filter(({ kind }) => !kind).map((operation) => operationOf(operation, sheet)),
    ...bundles
      .filter((bundle) => !bundle.some(isOwnCopy))
      .sort((a, b) => rank(a) - rank(b))
      .map((bundle) => nameOf(bundle, sheet)),
  ];
  const bands = new Map<number, Caption[]>();
  const bandOf = ({ y }: Caption) => Math.floor(y / captionHeight);
  const isFree = (candidate: Caption) =>
    candidate.x - candidate.width / 2 >= sheet.left &&
    candidate.x + candidate.width / 2 <= sheet.right &&
    [-1, 0, 1].every((near) => !bands.get(bandOf(candidate) + near)?.some((other) => overlap(candidate, other)));
  for (const candidates of candidateLists) {
    const placed = candidates.find(isFree);
    if (placed) bands.set(bandOf(placed), [...(bands.get(bandOf(placed)) ?? []), placed]);
  }
  return [...bands.values()].flat();
}
