/**
 * Collects diagnostics about the log itself, each pointing to a line without keeping the log in memory. It
 * distinguishes unreadable lines, which prove nothing, from contradictions, which describe a run that cannot have
 * happened.
 */
import type { Diagnostic, RuleId, Span } from "../../../base/source/index.ts";
import { lineSpan } from "../../input/index.ts";
import type { LineOrigins } from "./line-origins.ts";

/** The maximum number of diagnostics to keep: a file that is not a log has an error on every line. */
const maxDiagnostics = 20;
/** The number of characters of a line that are kept for display. */
const maxShown = 400;

export class LogErrors {
  readonly diagnostics: Diagnostic[] = [];
  readonly origins: LineOrigins;
  /** The number of errors, including those beyond `maxDiagnostics`. */
  count = 0;
  #contradictions = 0;

  constructor(origins: LineOrigins) {
    this.origins = origins;
  }

  /** Whether the log is complete and readable but contradicts itself, so that no run can have produced it. */
  get isContradiction(): boolean {
    return this.#contradictions > 0 && this.#contradictions === this.count;
  }

  get hasContradiction(): boolean {
    return this.#contradictions > 0;
  }

  reportContradiction(line: number | undefined, text: string, message: string, hint?: string): void {
    this.#contradictions += 1;
    this.report("trace-order", line, text, message, hint);
  }

  report(rule: RuleId, line: number | undefined, text: string, message: string, hint?: string): void {
    this.count += 1;
    if (this.diagnostics.length >= maxDiagnostics) return;
    const place = line === undefined ? undefined : this.origins.placeOf(line);
    const span = place && spanOfLine(place.file, place.line, text);
    this.diagnostics.push({ rule, message, ...(span ? { span } : {}), ...(hint === undefined ? {} : { hint }) });
  }
}

/** Returns a source span for one line of a file that is not in memory. */
export const spanOfLine = (path: string, line: number, text: string): Span =>
  lineSpan(path, line, text.slice(0, maxShown).replace(/\s*\n\s*/g, " "));
