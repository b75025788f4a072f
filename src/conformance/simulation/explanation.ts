/** Formats the explanation of a violation in a simulated run: the last events on which it causally depends. */

import { shorten } from "../../base/support/index.ts";
import { staleReadText } from "../../traces/histories/index.ts";
import {
  canonicalText,
  isRecord,
  type Outgoing,
  serviceEventText,
  type TypedData,
  withoutAdapterFields,
} from "../protocol/runtime/index.ts";
import type { EventLog, RunEvent } from "./event-log.ts";
import type { RuleViolation } from "./invariant-checker.ts";
import type { RunPlan } from "./run-plan.ts";
import type { SimulatedRun, SimulationConfig } from "./run-types.ts";

export interface RunRow {
  /** The virtual time in milliseconds. */
  readonly at: number;
  readonly who: string;
  readonly what: string;
  readonly changes: readonly string[];
  readonly sent: readonly string[];
}

export interface RunExplanation {
  readonly violation: RuleViolation;
  readonly rows: readonly RunRow[];
  /** The number of events before the first row. */
  readonly earlier: number;
  /** The ingredients that the violation needed, such as `1 crash` and `2 clients`. */
  readonly needed: readonly string[];
  /** For a linearizability violation, why the failing operation's result is impossible. */
  readonly reasons: readonly string[];
  /** The event log and config, for diagrams. It is a function so that it is omitted from JSON. */
  readonly details: () => { readonly eventLog: EventLog; readonly config: SimulationConfig };
}

const maxRows = 18;
const maxValueLength = 60;

export function explainRun(
  { violation, eventLog, history }: SimulatedRun,
  plan: RunPlan,
  config: SimulationConfig,
): RunExplanation {
  const rows = eventLog.causalPast(violation!.about, maxRows);
  const anomaly = history?.result.partitions.find((partition) => partition.violation)?.violation;
  const failing = anomaly?.unplaced.find(({ operation }) => operation === anomaly.operation);
  const stale = anomaly && staleReadText(anomaly, ({ text, operation }) => `${text} by ${operation.client}`);
  return {
    violation: violation!,
    rows: rows.map(runRow),
    earlier: (rows[0]?.number ?? 1) - 1,
    needed: neededFor(plan),
    reasons: [...(failing?.reasons ?? []), ...(stale ? [stale] : [])],
    details: () => ({ eventLog, config }),
  };
}

function neededFor({
  faults,
  loss,
  duplication,
  replay,
  reordering,
  clients,
  changes,
  liars = {},
  drift,
}: RunPlan): readonly string[] {
  const names = {
    crash: ["crash", "crashes"],
    partition: ["partition", "partitions"],
    pause: ["pause", "pauses"],
    disconnect: ["connection reset", "connection resets"],
  };
  const faultCounts = Object.entries(names).flatMap(([kind, [one, several]]) => {
    const count = faults.filter((fault) => fault.kind === kind).length;
    return count === 0 ? [] : [`${count} ${count === 1 ? one : several}`];
  });
  return [
    ...Object.keys(liars).map((name) => `Byzantine behaviour of ${name}`),
    ...faultCounts,
    ...(changes ? [changes === 1 ? "1 membership change" : `${changes} membership changes`] : []),
    ...(drift ? ["slow clocks"] : []),
    ...(loss > 0 ? ["lost messages"] : []),
    ...(duplication > 0 ? ["duplicated messages"] : []),
    ...(replay ? ["replayed messages"] : []),
    ...(reordering ? ["reordered messages"] : []),
    ...(clients > 1 ? [`${clients} clients`] : []),
  ];
}

export function runRow({ at, who, what, sent, isInterrupted }: RunEvent): RunRow {
  const row = { at, who, sent: arrowsOf(sent), changes: [] };
  if (what.kind === "fault")
    return { ...row, what: { crash: "crashes", pause: "pauses", resume: "resumes" }[what.fault] };
  if (what.kind === "client") {
    const { operation, call, result } = what.line;
    const texts = {
      invoke: `invokes ${call === undefined ? "" : callText(call)}`,
      ok: `gets the result ${short(result)}`,
      fail: "is refused",
      info: "gives up; the outcome is unknown",
    };
    return { ...row, what: texts[operation] };
  }
  const { input, before, after } = what.call;
  const { type, from } = input;
  const text = typedText(input);
  const isOwn = from === who;
  const description =
    type === "start" && isOwn
      ? "starts"
      : type === "restart" && isOwn
        ? "restarts"
        : what.isMessage
          ? `receives ${what.isForged ? "forged " : ""}${text} from ${from}`
          : isOwn
            ? (serviceEventText(input, true) ?? `timer ${text}`)
            : from === undefined
              ? text
              : `${text} from ${from}`;
  const changes = [
    ...(type === "restart" && isOwn ? [`recovered state: ${short(withoutAdapterFields(before))}`] : []),
    ...changesOf(withoutAdapterFields(before), withoutAdapterFields(after)),
  ];
  return { ...row, what: isInterrupted ? `${description}, and crashes mid-step` : description, changes };
}

/** Formats a message or input, such as `Vote { term: 1 }`. */
export function typedText({ type, from: _sender, ...given }: TypedData): string {
  const fields = withoutAdapterFields(given);
  return `${type}${Object.keys(fields).length === 0 ? "" : ` ${short(fields)}`}`;
}

/** Formats an operation, such as `write x 1` or, with its result, `read x → 1`. */
export const operationText = (call: unknown, result?: unknown): string =>
  result === undefined ? callText(call) : `${callText(call)} → ${short(result)}`;

/** Formats a node's in-memory state, field by field. */
export const memoryValues = (memory: unknown): readonly { readonly name: string; readonly value: string }[] =>
  Object.entries(isRecord(memory) ? withoutAdapterFields(memory) : { memory }).map(([name, value]) => ({
    name,
    value: short(value, 4 * maxValueLength),
  }));

function callText(call: unknown): string {
  if (!isRecord(call)) return short(call);
  const { kind, ...fields } = call;
  return [String(kind), ...Object.values(fields).map((field) => short(field))].join(" ");
}

function changesOf(before: unknown, after: unknown): readonly string[] {
  if (!isRecord(before) || !isRecord(after)) {
    const [old, now] = [short(before), short(after)];
    return old === now ? [] : [`${old} → ${now}`];
  }
  return Object.keys({ ...before, ...after }).flatMap((name) => {
    if (before[name] === after[name]) return [];
    const [old, now] = [short(before[name]), short(after[name])];
    return old === now ? [] : [`${name}: ${old} → ${now}`];
  });
}

/** Formats sent messages, with one arrow for all recipients of the same message. */
function arrowsOf(sent: readonly Outgoing[]): readonly string[] {
  const receivers = new Map<string, string[]>();
  for (const { to, message } of sent) {
    const text = typedText(message);
    receivers.set(text, [...(receivers.get(text) ?? []), to]);
  }
  return [...receivers].map(([text, names]) => `${text} → ${names.join(", ")}`);
}

/** Formats an implementation value, eliding the middle of long ones. */
function short(data: unknown, maxLength = maxValueLength): string {
  const text = canonicalText(data, "a value").replace(/"([\w.-]+)"/g, "$1");
  return shorten(text, maxLength, 15);
}
