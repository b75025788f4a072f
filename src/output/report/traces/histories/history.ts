/**
 * Words the verdict of a linearizability check. A violation shows the
 * longest linearizable prefix, the order of its last operations, and why no remaining operation can follow.
 */

import { shellQuote } from "../../../../base/options/index.ts";
import { shorten } from "../../../../base/support/index.ts";
import {
  type Anomaly,
  canonical,
  formatDatum,
  type InferredInitialValue,
  type IsolationAnomaly,
  isNilRead,
  isWeakIsolation,
  type Operation,
  type PartitionResult,
  staleReadText,
} from "../../../../traces/histories/index.ts";
import type { Checked } from "../../checks/checked.ts";
import { checkOfWarning } from "../../checks/warnings.ts";
import { omissionFacts, type Verbosity } from "../../summary/facts.ts";
import { type VerdictSummary, verdictSummary } from "../../summary/summary.ts";
import type { Evidence, TextStyle } from "../../summary/text.ts";
import { count, duration, plural } from "../../text/numbers.ts";
import type { Paint } from "../../text/paint.ts";
import { type Line, labelled, table } from "../../text/table.ts";
import { type HistoryReport, historyOutcome } from "./history-outcome.ts";
import { anomalyTitle, isolationTitles } from "./isolation-anomaly.ts";

const maxRowsShown = 12;
const maxStates = 4;

/** Display names for built-in objects whose own names do not read well after "a". */
const titles = new Map([
  ["kv", "key–value store"],
  ["store", "key–value store"],
  ["registers", "set of registers"],
  ["lists", "set of lists"],
  ["leased-lock", "lock with leases"],
]);

export const objectTitle = (object: string): string => titles.get(object) ?? object;

export function summarizeHistory(
  report: HistoryReport,
  checks: readonly Checked[],
  { verbose, again }: Verbosity & { readonly again?: string } = {},
): VerdictSummary {
  const { events, result, seconds, method, limit, isolation, notes = [], failing = [] } = report;
  const { verdict } = historyOutcome(report);
  const sum = (field: "operations" | "pending") => result.partitions.reduce((total, item) => total + item[field], 0);
  const keys = result.partitions.filter((item) => item.key !== undefined).length;
  const partition = result.partitions.find(({ violation }) => violation);
  const hasProgress = verdict === "undecided" && method !== "graph" && !isWeakIsolation(isolation);
  const open = result.partitions.filter((item) => hasProgress && item.outcome === "unfinished");
  const unlocated = isWeakIsolation(isolation)
    ? "no serial order that this level allows explains all reads"
    : `the violation was not located: ${limit}`;
  const operations = `${plural(sum("operations"), "operation")}${keys > 0 ? ` on ${plural(keys, "key")}` : ""}`;
  return verdictSummary([...checks, ...failing.map(checkOfWarning)], {
    headline: historyHeadline(report),
    strength: "sample",
    figures: [
      plural(events, "event"),
      verbose && method === "graph" && "dependency graph",
      verbose && !(method === "graph" && result.configurations === 0) && plural(result.configurations, "configuration"),
      duration(seconds),
    ],
    checked: [
      verdict === "holds" &&
        `the results of ${operations}${sum("pending") > 0 ? `, ${count(sum("pending"))} pending` : ""}`,
    ],
    within: notes,
    leftOut: [
      ...open.slice(0, maxRowsShown).map((item) => `${keyText(item)}${progressText(item)}`),
      open.length > maxRowsShown && `and ${plural(open.length - maxRowsShown, "more key")}`,
      ...omissionFacts(checks, { verbose }),
    ],
    cause: !partition
      ? unlocated
      : partition.anomaly
        ? anomalyTitle(partition.anomaly, partition)
        : anomalyContent(partition, partition.violation!).fails,
    next: [
      hintOf(report),
      result.verdict === "unknown" && !report.isInterrupted && "raise that limit, or check a shorter history",
    ],
    again: verdict === "violated" ? again : undefined,
  });
}

export function historyHeadline(report: HistoryReport): string {
  const { path, cutAt, isolation } = report;
  const level = isolation && isolationTitles[isolation];
  const object = `as a ${objectTitle(report.object)}`;
  const outcome = historyOutcome(report);
  if (outcome.verdict === "holds")
    return report.failing?.length
      ? `${path} is not fully checked ${object}`
      : `${path} ${level ? `satisfies ${level}` : `is linearizable ${object}`} in this one run`;
  if (outcome.verdict === "violated")
    return `${cutAt === undefined ? path : `${path} before line ${cutAt}`} ${level ? `violates ${level}` : `is not linearizable ${object}`}`;
  return `the check of ${path} ${level ? `for ${level}` : object} is inconclusive: ${outcome.reason}`;
}

export function historyEvidence({ result }: HistoryReport, { paint, width }: TextStyle): Evidence {
  const partition = result.partitions.find((item) => item.violation);
  if (partition?.anomaly) return { details: anomalyLines(partition, partition.anomaly, paint, width) };
  return { details: partition?.violation ? violationLines(partition, partition.violation, paint, width) : [] };
}

export function hintOf({ firstValue, result, object }: HistoryReport): string | undefined {
  if (firstValue) return initialValueHint(firstValue);
  const operation = result.partitions.find((item) => item.violation)?.violation?.operation;
  if (object === "registers" && result.partitions.some(({ anomaly }) => anomaly?.name === "unwritten value"))
    return "if the registers start with this value, set it with --initial";
  if (object === "lock" && operation && ["release", "unlock"].includes(operation.call.name))
    return "only the holder may release a `lock`. If any client may release it, as in Knossos, use --object mutex";
  if (!operation?.isJepsen || !isNilRead(operation)) return undefined;
  return "a read of nil is taken to mean that there was no value. If nil means that the value is unknown, as in Knossos, use --ignore-nil-reads";
}

/** The hint for a history in which every first read returns a value that was never written. */
function initialValueHint({ value, explains }: InferredInitialValue): string {
  const text = canonical(value);
  const option = `--initial ${shellQuote(text)}`;
  const outcome = {
    true: "the history is linearizable",
    false: "there is still a violation",
    undefined: "the history may be linearizable",
  }[`${explains}`];
  return `every first read returns ${text}, which no client wrote. With ${option}, ${outcome}`;
}

const keyText = ({ key }: PartitionResult): string => (key === undefined ? "" : `key ${formatDatum(key)}: `);

const progressText = ({ reached, ends }: PartitionResult): string =>
  `${count(reached)} of ${plural(ends, "response")} linearized so far`;

/** Formats the line range of an operation: `9–14`, or `9–` if it never completed. */
export const linesText = ({ firstLine, lastLine, outcome, isInterval }: Operation): string =>
  isInterval ? String(firstLine) : `${firstLine}–${outcome === "pending" || lastLine === undefined ? "" : lastLine}`;

/** Shortens the description of an operation by eliding its middle. */
const shortenOperation = (text: string): string => shorten(text, 44, 15);

export function anomalyContent(
  partition: PartitionResult,
  { operation, text, order, states, unplaced, exact, stale }: Anomaly,
) {
  const key = partition.key === undefined ? "" : ` on key ${formatDatum(partition.key)}`;
  const before =
    order.length === 0
      ? ", no operation needs to have taken effect"
      : `, ${plural(order.length, "operation")} can be linearized, in this order:`;
  return {
    fails: `${shortenOperation(text)} by client ${operation.client}${key}, lines ${linesText(operation)}, cannot be linearized`,
    stale: staleReadText(
      { stale, order },
      (one) => `${shortenOperation(one.text)} by client ${one.operation.client} (lines ${linesText(one.operation)})`,
    ),
    prefix: `before its response at line ${operation.lastLine}${before}`,
    note: exact
      ? undefined
      : "the history is not linearizable, but the search could not determine whether a longer prefix is",
    or:
      states.length > 1 ? `other orders end in different states: ${states.slice(1, maxStates).join("; ")}` : undefined,
    open: "none of these operations can come next:",
    hindered: unplaced.slice(0, maxRowsShown).map(({ reasons, ...item }) => ({
      ...item,
      reasons:
        reasons.length > 0
          ? reasons.slice(0, maxStates)
          : ["it can come next, but the remaining operations cannot follow it"],
    })),
  };
}

function anomalyLines(
  partition: PartitionResult,
  anomaly: IsolationAnomaly,
  paint: Paint,
  width: number,
): readonly string[] {
  const faint = (cell: string) => ({ pieces: [cell], paint: paint.faint });
  const strong = (cell: string) => ({ pieces: [cell], paint: paint.strong });
  const transactions = anomaly.transactions.map(
    ({ name, operation, text }): Line => [
      strong(name),
      { pieces: [operation.client] },
      faint(linesText(operation)),
      { pieces: [text] },
    ],
  );
  const edges = anomaly.cycle.map(
    ({ from, to, kind, reason }): Line => [strong(`${from} → ${to}`), faint(kind), { pieces: [reason] }],
  );
  return [
    ...labelled("fails", anomalyTitle(anomaly, partition), width, paint.strong),
    ...table([["#", "client", "lines", "transaction"].map(faint), ...transactions], width, "    "),
    ...(anomaly.reason
      ? labelled("why", anomaly.reason, width, paint.strong)
      : [
          ...labelled("cycle", "each transaction must precede the next:", width, paint.strong),
          ...table(edges, width, "    "),
        ]),
  ];
}

/** Selects indices of the linearized operations: the last `count`, and those that wrote and overwrote a stale value. */
export const shownPlaces = ({ order, stale }: Anomaly, count: number): readonly number[] =>
  [...order.keys()].filter((at) => at >= order.length - count || at === stale?.write || at === stale?.overwrite);

function violationLines(
  partition: PartitionResult,
  violation: Anomaly,
  paint: Paint,
  width: number,
): readonly string[] {
  const { operation, order, unplaced } = violation;
  const label = (name: string, words?: string) => (words ? labelled(name, words, width, paint.strong) : []);
  const { fails, stale, prefix, note, or, open, hindered } = anomalyContent(partition, violation);
  const lines = [...label("fails", fails), ...label("stale", stale), ...label("prefix", prefix)];
  const faint = (cell: string) => ({ pieces: [cell], paint: paint.faint });
  if (order.length > 0) {
    const shown = shownPlaces(violation, maxRowsShown);
    const hidden = order.length - shown.length;
    const rows: Line[] = [[faint("#"), faint("client"), faint("operation"), faint("lines"), faint("afterwards")]];
    for (const [at, place] of shown.entries()) {
      const placed = order[place]!;
      if (at > 0 && place > shown[at - 1]! + 1) rows.push(["…", "", "", "", ""].map(faint));
      rows.push([
        faint(String(place + 1)),
        { pieces: [placed.operation.client] },
        { pieces: [shortenOperation(placed.text)], paint: paint.strong },
        faint(linesText(placed.operation)),
        { pieces: [placed.state] },
      ]);
    }
    lines.push(...table(rows, width, "    "));
    if (hidden > 0) lines.push(`    ${paint.faint(`(${plural(hidden, "earlier operation")} not shown)`)}`);
  }
  lines.push(...label("note", note), ...label("or", or), ...label("open", open));
  const rows = hindered.map(
    (item): Line => [
      { pieces: [item.operation.client] },
      { pieces: [shortenOperation(item.text)], paint: item.operation === operation ? paint.bad : paint.strong },
      faint(linesText(item.operation)),
      { pieces: item.reasons, stacked: true },
    ],
  );
  const header = [faint("client"), faint("operation"), faint("lines"), faint("why not")];
  lines.push(...table([header, ...rows], width, "    "));
  const more = unplaced.length - maxRowsShown;
  if (more > 0) lines.push(`    ${paint.faint(`and ${plural(more, "more operation")}`)}`);
  return lines;
}
