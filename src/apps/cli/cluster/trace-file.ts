/** One input file of `merge`. It is read and validated in the same way as a log of `conform`. */

import type { Diagnostic } from "../../../base/source/index.ts";
import type { SourceLine, TraceSource } from "../../../conformance/cluster/index.ts";
import { skippedLines } from "../../../output/report/traces/logs/skipped-lines.ts";
import { type ByteSource, InputError, Ledger, lineSpan } from "../../../traces/input/index.ts";
import { type LogEntry, readLog } from "../../../traces/logs/log/parse-line.ts";
import { intervalOf } from "../../../traces/logs/log/times.ts";

export class UnreadableTrace extends Error {
  override readonly name = "UnreadableTrace";
  readonly diagnostic: Diagnostic;

  constructor(diagnostic: Diagnostic) {
    super(diagnostic.message);
    this.diagnostic = diagnostic;
  }
}

type Problem = Extract<LogEntry, { readonly problem: string }>;

export class TraceFile implements TraceSource {
  readonly path: string;
  readonly #open: ByteSource;
  /** From the last pass that reached the end of the file. */
  #remarks: readonly string[] = [];

  constructor(path: string, open: ByteSource) {
    this.path = path;
    this.#open = open;
  }

  /** Describes the lines that were skipped. */
  notes(): readonly string[] {
    return this.#remarks.map((remark) => `${this.path}: ${remark}`);
  }

  /**
   * Throws `UnreadableTrace` on an invalid line. A last line that was torn by a crash is skipped, and its step counts
   * as not logged.
   */
  *lines(): Generator<SourceLine> {
    const ledger = new Ledger();
    let torn: Problem | undefined;
    let hasEnded = false;
    try {
      for (const entry of readLog(this.#open, ledger)) {
        if (torn) throw this.#toError(torn);
        if ("problem" in entry) {
          if (hasEnded || !isTorn(entry)) throw this.#toError(entry);
          torn = entry;
          continue;
        }
        const { line, ts } = entry.value;
        hasEnded ||= "end" in line;
        const text = entry.text.replace(/\n */g, "");
        yield { number: entry.line, text, line, begin: intervalOf(ts, text)?.[0] };
      }
    } catch (error) {
      throw error instanceof InputError ? new UnreadableTrace(error.diagnostic(this.path)) : error;
    }
    const cut = torn && `skipped line ${torn.line}, which is truncated`;
    const skipped = skippedLines(ledger.summary());
    this.#remarks = [skipped && `skipped ${skipped.join(": ")}`, cut].filter((remark) => remark !== undefined);
  }

  #toError({ line, text, problem, hint }: Problem): UnreadableTrace {
    const span = lineSpan(this.path, line, text);
    return new UnreadableTrace({ rule: "trace-line", span, message: problem, hint });
  }
}

/** A log collector may have appended a newline to the torn line. */
const isTorn = ({ truncated, malformed, text }: Problem): boolean =>
  truncated === true || (malformed === true && text.startsWith("{") && !text.trimEnd().endsWith("}"));
