/**
 * Draws a history as an SVG timeline: one row per client, one bar per operation from invocation to response, and a line
 * through the linearization points that were found. For a violation, it draws the operations around the failure: those
 * that were linearized, the one that could not be, and those still in progress. The colours work on light and dark
 * backgrounds, and colour is never the only indication.
 */
import { shorten } from "../../../../base/support/index.ts";
import {
  formatDatum,
  isWeakIsolation,
  type Operation,
  type PartitionResult,
} from "../../../../traces/histories/index.ts";
import { omissionFacts } from "../../summary/facts.ts";
import { escapeXml } from "../../text/escape.ts";
import { wrap } from "../../text/width.ts";
import { historyHeadline, linesText, objectTitle, shownPlaces } from "./history.ts";
import { type HistoryReport, historyOmissions, historyVerdict } from "./history-outcome.ts";
import { anomalyReasons, anomalyTitle } from "./isolation-anomaly.ts";

/** The maximum number of operations drawn per object: the last ones before a violation, or otherwise the first ones. */
const maxDrawn = 40;
const maxLabelLength = 26;
export const maxSections = 12;

const rowHeight = 44;
const barHeight = 26;
const nameWidth = 110;
const margin = 16;
const unit = 34;
const fontSize = 12;

type Role = "placed" | "failed" | "open" | "outside";

interface Bar {
  readonly operation: Operation;
  readonly text: string;
  readonly role: Role;
  /** The 0-based index in the linearization order. */
  readonly place?: number;
}

interface Section {
  readonly title: string;
  readonly bars: readonly Bar[];
  readonly note: string;
}

export function historyTimeline(report: HistoryReport): string {
  const { path, object, result } = report;
  const violated = result.partitions.find((item) => item.violation);
  const chosen = violated ? [violated] : result.partitions.slice(0, maxSections);
  const hasPoints = !isWeakIsolation(report.isolation) && !violated?.anomaly;
  const parts: string[] = [];
  let top = margin + 44;
  let width = 640;
  for (const partition of chosen) {
    const drawn = drawSection(sectionOf(partition), top, hasPoints);
    parts.push(drawn.text);
    top += drawn.height;
    width = Math.max(width, drawn.width);
  }
  const remarks = omissionFacts(historyOmissions(report)).flatMap((fact) => wrap(`left out: ${fact}`, 80));
  for (const reason of [...(violated?.anomaly ? anomalyReasons(violated.anomaly) : []), ...remarks]) {
    parts.push(`<text x="${margin}" y="${top}">${escapeXml(reason)}</text>`);
    top += 1.5 * fontSize;
    width = Math.max(width, Math.ceil(2 * margin + reason.length * fontSize * 0.58));
  }
  const verdict = {
    linearizable: "is linearizable",
    violated: "is not linearizable",
    unknown: "was not shown to be linearizable",
  };
  const title = report.isolation
    ? historyHeadline(report)
    : `${path} ${verdict[historyVerdict(report)]} as a ${objectTitle(object)}`;
  const left = result.partitions.length - chosen.length;
  const more = violated || left === 0 ? "" : ` (${left} more keys are not drawn)`;
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${top + legendHeight}" viewBox="0 0 ${width} ${top + legendHeight}" font-family="system-ui, sans-serif" font-size="${fontSize}" role="img">`,
    `<title>${escapeXml(title)}</title>`,
    style,
    `<rect class="ground" width="${width}" height="${top + legendHeight}"/>`,
    `<text class="title" x="${margin}" y="${margin + 14}">${escapeXml(title + more)}</text>`,
    ...parts,
    ...(hasPoints ? [legend(top, violated !== undefined)] : []),
    "</svg>",
    "",
  ].join("\n");
}

const style = `<style>
.ground { fill: #ffffff } text { fill: #1f2937 } .title { font-size: 16px; font-weight: 600 } .faint { fill: #6b7280 }
.row { stroke: #e5e7eb } .bar { stroke-width: 1.5; rx: 4px } .placed { fill: #dbeafe; stroke: #2563eb } .open { fill: #fef3c7; stroke: #b45309; stroke-dasharray: 5 3 }
.failed { fill: #fee2e2; stroke: #dc2626; stroke-width: 2.5 } .outside { fill: #f3f4f6; stroke: #9ca3af } .order { fill: none; stroke: #2563eb; stroke-opacity: 0.45; stroke-width: 1.5 }
.dot { fill: #2563eb } .number { fill: #2563eb; font-size: 10px } .limit { stroke: #dc2626; stroke-dasharray: 3 3 }
@media (prefers-color-scheme: dark) { .ground { fill: #111827 } text { fill: #e5e7eb } .faint { fill: #9ca3af } .row { stroke: #374151 } .placed { fill: #1e3a8a } .open { fill: #78350f } .failed { fill: #7f1d1d } .outside { fill: #374151 } .dot, .number { fill: #93c5fd } .order { stroke: #93c5fd } }
</style>`;

/** Selects the operations to draw for one object. */
export function sectionOf(partition: PartitionResult): Section {
  const { violation, order, key, anomaly } = partition;
  if (anomaly) {
    const bars = anomaly.transactions.map(
      ({ name, operation, text }): Bar => ({
        operation,
        text: `${name}: ${text}`,
        role: operation === violation?.operation ? "failed" : "outside",
      }),
    );
    return { title: anomalyTitle(anomaly, partition), bars, note: "" };
  }
  const name = key === undefined ? "" : `key ${formatDatum(key)}`;
  if (!violation) {
    const bars = order
      .slice(0, maxDrawn)
      .map((operation, place): Bar => ({ operation, text: partition.texts[place] ?? "", role: "placed", place }));
    const left = order.length - bars.length;
    return { title: name, bars, note: left > 0 ? `${left} later operations are not drawn` : "" };
  }
  const placed = violation.order.map(
    (item, place): Bar => ({ operation: item.operation, text: item.text, role: "placed", place }),
  );
  const open = violation.unplaced.map(
    ({ operation, text }): Bar => ({ operation, text, role: operation === violation.operation ? "failed" : "open" }),
  );
  const shownOpen = open.slice(0, maxDrawn / 2);
  const shownPlaced = shownPlaces(violation, maxDrawn - shownOpen.length).map((place) => placed[place]!);
  const left = placed.length - shownPlaced.length;
  const note = left > 0 ? `${left} earlier operations are not drawn` : "";
  return { title: name, bars: [...shownPlaced, ...shownOpen], note };
}

/** Draws one object. The time axis only orders invocations and responses; distances along it have no meaning. */
function drawSection(
  section: Section,
  top: number,
  hasPoints: boolean,
): { readonly text: string; readonly height: number; readonly width: number } {
  const { bars } = section;
  const instants = [...new Set(bars.flatMap(({ operation }) => [operation.begin, operation.end]))]
    .filter((time) => Number.isFinite(time))
    .sort((a, b) => a - b);
  const positions = layOutInstants(bars, instants);
  const end = (positions.get(instants.at(-1) ?? 0) ?? 0) + unit;
  const x = (time: number): number => nameWidth + margin + (positions.get(time) ?? end);
  const clients = [...new Set(bars.map(({ operation }) => operation.client))].sort(byNumberThenName);
  const first = top + (section.title === "" ? 0 : 22);
  const y = (client: string): number => first + clients.indexOf(client) * rowHeight;
  const right = nameWidth + margin + end + margin;
  const lines: string[] = [];
  if (section.title !== "")
    lines.push(`<text x="${margin}" y="${top + 10}" font-weight="600">${escapeXml(section.title)}</text>`);
  for (const client of clients) {
    const middle = y(client) + rowHeight / 2;
    lines.push(`<line class="row" x1="${nameWidth}" x2="${right - margin}" y1="${middle}" y2="${middle}"/>`);
    lines.push(`<text x="${margin}" y="${middle + 4}">${escapeXml(fitted(client, nameWidth - margin))}</text>`);
  }
  const failed = bars.find((bar) => bar.role === "failed");
  const bottom = first + clients.length * rowHeight;
  if (failed) {
    const at = x(failed.operation.end);
    lines.push(`<line class="limit" x1="${at}" x2="${at}" y1="${first}" y2="${bottom}"/>`);
  }
  for (const bar of bars) lines.push(drawBar(bar, x, y(bar.operation.client)));
  if (hasPoints) lines.push(drawOrder(bars, instants, x, y));
  if (section.note !== "")
    lines.push(`<text class="faint" x="${margin}" y="${bottom + 14}">${escapeXml(section.note)}</text>`);
  return { text: lines.join("\n"), height: bottom - top + 26, width: right };
}

/**
 * Assigns each instant an x offset, far enough to the right that the labels of operations ending there fit in their
 * bars.
 */
function layOutInstants(bars: readonly Bar[], instants: readonly number[]): ReadonlyMap<number, number> {
  const offsets = new Map<number, number>();
  let at = 0;
  for (const instant of instants) {
    at += unit;
    for (const { operation, text } of bars) {
      if (operation.end !== instant) continue;
      at = Math.max(at, Math.round((offsets.get(operation.begin) ?? 0) + textWidth(text)));
    }
    offsets.set(instant, at);
  }
  return offsets;
}

/** Shortens a long label in the middle, because similar values often differ only at the end. */
const shortenLabel = (text: string): string => shorten(text, maxLabelLength, 9);
const textWidth = (text: string): number => shortenLabel(text).length * fontSize * 0.58 + 22;

function drawBar({ operation, text, role, place }: Bar, x: (time: number) => number, rowTop: number): string {
  const left = x(operation.begin);
  const right = x(operation.end);
  const top = rowTop + (rowHeight - barHeight) / 2;
  const pending = Number.isFinite(operation.end) ? "" : ", no response";
  const about = `${text} by ${operation.client}, lines ${linesText(operation)}${pending}${place === undefined ? "" : `, position ${place + 1} in the linearization`}`;
  const mark = role === "failed" ? "✗ " : "";
  const words = fitted(mark + shortenLabel(text) + (pending === "" ? "" : " …"), right - left - 8);
  return `<g><title>${escapeXml(about)}</title><rect class="bar ${role}" x="${left}" y="${top}" width="${right - left}" height="${barHeight}"/><text x="${left + 6}" y="${top + 17}">${escapeXml(words)}</text></g>`;
}

/**
 * Draws a linearization point for each linearized operation, between its invocation and response, and after all earlier
 * points.
 */
function drawOrder(
  bars: readonly Bar[],
  instants: readonly number[],
  x: (time: number) => number,
  y: (client: string) => number,
): string {
  // Group the points by the latest invocation so far. Each group is spread between that instant and the next.
  const groups = new Map<number, Bar[]>();
  let instant = Number.NEGATIVE_INFINITY;
  for (const bar of bars.filter((item) => item.place !== undefined)) {
    instant = Math.max(instant, bar.operation.begin);
    groups.set(instant, [...(groups.get(instant) ?? []), bar]);
  }
  const points = [...groups].flatMap(([time, group]) => {
    const from = x(time);
    const to = x(instants[instants.indexOf(time) + 1] ?? Number.POSITIVE_INFINITY);
    return group.map(({ operation, place }, at) => ({
      x: Math.round(from + ((at + 1) * (to - from)) / (group.length + 1)),
      y: y(operation.client) + (rowHeight - barHeight) / 2,
      number: (place ?? 0) + 1,
    }));
  });
  const path = points.map((point) => `${point.x},${point.y}`).join(" ");
  const dots = points.map(
    (point) =>
      `<circle class="dot" cx="${point.x}" cy="${point.y}" r="3"/><text class="number" x="${point.x + 4}" y="${point.y - 3}">${point.number}</text>`,
  );
  return [`<polyline class="order" points="${path}"/>`, ...dots].join("\n");
}

const legendHeight = 40;

function legend(top: number, violated: boolean): string {
  const entries: readonly (readonly [Role, string])[] = violated
    ? [
        ["placed", "linearized, with its position"],
        ["failed", "✗ cannot be linearized"],
        ["open", "in progress, not linearized"],
      ]
    : [["placed", "linearized, with its position"]];
  let at = margin;
  return entries
    .map(([role, text]) => {
      const entry = `<rect class="bar ${role}" x="${at}" y="${top + 8}" width="22" height="14"/><text class="faint" x="${at + 28}" y="${top + 20}">${text}</text>`;
      at += 44 + text.length * 7;
      return entry;
    })
    .join("\n");
}

const fitted = (text: string, width: number): string => shorten(text, Math.floor(width / (fontSize * 0.58)));

const byNumberThenName = (a: string, b: string): number => a.localeCompare(b, "en", { numeric: true });
