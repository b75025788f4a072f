/** Checks during the survey that the times of events can be compared and agree with the other orders of the log. */
import type { EventLine, HeaderLine, Json } from "../../../base/log/index.ts";
import { loggerTimeFields, timeInFields } from "../../input/index.ts";
import type { LogErrors } from "./log-errors.ts";
import type { ParsedLine } from "./parse-line.ts";
import { intervalOf, notationOf } from "./times.ts";

export class TimeCheck {
  readonly #damage: LogErrors;
  readonly #isOrdered: boolean;
  readonly #followsLines: boolean;
  #first: { readonly notation: string; readonly isSingle: boolean; readonly line: number } | undefined;
  /** For each node, the event whose interval starts last. */
  readonly #latest = new Map<string, { readonly from: bigint; readonly i: number }>();
  #latestOfAll: bigint | undefined;
  /** The first event whose timestamp is earlier than that of a preceding line. */
  #againstLines: { readonly line: number; readonly isOwnTime: boolean } | undefined;
  #untimed = 0;
  /** The first event without `ts` that has a logger's time under another name. */
  #otherField: { readonly name: string; readonly line: number; readonly text: string } | undefined;

  constructor({ order }: HeaderLine, damage: LogErrors) {
    this.#damage = damage;
    this.#isOrdered = order.includes("ts");
    this.#followsLines = order.includes("lines");
  }

  /** `loggedAt` is the time in the prefix or envelope of the line. */
  enter(event: EventLine, { ts, record }: ParsedLine, line: number, text: string, loggedAt: Json | undefined): void {
    if (!this.#isOrdered) {
      if (this.#followsLines) this.#compareWithLines(event.ts ?? timeInFields(record) ?? loggedAt, line, text);
      return;
    }
    if (ts === undefined) {
      this.#untimed += 1;
      const name = this.#otherField ? undefined : loggerTimeFields.find((field) => record[field]);
      if (name !== undefined) this.#otherField = { name, line, text };
      return;
    }
    const report = (message: string, hint?: string) => this.#damage.report("trace-line", line, text, message, hint);
    const interval = intervalOf(ts, text);
    const notation = notationOf(ts);
    this.#first ??= { notation, isSingle: !Array.isArray(ts), line };
    const before = this.#latest.get(event.node);
    if (!interval) report("`ts` must be a number, an ISO 8601 time, or [from, to]");
    else if (notation !== this.#first.notation)
      report(
        `\`ts\` is ${notation} here and ${this.#first.notation} at ${this.#damage.origins.lineName(this.#first.line)}: they cannot be compared`,
        "give every event its own `ts`, as [from, to]",
      );
    else if (interval[0] > interval[1]) report("`ts` ends before it begins");
    else if (before && before.i < event.i && interval[1] < before.from)
      report(
        `according to \`ts\`, event ${event.i} of ${event.node} happened before event ${before.i}`,
        "widen the intervals by the clock's uncertainty, or remove \"ts\" from the header's `order`",
      );
    else if (!before || interval[0] >= before.from) this.#latest.set(event.node, { from: interval[0], i: event.i });
  }

  /** Reports errors that need the whole log, and returns notes for the result. */
  finish(): readonly string[] {
    if (this.#otherField && !this.#first) {
      const { name, line, text } = this.#otherField;
      const hint = `copy \`${name}\` into \`ts\`, or remove "ts" from the header's \`order\``;
      this.#damage.report("trace-line", line, text, "the header orders events by `ts`, but no event has one", hint);
    }
    return [
      this.#first?.isSingle && "each `ts` is a single time, taken as the moment of its event",
      this.#untimed > 0 && `${this.#untimed} of the events had no \`ts\`, and were not ordered by time`,
      this.#againstLines &&
        `${this.#againstLines.isOwnTime ? "`ts`" : "the logger's time"} contradicts the line order at line ${this.#againstLines.line}; the line order is used, because the header's \`order\` has no "ts"`,
    ].filter((note) => typeof note === "string");
  }

  #compareWithLines(ts: Json | undefined, line: number, text: string): void {
    const interval = this.#againstLines || ts === undefined ? undefined : intervalOf(ts, text);
    if (!interval) return;
    if (this.#latestOfAll !== undefined && interval[1] < this.#latestOfAll)
      this.#againstLines = { line, isOwnTime: Array.isArray(ts) };
    else if (this.#latestOfAll === undefined || interval[0] > this.#latestOfAll) this.#latestOfAll = interval[0];
  }
}
