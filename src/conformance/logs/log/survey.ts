/**
 * The first look at a log, from its first line to its last: is it whole, and what is in it? Everything that is wrong with
 * the log itself is found here, so that the search can rely on the order of what it is given. Numbers are kept, not lines:
 * a log may be longer than memory.
 */
import type { EventLine, FaultLine, HeaderLine, Json, MessageView } from "../../../base/log/index.ts";
import { type ByteSource, type InputSummary, Ledger, skipReasons } from "../../input/index.ts";
import type { Damage } from "./damage.ts";
import { Numbers } from "./numbers.ts";
import { type LogEntry, type ParsedLine, readLog } from "./parse-line.ts";
import { TimeCheck } from "./time-check.ts";

interface NodeSurvey {
  /** Events that were read, each number once. */
  readonly events: Numbers;
  /** Those, and the ones that a `gap` line speaks of. */
  readonly known: Numbers;
  /** The number of its last event of each name; `null`: of those without one. */
  readonly lastOf: Map<string | null, number>;
  /** Whether some gap has no end. */
  openGap: boolean;
  crashes: number;
}

export interface Survey {
  readonly header: HeaderLine;
  readonly lines: number;
  readonly nodes: ReadonlyMap<string, NodeSurvey>;
  readonly events: number;
  readonly operations: number;
  /** Events of each action, with the line of the first. */
  readonly actions: ReadonlyMap<string, { count: number; readonly line: number }>;
  readonly losses: readonly MessageView[];
  readonly duplications: readonly MessageView[];
  readonly faults: ReadonlyMap<FaultLine["fault"], number>;
  /** Entries that are left out, by their index in the file: an earlier one is about the same event, or they are damaged. */
  readonly skipped: ReadonlySet<number>;
  /** What became of every line. */
  readonly input: InputSummary;
  /** How the log was read, where the result should say so: ignored fields, and how times were taken. */
  readonly notes: readonly string[];
}

const maxIgnoredShown = 8;

/** Undefined when nothing can be checked: there is no header, or it is unclear which lines are events. */
export function survey(open: ByteSource, damage: Damage): Survey | undefined {
  return new Surveyor(damage).read(open);
}

/** An event with only `node` and `i`, beside fields that are not the format's. */
const isBare = ({ line, record }: ParsedLine): boolean =>
  "action" in line &&
  line.action === null &&
  Object.keys(line).length === 3 &&
  Object.keys(record).some((key) => !(key in line));

class Surveyor {
  private readonly damage: Damage;
  private header: HeaderLine | undefined;
  private readonly nodes = new Map<string, NodeSurvey>();
  private readonly last = new Map<string, EventLine>();
  private readonly actions = new Map<string, { count: number; readonly line: number }>();
  private readonly losses: MessageView[] = [];
  private readonly duplications: MessageView[] = [];
  private readonly faults = new Map<FaultLine["fault"], number>();
  private readonly skipped = new Set<number>();
  private readonly clocks = new Map<string, { readonly count: number; readonly line: number }>();
  private readonly ledger = new Ledger();
  private readonly ignored = new Set<string>();
  private times: TimeCheck | undefined;
  /** The first event that may be an ordinary log line, and how many there are. */
  private doubtful: { readonly line: number; readonly text: string; count: number } | undefined;
  private hasRepeatedEvent = false;
  /** Entries that were skipped before the header, and between it and `end`, blank lines aside. */
  private skippedBefore = 0;
  private skippedInside = 0;
  private index = 0;
  private operations = 0;
  private events = 0;
  private ended: number | undefined;
  private number = 0;
  private text = "";

  constructor(damage: Damage) {
    this.damage = damage;
  }

  read(open: ByteSource): Survey | undefined {
    for (const entry of readLog(open, this.ledger)) if (!this.readEntry(entry)) return undefined;
    const { header, nodes, events, operations, actions, losses, duplications, faults, skipped } = this;
    const input = this.ledger.summary();
    if (!header) {
      if (this.damage.count === 0) this.reportNoHeader(input);
      return undefined;
    }
    this.text = "";
    this.checkWhole();
    if (this.reportDoubt()) return undefined;
    const ignored = [...this.ignored].map((name) => `\`${name}\``);
    const shown = `${ignored.slice(0, maxIgnoredShown).join(", ")}${ignored.length > maxIgnoredShown ? ", …" : ""}`;
    const notes = [
      ...(ignored.length > 0 ? [`ignored fields that the log format does not have: ${shown}`] : []),
      ...(this.times?.finish() ?? []),
    ];
    const { lines } = input;
    return { header, lines, nodes, events, operations, actions, losses, duplications, faults, skipped, input, notes };
  }

  private reportNoHeader({ lines }: InputSummary): void {
    const isEmpty = this.skippedEntries() === 0;
    const message = isEmpty
      ? "the log is empty: it has no header"
      : `the log has no header and no events: ${lines === 1 ? "its line is" : `all ${lines} lines are`} other output`;
    const hint = isEmpty ? undefined : 'a log begins with a JSON object that has `"trace":"lockstep/1"`';
    this.damage.report("trace-header", undefined, "", message, hint);
  }

  /** A contradiction is not the system's fault if an ordinary log line may have been taken for an event. */
  private reportDoubt(): boolean {
    const { doubtful, damage } = this;
    if (!doubtful || !damage.hasContradiction) return false;
    if (!this.hasRepeatedEvent && doubtful.count === this.events) return false;
    const message = "this line was read as an event, and the log contradicts itself: is it an ordinary log line?";
    const hint = "remove lines that only quote or resemble events, or rename their fields `node` and `i`";
    damage.report("trace-line", doubtful.line, doubtful.text, message, hint);
    return true;
  }

  private skippedEntries(): number {
    const { reasons } = this.ledger.summary();
    return reasons.reduce((sum, { reason, entries }) => sum + (reason === skipReasons.blank ? 0 : entries), 0);
  }

  private tell(rule: "trace-line" | "trace-order" | "trace-header", message: string, hint?: string): void {
    this.ledger.reject(this.ledger.lines);
    this.damage.report(rule, Math.max(1, this.number), this.text, message, hint);
  }

  private contradict(message: string): void {
    this.damage.contradict(Math.max(1, this.number), this.text, message);
  }

  /** Events are missing. That is a contradiction, unless a skipped line may be what is left of them. */
  private reportMissing(line: number | undefined, message: string, hint?: string): void {
    const text = line === undefined ? "" : this.text;
    if (this.skippedInside === 0) this.damage.contradict(line, text, message, hint);
    else
      this.damage.report(
        "trace-order",
        line,
        text,
        message,
        "check whether a skipped line is a damaged event; a `gap` line declares events that were lost",
      );
  }

  /** False when there is no point in reading on. */
  private readEntry(entry: LogEntry): boolean {
    this.index += 1;
    this.number = entry.line;
    this.text = entry.text;
    if ("problem" in entry) {
      const message = entry.truncated ? entry.problem.replace("the file", "the log") : entry.problem;
      this.damage.report(this.header ? "trace-line" : "trace-header", entry.line, entry.text, message, entry.hint);
      return this.header !== undefined;
    }
    const { line, ignored } = entry.value;
    if (this.ended !== undefined) {
      this.tell("trace-order", `there is a line after \`end\`, which is line ${this.ended}`);
      this.skipped.add(this.index);
      return true;
    }
    for (const name of ignored) if (this.ignored.size <= maxIgnoredShown) this.ignored.add(name.slice(0, 40));
    if ("action" in line && (entry.embedded || isBare(entry.value))) {
      this.doubtful ??= { line: entry.line, text: entry.text, count: 0 };
      this.doubtful.count += 1;
    }
    return this.enter(entry.value, entry.loggedAt);
  }

  private enter(parsed: ParsedLine, loggedAt: Json | undefined): boolean {
    const { line } = parsed;
    if ("trace" in line) {
      if (this.header) {
        this.tell("trace-order", "a second header", "check each log by itself, or join them with `check merge`");
        return true;
      }
      this.header = line;
      this.times = new TimeCheck(line, this.damage);
      this.skippedBefore = this.skippedEntries();
      for (const node of line.nodes) this.nodeOf(node);
      return true;
    }
    if (!this.header) {
      this.tell("trace-header", "the first line must be the header, with the fields `trace`, `model`, `constants`, …");
      return false;
    }
    if ("action" in line) {
      this.enterEvent(line, this.header);
      this.times?.enter(line, parsed, this.number, this.text, loggedAt);
    } else if ("fault" in line) this.enterFault(line);
    else if ("gap" in line) this.enterGap(line.gap, line.from, line.to);
    else if ("operation" in line) this.operations += 1;
    else {
      this.ended = this.number;
      this.skippedInside = this.skippedEntries() - this.skippedBefore;
      this.checkEnd(line.end);
    }
    return true;
  }

  private enterEvent(event: EventLine, header: HeaderLine): void {
    const node = this.known(event.node);
    if (!node) return;
    if (node.events.has(event.i)) {
      this.contradict(`event ${event.i} of ${event.node} is there twice; this line is left out`);
      this.hasRepeatedEvent = true;
      this.skipped.add(this.index);
      return;
    }
    const before = node.events.last;
    if (event.i < before)
      this.contradict(`event ${event.i} of ${event.node} comes after event ${before}: put in its place`);
    node.events.add(event.i);
    node.known.add(event.i);
    this.events += 1;
    for (const name of typeof event.action === "string" || event.action === null ? [event.action] : event.action) {
      node.lastOf.set(name, Math.max(event.i, node.lastOf.get(name) ?? 0));
      const action = this.actions.get(name ?? "");
      if (action) action.count += 1;
      else if (name !== null) this.actions.set(name, { count: 1, line: this.number });
    }
    if (header.order.includes("vc")) this.checkClock(event);
    this.last.set(event.node, event);
  }

  private checkClock({ node, i, vc }: EventLine): void {
    if (!vc) {
      this.contradict("the header promises vector clocks (`vc`), and this event has none");
      return;
    }
    if (vc[node] !== i) this.contradict(`the clock's own entry is ${vc[node] ?? 0}, and must be i, which is ${i}`);
    const before = this.last.get(node);
    const past = before && before.i < i ? (before.vc ?? {}) : {};
    for (const other in vc) this.checkClockEntry(other, vc[other] ?? 0, past[other] ?? 0);
    for (const other in past) if (vc[other] === undefined) this.checkClockEntry(other, 0, past[other] ?? 0);
  }

  private checkClockEntry(node: string, count: number, earlier: number): void {
    if (!this.known(node)) return;
    if (count < earlier) this.contradict(`the clock goes back: ${node} was ${earlier}, and is ${count}`);
    if (count > (this.clocks.get(node)?.count ?? 0)) this.clocks.set(node, { count, line: this.number });
  }

  private enterFault(fault: FaultLine): void {
    this.faults.set(fault.fault, (this.faults.get(fault.fault) ?? 0) + 1);
    if (fault.fault === "loss") this.losses.push(fault.msg);
    else if (fault.fault === "duplication") this.duplications.push(fault.msg);
    else if ("node" in fault) {
      const node = this.known(fault.node);
      if (!node) return;
      if (fault.fault === "crash") node.crashes += 1;
      if (node.events.last > fault.i)
        this.contradict(`this ${fault.fault} belongs before event ${fault.i + 1} of ${fault.node}`);
    }
  }

  private enterGap(name: string, from: number, to: number | undefined): void {
    const node = this.known(name);
    if (!node) return;
    if (to !== undefined && to < from) {
      this.tell("trace-line", `a gap from ${from} to ${to} is none`);
      this.skipped.add(this.index);
      return;
    }
    if (to === undefined) node.openGap = true;
    node.known.addRange(from, to ?? from);
  }

  private known(name: string): NodeSurvey | undefined {
    const node = this.nodes.get(name);
    if (!node) {
      this.tell(
        "trace-line",
        `the header knows no node \`${name}\``,
        `its nodes are ${[...this.nodes.keys()].join(", ")}`,
      );
      this.skipped.add(this.index);
    }
    return node;
  }

  private nodeOf(name: string): void {
    if (this.nodes.has(name)) this.tell("trace-header", `the node \`${name}\` is there twice`);
    else
      this.nodes.set(name, {
        events: new Numbers(),
        known: new Numbers(),
        lastOf: new Map(),
        openGap: false,
        crashes: 0,
      });
  }

  private checkEnd(end: { readonly [node: string]: number }): void {
    for (const [name, node] of this.nodes) {
      const told = end[name] ?? 0;
      const read = node.events.size;
      if (told !== read && this.damage.count === 0)
        this.reportMissing(this.number, `${name} has logged ${told} events, and there are ${read}`);
      else if (told > node.known.last && !node.openGap)
        this.reportMissing(
          this.number,
          `${name} has logged ${told} events, and the last one here is ${node.events.last}`,
        );
    }
  }

  /** What only the whole log shows: numbers that are missing, clocks that know of events which are not there, no end. */
  private checkWhole(): void {
    for (const [name, node] of this.nodes) {
      for (const [from, to] of node.openGap ? [] : node.known.missing())
        this.reportMissing(
          undefined,
          from === to ? `event ${from} of ${name} is missing` : `events ${from} to ${to} of ${name} are missing`,
          "where events are lost on purpose, a `gap` line says so",
        );
      const clock = this.clocks.get(name);
      const { last } = node.known;
      if (clock && clock.count > last && !node.openGap && this.ended !== undefined)
        this.damage.contradict(
          clock.line,
          "",
          `this clock knows of event ${clock.count} of ${name}, which has only ${last}`,
        );
    }
    const cut = `line ${this.number} is the last, and it is no \`end\`: the log was cut off`;
    if (this.ended === undefined) this.damage.report("trace-order", undefined, "", cut);
  }
}
