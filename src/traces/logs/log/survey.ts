/**
 * The survey is the first pass over a log: it checks that the log is complete and consistent, and summarizes its
 * contents. All errors in the log itself are found here, so the search can rely on the order of its input. It stores
 * sequence numbers rather than lines, because a log may not fit in memory.
 */
import type { EventLine, FaultLine, HeaderLine, Json, MessageView, Variables } from "../../../base/log/index.ts";
import { type ByteSource, type InputSummary, Ledger, skipReasons } from "../../input/index.ts";
import { extentOf } from "./extents.ts";
import { layoutOf, type Marker, type Part } from "./layout.ts";
import type { LogErrors } from "./log-errors.ts";
import { type LogEntry, type ParsedLine, readLog } from "./parse-line.ts";
import { RangeSet } from "./range-set.ts";
import { type StrayField, StrayFields } from "./stray-fields.ts";
import { TimeCheck } from "./time-check.ts";
import { type Unchecked, UncheckedData } from "./unchecked-data.ts";
import { unusedFieldsOfEvent, unusedFieldsOfFault } from "./unused-fields.ts";

interface NodeSurvey {
  /** The sequence numbers of the events that were read. */
  readonly events: RangeSet;
  /** The node's faults and gaps, in the order of the file. */
  readonly markers: Marker[];
  /** Its events, faults and gaps, in the order in which they happened. */
  parts: readonly Part[];
  /** The greatest sequence number of an event or a gap. */
  last: number;
  /** The greatest sequence number of an event that is ordered by time. */
  lastTimed: number;
  /** For each action name, the sequence number of the node's last such event. The key `null` is for unnamed events. */
  readonly lastOf: Map<string | null, number>;
  /** For each type of input, a sample of each field of its `args`. */
  readonly inputs: Map<string, Variables>;
  /** Whether the node has an open-ended gap. */
  openGap: boolean;
}

export interface Survey {
  readonly header: HeaderLine;
  readonly lines: number;
  readonly nodes: ReadonlyMap<string, NodeSurvey>;
  readonly events: number;
  readonly operations: number;
  /** For each action, the number of events and the line of the first. */
  readonly actions: ReadonlyMap<string, { count: number; readonly line: number }>;
  /** For each type of input, the number of events that only it names. See `namingInputOf`. */
  readonly namingInputs?: ReadonlyMap<string, number>;
  /** For each logged variable, its greatest value or length. */
  readonly extents: ReadonlyMap<string, number>;
  readonly losses: readonly MessageView[];
  readonly duplications: readonly MessageView[];
  readonly faults: ReadonlyMap<FaultLine["fault"], number>;
  /** The indexes of entries that the search must skip because they are duplicate events or follow `end`. */
  readonly skipped: ReadonlySet<number>;
  /** How every line was classified. */
  readonly input: InputSummary;
  /** Notes for the report on how the log was read: ignored fields and the interpretation of timestamps. */
  readonly notes: readonly string[];
  /** The names and fields that have no effect, whatever the model. */
  readonly unchecked: readonly Unchecked[];
  /** The unknown fields that may be misplaced arguments or fields of a message. Only the model can tell. */
  readonly strayFields?: Iterable<StrayField>;
}

const maxIgnoredShown = 8;

/**
 * Surveys a log. Returns undefined if nothing can be checked: there is no header, or it is unclear which lines are
 * events.
 */
export function survey(open: ByteSource, damage: LogErrors): Survey | undefined {
  return new Surveyor(damage).read(open);
}

/** Whether the line is an event with only `node` and `i`, plus fields that do not belong to the format. */
const isBare = ({ line, record }: ParsedLine): boolean =>
  "action" in line &&
  line.action === null &&
  Object.keys(line).length === 3 &&
  Object.keys(record).some((key) => !(key in line));

/** Returns the input of a step of code that names no action and handles no message. A mapping may ignore that step. */
export function namingInputOf({ action, input, msg }: Partial<EventLine>, { logged }: HeaderLine): string | undefined {
  const hasMessages = [msg?.received, msg?.held, msg?.finished, msg?.released].flat().some(Boolean);
  return logged.steps && action === null && !hasMessages ? input : undefined;
}

class Surveyor {
  readonly #damage: LogErrors;
  #header: HeaderLine | undefined;
  readonly #nodes = new Map<string, NodeSurvey>();
  readonly #last = new Map<string, EventLine>();
  /** For each node, the step that its next event continues: the first part, and the number of the last. */
  readonly #openSteps = new Map<string, { readonly start: Partial<EventLine>; readonly last: number } | undefined>();
  readonly #actions = new Map<string, { count: number; readonly line: number }>();
  readonly #namingInputs = new Map<string, number>();
  readonly #extents = new Map<string, number>();
  readonly #losses: MessageView[] = [];
  readonly #duplications: MessageView[] = [];
  readonly #faults = new Map<FaultLine["fault"], number>();
  readonly #skipped = new Set<number>();
  readonly #clocks = new Map<string, { readonly count: number; readonly line: number }>();
  readonly #ledger = new Ledger();
  readonly #ignored = new Set<string>();
  readonly #unchecked = new UncheckedData();
  readonly #strayFields = new StrayFields();
  #times: TimeCheck | undefined;
  /** The first event that may really be an ordinary log line, and the number of such events. */
  #suspect: { readonly line: number; readonly text: string; count: number } | undefined;
  #hasRepeatedEvent = false;
  /** The number of non-blank entries skipped before the header, and between the header and `end`. */
  #skippedBefore = 0;
  #skippedInside = 0;
  #index = 0;
  #operations = 0;
  #events = 0;
  #ended: number | undefined;
  #number = 0;
  #text = "";

  constructor(damage: LogErrors) {
    this.#damage = damage;
  }

  /** Warns of the nodes that have events, but none with a `ts`. If the lines give the order, some nodes may lack it. */
  #checkUntimedNodes({ order }: HeaderLine): void {
    const active = [...this.#nodes].filter(([, { lastOf }]) => lastOf.size > 0);
    const untimed = active.filter(([, { lastTimed }]) => lastTimed === 0).map(([name]) => name);
    const isEveryNode = untimed.length === active.length;
    if (untimed.length === 0 || (!isEveryNode && order.includes("lines"))) return;
    const subject = isEveryNode ? "no event" : `no event of ${untimed.join(", ")}`;
    this.#unchecked.add(
      `${subject} has a \`ts\`, so none is ordered by time; log it, or remove "ts" from the header's \`order\``,
    );
  }

  read(open: ByteSource): Survey | undefined {
    for (const entry of readLog(open, this.#ledger)) if (!this.#readEntry(entry)) return undefined;
    const header = this.#header;
    const nodes = this.#nodes;
    const events = this.#events;
    const operations = this.#operations;
    const actions = this.#actions;
    const extents = this.#extents;
    const losses = this.#losses;
    const duplications = this.#duplications;
    const faults = this.#faults;
    const skipped = this.#skipped;
    const input = this.#ledger.summary();
    if (!header) {
      if (this.#damage.count === 0) this.#reportNoHeader(input);
      return undefined;
    }
    this.#text = "";
    this.#checkCompleteness();
    if (this.#reportSuspectLine()) return undefined;
    if (header.order.includes("ts")) this.#checkUntimedNodes(header);
    const ignored = [...this.#ignored].map((name) => `\`${name}\``);
    const shown = `${ignored.slice(0, maxIgnoredShown).join(", ")}${ignored.length > maxIgnoredShown ? ", …" : ""}`;
    const notes = [
      ...(ignored.length > 0 ? [`ignored fields that are not part of the log format: ${shown}`] : []),
      ...(this.#times?.finish() ?? []),
    ];
    const { lines } = input;
    return {
      header,
      lines,
      nodes,
      events,
      operations,
      actions,
      extents,
      losses,
      duplications,
      faults,
      skipped,
      input,
      notes,
      unchecked: this.#unchecked.all,
      namingInputs: this.#namingInputs,
      strayFields: this.#strayFields.all,
    };
  }

  #reportNoHeader({ lines }: InputSummary): void {
    const isEmpty = this.#skippedEntries() === 0;
    const message = isEmpty
      ? "the log is empty: it has no header"
      : `the log has no header and no events: ${lines === 1 ? "its only line is" : `all ${lines} lines are`} unrelated output`;
    const hint = isEmpty
      ? undefined
      : 'a log begins with a JSON object that has `"trace":"lockstep/1"`; for any other log, pass --map with a mapping that has `read`';
    this.#damage.report("trace-header", undefined, "", message, hint);
  }

  /**
   * Reports a suspect line if it may have caused a contradiction: the system is not at fault if an ordinary log line
   * was mistaken for an event.
   */
  #reportSuspectLine(): boolean {
    const suspect = this.#suspect;
    const damage = this.#damage;
    if (!suspect || !damage.hasContradiction) return false;
    if (!this.#hasRepeatedEvent && suspect.count === this.#events) return false;
    const message =
      "the log contradicts itself, possibly because this line was read as an event but is an ordinary log line";
    const hint = "remove lines that only quote or resemble events, or rename their fields `node` and `i`";
    damage.report("trace-line", suspect.line, suspect.text, message, hint);
    return true;
  }

  #skippedEntries(): number {
    const { reasons } = this.#ledger.summary();
    return reasons.reduce((sum, { reason, entries }) => sum + (reason === skipReasons.blank ? 0 : entries), 0);
  }

  #reportError(rule: "trace-line" | "trace-order" | "trace-header", message: string, hint?: string): void {
    this.#ledger.reject(this.#ledger.lines);
    this.#damage.report(rule, Math.max(1, this.#number), this.#text, message, hint);
  }

  #reportContradiction(message: string): void {
    this.#damage.reportContradiction(Math.max(1, this.#number), this.#text, message);
  }

  /** Reports missing events. This is a contradiction, unless a skipped line may be a damaged event. */
  #reportMissing(line: number | undefined, message: string, hint?: string): void {
    const text = line === undefined ? "" : this.#text;
    if (this.#skippedInside === 0) this.#damage.reportContradiction(line, text, message, hint);
    else
      this.#damage.report(
        "trace-order",
        line,
        text,
        message,
        "check whether a skipped line is a damaged event; a `gap` line declares events that were lost",
      );
  }

  /** Returns false if reading should stop. */
  #readEntry(entry: LogEntry): boolean {
    this.#index += 1;
    this.#number = entry.line;
    this.#text = entry.text;
    if ("problem" in entry) {
      const message = entry.truncated ? entry.problem.replace("the file", "the log") : entry.problem;
      this.#damage.report(this.#header ? "trace-line" : "trace-header", entry.line, entry.text, message, entry.hint);
      return this.#header !== undefined;
    }
    const { line, ignored } = entry.value;
    if (this.#ended !== undefined) {
      // In traces from earlier releases of `simulate`, a partition can outlast the last event.
      const isOfPartition = "fault" in line && (line.fault === "heal" || line.fault === "partition");
      if (!(isOfPartition && this.#header?.source === "a simulated run"))
        this.#reportError("trace-order", `unexpected line after the \`end\` at line ${this.#ended}`);
      this.#skipped.add(this.#index);
      return true;
    }
    for (const name of ignored) if (this.#ignored.size <= maxIgnoredShown) this.#ignored.add(name.slice(0, 40));
    if ("action" in line && (entry.embedded || isBare(entry.value))) {
      this.#suspect ??= { line: entry.line, text: entry.text, count: 0 };
      this.#suspect.count += 1;
    }
    return this.#enter(entry.value, entry.loggedAt);
  }

  #enter(parsed: ParsedLine, loggedAt: Json | undefined): boolean {
    const { line } = parsed;
    if ("trace" in line) {
      if (this.#header) {
        this.#reportError(
          "trace-order",
          "the log has a second header",
          "check each run separately; if these are the logs of several nodes, give each its own file",
        );
        return true;
      }
      this.#header = line;
      this.#times = new TimeCheck(line, this.#damage);
      this.#skippedBefore = this.#skippedEntries();
      for (const node of line.nodes) this.#nodeOf(node);
      return true;
    }
    if (!this.#header) {
      this.#reportError(
        "trace-header",
        "the first line must be the header, with the fields `trace`, `model`, `constants`, …",
      );
      return false;
    }
    if ("action" in line) {
      this.#enterEvent(line, this.#header, parsed.ts !== undefined);
      if (parsed.ignored.length > 0) this.#strayFields.add(line, parsed, this.#header, this.#number);
      this.#times?.enter(line, parsed, this.#number, this.#text, loggedAt);
    } else if ("fault" in line) this.#enterFault(line);
    else if ("gap" in line) this.#enterGap(line.gap, line.from, line.to);
    else if ("operation" in line) this.#operations += 1;
    else {
      this.#ended = this.#number;
      this.#skippedInside = this.#skippedEntries() - this.#skippedBefore;
      this.#checkEnd(line.end);
    }
    return true;
  }

  #enterEvent(event: EventLine, header: HeaderLine, hasTime: boolean): void {
    const node = this.#known(event.node);
    if (!node) return;
    if (node.events.has(event.i)) {
      this.#reportContradiction(`event ${event.i} of ${event.node} appears twice; this line is ignored`);
      this.#hasRepeatedEvent = true;
      this.#skipped.add(this.#index);
      return;
    }
    const before = node.events.last;
    if (event.i < before)
      this.#reportContradiction(
        `event ${event.i} of ${event.node} appears after event ${before}; it is checked in numerical order`,
      );
    node.events.add(event.i);
    node.last = Math.max(node.last, event.i);
    if (hasTime && header.order.includes("ts")) node.lastTimed = Math.max(node.lastTimed, event.i);
    this.#events += 1;
    if (event.input !== undefined)
      node.inputs.set(event.input, Object.assign(node.inputs.get(event.input) ?? {}, event.args));
    for (const name in event.pre) if (!this.#extents.has(name)) this.#extents.set(name, 0);
    for (const name in event.set) {
      const extent = extentOf(event.set[name]);
      this.#extents.set(name, Math.max(extent, this.#extents.get(name) ?? 0));
    }
    for (const name of typeof event.action === "string" || event.action === null ? [event.action] : event.action) {
      node.lastOf.set(name, Math.max(event.i, node.lastOf.get(name) ?? 0));
      const action = this.#actions.get(name ?? "");
      if (action) action.count += 1;
      else if (name !== null) this.#actions.set(name, { count: 1, line: this.#number });
    }
    if (header.order.includes("vc")) this.#checkClock(event);
    const open = this.#openSteps.get(event.node);
    const start = open?.last === event.i - 1 ? open.start : undefined;
    this.#openSteps.set(event.node, event.continues ? { start: start ?? event, last: event.i } : undefined);
    const input = namingInputOf(start ?? event, header);
    if (input !== undefined) this.#namingInputs.set(input, (this.#namingInputs.get(input) ?? 0) + 1);
    for (const text of unusedFieldsOfEvent(event, header, start)) this.#unchecked.add(text, this.#number);
    this.#last.set(event.node, event);
  }

  #checkClock({ node, i, vc }: EventLine): void {
    if (!vc) {
      this.#reportContradiction("the header declares vector clocks (`vc`), but this event has none");
      return;
    }
    if (vc[node] !== i)
      this.#reportContradiction(
        `the node's own entry in the vector clock is ${vc[node] ?? 0}, but must equal \`i\`, which is ${i}`,
      );
    const before = this.#last.get(node);
    const past = before && before.i < i ? (before.vc ?? {}) : {};
    for (const other in vc) this.#checkClockEntry(other, vc[other] ?? 0, past[other] ?? 0);
    for (const other in past) if (vc[other] === undefined) this.#checkClockEntry(other, 0, past[other] ?? 0);
  }

  #checkClockEntry(node: string, count: number, earlier: number): void {
    if (!this.#known(node)) return;
    if (count < earlier)
      this.#reportContradiction(
        `the vector clock goes backwards: the entry for ${node} drops from ${earlier} to ${count}`,
      );
    if (count > (this.#clocks.get(node)?.count ?? 0)) this.#clocks.set(node, { count, line: this.#number });
  }

  #enterFault(fault: FaultLine): void {
    this.#faults.set(fault.fault, (this.#faults.get(fault.fault) ?? 0) + 1);
    for (const text of unusedFieldsOfFault(fault)) this.#unchecked.add(text, this.#number);
    if (fault.fault === "partition") {
      this.#checkNodeNames("side", fault.side);
      this.#checkNodeNames("other", fault.other ?? []);
    } else if (fault.fault === "loss") this.#losses.push(fault.msg);
    else if (fault.fault === "duplication") this.#duplications.push(fault.msg);
    else if ("node" in fault) {
      const node = this.#known(fault.node);
      if (!node) return;
      node.markers.push({ kind: "fault", index: this.#index, after: fault.i });
      const continues = fault.fault === "restart" && fault.continues;
      this.#openSteps.set(fault.node, continues ? { start: {}, last: fault.i } : undefined);
      if (node.events.last > fault.i)
        this.#reportContradiction(`this ${fault.fault} belongs before event ${fault.i + 1} of ${fault.node}`);
    }
  }

  #enterGap(name: string, from: number, to: number | undefined): void {
    const node = this.#known(name);
    if (!node) return;
    if (to !== undefined && to < from) {
      this.#reportError("trace-line", `invalid gap: \`from\` (${from}) is greater than \`to\` (${to})`);
      return;
    }
    if (to === undefined) node.openGap = true;
    node.last = Math.max(node.last, to ?? from);
    node.markers.push({ kind: "gap", line: this.#number, index: this.#index, from, to });
  }

  #known(name: string): NodeSurvey | undefined {
    const node = this.#nodes.get(name);
    if (!node)
      this.#reportError(
        "trace-line",
        `the node \`${name}\` is not listed in the header`,
        `the header lists ${[...this.#nodes.keys()].join(", ")}`,
      );
    return node;
  }

  #nodeOf(name: string): void {
    if (this.#nodes.has(name)) this.#reportError("trace-header", `the node \`${name}\` is listed twice`);
    else
      this.#nodes.set(name, {
        events: new RangeSet(),
        markers: [],
        parts: [],
        last: 0,
        lastTimed: 0,
        inputs: new Map(),
        lastOf: new Map(),
        openGap: false,
      });
  }

  #checkNodeNames(field: string, names: readonly string[]): void {
    for (const name of names)
      if (!this.#nodes.has(name))
        this.#unchecked.add(
          `\`${name}\` in \`${field}\` is not a node of the header; correct or remove it`,
          this.#number,
        );
  }

  #checkEnd(end: { readonly [node: string]: number }): void {
    this.#checkNodeNames("end", Object.keys(end));
    for (const [name, node] of this.#nodes) {
      const declared = end[name] ?? 0;
      const read = node.events.size;
      const claim = `\`end\` says that ${name} logged ${declared} ${declared === 1 ? "event" : "events"}`;
      if (declared !== read && this.#damage.count === 0)
        this.#reportMissing(this.#number, `${claim}, but the log contains ${read}`);
      else if (declared > node.last && !node.openGap)
        this.#reportMissing(this.#number, `${claim}, but its last event in the log is number ${node.events.last}`);
    }
  }

  /**
   * Runs the checks that need the whole log: missing sequence numbers, clocks that refer to nonexistent events, and a
   * missing `end`.
   */
  #checkCompleteness(): void {
    for (const [name, node] of this.#nodes) {
      const { parts, missing } = layoutOf(node.events, node.markers);
      node.parts = parts;
      for (const [from, to] of missing)
        this.#reportMissing(
          undefined,
          from === to ? `event ${from} of ${name} is missing` : `events ${from} to ${to} of ${name} are missing`,
          "if events were dropped deliberately, declare them with a `gap` line",
        );
      const clock = this.#clocks.get(name);
      const { last } = node;
      if (clock && clock.count > last && !node.openGap && this.#ended !== undefined)
        this.#damage.reportContradiction(
          clock.line,
          "",
          `this vector clock refers to event ${clock.count} of ${name}, which has only ${last}`,
        );
    }
    const cut = `the log was cut off: its last line, ${this.#number}, is not an \`end\` line`;
    if (this.#ended === undefined) this.#damage.report("trace-order", undefined, "", cut);
  }
}
