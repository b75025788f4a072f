/** Words in the diagram. Each has some places where it might stand, and takes the first that is free, or stays away. */
import type { OperationData, RunData } from "../../../view/run/index.ts";
import { type Layout, shortened } from "./layout.ts";
import type { Point, Route } from "./routes.ts";

export interface Word {
  readonly kind: "name" | "by-fault" | "bad";
  readonly text: string;
  /** Its centre. */
  readonly x: number;
  readonly y: number;
  readonly width: number;
  /** With any of these, it is in focus. */
  readonly steps?: readonly (number | undefined)[];
}

export const wordHeight = 13;

const letterWidth = ({ ch }: Layout): number => (ch * 11) / 12;

/** It extends from a point to the right (1), to the left (-1), or to both sides (0). */
function word(kind: Word["kind"], text: string, [x, y]: Point, side: number, layout: Layout): Word {
  const width = text.length * letterWidth(layout) + 6;
  return { kind, text, x: x + (side * width) / 2, y, width };
}

/** With its fields if they fit between two lanes, else the name alone. */
function nameOf(bundle: readonly Route[], layout: Layout): Word[] {
  const { message, direction, points } = bundle[0]!;
  if (message.fate === "dropped" || message.original !== undefined) return [];
  const texts = bundle.every((route) => route.message.text === message.text)
    ? [message.text, message.name]
    : [message.name];
  const steps = [message.begin, ...bundle.map((route) => route.message.end)];
  const named = (text: string, point: Point, side: number) => ({ ...word("name", text, point, side, layout), steps });
  const [startX, startY] = points[0]!;
  const turns = bundle.map((route) => route.points[1]!).sort(([a], [b]) => (a - b) * direction);
  const [endX, endY] = turns.at(-1)!;
  if (message.from === message.to)
    return texts
      .map((text) => named(text, [endX - direction * 2, endY + 4], -direction))
      .filter(({ width }) => width + 48 <= layout.gap);
  const crossed = [...layout.lanes.values()].filter((x) => (x - startX) * (x - endX) < 0);
  const stops = [startX, ...crossed, ...turns.map(([x]) => x)].sort((a, b) => (a - b) * direction);
  const onLine = (x: number): Point => [x, startY + ((endY - startY) * (x - startX)) / (endX - startX)];
  return texts.flatMap((text) =>
    stops.slice(1).flatMap((stop, index) => {
      const middle = (stop + stops[index]!) / 2;
      const play = (Math.abs(stop - stops[index]!) - named(text, [0, 0], 0).width - 16) / 2;
      return play < 0 ? [] : [0, play, -play].map((shift) => named(text, onLine(middle + shift * direction), 0));
    }),
  );
}

/** What the environment did to messages. */
function faultsOf(bundle: readonly Route[], layout: Layout): Word[][] {
  const beside = (text: string, [x, y]: Point, side: number, rise = 0) =>
    [rise, -12, 12]
      .map((dy) => word("by-fault", text, [x + side * 6, y + dy], side, layout))
      .filter(({ width }) => width + 24 <= Math.max(60, layout.gap));
  return bundle.flatMap(({ message: { fate, origin, late }, direction, points }, index) => {
    const [first, last] = [points[0]!, points.at(-1)!];
    if (fate === "dropped") {
      const texts = [`dropped to ${bundle.map(({ message }) => message.to).join(", ")}`, "dropped"];
      return index > 0 ? [] : [texts.flatMap((text) => beside(text, last, Math.sign(last[0] - first[0])))];
    }
    return [
      fate === "lost" ? beside(fate, last, -direction) : [],
      late ? beside("late", points.length > 2 ? points.at(-2)! : last, -direction, -12) : [],
      origin === "doubled" ? beside(origin, [points[1]![0], first[1]], -direction) : [],
    ];
  });
}

function operationOf({ client, text, begin, end, order, fails }: OperationData, layout: Layout): Word[] {
  const x = layout.lanes.get(client)! + 7;
  const room = Math.floor((Math.min(layout.gap - 14, layout.right - x) - 6) / letterWidth(layout));
  if (room < 6) return [];
  const told = shortened(`${fails ? "✗ " : order ? `${order}. ` : ""}${text}`, room);
  return [0, 14].map((dy) => ({
    ...word(fails ? "bad" : "name", told, [x, layout.rows[begin]!.y + dy], 1, layout),
    steps: [begin, end],
  }));
}

function sidesOf(run: RunData, layout: Layout): Word[][] {
  const xs = [...layout.lanes.values()];
  return run.steps.map(({ kind, sides = [] }, step) => {
    if (kind !== "partition" && kind !== "heal") return [];
    const texts = [sides.map((side) => side.join(", ")).join(" | "), kind].filter(Boolean);
    return texts.map((text) => word("by-fault", text, [(xs[0]! + xs.at(-1)!) / 2, layout.rows[step]!.y], 0, layout));
  });
}

export const overlap = (a: Word, b: Word): boolean =>
  Math.abs(a.y - b.y) < wordHeight && Math.abs(a.x - b.x) < (a.width + b.width) / 2;

export function wordsOf(run: RunData, bundles: readonly (readonly Route[])[], layout: Layout): Word[] {
  const toOthers = new Set(
    run.messages.filter(({ from, to }) => from !== to).map(({ begin, name }) => `${begin} ${name}`),
  );
  const isOwnCopy = ({ message: { from, to, begin, name } }: Route) => from === to && toOthers.has(`${begin} ${name}`);
  const wishes = [
    ...sidesOf(run, layout),
    ...bundles.flatMap((bundle) => faultsOf(bundle, layout)),
    ...run.operations.map((operation) => operationOf(operation, layout)),
    ...bundles.filter((bundle) => !bundle.some(isOwnCopy)).map((bundle) => nameOf(bundle, layout)),
  ];
  const bands = new Map<number, Word[]>();
  const bandOf = ({ y }: Word) => Math.floor(y / wordHeight);
  const isFree = (wish: Word) =>
    wish.x - wish.width / 2 >= layout.left &&
    wish.x + wish.width / 2 <= layout.right &&
    [-1, 0, 1].every((near) => !bands.get(bandOf(wish) + near)?.some((other) => overlap(wish, other)));
  for (const places of wishes) {
    const placed = places.find(isFree);
    if (placed) bands.set(bandOf(placed), [...(bands.get(bandOf(placed)) ?? []), placed]);
  }
  return [...bands.values()].flat();
}
